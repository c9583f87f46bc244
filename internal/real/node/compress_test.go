package node

import (
	"bufio"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

func compressing(c *Config) { c.Compress, c.NoSpares = true, true }

// playCompressing is play for a peer that asks for frames. It also returns the node's reply.
func (nw *network) playCompressing(peer, node int) (*played, string) {
	conn := connect(nw.t, nw.nodes[node].addr)
	p := &played{Conn: conn, t: nw.t, in: bufio.NewReader(conn)}
	open := wire.OpenRequest{Peer: peer, Network: "test", StartID: "run-1", Compress: wire.Deflate}
	p.say(string(wire.AppendRequest(nil, wire.VerbOpen, open)))
	return p, p.line()
}

// lineWith reads lines until one has a prefix.
func (p *played) lineWith(prefix string) string {
	for {
		if line := p.line(); strings.HasPrefix(line, prefix) {
			return line
		}
	}
}

var repetitive = strings.Repeat("gossip ", 100)

func frameOf(t *testing.T, lines string) string {
	frame := new(wire.Compressor).Shorten([]byte(lines))
	require.True(t, wire.IsFrame(frame))
	return string(frame)
}

func TestOnlyPeersThatAskGetFrames(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {1, 2}}, compressing)
		asking, reply := nw.playCompressing(1, 9)
		assert.Contains(t, reply, `"compress":"deflate"`)
		other := nw.play(2, 9)
		_, err := nw.client(9).Publish(ctx(t), repetitive, 1)
		require.NoError(t, err)

		plain, frame := other.lineWith("/RELAY"), asking.lineWith("/DEFLATE")
		lines, err := wire.Unpack([]byte(strings.TrimSuffix(frame, "\n")), 1000)
		require.NoError(t, err)
		assert.Contains(t, string(lines), plain) // the first /SYNC may be in the same batch
		traffic := nw.statusOf(9).Traffic
		assert.EqualValues(t, len(lines)-len(frame), traffic.BytesSaved)
		if string(lines) == plain {
			assert.EqualValues(t, len(plain)+len(frame), traffic.BytesSent-traffic.ControlBytesSent)
		}

		relay := frameOf(t, `/RELAY:1|["`+repetitive+`_7", [2]]`+"\n")
		other.say(relay)
		assert.Contains(t, other.lineWith(`{"error"`), "both ends must agree")
		assert.Contains(t, talk(t, nw.nodes[9].addr, relay), `"error"`, "a client")
		nw.leave(9, relay)
		assert.Equal(t, 1, nw.statusOf(9).Messages)
	})
}

func TestTheRulesOfALinkHoldInsideAFrame(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {1, 2}}, compressing)
		peer, _ := nw.playCompressing(1, 9)
		relay := func(time, from int) string {
			return fmt.Sprintf("/RELAY:1|[\"%s_%d\", [%d]]\n", repetitive, time, from)
		}
		valid := frameOf(t, relay(7, 1))
		large := frameOf(t, strings.Repeat("x", 1<<20)+"\n")
		for _, c := range [][2]string{
			{frameOf(t, "/NEW:1|"+repetitive+"\n"), "unknown verb"},
			{frameOf(t, `/STOP:{"run":"run-1","pad":"`+repetitive+`"}`+"\n"), "unknown verb"},
			{frameOf(t, relay(7, 2)), "node 2"},
			{frameOf(t, relay(7, 1)+valid), "nested"},
			{valid[:len(valid)/2] + "\n", "invalid /DEFLATE"},
			{strings.Replace(large, "1048577", "100", 1), "more than the declared 100 bytes"},
			{strings.Replace(large, "1048577", "1000000000", 1), "exceeds the limit"},
		} {
			peer.say(c[0])
			assert.Contains(t, peer.lineWith(`{"error"`), c[1])
		}
		assert.Zero(t, nw.statusOf(9).Messages)
		peer.say(relay(1, 1) + frameOf(t, relay(2, 1)+relay(3, 1)) + relay(4, 1))
		nw.holds(4)
		for i, m := range nw.messagesOf(9) {
			assert.Equal(t, fmt.Sprintf("%s_%d", repetitive, i+1), m.ID, "the order of the link")
		}
	})
}

