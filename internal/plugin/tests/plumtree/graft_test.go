package plumtree_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

func TestPlumtreeForgetsGapsThatNobodyFills(t *testing.T) {
	net := gossiptest.NewNetwork(t, row, "", 1, gossiptest.Triangle())
	announce := func(from gossip.NodeID, count int) {
		notices := make([]gossip.Notice, count)
		for i := range notices {
			notices[i].Key = gossip.Key{Origin: 9, Time: int64(1 + i)}
		}
		net.Receive(1, from, gossip.Packet{Kind: IHave, Control: &gossip.Control{Notices: notices}})
	}
	announce(2, 100)
	announce(2, 100)
	announce(3, 50)
	clear(net.Sent)
	net.Elapse(5 * time.Minute)
	assert.Equal(t, maxGrafts*(50+2*50), net.Notices[Graft],
		"each announcer is asked so often for each message")
	assert.Zero(t, gossiptest.State(net.Node(1), "missing").Len())
	assert.Zero(t, gossiptest.State(net.Node(1), "graftQueue").Len())

	clear(net.Sent)
	announce(2, maxMissing+10)
	assert.Equal(t, maxMissing, gossiptest.State(net.Node(1), "missing").Len(), "beyond that it reconciles")
	assert.NotZero(t, net.Sent[gossip.Sync])
	net.SetLink(1, 2, false)
	clear(net.Sent)
	net.Elapse(5 * time.Minute)
	assert.Zero(t, net.Sent[Graft], "a peer that is gone is not asked")
	assert.Zero(t, gossiptest.State(net.Node(1), "missing").Len())
}

// TestPlumtreeAsksASlowPeerLessAndLess: the time between two requests grows, because a peer that stalled
// later replies to each of them with the message.
func TestPlumtreeAsksASlowPeerLessAndLess(t *testing.T) {
	net := gossiptest.NewNetwork(t, row, "", 1, []gossiptest.Edge{{1, 2}})
	notices := []gossip.Notice{{Key: gossip.Key{Origin: 9, Time: 1}}}
	net.Receive(1, 2, gossip.Packet{Kind: IHave,
		Control: &gossip.Control{Notices: notices}})
	clear(net.Sent)
	net.Stall(time.Second)
	assert.LessOrEqual(t, net.Sent[Graft], 5, "80 ms, then 40, 80, 160, 320, 640 ms")
	assert.GreaterOrEqual(t, net.Sent[Graft], 4)
}

// TestPlumtreeAsksOneAnnouncerAfterTheOther: a new announcer is asked before any other is asked again.
func TestPlumtreeAsksOneAnnouncerAfterTheOther(t *testing.T) {
	n := gossiptest.NewSingleNode(t, gossiptest.NewProtocol(t, row, "graft_jitter=0"), 2, 3, 4)
	notices := []gossip.Notice{{Key: gossip.Key{Origin: 9, Time: 1024}, Value: 1}}
	announce := func(from gossip.NodeID) {
		n.Receive(from, gossip.Packet{Kind: IHave, Control: &gossip.Control{Notices: notices}})
	}
	graft := func() gossip.NodeID {
		sent := n.FireWhenDue(timerGraft)
		require.Len(t, sent, 1)
		require.Equal(t, Graft, sent[0].Packet.Kind)
		return sent[0].Peer
	}
	announce(2)
	for range 6 {
		assert.Equal(t, gossip.NodeID(2), graft())
	}
	began := n.Now
	announce(3)
	announce(4)
	assert.Equal(t, gossip.NodeID(3), graft())
	assert.Equal(t, 100*time.Millisecond, n.Now-began, "the wait had grown to 3.2 s")
	var order []gossip.NodeID
	for range 5 {
		order = append(order, graft())
	}
	assert.Equal(t, []gossip.NodeID{4, 2, 3, 4, 2}, order)
}
