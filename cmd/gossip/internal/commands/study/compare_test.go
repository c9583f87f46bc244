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

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/cluster"
	"gossip/internal/live/realrun"
	"gossip/internal/test/testenv"
)

// TestTheTwoDriversAgree compares networks of real processes with the simulator.
func TestTheTwoDriversAgree(t *testing.T) {
	t.Parallel()
	for name, args := range testenv.SampleByName(11, map[string][]string{
		"flood":             {"random", "3", "-n", "12"},
		"flood, a line":     {"line", "-n", "8"},
		"flood, weak nodes": {"powerlaw", "2", "-n", "12"},
		"dedup":             {"random", "4", "-n", "16", "--protocol", "dedup"},
		"dedup, everybody":  {"full", "-n", "9", "--protocol", "dedup"},
		"plumtree":          {"random", "3", "-n", "12", "--protocol", "plumtree"},
		"hybrid": {"random", "3", "-n", "10", "--protocol", "hybrid",
			"--param", "interval=10ms", "--param", "max_interval=50ms", "--param", "backstop_interval=50ms"},
		"antientropy": {"circular", "-n", "8", "--protocol", "antientropy",
			"--param", "interval=10ms", "--param", "max_interval=50ms"},
		"rumor, not promising": {"full", "-n", "8", "--protocol", "rumor", "--param", "interval=10ms",
			"--param", "max_interval=20ms"},
		"averaging": {"random", "4", "-n", "10", "--protocol", "averaging",
			"--param", "interval=10ms"},
		"pushsum": {"random", "4", "-n", "10", "--protocol", "pushsum",
			"--param", "interval=10ms"},
	}) {
		t.Run(name, func(t *testing.T) {
			t.Parallel() // much of it is waiting

			if name != "averaging" && name != "pushsum" { // which have none
				args = append(args, "--messages", "3")
			}
			code, stdout, stderr := clitest.Execute(t,
				append([]string{"compare", "--seed", "7", "-o", "json"}, args...)...)
			require.Equal(t, exit.Done, code, "%s\n%s", stdout, stderr)
			var r realrun.Compared
			require.NoError(t, json.Unmarshal([]byte(stdout), &r))
			assert.True(t, r.Agree)
			assert.NotEmpty(t, r.Metrics)
			assert.NotEmpty(t, r.From)
		})
	}
}

// startCompare starts compare in a process of its own, and returns when its network runs. compare writes all
// its files into dir.
func startCompare(t *testing.T, args ...string) (compare *exec.Cmd, network *cluster.Network, dir string) {
	t.Helper()
	program, err := os.Executable()
	require.NoError(t, err)
	dir = t.TempDir()
	compare = exec.CommandContext(t.Context(), program, append([]string{"compare"}, args...)...)
	compare.Env = append(os.Environ(), "TMPDIR="+dir, "GORACE=atexit_sleep_ms=0")
	compare.Stderr = new(strings.Builder)
	require.NoError(t, compare.Start())
	testenv.Until(t, func() error {
		homes, err := filepath.Glob(filepath.Join(dir, "gossip-run-*"))
		if err != nil || len(homes) != 1 {
			return fmt.Errorf("%d directories: %w", len(homes), err)
		}
		network, err = cluster.StateDir{Path: homes[0]}.Open("run")
		return err
	})
	t.Cleanup(func() {
		for _, node := range network.Record().Nodes {
			if t.Failed() && testenv.IsRunning(node.PID) {
				_ = syscall.Kill(node.PID, syscall.SIGKILL)
			}
		}
	})
	return compare, network, dir
}

// requireEnded waits until no process of the network is left.
func requireEnded(t *testing.T, network *cluster.Network) {
	t.Helper()
	testenv.Until(t, func() error {
		for _, node := range network.Record().Nodes {
			if testenv.IsRunning(node.PID) {
				return fmt.Errorf("node %d, process %d, is left", node.ID, node.PID)
			}
		}
		return nil
	})
}

// TestCompareLeavesNothingBehind interrupts compare twice while its network runs.
func TestCompareLeavesNothingBehind(t *testing.T) {
	t.Parallel()
	compare, network, dir := startCompare(t, "circular", "-n", "4", "--protocol", "rumor",
		"--messages", "1000")
	require.NoError(t, compare.Process.Signal(syscall.SIGINT))
	require.NoError(t, compare.Process.Signal(syscall.SIGTERM))
	require.Error(t, compare.Wait())
	assert.Equal(t, exit.Interrupted, compare.ProcessState.ExitCode())
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	assert.Empty(t, left)
	require.Len(t, network.Record().Nodes, 4)
	for _, node := range network.Record().Nodes {
		assert.ErrorIs(t, syscall.Kill(node.PID, 0), syscall.ESRCH, "node %d", node.ID)
	}
}

// TestAKilledCompareLeavesNoProcess kills compare while its network runs. The nodes must end by themselves.
func TestAKilledCompareLeavesNoProcess(t *testing.T) {
	t.Parallel()
	// Rumor mongering rests for half an hour between cycles, so no answer comes in time.
	compare, network, _ := startCompare(t, "random", "3", "-n", "8", "--protocol", "rumor",
		"--param", "interval=30m", "--param", "max_interval=30m", "--timeout", "1h")
	require.Len(t, network.Record().Nodes, 8)
	for _, node := range network.Record().Nodes {
		require.NoError(t, syscall.Kill(node.PID, 0), "node %d runs", node.ID)
	}
	require.NoError(t, compare.Process.Kill())
	require.Error(t, compare.Wait())
	requireEnded(t, network)
}

// TestCompareEndsIfANodeIsSuspended suspends a node while messages are published.
func TestCompareEndsIfANodeIsSuspended(t *testing.T) {
	t.Parallel() // it is all waiting
	compare, network, _ := startCompare(t, "circular", "-n", "4", "--messages", "1000")
	testenv.Until(t, func() error {
		nodes, err := network.Nodes(t.Context())
		if err == nil && nodes[1].Messages == 0 {
			return errors.New("no message has come yet")
		}
		return err
	})
	require.NoError(t, syscall.Kill(network.Record().Nodes[1].PID, syscall.SIGSTOP))
	require.Error(t, compare.Wait())
	assert.Equal(t, exit.TimedOut, compare.ProcessState.ExitCode())
	assert.Contains(t, fmt.Sprint(compare.Stderr), "node 2 was suspended from outside (SIGSTOP)")
	requireEnded(t, network)
}
