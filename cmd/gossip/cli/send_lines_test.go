package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/cluster"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/live/load"
	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
	"gossip/internal/real/client"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// The final error of a stream is complete: with -o json it also says why lines were refused, even if the
// stream broke later.
func TestFailureOfAStream(t *testing.T) {
	t.Parallel()
	full := errors.New("the store is full")
	for name, tt := range map[string]struct {
		output  outputFormat
		broken  error
		refused bool
		want    string
	}{
		"nothing": {outputJSON, nil, false, ""},
		"refused": {outputJSON, nil, true, "1 line was refused: line 2: the store is full"},
		"broken": {outputJSON,
			&problem.Error{Kind: problem.Missed, Text: "too few", Hint: "wait"}, false, "too few"},
		"both": {outputJSON,
			&problem.Error{Kind: problem.Missed, Text: "too few", Hint: "wait"}, true,
			"too few; 1 line was refused: line 2: the store is full"},
		"both, of which one knows": {outputText,
			&problem.Error{Kind: problem.Missed, Text: "too few", Hint: "wait"}, true, "too few"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCLI(newTestStreams(nil).streams)
			c.output = tt.output
			l := sendLines{c: c, name: "node 1"}
			refused := 0
			if tt.refused {
				refused = 1
				l.reportRefusal(2, full)
			}
			err := l.finalError(refused, tt.broken)
			if tt.want == "" {
				assert.NoError(t, err)
				return
			}
			assert.EqualError(t, err, tt.want)
			if tt.broken != nil {
				assert.Equal(t, errorReport{Error: tt.want, Hint: "wait", Code: exitGoal}, diagnose(err))
			}
		})
	}
}

func TestSummaryOfAStream(t *testing.T) {
	t.Parallel()
	l := sendLines{name: "Gossip-Node-1"}
	assert.Equal(t, "1 message sent to Gossip-Node-1 in 0.00 s, 1 refused",
		l.summary(load.Sent{Accepted: 1, Refused: 1}))
}

// startSilent starts two real nodes that relay nothing during the test. A message of node 1 reaches node 2
// only if the test relays it. It returns a cli for the network.
func startSilent(t *testing.T) (*cli, *cluster.Network) {
	t.Helper()
	g, err := topology.Generate(topology.Spec{Kind: "line", N: 2})
	require.NoError(t, err)
	stateDir := cluster.StateDir{Path: filepath.Join(t.TempDir(), "state")}
	network, err := stateDir.Start(testenv.Patience(t), cluster.StartOptions{
		Network: "test", Graph: g,
		Protocol: "rumor", Params: map[string]string{"interval": "1h", "max_interval": "0"},
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, network.Stop(testenv.Patience(t))) })
	c := newCLI(newTestStreams(nil).streams)
	c.network, c.stateDir = "test", stateDir.Path
	return c, network
}

