package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/require"
)

// TestAKilledStartLeavesNothing kills start-network while it spawns nodes. The nodes that run already must
// end by themselves.
func TestAKilledStartLeavesNothing(t *testing.T) {
	t.Parallel()
	state := t.TempDir()
	network := fmt.Sprintf("killed-%d", os.Getpid()) // its processes are found by this name
	starter := exec.Command(testenv.Program(t), "start-network", "random", "3", "-n", "60", "-N", network,
		"--ports-origin", "0")
	starter.Env = append(os.Environ(), "GOSSIP_STATE_DIR="+state)
	require.NoError(t, starter.Start())
	logs := filepath.Join(state, network, "node-*.log")
	testenv.Until(t, func() error {
		if spawned, _ := filepath.Glob(logs); len(spawned) < 5 {
			return fmt.Errorf("%d nodes were spawned", len(spawned))
		}
		return nil
	})
	require.NoError(t, starter.Process.Kill())
	_ = starter.Wait()
	testenv.Until(t, func() error {
		all, err := testenv.CommandLines()
		if left := strings.Count(strings.Join(all, "\n"), "--network "+network); err == nil && left > 0 {
			err = fmt.Errorf("%d nodes are left", left)
		}
		return err
	})
}
