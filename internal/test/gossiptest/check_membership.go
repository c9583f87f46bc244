package gossiptest

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

func membershipChecks() []check {
	return []check{
		{"foreign kinds", checkForeignMembership, once, allVariants},
		{"joins and departures", checkJoinsAndDepartures, manySeeds(), allVariants},
		{"faults", checkMembersWithFaults, manySeeds(), allVariants},
	}
}

// checkForeignMembership gives a node a packet of another membership from one of its peers.
func checkForeignMembership(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.requireOverlay()
	peers := s.peersOf(1)

	kind := &gossip.PacketKind{Name: "foreign", Verb: "/FOREIGN", Content: gossip.MembersContent}
	clear(s.Sent)
	s.Receive(1, peers[0], gossip.Packet{Kind: kind, Control: &gossip.Control{Members: new(gossip.MemberPacket)}})

	isIgnored := len(s.Sent) == 0 && slices.Equal(peers, s.peersOf(1))
	require.True(t, isIgnored, "the node reacts to a packet of "+
		"another membership: Receive must compare Packet.Kind with its own kinds, and ignore all others")
}

// checkJoinsAndDepartures starts a network from its contacts. Then a node joins through one contact, one node
// leaves, and one crashes.
func checkJoinsAndDepartures(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.requireCoverageOfNewMessage()

	newcomer := gossip.NodeID(len(s.nodes) + 1)
	s.JoinLate(newcomer, s.drawNode())
	s.requireCoverageOfNewMessage()

	s.Elapse(5 * protocol.Period()) // the nodes learn of members that can replace a peer
	leaver := s.drawNode()
	s.publishAt(leaver)
	s.leave(leaver)
	s.requireCoverageOfNewMessage()
	require.Equal(t, len(s.published), s.Deliveries(s.drawNode()), "a message ended with its origin")

	s.Crash(s.drawNode())
	s.requireCoverageOfNewMessage()
}

// checkMembersWithFaults runs a schedule in which datagrams get lost, links break or cannot be opened, and
// nodes crash and restart. Then the faults end.
func checkMembersWithFaults(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.requireOverlay()

	s.isLossy = true
	for range 4 {
		s.run(10)
		s.requireSoundPeers()
	}
	s.requireSafety()

	s.restoreAll()
	s.requireCoverageOfNewMessage()
}

func (s *schedule) requireCoverageOfNewMessage() {
	s.requireOverlay()
	s.publishAt(s.drawNode())
	s.requireCoverage()
	s.requireSafety()
	s.requireSoundPeers()
}

// requireOverlay waits until the live nodes form one overlay.
func (s *schedule) requireOverlay() {
	if !s.ElapseUntil(func() bool { return s.overlayDefect() == nil }) {
		s.t.Fatalf("after %v without faults, %v", s.maxWait(), s.overlayDefect())
	}
}

// overlayDefect returns the reason why the live nodes do not form one overlay, or nil if they do.
func (s *schedule) overlayDefect() error {
	for _, id := range s.IDs() {
		if !s.Node(id).Joined() || s.Node(id).Peers().Len() == 0 {
			return fmt.Errorf("node %d has not joined: it needs peers, and Joined must return true", id)
		}
		for _, peer := range s.peersOf(id) {
			if s.protocol.StandingLinks() && (s.isDown(peer) || !s.Node(peer).IsPeer(id)) {
				return fmt.Errorf("node %d has the peer %d, which is dead or does not have it as a peer: "+
					"StandingLinks promises mutual peers", id, peer)
			}
		}
	}

	if components := s.components(); len(components) > 1 {
		return fmt.Errorf("the overlay is split into %v: nodes must try lost members or their contacts again",
			components)
	}
	return nil
}

// requireSoundPeers checks that the methods of a Membership agree with each other.
func (s *schedule) requireSoundPeers() {
	for _, id := range s.IDs() {
		node, peers := s.Node(id), s.peersOf(id)
		require.NotContains(s.t, peers, id, "a node must not be its own peer")
		distinct := slices.Sorted(slices.Values(peers))
		distinct = slices.Compact(distinct)
		require.Len(s.t, distinct, len(peers), "node %d has a peer twice: %v", id, peers)

		for _, other := range s.allIDs() {
			if other != id && node.IsPeer(other) != slices.Contains(peers, other) {
				s.t.Fatalf("IsPeer(%d) of node %d disagrees with its peers %v", other, id, peers)
			}
		}

		for m := range node.Members() {
			if _, isKnown := node.Member(m.ID); !isKnown || m.ID == id {
				s.t.Fatalf("Members of node %d yields %d: it must yield only other nodes that Member finds",
					id, m.ID)
			}
		}
	}
}
