package sim

import (
	"math"
	"math/rand/v2"
	"testing"

	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// If positive and negative values cancel each other, errors are relative to the
// largest value, and the mass error to the sum of the absolute values. Relative to the mean they would be
// one rounding error divided by another.
func TestErrorsOfAMeanNearZeroAreRelativeToTheLargestValue(t *testing.T) {
	balanced := make([]float64, 0, 100)
	draws := rand.New(rand.NewPCG(1, 2))
	for range 50 {
		balanced = append(balanced, draws.NormFloat64())
	}
	for i := range 50 {
		balanced = append(balanced, -balanced[i])
	}
	for name, values := range map[string][]float64{
		"exactly 0":             {.1, -.1, .7, -.7, .33, -.33},
		"0 but for rounding":    {.1, .2, -.3},
		"many":                  balanced,
		"0 beside a large one":  {1e50, -1e50, 3, -3},
		"small beside the rest": {1, -1, 1e-12, 0},
	} {
		for _, protocol := range []string{"averaging", "pushsum"} {
			for _, synchronous := range []bool{false, true} {
				cfg := runspec.Config{
					Graph:    graph(t, topology.Full, len(values), 0),
					Protocol: newProtocol(t, protocol, "jitter", "0"), Seed: 1,
					Values: values, Error: 1e-6, Rounds: settings.Rounds{Synchronous: synchronous},
				}
				r := run(t, cfg)
				assert.Equal(t, trace.Converged, r.End, "%s, %s", name, protocol)
				for metric, most := range map[string]float64{"relative_error": 1e-6, "mass_error": 1e-14} {
					value, ok := r.Value(metric)
					require.True(t, ok, "%s, %s: %s", name, protocol, metric)
					assert.LessOrEqual(t, value, most, "%s, %s: %s", name, protocol, metric)
				}
			}
		}
	}
}

// If all values are 0, the mass error is that of the weights.
func TestValuesThatAreAllZeroConvergeWithoutAnError(t *testing.T) {
	r := run(t, runspec.Config{
		Graph: graph(t, topology.Full, 3, 0), Protocol: newProtocol(t, "pushsum"), Values: make([]float64, 3),
		Error: 1e-6,
	})
	assert.Equal(t, trace.Converged, r.End)
	requireFigures(t, figures{"relative_error": 0, "mass_error": 0}, r)
}

// TestPositiveValuesAreJudgedByTheirMean, however far it is below the largest value.
func TestPositiveValuesAreJudgedByTheirMean(t *testing.T) {
	values := make([]float64, 1000)
	values[0] = 1
	r := run(t, runspec.Config{
		Graph: graph(t, topology.Full, 1000, 0), Protocol: newProtocol(t, "pushsum"), Values: values,
		Until: 1,
	})
	requireFigures(t, figures{"relative_error": 999, "mass_error": 0}, r)
}

// Nodes that receive nothing count as settled, whether faults isolate
// them or every packet gets lost.
func TestNodesThatReceiveNothingCountAsSettled(t *testing.T) {
	everybody := []int{1, 2, 3, 4, 5}
	for name, change := range map[string]func(*runspec.Config){
		"loss": func(c *runspec.Config) { c.Network.Loss = 1 },
		"cut": func(c *runspec.Config) {
			c.Faults = fault.Timeline{{Kind: fault.Cut, Nodes: everybody, Others: everybody}}
		},
	} {
		for _, protocol := range []string{"averaging", "pushsum"} {
			for _, synchronous := range []bool{false, true} {
				cfg := runspec.Config{
					Graph: graph(t, topology.Full, 5, 0), Protocol: newProtocol(t, protocol), Error: 1e-6,
					Rounds: settings.Rounds{Synchronous: synchronous},
				}
				change(&cfg)
				r := run(t, cfg)
				assert.Equal(t, trace.Settled, r.End, "%s, %s", name, protocol)
				requireFigures(t, figures{"rounds": 1, "relative_error": 2.0 / 3}, r)
			}
		}
	}
}

// Results are summed up and written as JSON, so they must be finite.
func TestAResultDropsValuesThatAreNotFinite(t *testing.T) {
	for _, x := range []float64{math.Inf(1), math.Inf(-1), math.NaN()} {
		var r measure.Result
		r.Set("mass_error", x)
		_, ok := r.Value("mass_error")
		assert.False(t, ok, "%v", x)
	}
	var r measure.Result
	r.Set("mass_error", math.MaxFloat64)
	requireFigures(t, figures{"mass_error": math.MaxFloat64}, r)
}
