package gossip

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// countedPeers are the nodes 1 to 10,000. They count how many of them are visited.
type countedPeers struct{ visits int }

func (*countedPeers) Len() int { return 10_000 }

func (p *countedPeers) At(k int) NodeID {
	p.visits++
	return NodeID(k + 1)
}

// If each node visited all its peers in each cycle, a run on a complete graph would take quadratic time.
func TestProgressVisitsFewPeers(t *testing.T) {
	progress := peerProgress{1: 1, 2: 1}
	for _, c := range []struct {
		name             string
		messages, visits int
		isComplete       bool
	}{
		{name: "no message", messages: 0, visits: 0, isComplete: true},
		{name: "a message that two peers have", messages: 1, visits: 3},
	} {
		peers := new(countedPeers)
		n := &Node{peers: peers}
		n.store.end = c.messages

		assert.Equal(t, c.isComplete, progress.complete(n), c.name)
		assert.Equal(t, c.visits, peers.visits, c.name)
	}
}
