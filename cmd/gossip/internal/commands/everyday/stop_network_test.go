package everyday

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
)

// A network that another command is starting is listed. stop-network --all must not skip it: it would run a
// moment later.
func TestNetworkBeingStarted(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "slow"), 0o700))
	lock, err := os.Create(filepath.Join(dir, "slow", "lock"))
	require.NoError(t, err)
	defer lock.Close()
	require.NoError(t, syscall.Flock(int(lock.Fd()), syscall.LOCK_EX))

	code, stdout, stderr := clitest.Execute(t, "list-networks", "--state-dir", dir)
	assert.Equal(t, exit.Done, code, stderr)
	assert.Regexp(t, `(?m)^slow +starting +-`, stdout)
	code, stdout, stderr = clitest.Execute(t, "list-networks", "--state-dir", dir, "-o", "json")
	assert.Equal(t, exit.Done, code, stderr)
	assert.Contains(t, stdout, `"state":"starting"`)
	code, stdout, stderr = clitest.Execute(t, "stop-network", "--all", "--state-dir", dir)
	assert.Equal(t, exit.Busy, code, stderr)
	assert.Empty(t, stdout)
	assert.Contains(t, stderr, `network "slow"`)
}
