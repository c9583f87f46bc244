package sim

import (
	"math"
	"slices"
	"testing"
	"time"

	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// runAndBalanceMass makes a run, and checks that the losses, duplicates, crashes and restarts in its trace explain all
// of its mass_error. The inputs must be the IDs, and each node must start with the weight 1.
func runAndBalanceMass(t *testing.T, cfg runspec.Config) measure.Result {
	t.Helper()
	w := NewWorker()
	other := cfg.Observer
	var change mass
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		switch r.Kind {
		case trace.Lost:
			change.add(r.Packet.Mass(), -1)
		case trace.Doubled:
			change.add(r.Packet.Mass(), 1)
		case trace.Crashed:
			change.add(w.Node(r.Node).SumWeight(), -1)
		case trace.Restarted:
			change.Sum += float64(r.Node)
			change.Weight++
		}
		if other != nil {
			other.Observe(r)
		}
	})

	r, err := w.Run(t.Context(), cfg)
	require.NoError(t, err)
	if massError, conserves := r.Value("mass_error"); conserves {
		n := float64(cfg.Graph.Len())
		want := max(math.Abs(change.Sum)/(n*(n+1)/2), math.Abs(change.Weight)/n)
		assert.InDelta(t, want, massError, 1e-12, "%s, seed %d", cfg.Protocol.Info().Name, cfg.Seed)
	}
	return r
}

// inRounds returns a synchronous aggregation on a complete graph.
func inRounds(t *testing.T, n int, protocol string, params ...string) runspec.Config {
	return runspec.Config{
		Graph: graph(t, topology.Full, n, 0), Protocol: newProtocol(t, protocol, params...), Seed: 1,
		Rounds: settings.Rounds{Synchronous: true}, Error: settings.DefaultError,
	}
}

func TestLostPacketsTakeTheirMassAlong(t *testing.T) {
	// In each round, push-sum sends half of the mass, and a tenth of that half is lost.
	cfg := inRounds(t, 1000, "pushsum", "jitter", "0")
	cfg.Network.Loss = 0.1
	cfg.Until = 10 * cfg.Protocol.RoundLength()
	assert.InDelta(t, 1-math.Pow(0.95, 10), valueOf(run(t, cfg), "mass_error"), 0.02)

	// Averaging moves no weights, so the nodes agree on a mean that is as far off as the sum.
	cfg = inRounds(t, 100, "averaging")
	cfg.Network.Loss = 0.3
	cfg.Values = make([]float64, 100)
	cfg.Values[0] = 1
	r := run(t, cfg)
	assert.Greater(t, valueOf(r, "mass_error"), 0.01)
	assert.InDelta(t, valueOf(r, "relative_error"), valueOf(r, "mass_error"), 1e-6)
}

func TestACrashTakesASumAndAWeightAlong(t *testing.T) {
	// The values 1 to 4 add up to 10. Node 1 has a larger part of the weight, and node 4 a larger part of the sum.
	for node, want := range map[int]float64{1: 0.25, 4: 0.4} {
		for _, protocol := range []string{"pushsum", "averaging"} {
			cfg := inRounds(t, 4, protocol)
			cfg.Faults = fault.Timeline{{Kind: fault.Down, Nodes: []int{node}}}
			requireFigures(t, figures{"mass_error": want}, run(t, cfg))
		}
	}
}

func TestANodeWithoutAnEstimateHasTheErrorOne(t *testing.T) {
	cfg := inRounds(t, 100, "pushsum", "weight", "one")
	cfg.Values = slices.Repeat([]float64{1}, 100)
	cfg.Until = cfg.Protocol.RoundLength() + time.Nanosecond
	requireFigures(t, figures{"relative_error": 1, "mass_error": 0}, run(t, cfg))
}

func TestWrongEstimatesHaveNotConvergedEvenWithoutABound(t *testing.T) {
	for loss, want := range map[float64]trace.End{0: trace.Converged, 0.1: trace.Settled} {
		cfg := inRounds(t, 50, "pushsum")
		cfg.Error = 0
		cfg.Network.Loss = loss
		assert.Equal(t, want, run(t, cfg).End, "loss %v", loss)
	}
}
