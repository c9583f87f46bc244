package everyday

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/text"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// TestEachCountOfTHasItsTimestamp checks the three forms of the time, which are those of the original Python program.
func TestEachCountOfTHasItsTimestamp(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, time.November, 2, 3, 42, 9, 0, time.FixedZone("", -5*3600))
	for form, want := range []string{
		"Hi",
		"Hi [03:42:09]",
		"Hi [03:42:09 - 02/11/2026]",
		"Nov 02, 2026 - 03:42:09 (UTC-0500): Hi",
	} {
		assert.Equal(t, want, stamped("Hi", at, form))
	}
}

func textOfMessages(t *testing.T, opts getMessagesOptions, messages ...wire.StoredMessage) string {
	var output strings.Builder
	line := wire.AppendJSON(nil, wire.MessagesReply{Node: opts.node, Messages: text.OrEmpty(messages)})
	count, err := opts.writeText(t.Context(), text.Page{Writer: &output}, playedMessages(t, line))
	require.NoError(t, err)
	assert.Len(t, messages, count)
	return output.String()
}

func TestTextOfMessages(t *testing.T) {
	t.Parallel()
	text := textOfMessages(t, getMessagesOptions{node: 10, which: wire.All},
		wire.StoredMessage{Text: "Hello World", Paths: [][]int{{1, 10}, {1, 14, 12, 4, 9, 10}}},
		wire.StoredMessage{Text: "a\x1b[2J\nb 👍", Paths: [][]int{{10}}})
	assert.Equal(t, `Fetched all messages from Gossip-Node-10; showing all path(s):

• Hello World
  ↳ 1 ➜ 10
  ↳ 1 ➜ 14 ➜ 12 ➜ 4 ➜ 9 ➜ 10

• a\x1b[2J\nb 👍
  ↳ 10
`, text)
}

func TestTextOfNoMessages(t *testing.T) {
	t.Parallel()
	assert.Equal(t, "Fetched unread messages from Gossip-Node-3; showing shortest & longest path(s):\n",
		textOfMessages(t, getMessagesOptions{node: 3, which: wire.Unread, pathRepeats: 3}))
}

func TestEachCountOfPSelectsItsPaths(t *testing.T) {
	t.Parallel()
	for p, want := range []string{wire.All, wire.Shortest, wire.Longest, wire.ShortestAndLongest} {
		assert.Equal(t, want, getMessagesOptions{pathRepeats: p}.selection())
	}
}

func playedMessages(t testing.TB, line []byte) *client.Reply {
	return clitest.PlayedReply(t, line, (*client.Client).FetchMessages)
}

func somePath(i int) []int { return clitest.ListOf(2+i%7, func(k int) int { return 1 + (i+k)%500 }) }

func TestMessagesInPiecesAreTheJSONOfTheWhole(t *testing.T) {
	t.Parallel()
	messages := []wire.StoredMessage{
		{ID: clitest.AwkwardText + "_5", Text: clitest.AwkwardText, Origin: 1, TimeNS: 1<<62 + 1, Unread: true,
			Relays: 3, Paths: [][]int{{1}}},
		{Text: "more paths than are held in memory", Paths: clitest.ListOf(4000, somePath)},
		{Text: "few", Paths: clitest.ListOf(9, somePath)},
	}
	reply := playedMessages(t, wire.AppendJSON(nil, wire.MessagesReply{Node: 4, Messages: messages}))
	for path := range 4 {
		opts := getMessagesOptions{node: 4, pathRepeats: path}
		var whole []messageResult
		for _, m := range messages {
			m.Paths = wire.SelectPaths(m.Paths, func(p []int) int { return len(p) }, opts.selection())
			whole = append(whole, messageResult{StoredMessage: m})
		}
		want := `{"node":4,"messages":` + strings.TrimSpace(clitest.WholeJSON(t, whole)) + "}\n"
		got := clitest.Printed(t, running.OutputJSON, func(c *running.Command) error {
			return opts.printJSON(t.Context(), c, reply)
		})
		assert.True(t, want == got, opts.selection())
	}
}

func largeReplies() []clitest.LargeReply {
	print := func(t testing.TB, c *running.Command, line []byte) error {
		if c.WantsJSON() {
			return getMessagesOptions{}.printJSON(t.Context(), c, playedMessages(t, line))
		}
		_, err := getMessagesOptions{}.writeText(t.Context(), c.Page(), playedMessages(t, line))
		return err
	}

	return []clitest.LargeReply{
		{Name: "messages", Print: print, Reply: func(n int) any {
			return wire.MessagesReply{Messages: clitest.ListOf(n, func(i int) wire.StoredMessage {
				return wire.StoredMessage{Text: fmt.Sprintf("%040d", i), Paths: [][]int{somePath(i)}}
			})}
		}},
		{Name: "paths", Print: print, Reply: func(n int) any {
			return wire.MessagesReply{Messages: []wire.StoredMessage{{Paths: clitest.ListOf(n, somePath)}}}
		}},
	}
}

func TestLongLargeRepliesNeedLittleMemory(t *testing.T) { clitest.CheckLittleMemory(t, largeReplies()) }

func BenchmarkLargeReplies(b *testing.B) { clitest.MeasurePrinting(b, largeReplies()) }

func TestAReplyThatBreaksOffIsNoCompleteJSON(t *testing.T) {
	t.Parallel()
	reply := playedMessages(t, []byte(`{"node":1,"messages":[{"text":"a","paths":[[1]]},{"text":7}]}`+"\n"))
	stdout, _ := clitest.PrintedBy(t, running.OutputJSON, func(c *running.Command) {
		assert.Error(t, getMessagesOptions{}.printJSON(t.Context(), c, reply))
	})
	assert.False(t, json.Valid([]byte(stdout)), stdout)
}
