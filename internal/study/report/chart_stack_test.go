package report

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/study/render"
)

// axesOf names the x axis and the y axes of each chart of a figure, as in "time: coverage; loss: rmr ldh".
func axesOf(chart render.Chart) string {
	var all []string
	for _, c := range chart.All() {
		ys := []string{c.Y.Name}
		if c.Y.Name == "value" {
			ys = nil
			for _, plot := range c.Panels[0].Plots {
				ys = append(ys, plot.Y.Name)
			}
		}
		all = append(all, c.X.Name+": "+strings.Join(ys, " "))
	}
	return strings.Join(all, "; ")
}

func TestAPlotShowsAllMetrics(t *testing.T) {
	for flags, want := range map[string]string{
		"rmr,ldh -n 5,9":                          "num_nodes: rmr ldh",
		"rmr,ldh -n 5,9 --against n":              "num_nodes: rmr ldh",
		"rmr,ldh -n 5,9 --chart sweep":            "num_nodes: rmr ldh",
		"rmr,ldh -n 5,9 --metric ldh":             "num_nodes: ldh",
		"rmr,ldh -n 5,9 --against traffic":        "traffic: rmr ldh",
		"rmr,ldh --per run --against traffic":     "traffic: rmr ldh",
		"rmr,ldh --per time --against coverage":   "coverage: rmr ldh",
		"rmr,ldh --protocol dedup,flood":          "time: coverage; position: rmr ldh",
		"rmr,ldh,t,hop,lost,load,t_50 -n 5,9":     "num_nodes: rmr ldh t hop lost load t_50",
		"t,hop --per node":                        "t: fraction_of_nodes; hop: fraction_of_nodes",
		"residue,max_load":                        "time: coverage; time: residue; max_load: fraction_of_runs",
		"residue --chart cdf":                     "time: coverage",
		"coverage,t_last":                         "time: coverage",
		"estimate --protocol pushsum":             "time: relative_error; time: estimate",
		"coverage --membership swim --loss 1%":    "time: members; time: coverage",
		"messages --protocol learning --until 2s": "cycle: test_error; time: messages_per_second",
	} {
		chart := mustChart(t, "--metrics "+flags)
		assert.Equal(t, want, axesOf(chart), flags)
		assert.NoError(t, render.DrawChart(io.Discard, chart, render.SVG), flags)
	}
}

func TestAPlotWarnsOfWhatItOmits(t *testing.T) {
	for _, c := range []struct {
		flags   string
		isCSV   bool
		warning string
	}{
		{"--metrics t_100,coverage --until 1ms -n 5,9", false, "no run has a value for t_100: the time limit"},
		{"--metrics t_100,coverage --until 1ms --per run", false, "no run has a value for t_100"},
		{"--metrics t_100,coverage --until 1ms --per message", false, "no run has a value for t_100"},
		{"--metrics all", false, "list the metrics to plot"},
		{"--metrics t,hop --per node", true, "omits the plot of hop;"},
	} {
		var warnings []string
		d := plotDesignOf(t, c.flags)
		figure := figureOf(t, d)
		figure.IsCSV = c.isCSV
		figure.Warn = func(warning string) { warnings = append(warnings, warning) }

		_, err := reportOf(t, d).Chart(figure)
		require.NoError(t, err, c.flags)
		require.Len(t, warnings, 1, c.flags)
		assert.Contains(t, warnings[0], c.warning, c.flags)
	}
}

func TestADefaultPlotKeepsItsReleasedColumns(t *testing.T) {
	const pause, phi = "pause 2 for 10s,20s", "--membership phi --messages 0 --until 20s --param "
	for _, c := range []struct{ flags, fault, columns string }{
		{"--protocol pushsum --loss 0,5%", "", "loss,relative_error,low,high,end_time,end_time_low,end_time_high\n"},
		{"--protocol pushsum --loss 0,5% --against loss", "", "loss,relative_error,low,high,end_time,"},
		{"--protocol pushsum --loss 0,5% --metric relative_error", "", "loss,relative_error,low,high\n"},
		{"--protocol rumor", "crash 2 at 5s for 1s,2s", "crash_duration,coverage,low,high,delivery_ratio,"},
		{"--protocol probabilistic --param ttl=1,2", "", "ttl,t_last,low,high,coverage,"},
		{"--preset consul-lan", pause, "pause_duration,pool_deaths,low,high,t_last,"},
		{"--membership swim --messages 0", pause, "pause_duration,pool_deaths,low,high,false_alarm_rate,"},
		{phi + "threshold=0.5,1", "", "phi_threshold,false_alarm_rate,low,high,false_positive_rate,"},
		{phi + "threshold=0.5,1 --per run", "", "phi_threshold,false_alarm_rate,fraction_of_runs,"},
		{phi + "timeout=1s,2s", "", "phi_timeout,false_positive_rate,low,high\n"},
	} {
		d := plotDesignOf(t, "-n 8 "+c.flags, c.fault)
		figure := figureOf(t, d)
		figure.IsCSV = true
		chart, err := reportOf(t, d).Chart(figure)
		require.NoError(t, err)

		var out strings.Builder
		require.NoError(t, chart.WriteCSV(&out))
		assert.Contains(t, out.String(), "curve,label,"+c.columns, c.flags)
	}
}
