package report

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/study/experiment"
)

func TestFromWordsToACurve(t *testing.T) {
	d, err := experiment.ParseDesign("random", "3", "--protocol", "dedup", "-n", "10,20", "--runs", "2", "--seed", "1")
	require.NoError(t, err)
	require.NoError(t, d.Fit(1<<30))
	figureOf(t, d) // the runs record what it needs
	report, err := Run(t.Context(), d, nil)
	require.NoError(t, err)
	chart, err := report.Chart(figureOf(t, report.design))
	require.NoError(t, err)
	require.Len(t, chart.Series, 1)
	assert.Equal(t, []float64{10, 20}, chart.Series[0].X)
	var output strings.Builder
	require.NoError(t, report.WriteText(text.Page{Writer: &output}))
	assert.Contains(t, output.String(), "\n20         100% ")
}

func TestTheReportNamesParametersOfOnlySomeProtocols(t *testing.T) {
	d, err := experiment.ParseDesign("-n", "4", "--protocol", "gossipsub,inv,dedup", "--param", "d=3", "--param",
		"relay=blocks", "--runs", "1")
	require.NoError(t, err)
	require.NoError(t, d.Fit(1<<30))
	report, err := Run(t.Context(), d, nil)
	require.NoError(t, err)
	var output strings.Builder
	require.NoError(t, report.WriteText(text.Page{Writer: &output}))
	assert.Regexp(t, `\nparams: for gossipsub: d 3, for inv: relay blocks\n`, output.String())
}

func TestTheReportNamesEachGivenParameterOnce(t *testing.T) {
	for _, test := range []struct{ flags, param, row string }{
		{"--membership hyparview,sampling --protocol rumor", "sampling_size=20", "params: for sampling:"},
		{"--membership swim,phi --preset consul-lan", "swim_interval=2s", "params: for swim:"},
		{"--protocol dedup,rumor", "k=3", "params: for rumor:"},
		{"--protocol hybrid,rumor", "k=3", "settings:"},
		{"--protocol dedup,rumor", "linger=3ms", "settings:"},
		{"--protocol antientropy --param digest=ranges,bloom", "bloom_hashes=3", "settings:"},
	} {
		d := designOf(t, test.flags+" -n 4 --runs 1 --param "+test.param)
		require.NoError(t, d.Fit(1<<30))
		report, err := Run(t.Context(), d, nil)
		require.NoError(t, err)
		var output strings.Builder
		require.NoError(t, report.WriteText(text.Page{Writer: &output}))

		entry := strings.Replace(test.param, "=", " ", 1)
		assert.Regexp(t, `\n`+test.row+`(.|\n )* `+entry, output.String(), test.flags)
		assert.Equal(t, 1, strings.Count(output.String(), entry), test.flags)

		name, _, _ := strings.Cut(test.param, "=")
		assert.Contains(t, report.subtitle(), strings.ReplaceAll(name, "_", " ")+" = ", test.flags)
	}
}

// designOf makes the design of a small experiment. The flags may override its size.
func designOf(t *testing.T, flags string, faults ...string) *experiment.Design {
	t.Helper()
	d, err := experiment.ParseDesign(wordsOf(flags, faults...)...)
	require.NoError(t, err)
	return d
}

// wordsOf returns the arguments for designOf.
func wordsOf(flags string, faults ...string) []string {
	words := strings.Fields(flags + " --seed 1")
	for flag, value := range map[string]string{"-n": "20", "--runs": "2"} {
		if !strings.Contains(flags, flag+" ") {
			words = append(words, flag, value)
		}
	}
	for _, text := range faults {
		if text != "" {
			words = append(words, "--fault", text)
		}
	}
	return words
}

func reportOf(t *testing.T, d *experiment.Design) *Report {
	t.Helper()
	report, err := Run(t.Context(), d, nil)
	require.NoError(t, err)
	return report
}

func TestResultsOfAFaultSweep(t *testing.T) {
	d := designOf(t, "full --protocol dedup --metrics payload_messages", "crash 0,50% at 0s")
	figureOf(t, d) // the runs record what it needs
	report := reportOf(t, d)

	var table strings.Builder
	require.NoError(t, report.WriteCSV(&table))
	assert.Contains(t, table.String(), ",crash_fraction,faults,runs,")
	assert.Contains(t, table.String(), ",0,crash 0% at 0s,2,2,361,")   // 19 + 19 * 18
	assert.Contains(t, table.String(), ",0.5,crash 50% at 0s,2,2,81,") // 9 + 9 * 8

	result, err := json.Marshal(report.Result())
	require.NoError(t, err)
	assert.Contains(t, string(result), `"faults":["crash 0,50% at 0s"]`)
	assert.Contains(t, string(result), `"crash_fraction":0.5},"faults":["crash 50% at 0s"]`)

	chart, err := report.Chart(figureOf(t, report.design))
	require.NoError(t, err)
	assert.Equal(t, "nodes affected by crash (%)", chart.X.Label)
	assert.Equal(t, []float64{0, 0.5}, chart.Series[0].X)

	assert.Equal(t, []string{"crash 0% at 0s"}, d.PageSettings()["fault"])
	assert.Equal(t, []string{"crash 50% at 0s", ""}, d.PageSettings()["right.fault"])
}

func figureOf(t *testing.T, d *experiment.Design) Figure {
	t.Helper()
	figure, err := ChooseFigure(d)
	require.NoError(t, err)
	return figure
}
