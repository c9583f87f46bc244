package scenario

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// axesAndFaults returns the names of the swept axes, and the faults of each point.
func axesAndFaults(d *Sweep) (axes string, points []string) {
	for _, axis := range d.Swept {
		axes += " " + axis.Name
	}
	for _, p := range d.Points {
		points = append(points, strings.Join(p.Faults(), "; "))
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
		axes, points := axesAndFaults(sweepOf(t, c.flags, strings.Split(c.faults, ";")...))
		assert.Equal(t, []string{c.axes, c.first, c.last}, []string{axes, points[0], points[len(points)-1]})
	}
}

func TestBadFaultSweeps(t *testing.T) {
	for text, want := range map[string]string{
		"crash 0..50%":              "needs a step, like 0%..50%:5%",
		"crash 10%,20":              `"20" needs a percent sign`,
		"crash 0..50%:0.1":          `"0.1" needs a percent sign`,
		"crash 0..200%:50%":         "is not a percentage from 0% to 100%",
		"crash 10%,10%":             "10% is listed twice",
		"crash 0..20%:10%,20%":      "20% is listed twice",
		"crash 0..100%:50%":         `"crash 100% at 0s": it would leave no live node`,
		"crash 1 at 5s,1":           `"1" is not a duration`,
		"crash 1 at 1s,2s at 3s,4s": "the crash start is given twice",
		"crash 1 at 0s..1h:1ns":     "more than 10000 values",
		"slow 1 by 0,1":             "the factor 0 is out of range",
		"loss 0..5%:1%":             "loss is a setting of the links",
	} {
		_, err := Parse("--fault", text)
		assert.ErrorContains(t, err, want)
	}
}

func TestFaultSweepsInScenarioFiles(t *testing.T) {
	for _, content := range []string{
		`fault = ["crash 10..20%:10% at 1s,2s"]`,
		"[[fault]]\nkind = 'crash'\nnodes = '10..20%:10%'\nat = '1s..2s:1s'",
		"[[fault]]\nkind = 'crash'\nnodes = ['10%', '20%']\nat = ['1s', '2s']",
	} {
		s := Simulation()
		require.NoError(t, s.ReadFile("sweep.toml", []byte(content)))
		d, err := s.Sweep()
		require.NoError(t, err)
		_, points := axesAndFaults(d)
		assert.Equal(t,
			[]string{"crash 10% at 1s", "crash 10% at 2s", "crash 20% at 1s", "crash 20% at 2s"}, points)
	}
}
