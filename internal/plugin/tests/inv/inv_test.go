package inv_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

// The peers of the node under test.
const outbound1, outbound2, inbound1, inbound2 gossip.NodeID = 2, 3, 4, 5

type dialedPeers struct{ gossip.PeerList }

func (*dialedPeers) Dialed(peer gossip.NodeID) (dialed, known bool) { return peer < inbound1, true }

type testNode struct{ *gossiptest.SingleNode }

func newNode(t *testing.T, params string, cfg gossip.Config) testNode {
	protocol := gossiptest.NewProtocol(t, row, params)
	node := gossiptest.NewSingleNode(t, protocol)
	cfg.ID, cfg.Protocol, cfg.Rand = 1, protocol, gossiptest.NewRand()
	cfg.Peers = &dialedPeers{gossip.PeerList{outbound1, outbound2, inbound1, inbound2}}
	var err error
	node.Node, err = gossip.New(cfg)
	require.NoError(t, err)
	node.Do(gossip.Event{Kind: gossip.Start})
	return testNode{node}
}

// foreign is the key of a message of another node.
var foreign = gossip.Key{Origin: 9, Time: 9}

func announcement(notices ...gossip.Notice) gossip.Packet {
	return gossip.Packet{Kind: Inv, Control: &gossip.Control{Notices: notices}}
}

// hear announces the foreign transaction to the node, and returns whom the node asks for it.
func (n testNode) hear(from gossip.NodeID) []gossip.NodeID {
	return asked(n.Receive(from, announcement(gossip.Notice{Key: foreign, Value: transaction})))
}

func (n testNode) get(from gossip.NodeID) []gossip.Action {
	return n.Receive(from, gossiptest.MessagePacket(gossip.Relay, "tx", foreign.Time, foreign.Origin, from))
}

func asked(sent []gossip.Action) []gossip.NodeID { return gossiptest.Receivers(sent, GetData) }
func told(sent []gossip.Action) []gossip.NodeID  { return gossiptest.Receivers(sent, Inv) }
func only(peer gossip.NodeID) []gossip.NodeID    { return []gossip.NodeID{peer} }

// announceTimes publishes a transaction, and returns after how many seconds each peer is told.
func (n testNode) announceTimes() map[gossip.NodeID]float64 {
	start, times := n.Now, make(map[gossip.NodeID]float64)
	for n.Publish("tx"); n.Active(); {
		for _, peer := range told(n.FireWhenDue(timerAnnounce)) {
			times[peer] = (n.Now - start).Seconds()
		}
	}
	return times
}

func TestTimersOfAnnouncements(t *testing.T) {
	const count = 2000
	n, means := newNode(t, "", gossip.Config{}), make(map[gossip.NodeID]float64)
	for range count {
		times := n.announceTimes()
		require.NotEqual(t, times[outbound1], times[outbound2])
		require.Equal(t, times[inbound1], times[inbound2])
		for peer, seconds := range times {
			means[peer] += seconds / count
		}
	}
	for peer, want := range map[gossip.NodeID]float64{outbound1: 2, outbound2: 2, inbound1: 5} {
		assert.InEpsilon(t, want, means[peer], 0.07, "peer %d", peer)
	}
	times := newNode(t, "shared_timer=false", gossip.Config{}).announceTimes()
	assert.NotEqual(t, times[inbound1], times[inbound2])
}

func TestWhoIsToldAtOnce(t *testing.T) {
	for _, c := range []struct {
		params      string
		size, peers int
	}{
		{"", 99_999, 0}, {"", 100_000, 4}, {"block_size=10", 10, 4}, {"relay=blocks", 1, 4},
		{"relay=transactions", 100_000, 0}, {"inbound_interval=0", 1, 2},
	} {
		assert.Len(t, told(newNode(t, c.params, gossip.Config{}).Publish(strings.Repeat("x", c.size))), c.peers, c)
	}
}

func TestPeersThatHoldAMessageAreNotTold(t *testing.T) {
	for params, want := range map[string][]gossip.NodeID{
		"": {inbound2}, "skip_known=false": {outbound1, outbound2, inbound1, inbound2},
	} {
		n := newNode(t, params, gossip.Config{})
		n.hear(inbound1)
		n.hear(outbound1)
		n.get(outbound1)
		n.hear(outbound2)
		assert.ElementsMatch(t, want, told(n.Elapse(time.Hour)), params)
		assert.False(t, n.Active())
	}
}

func TestSizesOfAnnouncements(t *testing.T) {
	n := newNode(t, "", gossip.Config{})
	for range 2080 {
		n.Publish("tx")
	}
	sizes, total := []int{}, 0
	for _, a := range n.Elapse(time.Hour) {
		if a.Peer == inbound1 {
			sizes, total = append(sizes, len(a.Packet.Control.Notices)), total+len(a.Packet.Control.Notices)
		}
	}
	assert.Equal(t, []int{80, 80, 75}, sizes[:3])
	assert.Equal(t, 70, sizes[len(sizes)-2])
	assert.Equal(t, 2080, total)
}

