package e2e

import (
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNodesKeepNoFileOfTheCaller(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	for _, line := range []string{"start-network line -n 2 --ports-origin 0", "add-node --peers 1 --port 0",
		"restart-node 1"} {
		read, write, err := os.Pipe()
		require.NoError(t, err)
		defer read.Close()
		cmd := l.command(line)
		cmd.ExtraFiles = make([]*os.File, 198)
		cmd.ExtraFiles[197] = write // descriptor 200
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
		require.NoError(t, write.Close())

		require.NoError(t, read.SetReadDeadline(time.Now().Add(time.Minute)))
		_, err = io.ReadAll(read)
		require.NoError(t, err, "%s: a node still holds the pipe", line)
	}
}

func TestLongNodesEndWithTheirState(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	sub(t, "all but a renamed directory", func(l *lab) {
		renamed := newLab(l.T)
		renamed.start("line -n 2")
		require.NoError(l, os.Rename(renamed.dir, renamed.dir+"-renamed"))
		renamed.dir += "-renamed"
		defer renamed.do("stop-network")

		for range 2 { // by the second time, the other nodes have checked their state too
			l.start("line -n 2 --durable")
			l.do("add-node --peers 1 --port 0")
			require.NoError(l, os.RemoveAll(l.dir))
			l.awaitProcesses(0)
		}
		assert.Contains(l, renamed.do("send-message 1 hello --wait"), "2 of 2")
	})
	sub(t, "the state file alone", func(l *lab) {
		l.start("line -n 2")
		require.NoError(l, os.Remove(filepath.Join(l.dir, l.name, "network.json")))
		l.awaitProcesses(0)

		log, err := os.ReadFile(filepath.Join(l.dir, l.name, "node-1.log"))
		require.NoError(l, err)
		assert.Contains(l, string(log), "was deleted")
	})
	sub(t, "a new network in the same directory", func(l *lab) {
		l.start("line -n 3")
		require.NoError(l, os.Remove(filepath.Join(l.dir, l.name, "network.json")))
		l.start("line -n 2")
		l.awaitProcesses(2)
		assert.Contains(l, l.do("send-message 1 hello --wait"), "2 of 2")
	})
}
