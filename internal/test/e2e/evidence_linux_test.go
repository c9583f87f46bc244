package e2e

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// These tests take evidence away from a command. Its answer may get weaker, but never better.

func TestANodeThatCouldNotBeAskedHasNotEnded(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.start("circular -n 24")
	l.wrapper = []string{"sh", "-c", `ulimit -n 16 && exec "$@"`, "sh"}
	assert.Contains(l, l.do("send-message 1 first --wait --timeout 1m"), "Reached 24 of 24")

	limited := l.wrapper
	l.wrapper = nil
	l.do("fault partition 1,2")
	l.wrapper = limited
	out := l.fails(exitGoal, "send-message 1 second --wait --timeout 1s")
	assert.Regexp(l, "reached only [0-2] of 24", out)
	assert.NotContains(l, out, "dead")
}

func TestTheTimeoutOfAStartLimitsTheWaitForMeshes(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	out := l.fails(exitTimedOut, "start-network -n 2 --ports-origin 0 --protocol gossipsub --latency 20s --timeout 5s")
	assert.Contains(l, out, "the network is running, but its meshes have not formed within 5s")
}

func TestLongStreamOutlastsItsRetention(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for name, test := range map[string]struct {
		setup, timeout string
		rest           string // the input after the first line has expired
		code           int
		want           string
	}{
		"the rest arrives": {timeout: "1m", rest: "b\nc\n", want: "the first 1 of 3 messages .*\nReached 3 of 3"},
		"there is no rest": {timeout: "1m", want: "no message could be checked any more.*\n$"},
		"there is no rest and no path": {setup: "fault partition 3", timeout: "1s", code: exitGoal,
			want: "node 3 has no path from node 1"},
		"the rest is missing": {setup: "fault partition 3", timeout: "1s", rest: "b\n", code: exitGoal,
			want: "(?s)the first 1 of 2 messages .*3 lacks? some"},
	} {
		sub(t, name, func(l *lab) {
			l.start("full -n 3 --retain 8s")
			l.doAll(test.setup)

			var out strings.Builder
			cmd := l.command("send-message 1 - --wait --timeout " + test.timeout)
			cmd.Stdout = &out
			cmd.Stderr = &out
			input, err := cmd.StdinPipe()
			require.NoError(l, err)
			require.NoError(l, cmd.Start())

			_, firstErr := io.WriteString(input, "a\n")
			l.awaitStatus(1, "without the message", func(s wire.Status) bool { return s.Forgotten == 1 })
			_, restErr := io.WriteString(input, test.rest)
			require.NoError(l, errors.Join(firstErr, restErr, input.Close()))

			_ = cmd.Wait()
			assert.Equal(l, test.code, cmd.ProcessState.ExitCode())
			assert.Regexp(l, test.want, out.String())
		})
	}
}

func TestNoTimeOfATraceExceedsTheAgeOfTheNetwork(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	began := time.Now()
	l.start("circular -n 3 --latency 10ms")

	for _, madeUp := range []int64{1, began.Unix(), began.Add(-time.Hour).UnixNano(), began.Add(time.Hour).UnixNano()} {
		id := fmt.Sprint("hi_", madeUp)
		require.Empty(l, l.say(1, `/RELAY ["`+id+`", [2]]`))
		l.awaitField("trace "+id, "reached", "3")

		last, err := strconv.ParseFloat(l.field("trace "+id, "deliveries.2.time_ns"), 64)
		require.NoError(l, err)
		assert.Positive(l, last, id)
		assert.Less(l, time.Duration(last), time.Since(began), id)
		assert.Contains(l, l.do("trace "+id), "note: the time of sending is unknown")
	}
}

func TestATraceNamesTheNodesThatStartedAfterItsMessage(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ flags, commands, want string }{
		{"--durable", "stop-network;start-network --resume", "1,2,3"},
		{"--durable", "restart-node 2", "2"},
		{"", "restart-node 2", "2"},
		{"", "fault crash 3;heal", "3"},
		{"", "add-node --peers 1", "4"},
	} {
		sub(t, test.commands+test.flags, func(l *lab) {
			l.start("full -n 3 " + test.flags)
			l.do("send-message 1 old --wait")
			l.doAll(test.commands)
			l.do("send-message 1 new --wait")

			assert.Equal(l, test.want, l.field("trace old", "started_later.*"))
			assert.Contains(l, l.do("trace old"), "started after the message was sent")
			assert.NotContains(l, l.do("trace new"), "started after")
		})
	}
}

func TestOnlyASubscribedMessageCanBeUnfetched(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.start("full -n 3 --subscribe news=1 --subscribe sport=1,3")
	l.do("send-message 2 a --topic news --wait") // the origin stores it without subscribing
	l.do("fault partition 3")
	assert.NotContains(l, l.do("restart-node 3"), "fetched only")

	l.do("send-message 1 b")
	l.do("send-message 1 c --topic sport")
	assert.Contains(l, l.do("restart-node 3"), "node 3 has fetched only 0 of 2 messages")
	assert.Equal(l, map[string]int{"news": 1, "sport": 1}, l.status(1).TopicMessages)
}
