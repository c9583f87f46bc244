package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/live/realrun"
	"gossip/internal/test/testenv"
)

// scenarioMetrics runs a scenario file, and returns the mean of each metric.
func scenarioMetrics(t *testing.T, command ...string) map[string]float64 {
	t.Helper()
	code, stdout, stderr := execute(t, append(command, "--seed", "7", "--runs", "1", "-o", "json")...)
	require.Equal(t, exitDone, code, "%s\n%s", stdout, stderr)
	var r struct {
		Points []struct {
			Metrics map[string]struct{ Mean float64 }
		}
	}
	require.NoError(t, json.Unmarshal([]byte(stdout), &r))
	require.Len(t, r.Points, 1)
	means := make(map[string]float64)
	for name, metric := range r.Points[0].Metrics {
		means[name] = metric.Mean
	}
	return means
}

// TestFaultsMeanTheSameOnBothDrivers runs one scenario file with each fault in the simulator and in real
// processes. The nodes stand in a line, and a message comes from node 1.
func TestFaultsMeanTheSameOnBothDrivers(t *testing.T) {
	for _, c := range []struct {
		fault    string // none: the simulator has the same result without it
		coverage float64
		after    float64 // seconds that the last delivery takes at least
	}{
		{"partition 1..3 | 4..6", 0.5, 0.1},
		{"partition 1..3 | 4..6 from 0s to 1s", 1, 1},
		{"cut 3 -> 4", 0.5, 0.1},
		{"cut 4 -> 3", 1, 0.25},
		{"cut 3 -> 4 from 0s to 1s", 1, 1},
		{"slow 4 by 20", 1, 2.15},
		{"crash 4", 0.6, 0.1},
		{"crash 4 at 0s for 1s", 1, 1},
		{"pause 4", 0.5, 0.1},
		{"pause 4 at 0s for 1s", 1, 1},
		{"reset 4 at 1s", 1, 0.25},
	} {
		t.Run(c.fault, func(t *testing.T) {
			t.Parallel() // it is mostly waiting
			file := filepath.Join(t.TempDir(), "scenario.toml")
			text := fmt.Sprintf("topology = \"line\"\nnum-nodes = 6\nlatency = \"50ms\"\nfault = %q\n", c.fault)
			require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
			simulated := scenarioMetrics(t, "simulate", "--scenario", file)
			const patience = 3 // seconds: the machine may be busy
			real := scenarioMetrics(t, "run", file)
			// Times count from the publication. If a busy machine delays that, a fault seems to end early.
			for try := 1; try < 4 && (real["t_last"] < c.after || real["t_last"] >= c.after+patience); try++ {
				real = scenarioMetrics(t, "run", file)
			}
			for side, metrics := range map[string]map[string]float64{"simulated": simulated, "real": real} {
				assert.InDelta(t, c.coverage, metrics["coverage"], 1e-9, side)
				assert.GreaterOrEqual(t, metrics["t_last"], c.after, side)
				assert.Less(t, metrics["t_last"], c.after+patience, side)
			}
			assert.InDelta(t, simulated["mean_hop"], real["mean_hop"], 1e-9)
		})
	}
}

// TestLongRealLinksAgreeWithTheSimulator compares 100 real nodes with 100 simulated runs. Links take so long that
// the processors hardly matter. The test allows twice the range that 95 % of the runs have, and repeats the
// comparison if something else kept the machine busy.
func TestLongRealLinksAgreeWithTheSimulator(t *testing.T) {
	testenv.Long(t)
	const tries = 3
	var outside []string
	for range tries {
		code, stdout, stderr := execute(t, "compare", "random", "4", "-n", "100", "--latency", "50ms..200ms",
			"--messages", "10", "--seed", "7", "-o", "json")
		require.Equal(t, exitDone, code, "%s\n%s", stdout, stderr)
		var r realrun.Compared
		require.NoError(t, json.Unmarshal([]byte(stdout), &r))
		outside = nil
		compared := 0
		for _, f := range r.Metrics {
			switch f.Name {
			case "coverage", "t_avg", "t_50", "t_90", "t_100", "ldh", "mean_hop":
				compared++
				margin := (*f.High - *f.Low) / 2
				if f.Real < *f.Low-margin || f.Real > *f.High+margin {
					outside = append(outside,
						fmt.Sprintf("%s is %g, not in %g to %g", f.Name, f.Real, *f.Low, *f.High))
				}
			}
		}
		require.Equal(t, 7, compared)
		if len(outside) == 0 {
			return
		}
	}
	t.Error(outside)
}