func dialNode(t *testing.T, network *cluster.Network, id int) *client.Client {
	t.Helper()
	c, err := network.Dial(testenv.Patience(t), id)
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// relay sends a message of node 1 to node 2.
func relay(t *testing.T, network *cluster.Network, id string) {
	t.Helper()
	conn, err := network.Key().Dial(t.Context(), network.Record().Nodes[1].Addr)
	require.NoError(t, err)
	defer conn.Close()
	_, err = fmt.Fprintf(conn, "/RELAY:1|[%q, [1]]\n", id)
	require.NoError(t, err)
	answer, err := io.ReadAll(conn)
	require.NoError(t, err)
	require.Empty(t, answer)
}

// Messages of others do not count as lines that were sent. What others gave to the same node before the first
// line is not waited for.
func TestWaitForLinesCountsNoOthers(t *testing.T) {
	t.Parallel()
	c, network := startSilent(t)
	from := dialNode(t, network, 1)
	publish := func(node int, text string) string {
		accepted, err := dialNode(t, network, node).Publish(testenv.Patience(t), text, 1)
		require.NoError(t, err)
		return accepted.ID
	}
	publish(1, "earlier")
	for i := range 10 {
		publish(2, fmt.Sprint("other ", i))
	}
	lines := []string{publish(1, "a"), publish(1, "b"), publish(1, "c")}
	publish(1, "later")
	relay(t, network, lines[2])

	sent := load.Sent{Node: 1, Accepted: 3, FirstID: lines[0], LastID: lines[2]}
	wait := func(goal flags.Fraction, timeout time.Duration) (*observe.Spread, error) {
		origin, v, err := observe.OpenOrigin(testenv.Patience(t), network, 1, observe.OriginOptions{
			Wait: &observe.WaitOptions{Coverage: goal, Timeout: timeout, Progress: func(int, int) {}},
			Note: c.printNote})
		require.NoError(t, err)
		defer origin.Close()
		defer v.Close()
		return sent.Wait(testenv.Patience(t), v, from)
	}
	result, err := wait(0.5, time.Minute)
	require.NoError(t, err)
	assert.Equal(t, 1, result.Reached)

	// On a busy machine, the reply of node 1 may come after the timeout.
	_, err = wait(1, time.Second)
	require.Error(t, err)
	assert.Regexp(t, `within 1s, but the goal was 100%: (node 2 lacks|nodes 1, 2 lack) some of the messages`,
		err.Error())
	assert.Equal(t, exitGoal, diagnose(err).Code)

	relay(t, network, lines[0])
	relay(t, network, lines[1])
	result, err = wait(1, time.Minute)
	require.NoError(t, err)
	assert.Equal(t, 2, result.Reached)
	assert.NotNil(t, result.TookMS)
}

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
	c, _ := startSilent(t)

	for _, text := range []string{"hello", "-"} {
		ctx, interrupt := context.WithCancel(testenv.Patience(t))
		s := newTestStreams(nil)
		s.in = strings.NewReader("one\ntwo\n")
		s.err = interruptingWriter{out: s.stderr, awaited: progress, interrupt: interrupt}
		s.errTerminal = true

		code := runCommandLine(ctx, []string{"send-message", "1", text, "--wait", "--timeout", "10m",
			"-N", c.network, "--state-dir", c.stateDir}, s.streams)
		interrupt()

		assert.Equal(t, exitInterrupted, code)
		assert.Contains(t, s.stderr.String(), erase+progress+erase+"error: interrupted")
	}
}

// Without a terminal, a wait that outlasts the interval of progress writes only its error.
func TestWaitShowsNoProgressInAFile(t *testing.T) {
	t.Parallel()
	c, _ := startSilent(t)

	for _, text := range []string{"hello", "-"} {
		s := newTestStreams(nil)
		s.in = strings.NewReader("one\ntwo\n")

		code := runProgram([]string{"send-message", "1", text, "--wait", "--timeout", "500ms",
			"-N", c.network, "--state-dir", c.stateDir}, s.streams)

		assert.Equal(t, exitGoal, code)
		assert.Regexp(t, `^error: reached only .*\nhint: .*\n$`, s.stderr.String())
	}
}

func TestWritesContinueAfterARestart(t *testing.T) {
	t.Parallel()
	_, network := startSilent(t)
	ctx := testenv.Patience(t)
	opened, err := network.Reload()
	require.NoError(t, err)
	origin := load.Origin{Network: opened, Node: 1}

	_, err = origin.Set(ctx, []crdt.Write{{Op: crdt.Set, Key: "a", Value: "1"}})
	require.NoError(t, err)
	_, err = network.RestartNode(ctx, 1)
	require.NoError(t, err)

	reply, err := origin.Set(ctx, []crdt.Write{{Op: crdt.Set, Key: "b", Value: "2"}})
	require.NoError(t, err)
	assert.Equal(t, wire.WriteReply{Node: 1, Writes: 1, Holders: 2}, reply)
}
