package load

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// scriptedNode handles the lines of each connection as one script says: a accepts, f refuses as full, s refuses as
// stopping, and x exits without a reply.
type scriptedNode struct {
	scripts  []string
	accepted []string
	refused  []int
}

func (n *scriptedNode) dial(context.Context) (*client.Client, error) {
	script := n.scripts[0]
	n.scripts = n.scripts[1:]
	near, far := net.Pipe()
	go func() { _, _ = io.Copy(io.Discard, far) }()

	texts := make(chan string, lineWindow)
	write := func(to []byte, r client.PublishRequest) []byte {
		texts <- r.Text
		return append(to, r.Text...)
	}
	read := func(*bufio.Reader) (wire.PostReply, error) {
		text, step := <-texts, script[0]
		if step == 's' {
			return wire.PostReply{}, &client.RemoteError{Text: "node 1 is stopping"}
		}

		script = script[1:]
		switch step {
		case 'f':
			return wire.PostReply{}, &client.RemoteError{Text: "node 1 is full"}
		case 'x':
			return wire.PostReply{}, io.EOF
		}
		n.accepted = append(n.accepted, text)
		return wire.PostReply{}, nil
	}
	return client.NewForeign(near, client.Codec{Append: write, Read: read}), nil
}

func (n *scriptedNode) send(ctx context.Context, in io.Reader) error {
	s := lineStream{sent: Sent{Node: 1}}
	s.Shown = func(int, int) {}
	s.Refused = func(line int, _ error) { n.refused = append(n.refused, line) }
	s.sender = resender{redial: n.dial, answered: s.noteReply}

	first, _ := n.dial(ctx)
	return s.endError(ctx, s.sender.run(ctx, first, s.read(ctx, in)))
}

func TestOnlyLinesThatAStoppingNodeRefusedAreSentAgain(t *testing.T) {
	node := scriptedNode{scripts: []string{"afs", "s", "as", "aa"}}
	require.NoError(t, node.send(t.Context(), strings.NewReader("1\n2\n3\n4\n5\n")))
	assert.Equal(t, []string{"1", "3", "4", "5"}, node.accepted)
	assert.Equal(t, []int{2}, node.refused)
}

func TestALineWithoutAReplyIsNotSentAgain(t *testing.T) {
	node := scriptedNode{scripts: []string{"ax"}}
	assert.ErrorContains(t, node.send(t.Context(), strings.NewReader("1\n2\n")),
		"closed the connection before it answered; 1 message was accepted, and up to 1 more may have been")
}

func TestAStreamSurvivesAQuietHour(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in, log := io.Pipe()
		go func() {
			defer log.Close()
			fmt.Fprintln(log, "one")
			time.Sleep(time.Hour)
			fmt.Fprintln(log, "two")
		}()

		node := scriptedNode{scripts: []string{"ax", "a"}}
		require.NoError(t, node.send(t.Context(), in))
		assert.Equal(t, []string{"one", "two"}, node.accepted)
	})
}
