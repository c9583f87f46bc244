package study

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/proc"
	"gossip/internal/test/testenv"
)

// startEndlessSweep starts gossip run with two runs, and returns the nodes of the second, whose links take minutes.
func startEndlessSweep(t *testing.T, args ...string) (run *exec.Cmd, nodes []record.Node) {
	t.Helper()
	program, err := os.Executable()
	require.NoError(t, err)
	dir := t.TempDir()
	file := filepath.Join(dir, "scenario.toml")
	require.NoError(t, os.WriteFile(file, []byte("topology = \"line\"\nnum-nodes = 3\nseed = 1\n"), 0o600))

	args = append([]string{"run", file, "--latency", "1ms,10m", "--until", "1h"}, args...)
	run = exec.CommandContext(testenv.Patience(t), program, args...)
	run.Env = append(os.Environ(), "TMPDIR="+dir, "GORACE=atexit_sleep_ms=0")
	run.Stdout, run.Stderr = new(strings.Builder), new(strings.Builder)
	require.NoError(t, run.Start())

	testenv.Until(t, func() error {
		homes, _ := filepath.Glob(filepath.Join(dir, "gossip-run-*"))
		for _, home := range homes {
			// Opening the network instead could write to the directory while the first run removes it.
			file, err := statedir.NetworkDir{Root: home, Network: "run"}.Read()
			if err == nil && file.Record.LongestLatency() > time.Minute {
				nodes = file.Record.Nodes
				return nil
			}
		}
		return errors.New("the second run has not begun")
	})
	return run, nodes
}

func TestLongRunKeepsTheFinishedRunsIfANodeFails(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for signal, want := range map[syscall.Signal]exit.Report{
		syscall.SIGKILL: {Code: exit.Failed, Error: "node 2 was killed by SIGKILL"},
		syscall.SIGQUIT: {Code: exit.Failed, Error: "node 2 exited with status 2\nits log ends with: SIGQUIT: quit"},
		syscall.SIGSTOP: {Code: exit.TimedOut, Error: "node 2 was suspended from outside (SIGSTOP)"},
	} {
		t.Run(signal.String(), func(t *testing.T) {
			t.Parallel()
			plot := filepath.Join(t.TempDir(), "plot.svg")
			run, nodes := startEndlessSweep(t, "-o", "json", "--plot", plot)
			require.NoError(t, syscall.Kill(nodes[1].PID, signal))
			require.Error(t, run.Wait())

			lines := strings.Split(strings.TrimSpace(fmt.Sprint(run.Stderr)), "\n")
			var got exit.Report
			require.NoError(t, json.Unmarshal([]byte(lines[len(lines)-1]), &got))
			assert.Contains(t, got.Error, want.Error)
			assert.Equal(t, want.Code, run.ProcessState.ExitCode())

			var result struct {
				Interrupted bool
				Points      []struct {
					Metrics map[string]struct{ Mean float64 }
				}
			}
			require.NoError(t, json.Unmarshal([]byte(fmt.Sprint(run.Stdout)), &result))
			assert.True(t, result.Interrupted)
			assert.Equal(t, 1.0, result.Points[0].Metrics["coverage"].Mean)
			for _, spoiled := range result.Points[1:] {
				assert.Empty(t, spoiled.Metrics)
			}
			assert.FileExists(t, plot)
			for _, node := range nodes {
				assert.False(t, testenv.IsRunning(node.PID), "node %d", node.ID)
			}
		})
	}
}

func TestAFrozenRunIsInconclusive(t *testing.T) {
	t.Parallel()
	run, _ := startEndlessSweep(t, "-o", "csv")
	process := proc.Process{PID: run.Process.Pid}
	process.StartTime, _ = proc.StartTime(process.PID)
	ended := make(chan error, 1)
	go func() { ended <- run.Wait() }()

	// A freeze during the start of the nodes does not count, and nothing shows when the start is over. So freeze the
	// command until it ends.
	var runErr error
	for runErr == nil {
		_ = process.SignalAndWait(syscall.SIGSTOP) // the command may have just ended
		<-time.After(4 * time.Second)              // a longer freeze has the same result
		_ = run.Process.Signal(syscall.SIGCONT)

		select {
		case runErr = <-ended:
			require.Error(t, runErr)
		case <-time.After(2 * time.Second):
		}
	}

	assert.Equal(t, exit.Inconclusive, run.ProcessState.ExitCode())
	assert.Contains(t, fmt.Sprint(run.Stderr), "was frozen for")
	assert.Contains(t, fmt.Sprint(run.Stdout), "coverage", "the first run is reported")
}
