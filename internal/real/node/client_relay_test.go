package node

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/plugin/catalog"
)

// Under each protocol and limit, a /RELAY either gets an error that says what to change, or the node holds its message.
// In both cases, the node keeps the messages that it had.
func TestARelayWithoutAnErrorLosesNothing(t *testing.T) {
	t.Parallel()
	const conflict = "use another number after the _"
	for name, test := range map[string]struct {
		configure func(*Config)
		id, extra string // of the second relay; $NOW is the time of the first, which has the text hi
		wantError string
	}{
		"the same message":       {id: "hi_$NOW"},
		"another time":           {id: "bye_$LATER"},
		"a longer text":          {id: "bye_$NOW", wantError: conflict},
		"a shorter text":         {id: "a_$NOW", wantError: conflict},
		"a text of equal length": {id: "ha_$NOW", wantError: conflict},
		"a subscribed topic":     {id: "bye_$LATER", extra: `, {"topic": "news"}`},
		"only another topic":     {id: "hi_$NOW", extra: `, {"topic": "news"}`, wantError: conflict},
		"an unsubscribed topic":  {id: "bye_$LATER", extra: `, {"topic": "other"}`, wantError: "send /SUBSCRIBE first"},
		"an expired time": {
			configure: func(c *Config) { c.Retain = time.Minute },
			id:        "bye_1", wantError: "use the current Unix time",
		},
		"a time in the future": {
			configure: func(c *Config) { c.Retain = time.Minute },
			id:        "bye_4000000000000000000", wantError: "use the current Unix time",
		},
		"a text without room": {
			configure: func(c *Config) { c.StoreLimit = 4096 },
			id:        strings.Repeat("x", 5000) + "_$LATER", wantError: "--store-limit",
		},
	} {
		for _, row := range catalog.Protocols() {
			if !row.SpreadsMessages() {
				continue
			}

			t.Run(name+" with "+row.Name, func(t *testing.T) {
				inVirtualTime(t, func(t *testing.T) {
					nw := start(t, map[int][]int{1: {2}, 2: {1}}, func(c *Config) {
						c.Protocol = protocolOf(row.Name, nil)
						c.Topics = []string{"news"}
						if test.configure != nil {
							test.configure(c)
						}
					})
					now := time.Now().UnixNano()
					times := strings.NewReplacer("$NOW", fmt.Sprint(now), "$LATER", fmt.Sprint(now+1))
					first, second := times.Replace("hi_$NOW"), times.Replace(test.id)
					require.Empty(t, nw.relay(1, first, ""))

					reply := nw.relay(1, second, test.extra)
					held := nw.messageIDs(1)
					assert.Contains(t, held, first)
					if test.wantError == "" {
						assert.Empty(t, reply)
						assert.Contains(t, held, second)
					} else {
						assert.Contains(t, reply, test.wantError)
						assert.Len(t, held, 1)
					}
				})
			})
		}
	}
}

func TestARelayIsRefusedIfTheProtocolSpreadsNoMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, func(c *Config) { c.Protocol = protocolOf("pushsum", nil) })
		assert.Contains(t, nw.relay(1, "hi_1", ""), "protocol pushsum does not spread messages")
	})
}

// relay sends a node a /RELAY as if from node 2, and returns the reply. extra is what follows the path in the list.
func (nw *network) relay(to int, id, extra string) string {
	return talk(nw.t, nw.nodes[to].addr, fmt.Sprintf(`/RELAY ["%s", [2]%s]`+"\n", id, extra))
}

func (nw *network) messageIDs(node int) (ids []string) {
	for _, m := range nw.messagesOf(node) {
		ids = append(ids, m.ID)
	}
	return ids
}
