package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/core/wire"
)

// TestStamped checks the three forms of the time, which are those of the original Python program.
func TestStamped(t *testing.T) {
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

func TestSelectionOfP(t *testing.T) {
	t.Parallel()
	for p, want := range []string{wire.All, wire.Shortest, wire.Longest, wire.ShortestAndLongest} {
		assert.Equal(t, want, getMessagesOptions{pathRepeats: p}.selection())
	}
}

func TestShortDuration(t *testing.T) {
	t.Parallel()
	for d, want := range map[time.Duration]string{
		0: "0s", 59 * time.Second: "59s", 61 * time.Second: "1m1s", 2*time.Hour + time.Minute: "2h1m",
		50 * time.Hour: "2d2h",
	} {
		assert.Equal(t, want, shortDuration(d))
	}
}
