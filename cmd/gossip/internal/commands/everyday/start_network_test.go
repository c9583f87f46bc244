package everyday

import (
	"bufio"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/internal/base/problem"
)

func TestAStartWithoutAStateDirectoryIsRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, line := range []string{"line -n 1 --ports-origin 0", "--resume", "--slices a.invalid"} {
		args := append([]string{"start-network"}, strings.Fields(line)...)
		err := clitest.Run(t.Context(), clitest.NewStreams(nil), NewStartNetwork, args...)
		assert.ErrorContains(t, err, "cannot locate the state directory", line)
	}
}

func TestAResumeThatCannotPrintSaysThatTheNetworkIsRunning(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "state")
	defer clitest.Execute(t, "stop-network", "--state-dir", dir)
	clitest.Succeed(t, "start-network", "line", "-n", "1", "--durable", "--ports-origin", "0", "--state-dir", dir)
	clitest.Succeed(t, "stop-network", "--state-dir", dir)

	s := clitest.NewStreams(nil)
	s.Out = bufio.NewWriter((*os.File)(nil)) // each write fails
	err := clitest.Run(t.Context(), s, NewStartNetwork, "start-network", "--resume", "--ports-origin", "0",
		"--state-dir", dir)
	assert.ErrorContains(t, err, "the network is running, but its nodes could not be listed")
}

func TestAPlotThatFailsAfterTheStartIsReported(t *testing.T) {
	t.Parallel()
	const want = "the network is running, but the plot could not be written: "
	c, network := clitest.StartSilent(t)
	var stderr strings.Builder
	c.Err = &stderr

	dir := t.TempDir()
	opts := mustParseStart(t, "line -n 2 '--plot="+filepath.Join(dir, "net.svg")+"'")
	require.NoError(t, os.Remove(dir))

	generated := opts.Graph
	err := finishStart(t.Context(), c, opts, network)
	assert.Same(t, generated, opts.Graph, "a new network is drawn as it was generated")
	assert.ErrorContains(t, err, want)
	assert.Equal(t, "the command plot draws the running network", problem.HintOf(err))

	// In the foreground, the network runs on until Ctrl-C.
	opts.foreground = true
	interrupted, interrupt := context.WithCancel(t.Context())
	interrupt()
	require.NoError(t, finishStart(interrupted, c, opts, network))
	assert.Contains(t, stderr.String(), "warning: "+want)
}
