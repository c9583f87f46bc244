package gossip_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/protocol/dedup"
	"gossip/internal/plugin/protocol/epidemic"
	"gossip/internal/plugin/protocol/flood"
	"gossip/internal/plugin/protocol/plumtree"
	"gossip/internal/plugin/protocol/rumor"
	"gossip/internal/test/gossiptest"
)

func newNode(t *testing.T, row gossip.ProtocolInfo, params string,
	peers ...gossip.NodeID) *gossiptest.SingleNode {
	t.Helper()
	return gossiptest.NewSingleNode(t, gossiptest.NewProtocol(t, row, params), peers...)
}

// reactiveRows are the protocols that leave it to the core to pass on what a reconciliation brings.
var reactiveRows = []gossip.ProtocolInfo{flood.Flood, gossiptest.Row(dedup.Protocol), gossiptest.Row(plumtree.Protocol)}

func poked(actions []gossip.Action) []gossip.NodeID {
	return gossiptest.Receivers(actions, gossip.Poke)
}

// repair returns a Repair with a message of node 9.
func repair(from gossip.NodeID, ns int64) gossip.Packet {
	return gossiptest.MessagePacket(gossip.Repair, fmt.Sprint("m", ns), ns, 9, from)
}

// asked returns the peers to which the node sent a request of a reconciliation.
func asked(actions []gossip.Action) (peers []gossip.NodeID) {
	for _, a := range actions {
		if a.Packet.Kind == gossip.Sync && !a.Packet.Control.Sync.Reply {
			peers = append(peers, a.Peer)
		}
	}
	return peers
}

func syncPacket(s gossip.SyncPacket) gossip.Packet {
	return gossip.Packet{Kind: gossip.Sync, Control: &gossip.Control{Sync: &s}}
}

// ended is the reply that ends a session.
func ended(session uint32) gossip.Packet {
	return syncPacket(gossip.SyncPacket{Session: session, Reply: true, Pull: true})
}

func TestEmptyNodesDoNotReconcile(t *testing.T) {
	node := newNode(t, gossiptest.Row(dedup.Protocol), "", 2)
	assert.Empty(t, asked(node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2, AreEmpty: true})))
	assert.Equal(t, []gossip.NodeID{2}, asked(node.Receive(2, gossip.Packet{Kind: gossip.Poke})))
}

func TestOnePullAtATime(t *testing.T) {
	node := newNode(t, gossiptest.Row(dedup.Protocol), "", 2, 3, 4)
	assert.Equal(t, []gossip.NodeID{2}, asked(node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})))
	assert.Empty(t, asked(node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 3})))
	assert.Empty(t, asked(node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 4})))
	assert.Empty(t, asked(node.Receive(3, gossip.Packet{Kind: gossip.Poke})), "it is in the queue already")
	assert.Equal(t, []gossip.NodeID{3}, asked(node.Receive(2, ended(1))))
	assert.Equal(t, []gossip.NodeID{4}, asked(node.Receive(3, ended(2))))
	assert.Empty(t, asked(node.Receive(4, ended(3))))
}

// TestAHubPullsFromManyAtOnce: if a hub that was cut off asked its 24 peers one by one, at 100 ms a hop it
// would take longer than the 10 s which Maelstrom gives.
func TestAHubPullsFromManyAtOnce(t *testing.T) {
	for name, test := range map[string]struct {
		roundTrip time.Duration
		brings    bool
		next      []gossip.NodeID
	}{
		"slow links":                    {400 * time.Millisecond, true, []gossip.NodeID{3, 4, 5}},
		"quick links":                   {10 * time.Millisecond, true, []gossip.NodeID{3}},
		"the first peer was empty, too": {400 * time.Millisecond, false, []gossip.NodeID{3}},
	} {
		node := newNode(t, gossiptest.Row(dedup.Protocol), "", 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)
		for peer := gossip.NodeID(2); peer <= 11; peer++ {
			node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: peer})
		}
		node.Now += test.roundTrip
		if test.brings {
			node.Receive(2, repair(2, 1))
		}
		assert.Equal(t, test.next, asked(node.Receive(2, ended(1))), name)
	}
}

