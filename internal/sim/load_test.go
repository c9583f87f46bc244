package sim

import (
	"testing"

	"gossip/internal/model/fault"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The hub of a star handles one packet for each leaf, which is more than a byte can count.
func TestLoadOfAHub(t *testing.T) {
	const leaves = 300
	crashAndRestart := fault.Timeline{
		{At: 100 * ms, Kind: fault.Down, Nodes: []int{1}}, {At: 200 * ms, Kind: fault.Up, Nodes: []int{1}},
	}
	w := NewWorker()
	maxLoad := func(change func(*runspec.Config)) float64 {
		cfg := runspec.Config{
			Graph: graph(t, topology.Star, leaves+1, 0), Protocol: newProtocol(t, "dedup"),
			Messages: []runspec.Message{{Origin: 2}},
		}
		change(&cfg)
		r, err := w.Run(t.Context(), cfg)
		require.NoError(t, err)
		return valueOf(r, "max_load")
	}
	assert.EqualValues(t, leaves, maxLoad(func(*runspec.Config) {}))
	assert.EqualValues(t, leaves, maxLoad(func(c *runspec.Config) {
		c.Messages, c.Warmup = append(c.Messages, runspec.Message{Origin: 3, At: 100 * ms}), 1
	}), "the warmup does not count")

	observed := 0
	counted := maxLoad(func(c *runspec.Config) {
		c.Faults = crashAndRestart
		c.Observer = trace.ObserverFunc(func(r trace.Record) {
			if r.Node == 1 && (r.Kind == trace.Sent || r.Kind == trace.Received) {
				observed++
			}
		})
	})
	assert.Greater(t, observed, leaves)
	assert.EqualValues(t, observed, counted, "a restart keeps the load")
}
