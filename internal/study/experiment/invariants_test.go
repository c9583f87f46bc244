package experiment

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/test/property"
	"gossip/internal/test/testenv"
)

// TestInvariants checks the relations that hold between the metrics of every run, and what each end reason of
// doc/spec/file-formats.md implies, on random settings and faults.
func TestInvariants(t *testing.T) {
	for _, info := range testenv.Sample(6, catalog.Protocols()) {
		t.Run(info.Name, property.MakeCheck(func(t *rapid.T) {
			cfg := drawRun(t, info)
			result, err := sim.Run(t.Context(), cfg)
			require.NoError(t, err)
			checkMetrics(t, cfg, &result)
			checkEnd(t, cfg, &result)
		}))
	}
}

// drawRun returns a run with random settings, to which it adds some flags.
func drawRun(t *rapid.T, info gossip.ProtocolInfo, flags ...string) runspec.Config {
	words := append(drawSettings(t, info), flags...)
	d, err := ParseDesign(words...)
	if err != nil {
		t.Skip(err) // rapid draws other settings, and fails if most are refused
	}

	t.Logf("gossip simulate '%s'", strings.Join(words, "' '"))
	cfg, err := d.Points[0].Setup.Config(d.Scenario.Seed.Value)
	require.NoError(t, err)
	return cfg
}

func drawSettings(t *rapid.T, info gossip.ProtocolInfo) []string {
	oneOf := func(choices ...string) string { return rapid.SampledFrom(choices).Draw(t, choices[len(choices)-1]) }
	flags := []string{
		oneOf("line", "star", "full", "random 4"), "--protocol", info.Name,
		fmt.Sprint("-n ", rapid.IntRange(5, 12).Draw(t, "n"), " --seed ", rapid.IntRange(1, 1000).Draw(t, "seed")),
		oneOf("", "", "--loss 20%", "--duplicate 20%"),
	}
	times, until := []string{"1ms", "30ms", "400ms", "3s"}, oneOf("--until 20s", "--until 4s")
	if info.SpreadsMessages() {
		flags = append(flags,
			oneOf("", "--messages 3 --from all", "--messages 4 --rate 2 --from random", "--messages 3 --warmup 1"),
			oneOf("", "", "--signed", "--subscribers 60%"))
	}
	switch model := oneOf("", "", "--upload 10KB", "--param linger=20ms", "--synchronous", "--membership"); {
	case info.Learns():
		times, until = times[:2], "--until 300ms"
	case model == "--synchronous":
		flags, times, until = append(flags, model), []string{"1", "2", "5", "20"}, "--until 200"
	case model == "--membership":
		flags = append(flags, model, oneOf("swim", "hyparview", "sampling", "phi"))
		if info.SpreadsMessages() {
			until = oneOf("", until) // with a limit, the run always lasts that long
		}
	default:
		flags = append(flags, model)
	}
	words := strings.Fields(strings.Join(append(flags, until), " "))
	for range rapid.IntRange(0, 3).Draw(t, "faults") {
		kind := oneOf("crash %s", "pause %s", "partition %s", "cut %s -> rest", "slow %s by 10", "drop %s",
			"corrupt %s", "reset %s", "join %s")
		text := fmt.Sprintf(kind, oneOf("1", "2", "2..4", "30%")) + oneOf("", " at "+oneOf(times...))
		if kind != "reset %s" && kind != "join %s" {
			text += oneOf("", " for "+oneOf(times...))
		}
		words = append(words, "--fault",
			oneOf(text, text, text, "churn 20% every "+times[1]+" for "+times[len(times)-1]))
	}
	if info.SpreadsMessages() && oneOf("", "", "write") != "" {
		words = append(words, "--write", "set color green")
	}
	return words
}

const rounding = 1e-9

