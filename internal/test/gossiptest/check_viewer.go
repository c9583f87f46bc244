package gossiptest

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"gossip/internal/core/gossip"
)

// viewerChecks returns the checks of a user's membership. They demand less than membershipChecks, because such a
// membership may lack a failure detector, and need not repair an overlay that faults have split. Package declare checks
// each view when it changes.
func viewerChecks() []check {
	fewSeeds := seedCounts{quick: 1, total: 3}
	return []check{
		{"from a ring", checkStartFrom(ring), fewSeeds, allVariants},
		{"from a star", checkStartFrom(star), fewSeeds, allVariants},
		{"from a random graph", checkStartFrom(randomConnected), fewSeeds, allVariants},
		{"join", checkLateJoin, manySeeds(), allVariants},
		{"restarts", checkRestartedViewers, manySeeds(), allVariants},
		{"faults", checkViewersWithFaults, manySeeds(), allVariants},
	}
}

func ring(_ *rand.Rand, n int) []Edge {
	last := gossip.NodeID(n)
	return append(Line(1, last), Edge{1, last})
}

func star(_ *rand.Rand, n int) (edges []Edge) {
	for id := gossip.NodeID(2); int(id) <= n; id++ {
		edges = append(edges, Edge{1, id})
	}
	return edges
}

// checkStartFrom returns a check that runs a network without faults, from the graph that generate returns.
func checkStartFrom(generate func(random *rand.Rand, n int) []Edge) checkFunc {
	const nodes = 24 // more than a usual view holds, so that nodes have to choose
	return func(t testing.TB, protocol *gossip.Protocol, seed uint64) {
		s := emptySchedule(t, protocol, seed)
		s.startMembers(generate(s.random, nodes))
		for range 3 {
			s.Elapse(10 * protocol.Period())
			s.requireSpread("without faults")
		}
	}
}

// checkLateJoin lets a node join a running network through one seed node.
func checkLateJoin(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.Elapse(10 * protocol.Period())

	newcomer := gossip.NodeID(len(s.nodes) + 1)
	s.JoinLate(newcomer, s.drawNode())
	s.requireSpread(fmt.Sprintf("after node %d has joined", newcomer))
}

// checkRestartedViewers restarts one node at once, while the others may still list it, and one after a while.
func checkRestartedViewers(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	for _, downtime := range []time.Duration{0, 5 * protocol.Period()} {
		s.Elapse(10 * protocol.Period())
		id := s.drawNode()
		s.Crash(id)
		s.Elapse(downtime)
		s.Restart(id)

		s.requireEventually(fmt.Sprintf("after node %d has restarted", id), func() error {
			return cmp.Or(s.emptyView(id), s.oneSidedLink())
		})
		s.publishAt(id)
		s.requireCoverage()
	}
}

// checkViewersWithFaults runs a schedule in which datagrams get lost, links break or cannot be opened, and nodes crash
// and restart. Then the faults end.
func checkViewersWithFaults(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.isLossy = true
	s.run(40)
	s.requireSafety()

	s.restoreAll()
	s.requireEventually("after broken links and crashes", s.oneSidedLink)
	s.requireSafety()
}

// requireSpread waits until the views form one overlay, and then until a new message has reached all nodes. situation
// describes the run, for the message of a failure.
func (s *schedule) requireSpread(situation string) {
	s.requireEventually(situation, func() error {
		return cmp.Or(s.emptyView(s.IDs()...), s.oneSidedLink(), s.splitOverlay())
	})
	s.publishAt(s.drawNode())
	s.requireCoverage()
	s.requireSafety()
}

// requireEventually waits until findDefect returns nil. One such moment is enough, because a view may be empty or a
// link one-sided while packets are in flight.
func (s *schedule) requireEventually(situation string, findDefect func() error) {
	if !s.ElapseUntil(func() bool { return findDefect() == nil }) {
		s.t.Fatalf("membership %s, %s: for %v, %v", s.protocol.Membership().Name, situation, s.maxWait(), findDefect())
	}
}

// emptyView returns an error if one of the given nodes has no peer.
func (s *schedule) emptyView(ids ...gossip.NodeID) error {
	for _, id := range ids {
		if s.Node(id).Peers().Len() == 0 {
			return fmt.Errorf("node %d has an empty view\n"+
				"a node must find peers through its first contacts, and try again if they refuse it", id)
		}
	}
	return nil
}

// oneSidedLink returns an error if views must be mutual, and two live nodes disagree about their link.
func (s *schedule) oneSidedLink() error {
	if !s.protocol.StandingLinks() {
		return nil
	}

	for _, id := range s.IDs() {
		peers := s.peersOf(id)
		lacksNode := func(peer gossip.NodeID) bool { return !s.isDown(peer) && !s.Node(peer).IsPeer(id) }
		if i := slices.IndexFunc(peers, lacksNode); i >= 0 {
			return fmt.Errorf("views are not mutual: node %d has node %d in its view, but not the reverse\n"+
				"tell a node when you add or drop it, and drop it in LinkChanged; or declare the membership Periodic",
				id, peers[i])
		}
	}
	return nil
}

// splitOverlay returns an error unless the views connect all live nodes.
func (s *schedule) splitOverlay() error {
	components := s.components()
	if len(components) == 1 {
		return nil
	}
	return fmt.Errorf("the overlay is split into %v\n"+
		"drop a node only if others still know it, or use larger views", components)
}