// TestAPokeDuringAPullAsksAfterwards: the new messages of the peer may have come too late for its reply. A
// pull that started again with each Poke might never end.
func TestAPokeDuringAPullAsksAfterwards(t *testing.T) {
	node := newNode(t, gossiptest.Row(dedup.Protocol), "", 2, 3)
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 3})
	assert.Empty(t, asked(node.Receive(2, gossip.Packet{Kind: gossip.Poke})))
	assert.Equal(t, []gossip.NodeID{3}, asked(node.Receive(2, ended(1))))
	assert.Equal(t, []gossip.NodeID{2}, asked(node.Receive(3, ended(2))))
}

// TestAPokeAfterDroppedPacketsAsksAtOnce: the reply may have been dropped.
func TestAPokeAfterDroppedPacketsAsksAtOnce(t *testing.T) {
	node := newNode(t, gossiptest.Row(dedup.Protocol), "", 2, 3)
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 3})
	poke := gossip.Packet{Kind: gossip.Poke, Number: gossip.Dropped}
	assert.Equal(t, []gossip.NodeID{2}, asked(node.Receive(2, poke)))
	assert.Empty(t, asked(node.Receive(2, ended(1))), "that was about the state before")
	assert.Equal(t, []gossip.NodeID{3}, asked(node.Receive(2, ended(2))))
}

func TestASilentPeerDelaysTheOthersOneTimeout(t *testing.T) {
	node := newNode(t, gossiptest.Row(dedup.Protocol), "", 2, 3)
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 3})
	assert.Empty(t, node.Elapse(gossip.SessionTimeout-10*time.Millisecond))
	assert.Equal(t, []gossip.NodeID{3, 2}, asked(node.Elapse(20*time.Millisecond)),
		"the next one first, and the silent one anew")
	assert.Empty(t, asked(node.Receive(2, ended(1))), "the answer to what was given up comes too late")
	node.Receive(3, ended(2))
	assert.Equal(t, []gossip.NodeID{3}, asked(node.Receive(3, gossip.Packet{Kind: gossip.Poke})),
		"the silent one blocks nobody any more")
	node.Receive(3, ended(4))
	retries := len(asked(node.Elapse(5 * time.Minute)))
	assert.InDelta(t, 5*60/30+4, retries, 3, "at growing distances up to 30 s")
	assert.Empty(t, asked(node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 2})))
	assert.Empty(t, node.Elapse(time.Minute), "no longer when the link is down")
}

// TestAPieceMayTakeLong: on a slow link, the messages of one reply can take longer than the timeout. The node
// must not ask again while they arrive.
func TestAPieceMayTakeLong(t *testing.T) {
	node := newNode(t, gossiptest.Row(dedup.Protocol), "", 2)
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})
	for i := range 10 {
		assert.Empty(t, asked(node.Elapse(800*time.Millisecond)))
		assert.Empty(t, asked(node.Receive(2, repair(2, int64(1+i)))))
	}
	assert.Equal(t, []gossip.NodeID{2}, asked(node.Elapse(2*time.Second)), "silence is what counts")
}

func TestWhatAPullBroughtIsPokedAboutAtItsEnd(t *testing.T) {
	node := newNode(t, flood.Flood, "", 2, 3, 4)
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})
	assert.Empty(t, node.Receive(2, repair(2, 1)), "not for each message")
	assert.Empty(t, node.Receive(2, repair(2, 2)))
	assert.Equal(t, []gossip.NodeID{3, 4}, poked(node.Receive(2, ended(1))))
	node.Receive(2, gossip.Packet{Kind: gossip.Poke})
	assert.Empty(t, poked(node.Receive(2, ended(2))), "a pull that brought nothing is nobody's business")
	node.Receive(2, gossip.Packet{Kind: gossip.Poke})
	node.Receive(2, repair(2, 3))
	assert.Equal(t, []gossip.NodeID{3, 4}, poked(node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 2})),
		"also if it is cut short")
}

