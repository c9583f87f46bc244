package node

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

func TestPipelinedRequestsAreAnsweredInOrder(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		requests := []struct{ line, text, want string }{
			{line: "/NEW:1|one", text: "one"},
			{line: `/POST:{"text":"two\nlines","relays":3}`, text: "two\nlines"},
			{line: "/NEW:0|x", want: "relay limit"},
			{line: `/POST:{"text":""}`, want: "text is empty"},
			{line: "/POST:{", want: "invalid JSON"},
			{line: `/POST:{"text":"\ud800"}`, want: "not valid UTF-8"},
			{line: "/POST:[]", want: "the payload is a list, but must be an object"},
			{line: `/POST:{"relays":1,"text":"three"}`, text: "three"},
			{line: `/POST:{"text":"x","relays":65}`, want: "relay limit"},
			{line: "/NEW", want: "text is empty"},
			{line: "/NEWS:1|x", want: "unknown verb"},
			{line: "/NEW:1|\xff", want: "not valid UTF-8"},
			{line: "/REMOVE", want: "not a node ID"},
			{line: "/new by hand\r", text: "by hand"},
			{line: "/NEW:64|four", text: "four"},
		}
		const rounds = 100 // more than one read
		var all strings.Builder
		all.WriteString("/OPEN:{}\n")
		for range rounds {
			for _, r := range requests {
				all.WriteString(r.line + "\n")
			}
		}
		conn := connect(t, nw.nodes[1].addr)
		go func() { // the node replies before it has read everything
			_, _ = io.WriteString(conn, all.String())
			_ = conn.CloseWrite()
		}()
		in := bufio.NewReader(conn)
		_, err := in.ReadString('\n')
		require.NoError(t, err)
		accepted := 0
		for range rounds {
			for _, r := range requests {
				line, err := in.ReadString('\n')
				require.NoError(t, err)
				if r.want != "" {
					require.Contains(t, failure(t, line), r.want, r.line)
					continue
				}
				var a wire.PostReply
				require.NoError(t, json.Unmarshal([]byte(line), &a))
				require.True(t, strings.HasPrefix(a.ID, r.text+"_"), "%q answers %q", line, r.line)
				accepted++
			}
		}
		_, err = in.ReadByte()
		assert.ErrorIs(t, err, io.EOF)
		nw.holds(accepted)
	})
}

func TestAStreamOfMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, ringOf(5))
		const messages = 2000
		texts := make(chan client.PublishRequest)
		go func() {
			for i := range messages {
				relays := 1 + i%2*64 // the node refuses 65
				texts <- client.PublishRequest{Text: fmt.Sprint("message ", i), Relays: relays}
			}
			close(texts)
		}()
		accepted, refused := 0, 0
		count := func(s client.PublishRequest, a wire.PostReply, err error) {
			switch {
			case s.Relays == 1 && err == nil && strings.HasPrefix(a.ID, s.Text+"_"):
				accepted++
			case s.Relays == 65 && err != nil:
				refused++
			}
		}
		err := nw.client(1).PublishStream(ctx(t), texts, 64, count)
		require.NoError(t, err)
		assert.Equal(t, []int{messages / 2, messages / 2}, []int{accepted, refused})
		nw.holds(messages / 2)
	})
}
