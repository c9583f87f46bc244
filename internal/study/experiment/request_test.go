package experiment

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
)

// forDrawnRuns checks a property for runs of every protocol with random settings.
func forDrawnRuns(t *testing.T, check func(*rapid.T, *Design, sim.Config)) {
	for _, info := range catalog.Protocols() {
		t.Run(info.Name, rapid.MakeCheck(func(t *rapid.T) {
			words := append(drawSettings(t, info), "--metrics", "all")
			d, err := ParseDesign(words...)
			if err != nil {
				t.Skip(err) // rapid draws other settings, and fails if most are refused
			}
			t.Logf("gossip simulate '%s'", strings.Join(words, "' '"))

			cfg, err := d.Points[0].Setup.Config(d.Scenario.Seed.Value)
			require.NoError(t, err)
			check(t, d, cfg)
		}))
	}
}

func hashedRun(t *rapid.T, cfg sim.Config) (sim.Result, string) {
	hasher := sim.NewHasher(cfg)
	cfg.Observer = hasher
	r, err := sim.Run(t.Context(), cfg)
	require.NoError(t, err)
	return r, hasher.Hex()
}

func TestARequestChangesNoRun(t *testing.T) {
	forDrawnRuns(t, func(t *rapid.T, _ *Design, cfg sim.Config) {
		cfg.Request.Per = rapid.SampledFrom([]sim.Per{sim.PerTime, sim.PerTime, sim.PerNode, sim.PerMessage}).Draw(t, "per")
		asked, askedHash := hashedRun(t, cfg)
		cfg.Request = sim.Request{}
		plain, plainHash := hashedRun(t, cfg)

		require.Equal(t, plainHash, askedHash)
		require.Equal(t, plain.End, asked.End)
		for m, want := range plain.Values {
			got, _ := asked.Value(m.Name)
			require.Equal(t, want, got, m.Name)
		}
	})
}

func TestASampleIsWhatARunThatEndsThenReports(t *testing.T) {
	forDrawnRuns(t, func(t *rapid.T, _ *Design, cfg sim.Config) {
		cfg.Request.Per = sim.PerTime
		whole, _ := hashedRun(t, cfg)

		unit := time.Second
		if cfg.Rounds.Synchronous {
			unit = sim.RoundLength(cfg.Protocol)
		}
		length := time.Duration(whole.Time * float64(unit))
		step := cfg.Request.Tick(cfg.Protocol, cfg.Network, cfg.Rounds.Synchronous).Step(length)
		if length < 2*step {
			return
		}

		honest := cfg.Byzantine()
		cfg.Until = step * time.Duration(rapid.Int64Range(1, int64(length/step)-1).Draw(t, "steps"))
		short, _ := hashedRun(t, cfg)
		at := float64(cfg.Until) / float64(unit)
		if short.Time != at || !slices.Equal(honest, cfg.Byzantine()) {
			return // the limit has changed when the run ends, or which nodes count
		}

		for _, m := range cfg.Request.RowMetrics(sim.PerTime) {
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
	forDrawnRuns(t, func(t *rapid.T, _ *Design, cfg sim.Config) {
		requireMean := func(r sim.Result, name string) {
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

		cfg.Request.Per = sim.PerNode
		nodes, _ := hashedRun(t, cfg)
		for _, name := range []string{"coverage", "duplicates", "sent_bytes", "estimate", "test_error", "in_degree"} {
			requireMean(nodes, name)
		}

		cfg.Request.Per = sim.PerMessage
		messages, _ := hashedRun(t, cfg)
		for _, name := range []string{"coverage", "duplicates", "traffic", "t_avg", "t_last", "t_50", "t"} {
			requireMean(messages, name)
		}
	})
}
