package gossip_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/slab"
	"gossip/internal/plugin/protocol/dedup"
	"gossip/internal/plugin/protocol/flood"
	"gossip/internal/test/gossiptest"
)

func TestNothingCirclesAmongFullNodes(t *testing.T) {
	net := gossiptest.NewNetwork(t, flood.Flood, "", 1, []gossiptest.Edge{{1, 2}, {2, 3}, {3, 1}})
	net.RestartWithLimits(gossip.Limits{Store: 1}, 1, 2, 3)
	net.Receive(1, 9, gossiptest.MessagePacket(gossip.Relay, "x", int64(net.Now), 9))
	net.Settle(4)
}

func TestThePathAtTheLimitStillReachesAll(t *testing.T) {
	net := gossiptest.NewNetwork(t, flood.Flood, "", 1, []gossiptest.Edge{{1, 2}})
	net.RestartWithLimits(gossip.Limits{Nodes: 2}, 1, 2)
	path := slices.Repeat([]gossip.NodeID{8, 9}, net.Node(1).MaxPath(1)/2)
	net.Receive(1, 9, gossiptest.MessagePacket(gossip.Relay, "x", int64(net.Now), path...))
	net.Settle(1)
	assert.Equal(t, []gossip.NodeID{8, 9, 1, 2}, net.Node(2).Store().At(0).Arrivals[0].Path.AppendIDs(nil))
}

// Peer 9 answers each request just in time, and never with a fingerprint that fits.
func TestASlowLiarLosesItsTurnAndThenItsSession(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(dedup.Protocol), "", 1, []gossiptest.Edge{{1, 2}})
	net.SetLink(1, 2, false)
	net.Publish(2, "missed", 1)
	net.Step(1, gossip.Event{Kind: gossip.LinkUp, Peer: 9})
	began := net.Now
	lie := gossip.SyncPacket{Session: net.Node(1).LastSessionNumber(), Reply: true,
		Ranges: []gossip.Range{{To: gossip.LastBound(), Count: 99}}}
	net.SetLink(1, 2, true)
	for range gossip.MaxIdleReplies(1) + 1 {
		net.Elapse(gossip.SessionTimeout * 9 / 10)
		net.Receive(1, 9, gossip.Packet{Kind: gossip.Sync, Control: &gossip.Control{Sync: &lie}})
	}
	require.Equal(t, []string{"missed"}, net.Texts(1))
	assert.Less(t, net.Node(1).Store().At(0).Arrivals[0].At-began, gossip.MaxTurn+gossip.SessionTimeout)
	assert.Zero(t, net.Node(1).ActiveSessions())
}

// The conformance suite checks with every protocol which messages are forgotten.
func TestForgottenMessagesLeaveNoMemory(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(dedup.Protocol), "", 1, gossiptest.Line(1, 2))
	net.RestartWithLimits(gossip.Limits{Retain: time.Second}, 1, 2)
	for i := range 3 * slab.ChunkSize {
		net.Publish(gossip.NodeID(1+i%2), "x", 1)
		net.Elapse(5 * time.Millisecond)
	}
	net.Elapse(2 * time.Second)
	for _, id := range net.IDs() {
		store := net.Node(id).Store()
		assert.Equal(t, 3*slab.ChunkSize, store.End())
		assert.Zero(t, store.IndexLen())
		assert.LessOrEqual(t, store.ChunkCount(), 1)
	}
}

// The conformance suite checks with every protocol which of two texts stays.
func TestAReplacedTextChangesTheFingerprint(t *testing.T) {
	for _, others := range []int{0, 100} { // a reconciliation lists the keys, or compares fingerprints
		net := gossiptest.NewNetwork(t, gossiptest.Row(dedup.Protocol), "", 1, gossiptest.Line(1, 3))
		for range others {
			net.Publish(2, "x", 1)
		}
		net.Elapse(5 * time.Second)
		net.SetLink(1, 2, false)
		net.Receive(1, 9, gossiptest.MessagePacket(gossip.Relay, "one", 7, 9))
		net.Receive(3, 9, gossiptest.MessagePacket(gossip.Relay, "two", 7, 9))
		net.Elapse(10 * time.Second)
		require.NotEqual(t, net.Node(1).Store().Fingerprint(), net.Node(3).Store().Fingerprint())
		net.SetLink(1, 2, true)
		net.Elapse(5 * time.Second)
		for _, id := range net.IDs() {
			assert.Equal(t, net.Node(1).Store().Fingerprint(), net.Node(id).Store().Fingerprint())
		}
	}
}
