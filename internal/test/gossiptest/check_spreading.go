package gossiptest

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/slab"
)

// spreadingChecks returns the checks for all protocols that spread messages. They require full coverage only from
// protocols with the goal Reliable.
func spreadingChecks() []check {
	return []check{
		{"no faults", checkWithoutFaults, manySeeds(), allVariants},
		{"lossy links", checkLossyLinks, manySeeds(), allVariants},
		{"reliable links", checkReliableLinks, manySeeds(), allVariants},
		{"leaving", checkLeaving, manySeeds(), allVariants},
		{"endless", checkEndless, once, allVariants},
		{"forgetting", checkForgetting, once, onlyDefaults},
		{"topics", checkTopics, once, allVariants},
	}
}

// checkWithoutFaults checks that messages spread when no link changes. A change of a link would make the core start a
// reconciliation, and that could hide a defect of the protocol.
func checkWithoutFaults(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	const messages = 10
	s := newSchedule(t, protocol, seed)
	s.Elapse(time.Second)
	for range messages {
		s.publishAt(s.drawNode())
		s.Elapse(s.drawSpan(20 * time.Millisecond))
	}

	hasSpread := func() bool {
		deliveries := 0
		for _, id := range s.IDs() {
			deliveries += s.Deliveries(id)
		}
		return deliveries > messages // the origins alone account for one delivery per message
	}
	require.True(t, s.ElapseUntil(hasSpread), "no message reaches a second node: %s", spreadAdvice(protocol.Info()))
	s.requireCoverage()
	s.requireSafety()
}

// checkLossyLinks uses links that lose, duplicate and reorder packets. Nodes do not notice these faults, so at the end
// each link goes down and comes up once, which makes the nodes reconcile.
func checkLossyLinks(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.isLossy = true
	s.run(40)
	s.requireSafety()

	for _, id := range s.crashedIDs() {
		s.Restart(id)
	}
	for _, e := range s.edges {
		s.SetLink(e[0], e[1], false)
		s.SetLink(e[0], e[1], true)
	}

	s.requireCoverage()
	s.Elapse(3 * time.Second)
	s.requireSafety()
}

// checkReliableLinks uses the links that drivers promise: they are ordered and reliable while they are up, and a full
// outbox is reported. After each series of faults, only some of the crashed nodes and broken links recover. Unlike
// checkLossyLinks, it does not bring working links down and up, so no extra reconciliation hides a lost message.
func checkReliableLinks(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	for range 2 {
		s.run(30)
		s.requireSafety()

		for _, id := range s.crashedIDs() {
			if s.random.IntN(2) == 0 {
				s.Restart(id)
			}
		}
		for _, e := range s.edges {
			canComeUp := !s.IsLinkUp(e[0], e[1]) && !s.isDown(e[0]) && !s.isDown(e[1])
			if canComeUp && s.random.IntN(4) > 0 {
				s.SetLink(e[0], e[1], true)
			}
		}
		s.requireCoverage()
	}
	s.requireSafety()
}

// checkLeaving makes a node leave while it is the only holder of some messages. All other nodes must get them.
func checkLeaving(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	id := s.drawNode()
	peers := s.peersOf(id)
	for _, peer := range peers {
		s.SetLink(id, peer, false)
	}
	for range 1 + s.random.IntN(100) {
		s.publishAt(id)
	}
	s.Elapse(time.Duration(s.random.IntN(20)) * time.Second)

	for _, peer := range peers {
		s.SetLink(id, peer, true)
	}
	s.publishAt(id)
	s.leave(id)
	s.requireCoverage()

	wasPeer := func(other gossip.NodeID) bool { return slices.Contains(peers, other) }
	for _, component := range s.components() {
		require.True(t, slices.ContainsFunc(component, wasPeer), "the node had a link to each component")
		if protocol.Info().Reliable {
			require.Equal(t, len(s.published), s.Deliveries(component[0]), "messages ended with their origin")
		}
	}
	s.requireSafety()
}

// checkEndless checks that Protocol.Endless tells the truth: long after a message was published, the nodes of an
// endless protocol must still send, and those of any other protocol must have stopped offering the message. They may
// still send requests for messages.
func checkEndless(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	// Some parameters make a protocol endless only in large networks, which the three nodes here cannot show.
	defaults := NewProtocol(t, protocol.Info(), "")
	if protocol.Endless() && !slices.Equal(protocol.Settings(), defaults.Settings()) {
		return
	}

	n := emptyNetwork(t, protocol, seed)
	n.startGraph(Triangle())
	n.Publish(1, "x", 1)
	n.Elapse(5 * time.Minute)
	clear(n.Sent)
	n.Elapse(5 * time.Minute)

	if protocol.Endless() {
		assert.NotEmpty(t, n.Sent, "the nodes stop sending, so do not set Setup.Endless")
		return
	}

	if _, hasCycles := protocol.Interval(); !hasCycles {
		isIdle := len(n.Sent) == 0 && !n.hasTimerBy(n.Now+time.Minute)
		assert.True(t, isIdle, "nodes still send packets or set timers "+
			"after 5 minutes, so a simulation would not end: stop them, or set Setup.Interval")
	}

	isActive := func(id gossip.NodeID) bool { return n.Node(id).Active() }
	hasStoppedSpreading := n.sentUnasked()+n.Sent[gossip.Sync] == 0 && !slices.ContainsFunc(n.IDs(), isActive)
	assert.True(t, hasStoppedSpreading,
		"nodes still offer a message or are Active after 5 minutes, so a simulation would not end: "+
			"set Setup.Endless")
}

// checkForgetting uses two nodes that forget messages after a second, and one that keeps and offers them. The
// Network fails the test if a forgotten message is delivered again.
func checkForgetting(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	const chunkSize = slab.ChunkSize // stores and protocols free their memory in chunks of this many messages
	n := newLine(t, protocol)
	n.widenLinksForParts()
	n.RestartWithLimits(gossip.Limits{Retain: time.Second}, 1, 2)
	for i := range 3 * (chunkSize + 1) {
		n.Publish(gossip.NodeID(1+i%3), "x", 1)
		n.Elapse(5 * time.Millisecond)
	}

	// Node 2 must refuse this message from the future, because it could not forget the message in time.
	n.Receive(2, 1, MessagePacket(gossip.Relay, "it would stay for ever", int64(n.Now+time.Hour), 1))

	// Node 2 has received more messages than one chunk of its store holds. It forgets old messages every 0.1 s (a
	// tenth of Retain), so it still has those of up to 1.1 s: 220 at one per 5 ms.
	assert.Greater(t, n.Node(2).Store().End(), chunkSize)
	assert.LessOrEqual(t, n.Node(2).Store().Len(), 220, "the store must have only the messages of 1.1 s")

	// When nodes 1 and 2 have forgotten everything, a reconciliation with node 3 must not bring the messages back.
	n.Elapse(2 * time.Second)
	n.SetLink(2, 3, false)
	n.SetLink(2, 3, true)
	n.Settle(n.packetLimit(10_000))

	for _, id := range []gossip.NodeID{1, 2} {
		assert.Zero(t, n.Node(id).Store().Len())
		assert.Zero(t, n.Node(id).Store().Bytes())
	}
}

// newLine returns the network 1-2-3.
func newLine(t testing.TB, protocol *gossip.Protocol) *Network {
	n := emptyNetwork(t, protocol, 1)
	n.startGraph(Line(1, 3))
	return n
}
