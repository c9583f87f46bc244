package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOneLinePrecedesTheTable(t *testing.T) {
	for flags, want := range map[string]string{
		"-n 1000":                     "flood on 1,000 nodes, random-regular, degree 3; 2 runs, seed 1",
		"powerlaw 2":                  "flood on 20 nodes, power-law, edges 2; 2 runs, seed 1",
		"line --protocol flood,dedup": "2 protocols on 20 nodes, line; 2 runs each, seed 1",
		"line -n 3,4 --synchronous":   "flood, line; 2 synchronous runs each, seed 1",
		"--preset consul-lan":         "consul-lan: serf with swim on 20 nodes, full; 2 runs, seed 1",
	} {
		headline, rest, _ := strings.Cut(printed(t, reportOf(t, designOf(t, flags))), "\n\n")
		assert.Equal(t, want, headline)
		assert.Regexp(t, `^[A-Z_]+  `, rest, flags)
	}
}

func TestWhatTheHeadlineOmitsIsBelowTheTable(t *testing.T) {
	const flags = "random 10 --protocol antientropy --membership hyparview --loss 0.01"
	out := printed(t, reportOf(t, designOf(t, flags)))
	assert.Contains(t, out, "antientropy with hyparview on 20 nodes, random-regular; 2 runs, seed 1\n")
	assert.Contains(t, out, "\nsettings: degree 10, latency 5ms..20ms, loss 1%, from node 1\n")
}

func TestOnlyUnusualEndsAreStated(t *testing.T) {
	for flags, want := range map[string]string{
		"line":                            "",
		"line --loss 1":                   "",
		"line --loss 1 --metrics traffic": "quiet",
		"line --until 20ms":               "until",
		"line --metrics all":              "covered",
	} {
		_, ended, _ := strings.Cut(printed(t, reportOf(t, designOf(t, flags))), "\nended: ")
		reason, _, _ := strings.Cut(ended, " ")
		assert.Equal(t, want, reason, flags)
	}
}

func TestTimesAndFractionsAreScaled(t *testing.T) {
	for _, c := range []struct {
		unit           string
		mean, interval float64
		want           string
	}{
		{"s", 0.01943, 0.0004, "19.4±0.4 ms"},
		{"s", 0.01943, 0.00014, "19.43±0.14 ms"},
		{"s", 0.000025, 0, "25 µs"},
		{"s", 12.5, 1.2, "12.5±1.2 s"},
		{"rounds", 0.5, 0, "0.5"},
		{"fraction", 1, 0, "100%"},
		{"fraction", 0, 0, "0%"},
		{"fraction", 0.999999, 0, "99.9999%"},
		{"fraction", 0.9999999, 1e-7, "99.99999%"},
		{"fraction", 0.9996, 0.005, "99.96±0.50%"},
		{"fraction", 0.0004, 0.005, "0.04±0.50%"},
		{"fraction", 0.000001, 0, "0.0001%"},
	} {
		in := symbolScale(c.unit, []float64{c.mean}).withSymbol()
		assert.Equal(t, c.want, in.statText(&Stat{Mean: c.mean, CI95: &c.interval}))
	}

	assert.Equal(t, "ms", timeScale([]float64{0.02, 3}).name)
	assert.Equal(t, "s", timeScale([]float64{0, 0.5, 3}).name)
	assert.Equal(t, "s", timeScale([]float64{0.02, 30}).name)
}

func TestRowsAreLabelledWithUnits(t *testing.T) {
	for _, c := range []struct{ flags, inText, inPaper string }{
		{"--loss 0,1", "0%;100%", "0%;100%"},
		{"--loss .5,.07", "50%;7%", "50%;7%"},
		{"--size 1,10,100KB", "1B;10B;100KB", "1 B;10 B;100 KB"},
		{"--upload 10,50Mbit", "10B/s;50Mbit/s", "10 B/s;50 Mbit/s"},
		{"--upload 2000,unlimited", "2kB/s;unlimited", "2 kB/s;unlimited"},
	} {
		r := reportOf(t, designOf(t, "line -n 2 "+c.flags))
		for label := range strings.SplitSeq(c.inText, ";") {
			assert.Contains(t, printed(t, r), "\n"+label+"  ")
		}

		var markdown strings.Builder
		require.NoError(t, r.WriteMarkdown(&markdown))
		for label := range strings.SplitSeq(c.inPaper, ";") {
			assert.Contains(t, markdown.String(), "\n| "+label+" |")
		}
	}
}

func TestNotesInJSONKeepTheTypedValues(t *testing.T) {
	r := reportOf(t, designOf(t, "full --loss 0,0.9 --protocol dedup --per run"))
	assert.Contains(t, printed(t, r), "with loss 90%")
	assert.Contains(t, strings.Join(r.Result().Warnings, "\n"), "with loss 0.9")
}

func TestDifferencesOfPercentagesAreInPoints(t *testing.T) {
	r := reportOf(t, designOf(t, "line -n 4 --runs 6 --loss 0,1 --baseline loss=0 --metrics coverage"))
	assert.Contains(t, unwrapped(printed(t, r)),
		"from loss 0%, between runs with the same seed: LOSS COVERAGE 100% -75 pp pp: percentage points.")
}

func TestOnlyDrawnCurvesGetUnits(t *testing.T) {
	d := designOf(t, "line -n 2 --upload 1000,1MB")
	assert.Equal(t, "upload 1 kB/s", Figure{}.curveName(d, d.Points[0].Values, ""))
	assert.Equal(t, "upload 1000", Figure{IsCSV: true}.curveName(d, d.Points[0].Values, ""))
}
