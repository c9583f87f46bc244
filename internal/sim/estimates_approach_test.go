package sim

import (
	"fmt"
	"testing"

	"gossip/internal/model/fault"
	"gossip/internal/model/runspec"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/internal/test/testenv"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// forMeans runs a test with each protocol that computes a mean, in both models of time.
func forMeans(t *testing.T, g *topology.Graph, test func(*testing.T, runspec.Config)) {
	for _, protocol := range []string{"averaging", "pushsum"} {
		for _, synchronous := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, synchronous %t", protocol, synchronous), func(t *testing.T) {
				test(t, runspec.Config{
					Graph: g, Protocol: newProtocol(t, protocol), Seed: 1, Error: 1e-6,
					Rounds: settings.Rounds{Synchronous: synchronous},
				})
			})
		}
	}
}

// withTinyInputs divides the default inputs by a power of 2, which changes no rounding.
func withTinyInputs(cfg runspec.Config) runspec.Config {
	for i := range cfg.Graph.Len() {
		cfg.Values = append(cfg.Values, float64(i+1)/(1<<40))
	}
	return cfg
}

func TestConvergenceDoesNotDependOnTheUnit(t *testing.T) {
	for _, g := range []*topology.Graph{graph(t, "full", 100, 1), graph(t, "line", 20, 1)} {
		forMeans(t, g, func(t *testing.T, cfg runspec.Config) {
			usual, tiny := run(t, cfg), run(t, withTinyInputs(cfg))
			assert.Equal(t, trace.Converged, tiny.End)
			assert.Equal(t, usual.Time, tiny.Time)

			cfg.Error = 0
			assert.Equal(t, trace.Settled, run(t, withTinyInputs(cfg)).End, "without a bound, the nodes decide")
		})
	}
}

// Each of two cliques can become stable between two uses of the only link that joins them.
func TestLongARarelyUsedLinkKeepsARunGoing(t *testing.T) {
	testenv.Long(t)
	const size = 40
	edges := [][2]int32{{size, size + 1}}
	for a := int32(1); a <= size; a++ {
		for b := a + 1; b <= size; b++ {
			edges = append(edges, [2]int32{a, b}, [2]int32{a + size, b + size})
		}
	}
	g, err := topology.NewGraph(2*size, edges)
	require.NoError(t, err)

	forMeans(t, g, func(t *testing.T, cfg runspec.Config) {
		cfg.Error = 0.05
		assert.Equal(t, trace.Converged, run(t, cfg).End)

		cfg.Error = 1e-6
		cfg.Network.Loss = 0.1
		biased := run(t, withTinyInputs(cfg))
		assert.Equal(t, trace.Settled, biased.End)
		requireFigures(t, figures{"rounds": maxBiasedRounds}, biased)
	})
}

func TestARunThatCannotConvergeSettlesSoon(t *testing.T) {
	left, right := []int{1, 2, 3, 4, 5}, []int{6, 7, 8, 9, 10}
	for name, change := range map[string]func(*runspec.Config){
		"loss":     func(c *runspec.Config) { c.Network.Loss = 0.2 },
		"rounding": func(c *runspec.Config) { c.Error = 1e-30 },
		"crash":    func(c *runspec.Config) { c.Faults = fault.Timeline{{Kind: fault.Down, Nodes: left}} },
		"cut": func(c *runspec.Config) {
			c.Faults = fault.Timeline{
				{Kind: fault.Cut, Nodes: left, Others: right}, {Kind: fault.Cut, Nodes: right, Others: left},
			}
		},
	} {
		forMeans(t, graph(t, "full", 10, 1), func(t *testing.T, cfg runspec.Config) {
			change(&cfg)
			r := run(t, withTinyInputs(cfg))
			assert.Equal(t, trace.Settled, r.End, name)
			assert.Less(t, r.ValueOrNaN("rounds"), 150.0, name)
		})
	}
}
