package swim

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// stacks is the plain form of a newsQueue: position k has the members whose update was sent k times.
type stacks [][]gossip.NodeID

func (s stacks) take(limit int) (taken []gossip.NodeID) {
	var moved []gossip.NodeID
	for k := range limit {
		rest := max(len(s[k])-(maxNews-len(taken)), 0)
		next := slices.Clone(s[k][rest:])
		taken, s[k], moved = append(taken, next...), append(s[k][:rest], moved...), next
	}
	return taken
}

func TestTheQueueSendsTheNewestOfTheLeastSentUpdates(t *testing.T) {
	const limit = 6
	random := rand.New(rand.NewPCG(1, 2))
	var queue newsQueue
	model := make(stacks, limit)
	for step := range 3000 {
		for range random.IntN(1 + step%300/20) { // from an empty queue to a long one
			id := gossip.NodeID(1 + random.IntN(200))
			queue.add(gossip.Descriptor{ID: id})
			for k := range model {
				model[k] = without(model[k], id)
			}
			model[0] = append(model[0], id)
		}
		var sent []gossip.NodeID
		for _, d := range queue.take(nil, limit) {
			sent = append(sent, d.ID)
		}
		require.Equal(t, model.take(limit), sent, "step %d", step)
		require.Len(t, queue, len(slices.Concat(model...)))
	}
}
