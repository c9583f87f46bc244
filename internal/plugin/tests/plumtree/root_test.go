package plumtree_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

// Two origins, in the order of their ranks.
const first, second gossip.NodeID = 5, 7

// follower is a node whose root is the origin first. Its peers 2 and 3 are eager, and 4 is lazy.
type follower struct {
	*gossiptest.SingleNode
}

// newFollower gives the node the events before its first message.
func newFollower(t *testing.T, events ...gossip.Event) follower {
	protocol := gossiptest.NewProtocol(t, row, "graft_jitter=0 root_timeout=1m")
	f := follower{gossiptest.NewSingleNode(t, protocol, 2, 3, 4)}
	for _, ev := range events {
		f.Do(ev)
	}
	f.Receive(4, gossip.Packet{Kind: Prune})
	f.relay(2, first, 1)
	f.relay(2, second, 1)
	f.Elapse(time.Second)
	return f
}

func (f follower) relay(from, origin gossip.NodeID, ns int64) []gossip.Action {
	return f.Receive(from, gossiptest.MessagePacket(gossip.Relay, "x", ns, origin, from))
}

// announce lets the lazy peer announce messages with consecutive times.
func (f follower) announce(origin gossip.NodeID, ns int64, count int) {
	notices := make([]gossip.Notice, count)
	for i := range notices {
		notices[i].Key = gossip.Key{Origin: origin, Time: ns + int64(i)}
	}
	f.Receive(4, gossip.Packet{Kind: IHave, Control: &gossip.Control{Notices: notices}})
}

// grafts lets the node request a message from the lazy peer, and reports whether their link stays in the tree.
func (f follower) grafts(t *testing.T, origin gossip.NodeID, ns int64) bool {
	t.Helper()
	f.announce(origin, ns, 1)
	var sent []gossip.Action
	for range 3 { // the timer can be set for an earlier message, and the timeout can grow
		sent = f.FireWhenDue(timerGraft)
		if len(sent) > 0 {
			break
		}
	}
	require.Equal(t, []gossip.NodeID{4}, gossiptest.Receivers(sent, Graft))
	f.relay(4, origin, ns)
	lazy, _ := f.SplitPeers("")
	require.ElementsMatch(t, lazy, gossiptest.Receivers(sent, Prune), "both ends agree")
	return len(lazy) == 0
}

func TestOnlyDuplicatesOfTheRootPrune(t *testing.T) {
	f := newFollower(t)
	assert.Empty(t, f.relay(3, second, 1))
	assert.Equal(t, []gossip.NodeID{3}, gossiptest.Receivers(f.relay(3, first, 1), Prune))
}

func TestOnlyTheRootTakesBackAPrune(t *testing.T) {
	f := newFollower(t)
	assert.Empty(t, gossiptest.Receivers(f.relay(4, second, 2), Graft))
	assert.Equal(t, []gossip.NodeID{4}, gossiptest.Receivers(f.relay(4, first, 2), Graft))
}

func TestWhichRequestsGraft(t *testing.T) {
	t.Run("a message of the root", func(t *testing.T) {
		assert.True(t, newFollower(t).grafts(t, first, 2))
	})
	t.Run("the second in a row", func(t *testing.T) {
		f := newFollower(t)
		assert.False(t, f.grafts(t, second, 2))
		assert.True(t, f.grafts(t, second, 3))
	})
	t.Run("not if the tree brought one in between", func(t *testing.T) {
		f := newFollower(t)
		assert.False(t, f.grafts(t, second, 2))
		f.announce(second, 3, 1)
		f.relay(2, second, 3)
		assert.False(t, f.grafts(t, second, 4))
	})
	t.Run("after a link of the tree went down", func(t *testing.T) {
		f := newFollower(t)
		f.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 3})
		assert.True(t, f.grafts(t, second, 2))
	})
	t.Run("not if a link was down before the first message", func(t *testing.T) {
		f := newFollower(t, gossip.Event{Kind: gossip.LinkDown, Peer: 3})
		assert.False(t, f.grafts(t, second, 2))
	})
}

func TestAMessageIsNotAnnouncedToItsAnnouncer(t *testing.T) {
	f := newFollower(t)
	f.announce(second, 2, 1)
	f.relay(2, second, 2)
	assert.Empty(t, f.Elapse(time.Second))
	f.relay(2, second, 3)
	assert.Equal(t, []gossip.NodeID{4}, gossiptest.Receivers(f.Elapse(time.Second), IHave))
}

func TestABacklogDelaysRequests(t *testing.T) {
	for missing, wait := range map[int]time.Duration{
		255: 200 * time.Millisecond, 256: 400 * time.Millisecond, 3000: 1600 * time.Millisecond,
	} {
		f := newFollower(t)
		f.announce(second, 2, missing+1)
		f.relay(2, second, 2)
		assert.Empty(t, f.Elapse(wait), "%d missing", missing)
		assert.NotEmpty(t, gossiptest.Receivers(f.Elapse(1), Graft), "%d missing", missing)
	}
}

func TestAGapDoesNotDelayRequests(t *testing.T) {
	f := newFollower(t)
	f.announce(second, 2, 1)
	f.relay(2, second, 2)
	f.Elapse(400 * time.Millisecond) // the tree brings nothing more
	f.announce(second, 3, 3000)
	assert.Empty(t, f.Elapse(200*time.Millisecond))
	assert.NotEmpty(t, gossiptest.Receivers(f.Elapse(1), Graft))
}

func TestTheLinkToTheParentStaysEager(t *testing.T) {
	f := newFollower(t)
	assert.Equal(t, []gossip.NodeID{3}, gossiptest.Receivers(f.relay(3, first, 5), Graft), "a new parent")
	assert.Empty(t, gossiptest.Receivers(f.relay(3, first, 6), Graft), "the same parent")
	assert.Empty(t, f.relay(3, first, 1), "a late duplicate")
	assert.Equal(t, []gossip.NodeID{3}, gossiptest.Receivers(f.Receive(3, gossip.Packet{Kind: Prune}), Graft))
	assert.Empty(t, gossiptest.Receivers(f.relay(4, first, 4), Graft), "an older message")
	assert.Equal(t, []gossip.NodeID{2}, gossiptest.Receivers(f.relay(2, first, 6), Prune), "the former parent")
	lazy, _ := f.SplitPeers("")
	assert.ElementsMatch(t, []gossip.NodeID{2, 4}, lazy)
}

func TestArrivedMessagesShareOneTimer(t *testing.T) {
	f := newFollower(t)
	f.SetTimes = nil
	for i := range int64(50) {
		f.announce(second, 2+i, 1)
		f.relay(2, second, 2+i)
		f.Elapse(time.Millisecond)
	}
	f.Elapse(time.Second)
	assert.Len(t, f.SetTimes, 1)
}
