package inspect

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
)

func TestLogsOfNobody(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "slow"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "slow", "lock"), nil, 0o600))
	code, _, stderr := clitest.Execute(t, "logs", "-N", "slow", "--state-dir", dir)
	assert.Equal(t, exit.NotRunning, code, stderr)
	assert.Contains(t, stderr, `no logs for a network named "slow"`)
}