func TestInboundAnnouncersWait(t *testing.T) {
	n := newNode(t, "", gossip.Config{})
	assert.Empty(t, n.hear(inbound1))
	assert.Empty(t, asked(n.Elapse(2*time.Second)))
	assert.Equal(t, only(inbound1), asked(n.Elapse(1)))

	n = newNode(t, "", gossip.Config{})
	n.hear(inbound1)
	n.Elapse(time.Second)
	assert.Equal(t, only(outbound1), n.hear(outbound1))
	assert.Empty(t, asked(n.Elapse(time.Minute)))

	n = newNode(t, "", gossip.Config{})
	sent := n.Receive(inbound1, announcement(gossip.Notice{Key: foreign, Value: block}))
	assert.Equal(t, only(inbound1), asked(sent), "a block does not wait")
}

func TestOneRequestAtATime(t *testing.T) {
	n := newNode(t, "", gossip.Config{})
	assert.Equal(t, only(outbound1), n.hear(outbound1))
	for _, peer := range []gossip.NodeID{outbound1, inbound1, outbound2} {
		assert.Empty(t, n.hear(peer))
	}
	assert.Empty(t, n.Elapse(time.Minute))
	assert.Equal(t, only(outbound2), asked(n.Elapse(time.Minute)), "outbound peers come first")
	assert.Equal(t, only(inbound1), asked(n.Elapse(time.Minute)))
	assert.True(t, n.Active())
	assert.Empty(t, n.Elapse(time.Minute))
	assert.False(t, n.Active(), "all were asked")
}

func TestLinkChanges(t *testing.T) {
	n := newNode(t, "", gossip.Config{})
	change := func(kind gossip.EventKind, peer gossip.NodeID) []gossip.NodeID {
		return asked(n.Do(gossip.Event{Kind: kind, Peer: peer}))
	}
	n.hear(outbound1)
	n.hear(outbound2)
	n.hear(inbound1)
	n.Publish("own")
	assert.Empty(t, change(gossip.LinkDown, inbound1))
	assert.Equal(t, only(outbound2), change(gossip.LinkDown, outbound1))
	assert.Equal(t, only(outbound2), change(gossip.LinkUp, outbound2), "the request may be lost")
	assert.Empty(t, change(gossip.LinkDown, outbound2))
	assert.Equal(t, only(inbound2), told(n.Elapse(time.Hour)))
	assert.False(t, n.Active())
}

func TestUselessMessagesAreNotRequested(t *testing.T) {
	n := newNode(t, "", gossip.Config{Limits: gossip.Limits{Retain: time.Second}})
	assert.Empty(t, n.hear(outbound1), "it is too old")
	assert.False(t, n.Active())
}

// refuser accepts no signature.
type refuser struct{}

func (refuser) Sign(*gossip.Message) string { return "" }
func (refuser) Verify(*gossip.Message) bool { return false }

func TestAForgedCopyEndsTheWait(t *testing.T) {
	n := newNode(t, "", gossip.Config{Signer: refuser{}})
	n.hear(outbound1)
	n.hear(outbound2)
	assert.Empty(t, asked(n.get(inbound1)), "it was not asked")
	assert.Equal(t, only(outbound2), asked(n.get(outbound1)))
}

func TestAnnouncersAreBounded(t *testing.T) {
	n, notices := newNode(t, "", gossip.Config{}), make([]gossip.Notice, maxAnnouncers)
	for i := range notices {
		notices[i] = gossip.Notice{Key: gossip.Key{Origin: 8, Time: int64(1 + i)}, Value: transaction}
	}
	n.Receive(inbound1, announcement(notices...))
	sent := n.Receive(outbound1, announcement(gossip.Notice{Key: foreign, Value: transaction}))
	assert.Equal(t, maxAnnouncers, gossiptest.State(n.Node, "wanted").Len())
	assert.Equal(t, only(outbound1), gossiptest.Receivers(sent, gossip.Sync), "it reconciles instead")
}

func TestEachNodeGetsEachMessageOnce(t *testing.T) {
	const nodes, messages = 30, 150
	for _, params := range []string{"relay=transactions", "relay=blocks"} {
		net := gossiptest.NewNetwork(t, row, params, 1, gossiptest.RandomRegular(nodes, 4, 1))
		for i := range messages {
			net.Publish(gossip.NodeID(1+i%nodes), "x", 1)
		}
		net.Elapse(5 * time.Minute)
		for _, id := range net.IDs() {
			assert.Equal(t, messages, net.Deliveries(id), params)
		}
		assert.Equal(t, messages*(nodes-1), net.Sent[gossip.Relay], params)
	}
}
