//go:build !portable

package proc

import (
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The processor time of another process is more exact than the 10 ms of /proc.
func TestProcessorTime(t *testing.T) {
	t.Parallel()
	assert.Positive(t, ProcessorTime(os.Getpid()))

	cmd := exec.Command("sleep", "60")
	require.NoError(t, cmd.Start())
	assert.Eventually(t, func() bool { // it may not have run yet
		return ProcessorTime(cmd.Process.Pid) > 0
	}, time.Minute, 5*time.Millisecond, "no process starts without using a processor")
	require.NoError(t, cmd.Process.Kill())
	require.Error(t, cmd.Wait())
	assert.Zero(t, ProcessorTime(cmd.Process.Pid), "there is no such process any more")
}
