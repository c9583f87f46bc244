package report

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
)

// plotDesignOf is like designOf, but also takes --metric and --chart, which only the command declares.
func plotDesignOf(t *testing.T, flags string, faults ...string) *experiment.Design {
	t.Helper()
	plotFlag := regexp.MustCompile(`--(metric|chart) (\S+)`)
	values := make(map[string]string)
	for _, match := range plotFlag.FindAllStringSubmatch(flags, -1) {
		values[match[1]] = match[2]
	}

	d := designOf(t, plotFlag.ReplaceAllString(flags, ""), faults...)
	d.Scenario.Metric = values["metric"]
	d.Scenario.Chart = values["chart"]
	return d
}

func chartOf(t *testing.T, flags string, faults ...string) (render.Chart, error) {
	t.Helper()
	d := plotDesignOf(t, flags, faults...)
	figure := figureOf(t, d)
	return reportOf(t, d).Chart(figure)
}

func TestAPlotShowsAMetricThatWasAskedFor(t *testing.T) {
	const learning, swim = "--protocol learning --until 2s ", "-n 5 --membership swim --loss 1% "
	for flags, axes := range map[string]string{
		"--metrics traffic,t_last":                    "time coverage",
		"--metrics residue --chart cdf":               "time coverage",
		"--metrics residue --metric coverage":         "time coverage",
		"--metrics residue -n 5,10":                   "num_nodes residue",
		swim + "--metrics false_positives,coverage":   "time members",
		swim + "--metric coverage":                    "time coverage",
		swim + "--metrics residue --chart timeline":   "time members",
		learning + "--metric test_error":              "cycle test_error",
		learning + "--metrics messages,test_error":    "cycle test_error",
		learning + "--metrics test_error -n 5,10":     "cycle test_error",
		learning + "--metrics test_error_max -n 5,10": "num_nodes test_error_max",
	} {
		chart, err := chartOf(t, flags)
		require.NoError(t, err, flags)
		assert.Equal(t, axes, chart.X.Name+" "+chart.Y.Name, flags)
	}
}

func TestAPlotOfAnotherMetricSaysSo(t *testing.T) {
	const hint = ", sweep over a number, like -n 20,40"
	for flags, want := range map[string]string{
		"--metrics residue":                      "the plot shows coverage over time; to plot residue" + hint,
		"--protocol learning --metrics messages": "the plot shows the test error by cycle; to plot messages" + hint,
		"--membership swim --loss 1% --metrics coverage": "the plot shows suspected and dead members; " +
			"to plot coverage" + hint,
		"--metrics residue,t_last":      "",
		"--metrics residue --chart cdf": "",
		"--metrics residue -n 20,40":    "",
	} {
		assert.Equal(t, want, figureOf(t, plotDesignOf(t, flags)).Note, flags)
	}
}

func TestTheHintsOfRefusedPlotsWork(t *testing.T) {
	const sweep, omitAndSweep = "sweep over a number, like -n 20,40", "omit --chart, and sweep over a number"
	const swim = "--membership swim --loss 1% "
	for _, c := range []struct{ refused, hint, followed string }{
		{"--metric t_90", sweep, "--metric t_90 -n 20,40"},
		{"--protocol learning --chart cdf", "omit --chart to plot the test error", "--protocol learning"},
		{"--metric ldh --chart cdf", omitAndSweep, "--metric ldh -n 20,40"},
		{"--metric ldh --chart cdf -n 5,9", "omit --chart to plot", "--metric ldh -n 5,9"},
		{"--metric ldh --chart cdf", "omit --metric", "--chart cdf"},
		{"--protocol pushsum", sweep, "--protocol pushsum -n 20,40"},
		{"--protocol pushsum --metric rounds", sweep, "--protocol pushsum --metric rounds -n 20,40"},
		{"--protocol pushsum --chart sweep", sweep, "--protocol pushsum --chart sweep -n 20,40"},
		{"--protocol pushsum --chart cdf", omitAndSweep, "--protocol pushsum -n 20,40"},
		{"--messages 0 --chart cdf", omitAndSweep, "--messages 0 -n 20,40"},
		{"--protocol learning --metric messages", sweep, "--protocol learning --metric messages -n 20,40"},
		{swim + "--metric ldh --chart timeline", omitAndSweep, swim + "--metric ldh -n 20,40"},
	} {
		_, err := ChooseFigure(plotDesignOf(t, c.refused))
		require.Error(t, err, c.refused)
		assert.Contains(t, problem.HintOf(err), c.hint, c.refused)

		_, err = ChooseFigure(plotDesignOf(t, c.followed))
		assert.NoError(t, err, c.followed)
	}
}

func TestAnEmptyPlotSaysWhy(t *testing.T) {
	for _, c := range []struct{ flags, fault, reason string }{
		{"--among affected", "drop 3", "--among selects only nodes that are down, Byzantine"},
		{"--among affected -n 5,10", "crash 3", "--among selects only nodes that are down, Byzantine"},
		{"--from 2", "crash 2 at 0s", "no run has a value for coverage: the origin, node 2, was down"},
		{"-n 3", "crash 1,2 at 1s; drop 3", "all nodes are down, Byzantine or not subscribed"},
		{"-n 5,10 --until 1ms --metric t_100", "", "t_100: the time limit ended the run first"},
	} {
		_, err := chartOf(t, c.flags, strings.Split(c.fault, "; ")...)
		assert.ErrorContains(t, err, c.reason, c.flags)
	}
}

func TestPlotsMarkWhatTheTimeLimitCutsShort(t *testing.T) {
	const flags = "line -n 3,5,9 --protocol dedup --latency 10ms --until 55ms"
	sweep, err := chartOf(t, flags)
	require.NoError(t, err)
	assert.Equal(t, []int{2}, sweep.Series[0].CutShort)

	cdf, err := chartOf(t, flags+" --chart cdf")
	require.NoError(t, err)
	assert.Empty(t, cdf.Series[1].CutShort)
	assert.Equal(t, []int{len(cdf.Series[2].X) - 1}, cdf.Series[2].CutShort)
}
