package report

import (
	"encoding/json"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
	"gossip/internal/test/property"
)

// anyWords draws the arguments of a small experiment, with the flags that choose its rows and its plot.
func anyWords(t *rapid.T) []string {
	oneOf := func(label string, choices ...string) string { return rapid.SampledFrom(choices).Draw(t, label) }
	flags := []string{
		oneOf("work", "", "--messages 3 --warmup 1", "--messages 1,30", "--messages 0 --until 1s", "--synchronous",
			"--protocol flood,rumor", "--protocol pushsum --until 1s", "--protocol pushsum,flood --until 1s",
			"--protocol gossipsub", "--membership swim --until 2s", "--membership static,hyparview --until 2s",
			"--subscribers 50%", "--until 1ms"),
		oneOf("sweep", "-n 6", "-n 1", "-n 14", "-n 4,6", "-n 6 random 3,4", "-n 6 line,full", "-n 6 --loss 0,100%",
			"-n 6 --latency 0,7ms,1s"),
		oneOf("runs", "--runs 2", "--runs 1", "--runs 3"),
	}
	fault := oneOf("fault", "", "", "", "crash 1 at 0s", "crash 0,50% at 10ms", "drop 2", "crash 2 for 1s")
	words := wordsOf(strings.Join(flags, " "), fault)

	per := oneOf("per", "time", "node", "message", "run", "")
	if per != "" {
		words = append(words, "--per", per)
	}

	// Most metrics of the catalog would be refused, so these are the ones that some of the settings have.
	metrics := slices.DeleteFunc([]string{
		"coverage", "residue", "t", "t_95", "t_last", "t_100", "hop", "traffic", "messages", "rmr", "degree", "load",
		"sent_bytes", "path_length", "estimate", "estimate_sd", "true_value", "view_accuracy", "gossipsub_mesh",
	}, func(name string) bool { return !scenario.MetricNamed(name).HasRows(measure.Per(per)) })

	list := rapid.SliceOfNDistinct(rapid.SampledFrom(metrics), 1, 3, rapid.ID).Draw(t, "list")
	for _, flag := range [][2]string{
		{"--metrics", oneOf("metrics", "", strings.Join(list, ","), "all")},
		{"--metric", oneOf("metric", "", "", oneOf("y", metrics...))},
		{"--against", oneOf("against", "", "", oneOf("x", metrics...), oneOf("setting", "n", "topology", "protocol"))},
	} {
		if flag[1] != "" {
			words = append(words, flag[:]...)
		}
	}
	return words
}

// TestAnyRowsAreShownOrRefused checks that flags are either refused before the runs, or give a table in each format and
// a plot. A plot may only fail for lack of values.
func TestAnyRowsAreShownOrRefused(t *testing.T) {
	property.Check(t, func(rt *rapid.T) {
		words := anyWords(rt)
		rt.Logf("gossip simulate %q", words)
		d, err := parsePlotDesign(settings.Simulate, words)
		if err == nil {
			err = d.CheckMetrics()
		}
		if err != nil {
			require.ErrorIs(rt, err, problem.Invalid)
			return
		}

		figure, figureErr := ChooseFigure(d)
		r := reportOfSomeRuns(rt, d)
		writeAllFormats(rt, r)
		if figureErr != nil {
			require.ErrorIs(rt, figureErr, problem.Invalid)
			return
		}

		chart, err := r.Chart(figure)
		if err != nil {
			require.Regexp(rt, `^no (run has a value for \w+: \S|row has a value for \w)`, err.Error())
			return
		}
		require.NoError(rt, chart.WriteCSV(io.Discard))
		chart.FitLogAxes()
		require.NoError(rt, render.DrawChart(io.Discard, chart, render.SVG))
	})
}

// reportOfSomeRuns makes the runs, and sometimes drops the last ones, as an interrupt does.
func reportOfSomeRuns(t *rapid.T, d *experiment.Design) *Report {
	made, err := d.MakeRuns(t.Context(), nil)
	require.NoError(t, err)

	if rapid.IntRange(0, 3).Draw(t, "interrupt") == 3 {
		finished := rapid.IntRange(1, len(made)).Draw(t, "finished")
		clear(made[finished:])
	}
	return New(d, made)
}

func writeAllFormats(t *rapid.T, r *Report) {
	var out strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &out}))
	require.NoError(t, r.WriteCSV(&out))
	require.NoError(t, r.WriteLaTeX(&out))
	require.NoError(t, r.WriteMarkdown(&out))
	require.NotRegexp(t, `NaN|Inf\b|%!`, out.String())

	encoder := json.NewEncoder(io.Discard)
	require.NoError(t, encoder.Encode(r.Result()))
	if r.design.Scenario.HasRows() {
		for point := range r.Points {
			require.NoError(t, encoder.Encode(slices.Collect(r.RowResults(point))))
		}
	}
}
