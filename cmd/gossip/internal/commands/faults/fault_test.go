package faults

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/cluster"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// The warning of --loss is right: with lossy links, some node misses a message with the protocols that it is
// about, and none with the others.
func TestLongWhoRepairsLoss(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const runs = 200
	for _, info := range catalog.Protocols() {
		if !info.SpreadsMessages() {
			continue
		}
		t.Run(info.Name, func(t *testing.T) {
			protocol, err := catalog.NewProtocol(info.Name, nil)
			require.NoError(t, err)
			complete := 0
			for seed := range uint64(runs) {
				g, err := topology.Generate(topology.Spec{Kind: topology.Random, N: 50,
					Values: map[string]float64{"degree": 3}, Seed: seed})
				require.NoError(t, err)
				result, err := sim.Run(t.Context(), runspec.Config{
					Graph: g, Protocol: protocol, Seed: seed, Messages: []runspec.Message{{Origin: 1}},
					Network: link.Settings{Latency: link.Constant(10 * time.Millisecond), Loss: .3},
				})
				require.NoError(t, err)
				if coverage, _ := result.Value("coverage"); coverage == 1 {
					complete++
				}
			}
			assert.Equal(t, info.RepairsLoss(), complete == runs, "%d of %d runs reached all", complete, runs)
		})
	}
}

// A second Ctrl-C does not end gossip fault before it has undone the fault.
func TestImpatientInterruptsOfAFault(t *testing.T) {
	t.Parallel()
	program, err := os.Executable()
	require.NoError(t, err)
	dir := cluster.StateDir{Path: t.TempDir()}
	gossip := func(args ...string) *exec.Cmd {
		return exec.CommandContext(testenv.Patience(t), program, append(args, "--state-dir", dir.Path)...)
	}
	require.NoError(t, gossip("start-network", "circular", "-n", "3", "--ports-origin", "0", "-q").Run())
	defer func() { assert.NoError(t, gossip("stop-network").Run()) }()
	inForce := func(number int) func() error {
		return func() error {
			network, err := dir.Open("default")
			if err == nil && len(network.Record().Faults) != number {
				err = fmt.Errorf("in force: %v", network.Record().Faults)
			}
			return err
		}
	}
	partition := gossip("fault", "partition 1", "--for", "1h")
	require.NoError(t, partition.Start())
	testenv.Until(t, inForce(1))

	lock, err := os.Open(filepath.Join(dir.Path, "default", "lock")) // so that it has to wait
	require.NoError(t, err)
	testenv.Until(t, func() error { return syscall.Flock(int(lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) })
	sent := 0
	testenv.Until(t, func() error {
		if sent++; sent < 20 {
			return errors.Join(errors.New("more"), partition.Process.Signal(os.Interrupt))
		}
		return nil
	})
	require.NoError(t, lock.Close())
	require.Error(t, partition.Wait())
	assert.Equal(t, exit.Interrupted, partition.ProcessState.ExitCode())
	assert.NoError(t, inForce(0)())
}
