package everyday

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/cluster"
	"gossip/internal/live/load"
	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
	"gossip/internal/test/testenv"
)

// The final error of a stream is complete: with -o json it also says why lines were refused, even if the
// stream broke later.
func TestTheErrorOfAStreamHasItsRefusals(t *testing.T) {
	t.Parallel()
	full := errors.New("the store is full")
	for name, tt := range map[string]struct {
		output  running.OutputFormat
		broken  error
		refused bool
		want    string
	}{
		"nothing": {running.OutputJSON, nil, false, ""},
		"refused": {running.OutputJSON, nil, true, "1 line was refused: line 2: the store is full"},
		"broken": {running.OutputJSON,
			&problem.Error{Kind: problem.Missed, Text: "too few", Hint: "wait"}, false, "too few"},
		"both": {running.OutputJSON,
			&problem.Error{Kind: problem.Missed, Text: "too few", Hint: "wait"}, true,
			"too few; 1 line was refused: line 2: the store is full"},
		"both, after the text has shown the refusal": {running.OutputText,
			&problem.Error{Kind: problem.Missed, Text: "too few", Hint: "wait"}, true, "too few"},
	} {
		t.Run(name, func(t *testing.T) {
			c := clitest.NewCommand()
			c.Output = tt.output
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
				want := exit.Report{Error: tt.want, Advice: problem.Advice{Hint: "wait"}, Code: exit.GoalMissed}
				assert.Equal(t, want, exit.ReportOf(err))
			}
		})
	}
}

func TestTheSummaryOfAStreamCountsItsLines(t *testing.T) {
	t.Parallel()
	l := sendLines{name: "Gossip-Node-1"}
	assert.Equal(t, "1 message sent to Gossip-Node-1 in 0.00 s, 1 refused",
		l.summary(load.Sent{Accepted: 1, Refused: 1}))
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
	c, network := clitest.StartSilent(t)
	from := clitest.DialNode(t, network, 1)
	publish := func(node int, text string) string {
		accepted, err := clitest.DialNode(t, network, node).Publish(testenv.Patience(t), text, 1)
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
			Note: func(n note.Note) { c.PrintNotes(n) }})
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
	assert.Equal(t, exit.GoalMissed, exit.ReportOf(err).Code)

	relay(t, network, lines[0])
	relay(t, network, lines[1])
	result, err = wait(1, time.Minute)
	require.NoError(t, err)
	assert.Equal(t, 2, result.Reached)
	assert.NotNil(t, result.TookMS)
}

func TestOnlyTheFirstRefusedLinesAreShown(t *testing.T) {
	t.Parallel()
	_, stderr := clitest.PrintedBy(t, running.OutputText, func(c *running.Command) {
		l := sendLines{c: c}
		for line := range 2 * maxRefusalsShown {
			l.reportRefusal(line+1, errors.New("it is too long"))
		}
	})
	assert.Equal(t, maxRefusalsShown, strings.Count(stderr, "refused: line "))
}
