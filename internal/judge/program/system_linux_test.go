package program

import (
	"io"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/real/proc"
)

func TestUnreadInput(t *testing.T) {
	p := startScript(t, "read -r line; echo done; sleep 600")
	_, err := io.WriteString(p, "read\nnot read\n")
	require.NoError(t, err)
	readLine(t, p)
	assert.Equal(t, len("not read\n"), p.UnreadInput())
	p.Kill()
	assert.Zero(t, p.UnreadInput())
}

func TestCopyIsNotTraced(t *testing.T) {
	assert.Contains(t, readAll(t, startScript(t, "exec cat /proc/self/status")), "\nTracerPid:\t0\n")
}

// A set-user-ID file is started without tracing, as all files are where tracing is forbidden.
func TestUntracedCopyIsMarked(t *testing.T) {
	path := filepath.Join(t.TempDir(), "node")
	require.NoError(t, os.WriteFile(path, []byte("#!/bin/sh\nread -r line\n"+familyScript()), 0o700))
	require.NoError(t, os.Chmod(path, 0o700|os.ModeSetuid))
	g, err := Open(Command{Args: []string{path}})
	require.NoError(t, err)
	defer g.Close()
	p := start(t, g, "n0")
	_, err = io.WriteString(p, "begin\n")
	require.NoError(t, err)
	family := identify(t, readLine(t, p))
	require.NoError(t, g.Close())
	awaitState(t, family, ended)
}

func TestRestartsLeaveNoDescriptors(t *testing.T) {
	g := openScript(t, "echo unread; sleep 600", t.TempDir())
	openAfterRestart := func() int {
		p := start(t, g, "n0")
		p.Kill()
		p.Wait()
		open, err := os.ReadDir("/proc/self/fd")
		require.NoError(t, err)
		return len(open)
	}
	first := openAfterRestart()
	for range 5 {
		assert.LessOrEqual(t, openAfterRestart(), first)
	}
}

// BenchmarkLogs reports the fraction of a core that reading the logs of 25 copies takes.
func BenchmarkLogs(b *testing.B) {
	for name, script := range map[string]string{
		"quiet": "sleep 600",
		"lines": "while :; do echo a line in the log >&2; done",
		"flood": "yes >&2",
	} {
		b.Run(name, func(b *testing.B) {
			g, err := Open(Command{Args: []string{"sh", "-c", script}})
			require.NoError(b, err)
			defer g.Close()
			for i := range 25 {
				_, err := g.Start("n" + strconv.Itoa(i))
				require.NoError(b, err)
			}
			before := proc.ProcessorTime(os.Getpid())
			for b.Loop() {
				<-time.After(time.Second)
			}
			b.ReportMetric((proc.ProcessorTime(os.Getpid())-before).Seconds()/b.Elapsed().Seconds(), "cores")
		})
	}
}
