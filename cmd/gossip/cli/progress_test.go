package cli

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/test/testenv"
)

// interruptingWriter keeps what is written, and interrupts the command that writes the awaited text.
type interruptingWriter struct {
	out       io.Writer
	awaited   string
	interrupt func()
}

func (w interruptingWriter) Write(p []byte) (int, error) {
	if string(p) == w.awaited {
		w.interrupt()
	}
	return w.out.Write(p)
}

// On a terminal, a wait says how far it is, and erases that line before an error. The wait lasts until the line has
// appeared, however late node 1 replies.
func TestWaitShowsProgress(t *testing.T) {
	t.Parallel()
	const erase = "\r\x1b[K"
	const progress = "reached 1 of 2 nodes"
	c, _ := clitest.StartSilent(t)

	for _, text := range []string{"hello", "-"} {
		ctx, interrupt := context.WithCancel(testenv.Patience(t))
		s := clitest.NewStreams(nil)
		s.In = strings.NewReader("one\ntwo\n")
		s.Err = interruptingWriter{out: s.Stderr, awaited: progress, interrupt: interrupt}
		s.ErrTerminal = true

		code := runCommandLine(ctx, []string{"send-message", "1", text, "--wait", "--timeout", "10m",
			"-N", c.Network, "--state-dir", c.StateDir}, s.Streams)
		interrupt()

		assert.Equal(t, exit.Interrupted, code)
		assert.Contains(t, s.Stderr.String(), erase+progress+erase+"error: interrupted")
	}
}

// Without a terminal, a wait that outlasts the interval of progress writes only its error.
func TestWaitShowsNoProgressInAFile(t *testing.T) {
	t.Parallel()
	c, _ := clitest.StartSilent(t)

	for _, text := range []string{"hello", "-"} {
		s := clitest.NewStreams(nil)
		s.In = strings.NewReader("one\ntwo\n")

		code := runProgram([]string{"send-message", "1", text, "--wait", "--timeout", "500ms",
			"-N", c.Network, "--state-dir", c.StateDir}, s.Streams)

		assert.Equal(t, exit.GoalMissed, code)
		assert.Regexp(t, `^error: reached only .*\n(hint: .*\n)+$`, s.Stderr.String())
	}
}
