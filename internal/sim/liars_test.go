package sim

import (
	"strings"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
)

// amongLiars returns a run without messages on a complete graph.
func amongLiars(t *testing.T, protocol *gossip.Protocol, n int, faults string) runspec.Config {
	cfg := withFaults(t, protocol, topology.Full, n, 1, strings.Split(faults, ";")...)
	cfg.Messages, cfg.ThroughWire = nil, true
	return cfg
}

func valueOf(r measure.Result, metric string) float64 {
	value, _ := r.Value(metric)
	return value
}

func TestOneLiarTakesAMeanToItsClaim(t *testing.T) {
	// The honest mean is 2.5.
	for faults, relativeError := range map[string]float64{
		"lie 5": 1, "lie 5 with -10": 5, "lie 5 with 7; lie 5 with 25 from 1s": 9,
		"lie 5 with 25; crash 5 at 1s for 1s": 9,
	} {
		for _, protocol := range []string{"averaging", "pushsum"} {
			r := run(t, amongLiars(t, newProtocol(t, protocol), 5, faults))
			assert.InDelta(t, 1, valueOf(r, "liar_pull"), 0.001, "%s, %s", protocol, faults)
			assert.InDelta(t, relativeError, valueOf(r, "relative_error"), 0.01, "%s, %s", protocol, faults)
		}
	}
}

func TestRunsWithLiarsEnd(t *testing.T) {
	r := run(t, amongLiars(t, newProtocol(t, "averaging"), 10, "lie 1,2 from 1s"))
	assert.Equal(t, trace.Expired, r.End, "the estimates keep moving between the two claims")
	requireFigures(t, figures{"rounds": 10 + runspec.LiarRounds}, r)

	cfg := amongLiars(t, newProtocol(t, "averaging"), 10, "lie 1 with 1000 to 500ms")
	cfg.Error = 1e-6
	r = run(t, cfg)
	assert.Equal(t, trace.Settled, r.End)
	assert.InDelta(t, 0.45, valueOf(r, "liar_pull"), 0.25, "the error stays, and grows no further")
}

func TestMedianResistsAFewLiars(t *testing.T) {
	cfg := amongLiars(t, newProtocol(t, "median"), 200, "lie 1,2 with 1e9")
	cfg.Until = 3 * time.Second
	r := run(t, cfg)
	assert.InDelta(t, 0, valueOf(r, "liar_pull"), 0.011)
	assert.InDelta(t, 0.05, valueOf(r, "rank_error"), 0.05)
	_, hasMass := r.Value("mass_error")
	assert.False(t, hasMass)
}

func TestRanks(t *testing.T) {
	ranks := measure.Ranks{1, 2, 2, 4, 8, 100}
	assert.Equal(t, 3.0, ranks.Median())
	for value, want := range map[float64]float64{0: 0.5, 1: 2.0 / 6, 2: 0, 4: 0, 8: 1.0 / 6, 101: 0.5} {
		assert.InDelta(t, want, ranks.Offset(value), 1e-12, value)
	}
}

func TestLiarsFillTheViews(t *testing.T) {
	share := func(faults string) (float64, bool) {
		cfg := amongLiars(t, over(t, "sampling", "rumor", "size=8 heal=4 quick_start=0"), 60, faults)
		cfg.Until = 20 * time.Second
		return new(run(t, cfg)).Value("sampling_liar_fraction")
	}
	for _, faults := range []string{"lie 1..8", "lie 1..8; drop 1..8"} {
		fraction, _ := share(faults)
		assert.Greater(t, fraction, 0.6, faults)
	}
	fraction, _ := share("lie 1..8 to 3s")
	assert.Less(t, fraction, 0.4, "the views recover")
	_, isMeasured := share("drop 1..8")
	assert.False(t, isMeasured)
}
