package node

import (
	"bufio"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// publishUnconfirmed publishes a message without waiting for a peer to keep it.
func publishUnconfirmed(t *testing.T, n *Node) {
	t.Helper()
	var err error
	n.do(func(d *driver) { _, err = d.step(gossip.Event{Kind: gossip.Publish, Text: "first", Relays: 1}) })
	require.NoError(t, err)
}

func TestOnlyTwoEmptyNodesSkipReconciliation(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := launch(t, map[int][]int{9: {1}}).nodes[9]
		require.True(t, n.node.await(ctx(t), func(d *driver) bool { return d.started }))
		open := func(isEmpty bool) (p *played, reply string) {
			conn := connect(t, n.addr)
			t.Cleanup(func() { _ = conn.Close() })
			p = &played{Conn: conn, t: t, in: bufio.NewReader(conn)}
			p.say(string(wire.AppendRequest(nil, wire.VerbOpen,
				wire.OpenRequest{Peer: 1, Network: "test", StartID: "run-1", Empty: isEmpty})))
			return p, p.line()
		}

		peer, reply := open(false)
		assert.NotContains(t, reply, "empty")
		assert.Contains(t, peer.line(), "/SYNC:", "the peer may have messages")

		peer, reply = open(true)
		assert.Contains(t, reply, `"empty":true`)
		publishUnconfirmed(t, n.node)
		assert.Contains(t, peer.line(), "/RELAY:", "no reconciliation comes before it")

		peer, reply = open(true)
		assert.NotContains(t, reply, "empty")
		assert.Contains(t, peer.line(), "/SYNC:", "the node has a message")
	})
}

// The message is not relayed, because the link is still down, and the peer sees no reason to ask for it.
func TestAMessageDuringTheHandshakeOfEmptyNodesIsAnnounced(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		listener := listen(t)
		defer listener.Close()
		nw := launch(t, map[int][]int{1: {2}}, func(c *Config) {
			c.Peers[0].Addr, c.RequestTimeout = listener.Addr().String(), testTimeout
		})
		conn, err := listener.Accept()
		require.NoError(t, err)
		defer conn.Close()
		peer := &played{Conn: conn, t: t, in: bufio.NewReader(conn)}
		require.Contains(t, peer.line(), `"empty":true`)

		publishUnconfirmed(t, nw.nodes[1].node)
		peer.say(`{"node":2,"empty":true}` + "\n")
		assert.Equal(t, "/POKE:dropped\n", peer.line())
	})
}
