package everyday

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/test/testenv"
)

const eraseLine = "\r\x1b[K"

// Whatever follows a line of progress on a terminal must begin on an empty line.
func TestCommandsEraseTheirProgressOnATerminal(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "state")
	defer clitest.Execute(t, "stop-network", "--all", "--state-dir", dir)

	stderrOf := func(command func(*running.Command) *cobra.Command, line string) string {
		s := clitest.NewStreams(nil)
		s.In = strings.NewReader("a\n")
		s.ErrTerminal = true
		args := append(strings.Fields(line), "--state-dir", dir)
		require.NoError(t, clitest.Run(t.Context(), s, command, args...), line)
		return s.Stderr.String()
	}

	assert.Contains(t, stderrOf(NewStartNetwork, "start-network line -n 2 --ports-origin 0 --durable"), eraseLine)
	stderrOf(NewStopNetwork, "stop-network")
	assert.Contains(t, stderrOf(NewStartNetwork, "start-network --resume --ports-origin 0"), eraseLine)

	assert.Regexp(t, `\[K$`, stderrOf(NewSendMessage, "send-message 1 hello --wait"))
	erasures := strings.Count(stderrOf(NewSendMessage, "send-message 1 - --wait"), eraseLine)
	assert.GreaterOrEqual(t, erasures, 2, "before the summary, and after the wait")
}

func TestARefusalErasesTheProgressOnATerminal(t *testing.T) {
	t.Parallel()
	_, stderr := clitest.PrintedBy(t, running.OutputText, func(c *running.Command) {
		c.ErrTerminal = true
		l := sendLines{c: c}
		l.reportRefusal(1, errors.New("it is too long"))
	})
	assert.Equal(t, eraseLine+"refused: line 1: it is too long\n", stderr)
}

// awaitedText is a terminal that calls seen when a text is written to it.
type awaitedText struct {
	text string
	seen func()
}

func (a awaitedText) Write(b []byte) (int, error) {
	if strings.Contains(string(b), a.text) {
		a.seen()
	}
	return len(b), nil
}

// endlessLines is an input that always has another line.
type endlessLines struct{}

func (endlessLines) Read(b []byte) (int, error) { return copy(b, "a\n"), nil }

// Neither command ends by itself: the nodes relay nothing, and standard input has no end.
func TestSendMessageShowsItsProgressOnATerminal(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"1 hello --wait --timeout 1h": "reached 1 of 2 nodes",
		"1 -":                         " sent to Gossip-Node-1 (",
	} {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			c, _ := clitest.StartSilent(t)
			ctx, interrupt := context.WithCancel(testenv.Patience(t))
			defer interrupt()

			s := clitest.NewStreams(nil)
			s.In = endlessLines{}
			s.Err = awaitedText{want, interrupt}
			s.ErrTerminal = true
			args := append(strings.Fields("send-message "+line), "-N", c.Network, "--state-dir", c.StateDir)

			assert.Error(t, clitest.Run(ctx, s, NewSendMessage, args...))
			assert.Equal(t, context.Canceled, ctx.Err(), "the progress has not appeared")
		})
	}
}
