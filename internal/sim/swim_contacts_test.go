package sim

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// listedAlive returns the members that a node lists as alive, ascending.
func listedAlive(n *gossip.Node) (ids []int) {
	for m := range n.Members() {
		if m.State == gossip.Alive {
			ids = append(ids, int(m.ID))
		}
	}
	slices.Sort(ids)
	return ids
}

func TestRestartedSwimNodeNeverListsTheDeadAsAlive(t *testing.T) {
	const nodes = 30
	for name, restart := range map[string][]string{
		"alone":              {"crash 1 at 40s for 1s"},
		"with most others":   {"crash 1..25 at 40s for 1s"},
		"with all others":    {"crash 1..29 at 40s for 1s"},
		"behind a partition": {"crash 1 at 40s for 1s", "partition 1 from 39s to 44s"},
		"unheard":            {"crash 1 at 40s for 1s", "cut 1 -> rest from 39s to 44s"},
	} {
		t.Run(name, func(t *testing.T) {
			faults := append(restart, "crash 30")
			cfg := withFaults(t, over(t, "swim", "dedup", ""), "full", nodes, 1, faults...)
			cfg.Until = 70 * time.Second
			w := NewWorker()
			cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
				isBack := r.Node == 1 && r.At >= 41*time.Second
				if isBack && slices.Contains(listedAlive(&w.sim.nodes[0]), nodes) {
					require.Fail(t, "node 1 lists the dead node as alive", "at %s", r.At)
				}
			})
			_, err := w.Run(t.Context(), cfg)
			require.NoError(t, err)
			assert.Len(t, listedAlive(&w.sim.nodes[0]), nodes-2)
		})
	}
}
