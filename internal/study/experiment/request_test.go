package experiment

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/test/property"
	"gossip/internal/test/testenv"
)

// forDrawnRuns checks a property for runs of every protocol with random settings.
func forDrawnRuns(t *testing.T, check func(*rapid.T, runspec.Config)) {
	for _, info := range testenv.Sample(20, catalog.Protocols()) {
		t.Run(info.Name, property.MakeCheck(func(t *rapid.T) {
			draw := rapid.Custom(func(t *rapid.T) []string { return drawSettings(t, info) })
			areValid := func(words []string) bool {
				_, err := ParseDesign(words...)
				return err == nil
			}
			words := append(draw.Filter(areValid).Draw(t, "settings"), "--metrics", "all")
			t.Logf("gossip simulate '%s'", strings.Join(words, "' '"))

			d, err := ParseDesign(words...)
			require.NoError(t, err, "asking for metrics must not get valid settings refused")
			cfg, err := d.Points[0].Setup.Config(d.Scenario.Seed.Value)
			require.NoError(t, err)
			check(t, cfg)
		}))
	}
}

func mustRun(t *rapid.T, cfg runspec.Config) measure.Result {
	r, err := sim.Run(t.Context(), cfg)
	require.NoError(t, err)
	return r
}

func hashedRun(t *rapid.T, cfg runspec.Config) (measure.Result, string) {
	hasher := sim.NewHasher(cfg)
	cfg.Observer = hasher
	r := mustRun(t, cfg)
	return r, hasher.Hex()
}

// timeUnitOf returns the unit of the times in the result of a run.
func timeUnitOf(cfg runspec.Config) time.Duration {
	if cfg.Rounds.Synchronous {
		return cfg.Protocol.RoundLength()
	}
	return time.Second
}

// minTickFor returns the Request.MinTick for a run of some length. A short test cannot afford thousands of samples.
func minTickFor(length time.Duration) time.Duration {
	const samplesOfShortTest = 10
	if !property.IsThorough() {
		return length / samplesOfShortTest
	}
	return 0
}

func TestARequestChangesNoRun(t *testing.T) {
	forDrawnRuns(t, func(t *rapid.T, cfg runspec.Config) {
		request := cfg.Request
		cfg.Request = measure.Request{}
		plain, plainHash := hashedRun(t, cfg)

		request.Per = rapid.SampledFrom([]measure.Per{
			measure.PerTime, measure.PerTime, measure.PerNode, measure.PerMessage,
		}).Draw(t, "per")
		request.MinTick = minTickFor(time.Duration(plain.Time * float64(timeUnitOf(cfg))))
		cfg.Request = request
		asked, askedHash := hashedRun(t, cfg)

		require.Equal(t, plainHash, askedHash)
		require.Equal(t, plain.End, asked.End)
		for m, want := range plain.Values {
			got, _ := asked.Value(m.Name)
			require.Equal(t, want, got, m.Name)
		}
	})
}

func TestASampleIsWhatARunThatEndsThenReports(t *testing.T) {
	forDrawnRuns(t, func(t *rapid.T, cfg runspec.Config) {
		unit := timeUnitOf(cfg)
		length := time.Duration(mustRun(t, cfg).Time * float64(unit))
		cfg.Request.Per, cfg.Request.MinTick = measure.PerTime, minTickFor(length)
		whole := mustRun(t, cfg)
		sampled := cfg.Request.RowMetrics(measure.PerTime)

		step := cfg.Request.Tick(cfg.Protocol, cfg.Network, cfg.Rounds.Synchronous).Step(length)
		if length < 2*step {
			return
		}

		byzantine := cfg.Byzantine()
		cfg.Until = step * time.Duration(rapid.Int64Range(1, int64(length/step)-1).Draw(t, "steps"))
		cfg.Request.Per = ""
		short := mustRun(t, cfg)
		at := float64(cfg.Until) / float64(unit)
		if short.Time != at || !slices.Equal(byzantine, cfg.Byzantine()) {
			return // the limit has changed when the run ends, or which nodes count
		}

		for _, m := range sampled {
			want, exists := short.Value(m.Name)
			got := whole.Series[m.Name].At(at)
			switch {
			case m.IsRate():
			case exists:
				require.InDelta(t, want, got, 1e-9*max(1, math.Abs(want)), m.Name)
			default:
				require.True(t, math.IsNaN(got), m.Name)
			}
		}
	})
}

func TestRowsAddUpToTheMetrics(t *testing.T) {
	forDrawnRuns(t, func(t *rapid.T, cfg runspec.Config) {
		requireMean := func(r measure.Result, name string) {
			want, exists := r.Value(name)
			if !exists {
				return
			}
			sum := 0.0
			for _, value := range r.Rows[name].All {
				sum += value
			}
			require.InDelta(t, want, sum/float64(len(r.Rows[name])), 1e-9*max(1, math.Abs(want)), name)
		}

		cfg.Request.Per = measure.PerNode
		nodes := mustRun(t, cfg)
		for _, name := range []string{"coverage", "duplicates", "sent_bytes", "estimate", "test_error", "in_degree"} {
			requireMean(nodes, name)
		}

		cfg.Request.Per = measure.PerMessage
		messages := mustRun(t, cfg)
		for _, name := range []string{"coverage", "duplicates", "traffic", "t_avg", "t_last", "t_50", "t"} {
			requireMean(messages, name)
		}
	})
}
