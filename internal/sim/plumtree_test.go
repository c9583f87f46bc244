package sim

import (
	"testing"
	"time"

	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestPlumtreeWithManySenders: all nodes publish in turn from the start, five messages in the time of one hop.
// The tree must form all the same.
func TestPlumtreeWithManySenders(t *testing.T) {
	for _, kind := range []string{topology.Grid, topology.Random} {
		t.Run(kind, func(t *testing.T) {
			cfg := runspec.Config{
				Graph: graph(t, kind, 16, 1), Network: link.Settings{Latency: link.Constant(100 * ms)}, Seed: 1,
				Warmup: 200,
			}
			for i := range 300 {
				cfg.Messages = append(cfg.Messages, runspec.Message{At: time.Duration(i) * 20 * ms, Origin: 1 + i*7%16})
			}
			measure := func(protocol string, params ...string) (median, redundancy float64) {
				cfg.Protocol = newProtocol(t, protocol, params...)
				result := run(t, cfg)
				requireFigures(t, figures{"coverage": 1}, result)
				median, hasMedian := result.Value("t_50")
				redundancy, hasRedundancy := result.Value("rmr")
				require.True(t, hasMedian && hasRedundancy)
				return median, redundancy
			}
			dedupMedian, dedupRedundancy := measure("dedup")
			assert.InDelta(t, 1.2, dedupRedundancy, 1e-9, "24 links carry 33 copies to 15 nodes")
			median, redundancy := measure("plumtree")
			assert.LessOrEqual(t, median, 2*dedupMedian)
			assert.LessOrEqual(t, redundancy, dedupRedundancy/10)

			_, redundancy = measure("plumtree", "root_timeout", "0")
			assert.Greater(t, redundancy, dedupRedundancy/4, "if all origins prune, the tree does not last")
		})
	}
}
