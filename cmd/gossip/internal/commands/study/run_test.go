package study

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/live/realrun"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
)

// scenarioMetrics runs a scenario file, and returns the mean of each metric.
func scenarioMetrics(t *testing.T, command ...string) map[string]float64 {
	t.Helper()
	code, stdout, stderr := clitest.Execute(t, append(command, "--seed", "7", "--runs", "1", "-o", "json")...)
	require.Equal(t, exit.Done, code, "%s\n%s", stdout, stderr)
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

// realMetrics makes one run as gossip run does, and returns all that it measures.
func realMetrics(t *testing.T, words ...string) map[string]float64 {
	sweep, err := scenario.ParseFor(settings.Run, nil, words...)
	require.NoError(t, err)
	d, err := experiment.NewDesign(sweep)
	require.NoError(t, err)
	realrun.Prepare(d, false, realrun.NodeOptions{Program: testenv.ProgramUnlessInstrumented(t)})
	runs, err := d.MakeRuns(t.Context(), nil)
	require.NoError(t, err)
	for m, value := range runs[0].Values {
		runs[0].Measured[m.Name] = value
	}
	return runs[0].Measured
}

// TestFaultsMeanTheSameOnBothDrivers runs one scenario with each fault in the simulator and in real
// processes. The nodes form a line, and a message comes from node 1.
func TestFaultsMeanTheSameOnBothDrivers(t *testing.T) {
	t.Parallel()
	for _, c := range testenv.Sample(13, []struct {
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
		{"slow 4 by 1000 from 0s to 1s", 1, 1.15},
		{"lag 4 by 10m from 0s to 1s", 1, 1.15},
		{"crash 4", 0.6, 0.1},
		{"crash 4 at 0s for 1s", 1, 1},
		{"pause 4", 0.5, 0.1},
		{"pause 4 at 0s for 1s", 1, 1},
		{"reset 4 at 1s", 1, 0.25},
	}) {
		t.Run(c.fault, func(t *testing.T) {
			t.Parallel() // it is mostly waiting
			file := filepath.Join(t.TempDir(), "scenario.toml")
			text := fmt.Sprintf("topology = \"line\"\nnum-nodes = 6\nlatency = \"50ms\"\nfault = %q\n", c.fault)
			require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
			simulated := scenarioMetrics(t, "simulate", "--scenario", file)
			const patience = 3 // seconds: the machine may be busy
			real := realMetrics(t, "line", "-n=6", "--latency=50ms", "--fault", c.fault)
			for side, metrics := range map[string]map[string]float64{"simulated": simulated, "real": real} {
				assert.InDelta(t, c.coverage, metrics["coverage"], 1e-9, side)
				// Faults count from the start, and delivery times from the publication.
				assert.GreaterOrEqual(t, metrics[realrun.PublishedAt]+metrics["t_last"], c.after, side)
				assert.Less(t, metrics["t_last"], c.after+patience, side)
			}
			assert.InDelta(t, simulated["mean_hop"], real["mean_hop"], 1e-9)
		})
	}
}

// writeSeededLatencies writes a matrix with a latency for each direction between n nodes, and returns its path.
//
// One latency in eight is 1000 ms, and the others are 240 ms. The seed is chosen for the graph and the origins of
// TestLongRealLinksAgreeWithTheSimulator. There, 179 of the 990 first copies take a path that is not the shortest in
// hops. The scheduling of real processes would have to delay a path by 240 ms to change ldh, or to move mean_hop
// beyond its tolerance. With other seeds, paths with different hop counts can be so close that 40 ms change ldh.
func writeSeededLatencies(t *testing.T, n int) string {
	t.Helper()
	random := rand.New(rand.NewPCG(1, 0))

	var matrix strings.Builder
	for from := range n {
		row := make([]string, n)
		for to := range row {
			row[to] = "240"
			if random.IntN(8) == 7 {
				row[to] = "1000"
			}
		}
		row[from] = "0"
		fmt.Fprintln(&matrix, strings.Join(row, ","))
	}

	path := filepath.Join(t.TempDir(), "latencies.csv")
	require.NoError(t, os.WriteFile(path, []byte(matrix.String()), 0o600))
	return path
}

// TestLongRealLinksAgreeWithTheSimulator compares 100 real nodes with the simulator. Both have the same latencies,
// which are so long that the processors hardly matter.
func TestLongRealLinksAgreeWithTheSimulator(t *testing.T) {
	testenv.Long(t)
	const nodes = 100
	code, stdout, stderr := clitest.Execute(t, "compare", "random", "4", "-n", strconv.Itoa(nodes),
		"--latency-matrix", writeSeededLatencies(t, nodes), "--messages", "10", "--seed", "7", "-o", "json")
	require.Equal(t, exit.Done, code, "%s\n%s", stdout, stderr)
	var r realrun.Compared
	require.NoError(t, json.Unmarshal([]byte(stdout), &r))

	const seconds = 0.08 // the time that the processors may add on a whole path
	tolerances := map[string]float64{
		"coverage": 0, "ldh": 0, "mean_hop": 0.03,
		"t_avg": seconds, "t_50": seconds, "t_90": seconds, "t_100": seconds,
	}
	compared := 0
	for _, f := range r.Metrics {
		tolerance, isCompared := tolerances[f.Name]
		if !isCompared {
			continue
		}
		compared++
		require.Equal(t, *f.Low, *f.High, "%s is the same in all simulated runs", f.Name)
		assert.InDelta(t, *f.Low, f.Real, tolerance, f.Name)
	}
	assert.Len(t, tolerances, compared)
}

func TestRunAnnouncesManyProcesses(t *testing.T) {
	t.Parallel()
	for nodes, want := range map[string]string{
		"":       "^note: starting 1000 processes, the default",
		"16,500": "^note: starting 500 processes;",
		"16":     "^$",
	} {
		opts, cmd, notes := new(simulateOptions), new(cobra.Command), new(strings.Builder)
		opts.addFlags(cmd, settings.Run)
		opts.open.AddTo(cmd.Flags())
		if nodes != "" {
			require.NoError(t, cmd.Flags().Set("num-nodes", nodes))
		}
		require.NoError(t, opts.ReadFile("s.toml", []byte("seed = 1")))
		d, err := opts.design()
		require.NoError(t, err)
		c := clitest.NewCommand()
		c.Output, c.Err = running.OutputJSON, notes
		require.NoError(t, opts.useProcesses(c, d))
		assert.Regexp(t, want, notes.String())
	}
}