func TestNodesWithAndWithoutCompressionWorkTogether(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1, 3}, 3: {2, 4}, 4: {3, 5}, 5: {4}}, func(c *Config) {
			c.Compress = c.ID != 3 && c.ID != 5
			for i := range c.Peers {
				c.Peers[i].Upload, c.Peers[i].Latency = 1<<20, "1ms"
			}
		})
		for _, id := range []int{1, 5} {
			_, err := nw.client(id).Publish(ctx(t), repetitive, 1)
			require.NoError(t, err)
		}
		nw.holds(2)
		for id, saves := range map[int]bool{1: true, 2: true, 3: false, 4: false, 5: false} {
			assert.Equal(t, saves, nw.statusOf(id).Traffic.BytesSaved > 0, "node %d", id)
		}
	})
}

// batchingNode returns a node whose first link takes frames. The test plays its writer.
func batchingNode(t *testing.T, c wire.Conditions) (*Node, uploadingNode, *link) {
	u := newUploadingNode(t, c)
	u.cfg.Compress, u.peers[0].link.compresses = true, true
	t.Cleanup(func() { u.uplink.alarm.Stop() })
	return &Node{cfg: u.cfg, driver: u.driver}, u, u.peers[0].link
}

func TestTheUploadTakesTheSizeOfTheFrame(t *testing.T) {
	t.Parallel()
	n, u, l := batchingNode(t, wire.Conditions{})
	u.put(0, gossip.Relay, 3000)
	u.put(0, gossip.Offer, 1000)
	assert.Equal(t, 4000, u.unsentBytes())
	n.sendBatch(l)
	frame := len(l.out.held)
	assert.Less(t, frame, 100)
	assert.Equal(t, wire.Traffic{BytesSent: int64(frame), ControlBytesSent: int64(frame / 4),
		BytesSaved: int64(4000 - frame)}, u.traffic)
	leavesAt, _ := u.uplink.Next()
	assert.EqualValues(t, frame, (leavesAt-u.clock.now)/ms)
}

func TestLostPacketsCountInTheirBatch(t *testing.T) {
	t.Parallel()
	n, u, l := batchingNode(t, wire.Conditions{})
	for _, loss := range []float64{0, 1, 0} {
		u.peers[0].Loss, u.line = loss, fmt.Appendf(nil, "%s%v\n", repetitive, loss)
		require.True(t, u.carry(u.peers[0], &gossip.Packet{Kind: gossip.Relay}, gossip.Ordinary, u.cfg.OutboxLimit))
	}
	n.sendBatch(l)
	lines, err := wire.Unpack(l.out.held[:len(l.out.held)-1], 1<<20)
	require.NoError(t, err)
	assert.Equal(t, strings.Repeat(repetitive+"0\n", 2), string(lines))
	assert.EqualValues(t, 3*len(u.line), u.traffic.BytesSent+u.traffic.BytesSaved)
}

func TestBatchesAreBoundedAndSurviveTheEndOfTheLink(t *testing.T) {
	t.Parallel()
	_, u, l := batchingNode(t, wire.Conditions{})
	for range 3 {
		u.put(0, gossip.Relay, wire.MaxBatch/2)
	}
	assert.Len(t, l.out.batches, 2)
	assert.False(t, u.carry(u.peers[0], &gossip.Packet{Kind: gossip.Relay}, gossip.Ordinary, 3*wire.MaxBatch/2),
		"batches count towards the limit")
	l.out.close()
	assert.Len(t, l.out.next(0), 3*wire.MaxBatch/2)
}
