package experiment

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// designOf makes the design of a small experiment. The flags may override its size.
func designOf(t *testing.T, flags string, faults ...string) *Design {
	t.Helper()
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
	d, err := ParseDesign(words...)
	require.NoError(t, err)
	return d
}

func reportOf(t *testing.T, d *Design) *Report {
	t.Helper()
	report, err := d.Run(t.Context(), nil)
	require.NoError(t, err)
	return report
}

// sweepOf returns the names of the swept axes, and the faults of each point.
func sweepOf(d *Design) (axes string, points []string) {
	for _, axis := range d.swept {
		axes += " " + axis.Name
	}
	for _, p := range d.Points {
		points = append(points, strings.Join(p.faults(), "; "))
	}
	return strings.TrimSpace(axes), points
}

func TestFaultSweeps(t *testing.T) {
	for _, c := range []struct{ flags, faults, axes, first, last string }{
		{"", "crash 0..50%:10%", "crash_fraction", "crash 0% at 0s", "crash 50% at 0s"},
		{"", "crash 7..29%:11%", "crash_fraction", "crash 7% at 0s", "crash 29% at 0s"},
		{"", "pause 1..3 nodes", "pause_count", "pause 1 node at 0s", "pause 3 nodes at 0s"},
		{"", "reset 2..6:2", "reset_node", "reset 2 at 0s", "reset 6 at 0s"},
		{"", "crash 3..7 at 1s..2s:500ms for 0s,1s", "crash_start crash_duration",
			"", "crash 3..7 at 2s for 1s"},
		{"", "slow 3,7 by 1..2:0.5 to 1s,2s", "slow_factor slow_end",
			"slow 3,7 by 1 from 0s to 1s", "slow 3,7 by 2 from 0s to 2s"},
		{"", "churn 5%, 10% every 1s,2s", "churn_fraction churn_interval",
			"churn 5% every 1s from 0s", "churn 10% every 2s from 0s"},
		{"", "partition 0,10% | 20%,30%", "partition_fraction partition_fraction2",
			"partition 0% | 20% from 0s", "partition 10% | 30% from 0s"},
		{"--loss 0,1%", "crash 2;crash 10%,20%;restart 50%,100% at 1s", "loss crash2_fraction restart_fraction",
			"crash 2 at 0s; crash 10% at 0s; restart 50% at 1s",
			"crash 2 at 0s; crash 20% at 0s; restart 100% at 1s"},
		{"--synchronous", "cut 1 -> all from 1..3", "cut_start", "cut 1 -> all from 1", "cut 1 -> all from 3"},
		{"", "crash 3..7,9", "", "crash 3..7,9 at 0s", "crash 3..7,9 at 0s"},
	} {
		axes, points := sweepOf(designOf(t, c.flags, strings.Split(c.faults, ";")...))
		assert.Equal(t, []string{c.axes, c.first, c.last}, []string{axes, points[0], points[len(points)-1]})
	}
}

func TestBadFaultSweeps(t *testing.T) {
	for text, want := range map[string]string{
		"crash 0..50%":              "needs a step, like 0%..50%:5%",
		"crash 10,20%":              `"10" needs a percent sign`,
		"crash 0..50%:0.1":          `"0.1" needs a percent sign`,
		"crash 0..200%:50%":         "is not a percentage from 0% to 100%",
		"crash 10%,10%":             "10% is listed twice",
		"crash 0..20%:10%,20%":      "20% is listed twice",
		"crash 0..100%:50%":         `"crash 100% at 0s": it would leave no live node`,
		"crash 1 at 1,5s":           `"1" is not a duration`,
		"crash 1 at 1s,2s at 3s,4s": "the crash start is given twice",
		"crash 1 at 0s..1h:1ns":     "more than 10000 values",
		"slow 1 by 0,1":             "the factor 0 is out of range",
		"loss 0..5%:1%":             "loss is a setting of the links",
	} {
		_, err := ParseDesign("--fault", text)
		assert.ErrorContains(t, err, want)
	}
}

func TestResultsOfAFaultSweep(t *testing.T) {
	d := designOf(t, "full --protocol dedup --metrics payload_messages", "crash 0,50% at 0s")
	require.NoError(t, d.ChooseFigure())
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

	chart, err := report.Chart()
	require.NoError(t, err)
	assert.Equal(t, "nodes affected by crash (%)", chart.X.Label)
	assert.Equal(t, []float64{0, 0.5}, chart.Series[0].X)

	assert.Equal(t, []string{"crash 0% at 0s"}, d.Settings()["fault"])
	assert.Equal(t, []string{"crash 50% at 0s", ""}, d.Settings()["right.fault"])
}

func TestFaultSweepsInScenarioFiles(t *testing.T) {
	for _, content := range []string{
		`fault = ["crash 10..20%:10% at 1s,2s"]`,
		"[[fault]]\nkind = 'crash'\nnodes = '10..20%:10%'\nat = '1s..2s:1s'",
		"[[fault]]\nkind = 'crash'\nnodes = ['10%', '20%']\nat = ['1s', '2s']",
	} {
		s := NewScenario(pflag.NewFlagSet("", pflag.ContinueOnError))
		require.NoError(t, s.ReadFile("sweep.toml", []byte(content)))
		d, err := s.Design()
		require.NoError(t, err)
		_, points := sweepOf(d)
		assert.Equal(t,
			[]string{"crash 10% at 1s", "crash 10% at 2s", "crash 20% at 1s", "crash 20% at 2s"}, points)
	}
}

func TestDrawnFaultsSpareOriginsAndWriters(t *testing.T) {
	for _, flags := range []string{"", "--from 7", "--from random", "--from random --messages 5",
		"--from all --messages 5"} {
		report := reportOf(t, designOf(t, "full --protocol dedup --runs 10 "+flags, "cut 50% -> all"))
		assert.Equal(t, 1.0, report.Points[0].Metrics["coverage"].Min, flags)
	}
	d, err := ParseDesign("full", "-n", "10", "--write", "set a b on 3", "--write", "set c d on 5",
		"--fault", "crash 80%")
	require.NoError(t, err)
	cfg, err := d.Points[0].Setup.Config(1)
	require.NoError(t, err)
	assert.Equal(t, []int{1, 2, 4, 6, 7, 8, 9, 10}, cfg.Faults[0].Nodes)
}
