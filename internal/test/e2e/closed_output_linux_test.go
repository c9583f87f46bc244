package e2e

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

func TestClosedOutput(t *testing.T) {
	t.Parallel()
	sub(t, "commands on a network", (*lab).commandsWriteToClosedPipes)
	sub(t, "a network in the foreground", (*lab).foregroundWritesToClosedPipe)
	sub(t, "the terminal is closed", (*lab).terminalIsClosed)
}

// closedPipe returns the writing end of a pipe without a reader.
func (l *lab) closedPipe() *os.File {
	// A process that another test forks must not hold the reading end, not even until its exec.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	var ends [2]int
	require.NoError(l, syscall.Pipe2(ends[:], syscall.O_CLOEXEC))
	require.NoError(l, syscall.Close(ends[0]))
	w := os.NewFile(uintptr(ends[1]), "pipe")
	l.Cleanup(func() { _ = w.Close() })
	return w
}

// diesSilently runs a command whose standard output is a closed pipe.
func (l *lab) diesSilently(line string) {
	l.Helper()
	var stderr bytes.Buffer
	cmd := l.command(line)
	cmd.Stdout, cmd.Stderr = l.closedPipe(), &stderr
	l.diesOfSIGPIPE(cmd)
	assert.Empty(l, stderr.String(), line)
}

func (l *lab) diesOfSIGPIPE(cmd *exec.Cmd) {
	l.Helper()
	assert.EqualError(l, cmd.Run(), "signal: broken pipe", cmd.Args)
}

func (l *lab) commandsWriteToClosedPipes() {
	l.diesSilently("start-network line -n 2 --ports-origin 0")
	before := l.picture()
	assert.Contains(l, before, "2 processes")
	for _, line := range []string{"fault pause 2 at 1ms for 20ms", "logs", "logs -f", "list-nodes -o json",
		"metrics --listen 127.0.0.1:0", "ui --no-browser"} {
		l.diesSilently(line)
		assert.Equal(l, before, l.picture(), line)
	}
	l.diesSilently("fault pause 2")
	assert.Contains(l, l.picture(), "1 faults", "a fault without an end stays")
	l.diesSilently("heal")
	assert.Equal(l, before, l.picture())
	l.diesSilently("stop-network")
	l.awaitProcesses(0)
}

func (l *lab) foregroundWritesToClosedPipe() {
	const start = "start-network line -n 2 --ports-origin 0 --foreground"
	l.diesSilently(start)
	assert.Equal(l, "0 processes", l.picture())

	cmd := l.command(start)
	cmd.Stderr = l.closedPipe()
	l.diesOfSIGPIPE(cmd)
	assert.Equal(l, "0 processes", l.picture())
}

// terminalIsClosed sends SIGHUP until the command has ended: a closed terminal causes more than one.
func (l *lab) terminalIsClosed() {
	log, err := os.Create(filepath.Join(l.TempDir(), "stderr"))
	require.NoError(l, err)
	defer log.Close()
	cmd := l.command("start-network line -n 2 --ports-origin 0 --foreground")
	if signal.Ignored(syscall.SIGHUP) { // as under nohup; a signal that is caught instead is not inherited
		signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP)
	}
	cmd.Stderr = log
	require.NoError(l, cmd.Start())
	testenv.Until(l.T, func() error {
		if text, _ := os.ReadFile(log.Name()); !bytes.Contains(text, []byte("press Ctrl-C")) {
			return fmt.Errorf("the network does not run: %s", text)
		}
		return nil
	})
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	for ticks := time.Tick(100 * time.Microsecond); len(ended) == 0; <-ticks {
		_ = cmd.Process.Signal(syscall.SIGHUP)
	}
	assert.NoError(l, <-ended)
	assert.Equal(l, "0 processes", l.picture())
}
