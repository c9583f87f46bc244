package e2e

import (
	"bufio"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// sendLarge publishes messages at node 1, each of which fills a round trip of a reconciliation.
func (l *lab) sendLarge(count int) {
	send := l.command("send-message 1 -")
	send.Stdin = strings.NewReader(strings.Repeat(strings.Repeat("x", 256<<10)+"\n", count))
	require.NoError(l, send.Run())
}

// Each of these transfers needs twice as long as a node waits without progress.
func TestLongTransfersTakeAsLongAsTheyNeed(t *testing.T) {
	testenv.Long(t)
	t.Parallel()

	sub(t, "a rolling restart", func(l *lab) {
		l.start("full -n 2 --latency 200ms")
		l.sendLarge(12)
		out := l.do("restart-node 1..2")
		assert.Regexp(l, `node 1 has fetched \d+ of 12 messages`, out)
		assert.NotContains(l, out, "warning")
		assert.Equal(l, "12,12", l.field("list-nodes", "nodes.*.messages"))
	})

	// A new node of rumor fetches nothing, so only the handover can save the messages.
	for _, ending := range []string{"remove-node 1", "restart-node 1", "fault leave 1"} {
		sub(t, ending, func(l *lab) {
			l.start("full -n 2 --protocol rumor --param interval=10ms")
			l.sendLarge(12)
			l.awaitStatus(1, "quiet", func(s wire.Status) bool { return !s.Spreading })
			l.do("remove-node 2")
			l.do("add-node")
			l.do("fault --latency=400ms")
			require.Zero(l, l.status(3).Messages)

			assert.NotContains(l, l.do(ending), "warning")
			assert.Equal(l, 12, l.status(3).Messages)
		})
	}
}

func TestAWaitNoticesThatADeathSplitsTheNetwork(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.start("line -n 4 --latency 10m")
	send := l.command("send-message 1 hello --wait --timeout 2m")
	pipe, err := send.StdoutPipe()
	require.NoError(t, err)
	send.Stderr = send.Stdout
	require.NoError(t, send.Start())

	out := bufio.NewReader(pipe)
	_, err = out.ReadString('\n')
	require.NoError(t, err)
	l.fails(exitGoal, "send-message 1 later --wait --timeout 500ms") // meanwhile, the first wait checks its paths
	l.kill(3)

	rest, _ := io.ReadAll(out)
	assert.Error(t, send.Wait())
	assert.Contains(t, string(rest), "the goal was 100%: node 4 has no path from node 1")
	assert.Contains(t, string(rest), "node 3 is dead")
}

func TestRestartNodeSelectsTheSameNodesAsSubscribe(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.start("full -n 4")
	l.do("remove-node 3")

	for _, nodes := range []string{"all", "1..4", "1,2..4"} {
		assert.Equal(l, "1,2,4", l.field("subscribe "+nodes+" news", "nodes.*"))
		assert.Equal(l, "1,2,4", l.field("restart-node "+nodes, "restarts.*.node"))
	}
	assert.Equal(l, "4,1,2", l.field("restart-node 4,1 all", "restarts.*.node"), "the given order stays")

	const exitNoSuchNode = 12
	for _, nodes := range []string{"3", "2,3,4", "1..3", "1..5"} {
		l.fails(exitNoSuchNode, "subscribe "+nodes+" news")
		assert.NotContains(l, l.fails(exitNoSuchNode, "restart-node "+nodes), "restarted")
	}
}
