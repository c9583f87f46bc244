package node

import (
	"bufio"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// converse sends all requests at once, and checks that each reply contains the text beside its request.
func converse(t *testing.T, addr string, lines [][2]string) {
	t.Helper()
	requests := "/OPEN:{}\n"
	for _, line := range lines {
		requests += line[0] + "\n"
	}
	conn := connect(t, addr)
	_, err := io.WriteString(conn, requests)
	require.NoError(t, err)
	in := bufio.NewReader(conn)
	for _, line := range append([][2]string{{}}, lines...) {
		reply, err := in.ReadString('\n')
		require.NoError(t, err)
		assert.Contains(t, reply, line[1], "%.80s", line[0])
	}
}

func TestTheVerbsOfTopics(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var tooMany []string
		for i := range gossip.MaxTopics {
			tooMany = append(tooMany, fmt.Sprintf(`"t%d"`, i))
		}
		converse(t, pair(t).nodes[1].addr, [][2]string{
			{`/SUBSCRIBE:{"topics":["b","a","b"]}`, `"changed":true,"topics":["a","b"]`},
			{`/SUBSCRIBE:{"topics":["a"]}`, `"changed":false`},
			{`/SUBSCRIBE:{"topics":["c","a b"]}`, `contains ' '`},
			{`/SUBSCRIBE:{"topics":[` + strings.Join(tooMany, ",") + `]}`, "would have 1026 topics"},
			{`/SUBSCRIBE:{"topic":"c"}`, `has no \"topics\"`},
			{`/UNSUBSCRIBE:{"topics":["a"],"only":true}`, "is for /SUBSCRIBE"},
			{`/UNSUBSCRIBE:{"topics":["a","never"]}`, `"topics":["b"]`},
			{`/SUBSCRIBE:{"topics":[],"only":true}`, `"changed":true,"topics":[]`},
			{`/POST:{"text":"x","topic":"a"}`, "use /PUBLISH"},
			{`/PUBLISH:{"text":"x"}`, "the topic is empty"},
			{`/PUBLISH:{"text":"x","topic":"a"}`, `"holders":1`},
			{`/NEW:1|plain`, `"holders":2`},
			{`/AWAIT:{"origin":1,"from_ns":1,"to_ns":9000000000000000000,"topic":"a"}`, `"messages":1`},
			{`/AWAIT:{"messages":1,"topic":"a"}`, "only with a time range"},
			{`/MESSAGES:all|`, "the topic is empty"},
			{`/MESSAGES:read|a`, `"messages":[]`},
			{`/MESSAGES:unread|a`, `"text":"x","topic":"a","origin":1`},
			{`/MESSAGES:unread|a`, `"messages":[]`},
			{`/STATUS:`, `"messages":2,"unread":1`},
			{`/GET:unread|all`, `{"plain_`},
		})
	})
}

// No peer subscribes to all topics of the messages that arrive together.
func TestEachTopicHasItsOwnSecondHolder(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2, 3}, 2: {1}, 3: {1}}, func(c *Config) {
			c.Topics = []string{fmt.Sprint("of-", c.ID)}
		})
		converse(t, nw.nodes[1].addr, [][2]string{
			{`/PUBLISH:{"text":"x","topic":"of-2"}`, `"holders":2`},
			{`/PUBLISH:{"text":"x","topic":"of-1"}`, `"holders":1`},
			{`/PUBLISH:{"text":"x","topic":"of-3"}`, `"holders":2`},
			{`/PUBLISH:{"text":"x","topic":"of-2"}`, `"holders":2`},
		})
	})
}