// TestWhatALeavingPeerGivesGoesOn: a peer that leaves pushes its messages, so there is no pull after which
// the other peers could be told. They get one Poke for all messages.
func TestWhatALeavingPeerGivesGoesOn(t *testing.T) {
	for _, row := range reactiveRows {
		node := newNode(t, row, "", 2, 3, 4)
		for ns := range int64(100) {
			assert.Empty(t, node.Receive(2, repair(2, 1+ns)))
		}
		assert.Equal(t, []gossip.NodeID{3, 4}, poked(node.Elapse(gossip.PokeDelay+2*time.Millisecond)), row.Name)
		node.Receive(2, repair(2, 100))
		assert.Empty(t, node.Elapse(time.Second), "it is known")
		node.Receive(2, repair(2, 200))
		node.Receive(3, repair(3, 201))
		assert.Equal(t, []gossip.NodeID{2, 3, 4}, poked(node.Elapse(time.Second)),
			"from two of them: each may lack what the other gave")
	}
}

// TestARoundDoesNotEndALeave: if an anti-entropy cycle with the same peer replaced the push of a Leave, the
// Leave would end before the messages were handed on.
func TestARoundDoesNotEndALeave(t *testing.T) {
	node := newNode(t, epidemic.AntiEntropy, "mode=pull jitter=0", 2)
	node.Do(gossip.Event{Kind: gossip.Start})
	node.Publish("x")
	assert.Equal(t, []gossip.NodeID{2}, asked(node.Do(gossip.Event{Kind: gossip.Leave})))
	assert.True(t, node.Leaving())
	assert.Equal(t, []gossip.NodeID{2}, asked(node.Elapse(101*time.Millisecond)), "the first cycle")
	assert.True(t, node.Leaving())
	give := syncPacket(gossip.SyncPacket{Session: 1, Reply: true, Push: true,
		Want: []gossip.Key{node.Store().At(0).Message.Key}})
	sent := node.Receive(2, give)
	require.NotEmpty(t, sent)
	assert.Equal(t, gossip.Repair, sent[0].Packet.Kind)
	assert.Equal(t, []gossip.NodeID{2}, asked(sent), "whether it has come")
	assert.True(t, node.Leaving())
	node.Receive(2, syncPacket(gossip.SyncPacket{Session: node.LastSessionNumber(), Reply: true, Push: true}))
	assert.False(t, node.Leaving())
}

// TestLeaveWaitsForAPeer: the driver may give up, but the node does not.
func TestLeaveWaitsForAPeer(t *testing.T) {
	node := newNode(t, gossiptest.Row(rumor.Protocol), "")
	node.Do(gossip.Event{Kind: gossip.Leave})
	assert.False(t, node.Leaving(), "nobody is there to take it")
	node = newNode(t, gossiptest.Row(rumor.Protocol), "", 2, 3)
	node.Do(gossip.Event{Kind: gossip.Leave})
	node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 2})
	node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 3})
	assert.False(t, node.Leaving(), "there is nothing to hand on")

	node = newNode(t, gossiptest.Row(dedup.Protocol), "", 2, 3)
	node.Publish("x")
	assert.Equal(t, []gossip.NodeID{2, 3}, asked(node.Do(gossip.Event{Kind: gossip.Leave})))
	node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 2})
	assert.Equal(t, []gossip.NodeID{3}, asked(node.Elapse(gossip.SessionTimeout+10*time.Millisecond)),
		"the peer is silent, or did not hear")
	assert.Equal(t, []gossip.NodeID{3}, asked(node.Do(gossip.Event{Kind: gossip.LinkDrained, Peer: 3})[:2]))
	assert.True(t, node.Leaving())
	node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 3})
	assert.True(t, node.Leaving(), "nobody has the message")
	assert.Contains(t, asked(node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})), gossip.NodeID(2))
	node.Receive(2, syncPacket(gossip.SyncPacket{Session: node.LeaveSessionNumber(), Reply: true, Push: true}))
	assert.False(t, node.Leaving())
}

// TestTheResponderKeepsNothing: anybody may send any number of requests.
func TestTheResponderKeepsNothing(t *testing.T) {
	node := newNode(t, gossiptest.Row(dedup.Protocol), "", 2)
	for i := range 1000 {
		question := gossip.SyncPacket{Session: uint32(i), Pull: true,
			Ranges: []gossip.Range{{To: gossip.LastBound()}}}
		sent := node.Receive(2, syncPacket(question))
		require.Len(t, sent, 1)
	}
	assert.Zero(t, node.ActiveSessions())
	assert.Zero(t, node.QueuedPulls())
}