func checkMetrics(t *rapid.T, cfg runspec.Config, r *measure.Result) {
	// Overlapping exchanges can take the values of averaging out of the range of the inputs, which are positive here.
	mayOvershoot := cfg.Protocol.Info().Name == "averaging" && r.End != trace.Converged

	m := make(map[string]float64)
	for metric, value := range r.Values {
		m[metric.Name] = value
		if metric.Name != "estimate" || !mayOvershoot {
			require.GreaterOrEqual(t, value, 0.0, metric.Name)
		}
		if metric.Unit == "fraction" {
			require.LessOrEqual(t, value, 1+rounding, metric.Name)
		}
	}
	lacks := func(name string) bool { _, has := m[name]; return !has }
	isNotOfAllMessages := func(name string) bool { return lacks(name) || slices.Contains(r.Partial, name) }
	chains := []string{
		"t_50 t_90 t_99 t_100 t_last end_time", "t_avg t_last", "mean_hop ldh", "batches messages",
		"changed_delivered changed_held", "detect_dead detect_mean detect_last end_time", "test_error test_error_max",
		"t_agree end_time",
	}
	for _, chain := range chains {
		names := slices.DeleteFunc(strings.Fields(chain), isNotOfAllMessages)
		for i := 1; i < len(names); i++ {
			require.LessOrEqual(t, m[names[i-1]], m[names[i]]+rounding, "%s <= %s", names[i-1], names[i])
		}
	}
	require.Equal(t, lacks("t_avg"), lacks("t_last"))
	require.Equal(t, m["messages"], m["payload_messages"]+m["control_messages"])
	require.LessOrEqual(t, int(m["accepted"]), len(cfg.Messages)-cfg.Warmup)
	require.Equal(t, m["agreement"] == 1, !lacks("t_agree"))
	if lacks("coverage") {
		return
	}
	require.InDelta(t, 1, m["coverage"]+m["residue"], rounding)
	if !cfg.Faults.HasEffect(fault.StartsNodes) {
		require.Equal(t, m["reliability"] > 0, !lacks("t_100"))
		require.Equal(t, m["reliability"] == 1, !isNotOfAllMessages("t_100"))
	}
	if m["coverage"] == 1 {
		require.Equal(t, 1.0, m["reliability"])
		require.False(t, isNotOfAllMessages("t_100"))
	}
	if !cfg.Faults.HasEffect(fault.ChangesLiveNodes) {
		require.Equal(t, m["coverage"], m["delivery_ratio"])
		require.LessOrEqual(t, m["reliability"], m["coverage"]+rounding)
		for name, least := range map[string]float64{"t_50": 0.5, "t_90": 0.9, "t_99": 0.99, "t_100": 1} {
			require.True(t, isNotOfAllMessages(name) || m["coverage"] >= least-rounding, name)
		}
	}
	if cfg.Signed {
		require.Zero(t, m["changed_held"])
	}
	if cfg.Protocol.Info().KeepsFirstText {
		require.Equal(t, m["changed_delivered"], m["changed_held"])
	}
}

func checkEnd(t *rapid.T, cfg runspec.Config, r *measure.Result) {
	coverage, hasCoverage := r.Value("coverage")
	agreement, hasAgreement := r.Value("agreement")
	isComplete := (!hasCoverage || coverage == 1) && (!hasAgreement || agreement == 1)
	relativeError, _ := r.Value("relative_error")
	switch r.End {
	case trace.Covered:
		require.True(t, isComplete, "covered")
		require.True(t, hasCoverage || hasAgreement, "covered without anything to spread")
	case trace.Quiet, trace.Stuck:
		require.False(t, hasCoverage && isComplete && cfg.Warmup == 0, r.End) // the metrics omit the warm-up
	case trace.Converged:
		require.LessOrEqual(t, relativeError, cfg.Error)
	case trace.Settled:
		require.Greater(t, relativeError, cfg.Error)
	case trace.Expired:
		if limit := cfg.Until.Seconds(); limit > 0 && !cfg.Rounds.Synchronous {
			require.InDelta(t, limit, r.Time, rounding)
		}
	}
	isUndisturbed := len(cfg.Faults) == 0 && cfg.Network.Loss == 0 && cfg.Subscribers == nil
	if cfg.Protocol.Info().Reliable && isUndisturbed && r.End != trace.Expired {
		require.Equal(t, trace.Covered, r.End)
	}
}
