package client

import (
	"bufio"
	"encoding/json"
	"net"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
)

// sending returns a client whose node answers one request with exactly these bytes, and hangs up.
func sending(t *testing.T, reply string) *Client {
	ours, theirs := net.Pipe()
	t.Cleanup(func() { _ = ours.Close() })
	go func() {
		defer theirs.Close()
		_, _ = bufio.NewReader(theirs).ReadString('\n')
		_, _ = theirs.Write([]byte(reply))
	}()
	return NewForeign(ours, Codec{})
}

func TestAReplyThatBreaksOffIsAnError(t *testing.T) {
	whole := `{"node":4,"messages":[` + strings.Repeat(`{"text":"a"},`, 5000) + `{"text":"b"}]}`
	for _, length := range []int{0, 1, 30, 16 << 10, len(whole) - 2, len(whole)} {
		_, err := sending(t, whole[:length]).FetchMessages(t.Context(), wire.All)
		assert.ErrorAs(t, err, new(*ClosedError), "after %d bytes", length)
		_, err = sending(t, whole[:length]).Trace(t.Context(), wire.TraceRequest{})
		assert.ErrorAs(t, err, new(*ClosedError), "after %d bytes", length)
	}
}

func TestAMalformedReplyIsAnError(t *testing.T) {
	for _, line := range []string{
		``, `{}`, `HTTP/1.1 400`, `{"node":"4","values":[]}`, `{"values":3}`, `{"values":[`, `{"values":[]`,
		`{"values":[{"key":"a"},]}`, `{"values":[{"key":"a"}{"error":"node 4 is stopping"}`,
		`{"values":[{"key":"a","value":[1]}]}`, `{"values":[{"key":"a","value":{}}]}`,
		`{"values":[{"key" "a"}]}`, `{"values":[{"key":"a\"}]}`, `{"values":[{"new":tru}]}`,
	} {
		reply, err := sending(t, line+"\n").FetchValues(t.Context(), "")
		if err == nil {
			err = reply.EachValue(t.Context(), func(Value) {})
		}
		assert.Error(t, err, line)
	}
	_, err := sending(t, `{"error":"`+strings.Repeat("no", 20_000)+`"}`+"\n").FetchValues(t.Context(), "")
	assert.ErrorAs(t, err, new(*RemoteError))
}

func TestAReplyMayHaveOtherFieldsAndWhiteSpace(t *testing.T) {
	reply, err := sending(t, `{ "node" : 4 , "new":{"a":["}"]}, "messages" : [ {"paths": [ [1, 2] , [3] ], `+
		`"new": null, "text": "a\\" , "origin": 7 } ], "last": 1 }`+"\n").FetchMessages(t.Context(), wire.All)
	require.NoError(t, err)
	var got []wire.StoredMessage
	require.NoError(t, reply.EachMessage(t.Context(), func(m Message) {
		m.Paths = slices.Collect(m.SelectPaths(wire.All))
		got = append(got, m.StoredMessage)
	}))
	assert.Equal(t, 4, reply.Node)
	assert.Equal(t, []wire.StoredMessage{{Text: `a\`, Origin: 7, Paths: [][]int{{1, 2}, {3}}}}, got)
}

func TestReadKeepsALargeCounterExact(t *testing.T) {
	const line = `{"node":4,"values":[{"key":"a","kind":"counter","value":-9223372036854775807}]}` + "\n"
	reply, err := sending(t, line).Read(t.Context(), "a")
	require.NoError(t, err)
	assert.Equal(t, json.Number("-9223372036854775807"), reply.Values[0].Value)
}
