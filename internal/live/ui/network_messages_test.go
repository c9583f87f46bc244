package ui

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// ask posts a value as JSON, and decodes the reply.
func ask[Reply any](t *testing.T, o Options, path string, request any) (reply Reply) {
	t.Helper()
	body, err := json.Marshal(request)
	require.NoError(t, err)
	response := post(t, o, path, string(body))
	require.Equal(t, http.StatusOK, response.Code, response.Body)
	require.NoError(t, json.Unmarshal(response.Body.Bytes(), &reply))
	return reply
}

// typeLine sends one line to a node as nc does, and waits until the node has handled it.
func typeLine(t testing.TB, o Options, id int, line string) {
	t.Helper()
	network, err := o.StateDir.Open(o.Network)
	require.NoError(t, err)
	conn, err := net.Dial("tcp", network.Record().Nodes[id-1].Addr)
	require.NoError(t, err)
	defer conn.Close()

	_, err = fmt.Fprintln(conn, line)
	require.NoError(t, err)
	reply, err := io.ReadAll(conn)
	require.NoError(t, err)
	require.NotContains(t, string(reply), "error")
}

func textsOf(page messagePage) string {
	var texts []string
	for _, m := range page.Messages {
		texts = append(texts, m.Text)
	}
	return strings.Join(texts, " ")
}

func TestThePageListsWhatTheNodesHold(t *testing.T) {
	t.Parallel()
	o := realProgram(t)
	stopAtEnd(t, o)
	gossipCommand(t, o, "start-network", "line", "-n", "3", "--ports-origin", "0")
	for i := range 20 { // more than /TRACE lists at once
		typeLine(t, o, 1, fmt.Sprint("/NEW m", i+1))
	}
	gossipCommand(t, o, "send-message", "1", "m20", "--wait")

	await := listenFor[messagePage](t, o)
	newest := await("messages", func(messagePage) bool { return true })
	assert.Equal(t, "m20 m20 m19 m18 m17 m16", textsOf(newest), "equal texts are two messages")
	assert.Equal(t, 21, newest.Total)
	assert.Equal(t, "m1", textsOf(ask[messagePage](t, o, "/network/messages", pageRequest{Skip: 20})))
	assert.Empty(t, ask[messagePage](t, o, "/network/messages", pageRequest{Skip: 1 << 40}).Messages)

	node := ask[inspectedNode](t, o, "/network/node", map[string]int{"node": 3, "skip": 19})
	assert.Equal(t, "m2 m1", textsOf(node.messagePage))
	assert.Equal(t, 21, node.Total)
	assert.Equal(t, []listedPath{{IDs: []int{1, 2, 3}, Text: "1 ➜ 2 ➜ 3"}}, node.Messages[0].Paths)
	assert.Equal(t, 21, strings.Count(gossipCommand(t, o, "get-messages", "3", "unread"), "•"), "none was marked")

	typeLine(t, o, 2, `/RELAY ["<b>\u202ehi_1", [1]]`) // with a time in 1970
	newest = await("messages", func(page messagePage) bool { return page.Total == 22 })
	assert.Equal(t, `<b>\u202ehi`, newest.Messages[0].Text, "it came last, and is escaped as in get-messages")
	relayed := ask[replay](t, o, "/network/trace", newest.Messages[0].Source)
	assert.Less(t, relayed.End, patience.Microseconds(), "the replay does not begin in 1970")

	gossipCommand(t, o, "fault", "partition 3")
	gossipCommand(t, o, "send-message", "1", "left")
	typeLine(t, o, 3, `/RELAY ["right_2", [2]]`)
	newest = await("messages", func(page messagePage) bool { return page.Total == 24 })
	assert.Regexp(t, "^right left ", textsOf(newest), "no node has all of them")

	gossipCommand(t, o, "fault", "crash 3")
	newest = await("messages", func(page messagePage) bool { return page.Total == 23 })
	assert.Regexp(t, "^left ", textsOf(newest), "the only holder of the other one has crashed")
	assert.Contains(t, ask[inspectedNode](t, o, "/network/node", map[string]int{"node": 3}).Problem, "node 3")
	assert.Contains(t, ask[inspectedNode](t, o, "/network/node", map[string]int{"node": 9}).Problem, "has no node 9")
}

func TestARemovedNodeStaysInTheReplay(t *testing.T) {
	t.Parallel()
	o := realProgram(t)
	stopAtEnd(t, o)
	gossipCommand(t, o, "start-network", "line", "-n", "4", "--ports-origin", "0")
	gossipCommand(t, o, "send-message", "1", "hello", "--wait")
	gossipCommand(t, o, "remove-node", "1")
	gossipCommand(t, o, "remove-node", "2")

	listed := ask[messagePage](t, o, "/network/messages", pageRequest{}).Messages[0]
	r := ask[replay](t, o, "/network/trace", listed.Source)
	assert.Equal(t, []int{1, 2, 3, 4}, r.IDs)
	assert.Equal(t, []int{0, 1}, r.Removed)
	assert.Equal(t, []string{"removed", "removed"}, r.Fates)
	assert.Zero(t, r.Messages[0].Origin)
	assert.Equal(t, []int{0, 1, 2, 3}, r.Deliveries.Node)
	assert.Equal(t, []int{-1, 0, 1, 2}, r.Deliveries.From)
	assert.Equal(t, listed.Source.messageKey, r.Traces[0].messageKey)
	assert.Equal(t, []string{"Coverage", "2 of 2 nodes (100%)"}, r.Traces[0].Rows[0])

	listed.Source.TimeNS++
	body, err := json.Marshal(listed.Source)
	require.NoError(t, err)
	assert.Contains(t, post(t, o, "/network/trace", string(body)).Body.String(), "no longer holds the message")
}
