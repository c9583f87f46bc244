package gossiptest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// schedule is a random graph, and a random sequence of messages and faults on it. All packets pass through the
// wire format.
type schedule struct {
	*Network
	random    *rand.Rand            // draws the schedule; the Network has a separate generator
	edges     []Edge                // the pairs of nodes between which faults happen
	published map[gossip.Key]string // the text of each published message
	isLossy   bool                  // links lose, duplicate and reorder packets while they are up
}

// emptySchedule returns a schedule without nodes.
func emptySchedule(t testing.TB, protocol *gossip.Protocol, seed uint64) *schedule {
	s := &schedule{
		Network:   emptyNetwork(t, protocol, seed),
		random:    rand.New(rand.NewPCG(seed, 99)),
		published: map[gossip.Key]string{},
	}
	s.codec = new(codec)
	return s
}

func newSchedule(t testing.TB, protocol *gossip.Protocol, seed uint64) *schedule {
	s := emptySchedule(t, protocol, seed)
	if !protocol.HasMembership() {
		size := 2 + s.random.IntN(9)
		s.edges = randomConnected(s.random, size)
		s.startGraph(s.edges)
		return s
	}

	// Members can open links to each other freely, so faults may happen between any two of them.
	size := 6 + s.random.IntN(5)
	s.startMembers(randomConnected(s.random, size))
	for _, a := range s.IDs() {
		for b := a + 1; int(b) <= size; b++ {
			s.edges = append(s.edges, Edge{a, b})
		}
	}
	return s
}

// run runs a number of random events.
func (s *schedule) run(events int) {
	for range events {
		if s.isLossy {
			s.Faults = PacketFaults{
				Loss:        s.random.IntN(40),
				Duplication: s.random.IntN(20),
				Reordering:  s.random.IntN(50),
			}
		}
		s.runEvent()
		s.Elapse(time.Duration(1+s.random.IntN(5)) * time.Millisecond)
	}
	s.Faults = PacketFaults{}
}

// runEvent runs one random event. A random number from 0 to 99 selects a case of the switch. If that case is
// impossible, such as the crash of a node that is down, the next possible case applies.
func (s *schedule) runEvent() {
	edge := s.edges[s.random.IntN(len(s.edges))]
	a, b := edge[0], edge[1]
	if s.random.IntN(2) == 0 {
		a, b = b, a
	}

	percent := s.random.IntN(100)
	switch {
	case percent < 40 && len(s.IDs()) > 0:
		s.publishAt(s.drawNode())
	case percent < 55 && !s.isDown(a) && !s.isDown(b):
		s.SetLink(a, b, !s.IsLinkUp(a, b))
	case percent < 62 && !s.isDown(a):
		s.Crash(a)
	case percent < 70 && s.isDown(a):
		s.Restart(a)
	case percent < 76 && s.IsLinkUp(a, b):
		s.overflow(a, b)
	case percent < 82:
		s.Stall(s.drawSpan(4 * time.Second))
	case percent < 85:
		s.Elapse(s.drawSpan(15 * time.Second))
	default:
		s.Elapse(s.drawSpan(100 * time.Millisecond))
	}
}

func (s *schedule) drawSpan(limit time.Duration) time.Duration {
	return time.Duration(s.random.Int64N(int64(limit)))
}

// drawNode returns a random live node.
func (s *schedule) drawNode() gossip.NodeID {
	live := s.IDs()
	return live[s.random.IntN(len(live))]
}

func (s *schedule) publishAt(id gossip.NodeID) {
	text := fmt.Sprint("m", len(s.published))
	relays := uint8(1 + s.random.IntN(3))
	key := s.Publish(id, text, relays)
	s.published[key] = text
}

// overflow drops the packets in one direction of a link, and reports that the link has room again. With a
// membership the link breaks instead, and can be opened again at once.
func (s *schedule) overflow(from, to gossip.NodeID) {
	if s.protocol.HasMembership() {
		s.breakLink(from, to)
		return
	}
	s.dropPackets(s.link(from, to))
	s.DrainOutbox(from, to)
}

// leave shuts a node down gracefully: the node gets Leave, and ends when its last packets have arrived.
func (s *schedule) leave(id gossip.NodeID) {
	s.Step(id, gossip.Event{Kind: gossip.Leave})
	end := s.Now + 30*time.Second
	for s.Node(id).Leaving() {
		if s.Now >= end {
			s.t.Fatalf("node %d has not handed on its messages 30 s after Leave", id)
		}
		s.Elapse(time.Millisecond)
	}

	if s.protocol.HasMembership() {
		s.Step(id, gossip.Event{Kind: gossip.Quit})
	}
	for _, other := range s.IDs() {
		l := s.link(id, other)
		for len(l.packets) > 0 {
			s.arrive(l, 0)
		}
	}
	s.Crash(id)
}

// pathsKept is the default of gossip.ArenaConfig.PathsKept.
const pathsKept = 64

// requireSafety checks what must be true at every moment.
func (s *schedule) requireSafety() {
	s.RequireTruePaths(s.t)
	for _, id := range s.IDs() {
		node := s.Node(id)
		for _, r := range node.Store().From(0) {
			s.requireSoundRecord(id, r)
		}
		require.Equal(s.t, node.Store().Len(), s.Deliveries(id), "node %d must deliver all that it stores", id)

		// A driver may call these methods between any two events, so they must not panic.
		node.Measurements()
		node.Active()
		node.Pushes()
	}
}

func (s *schedule) requireSoundRecord(id gossip.NodeID, r gossip.Record) {
	if text, isPublished := s.published[r.Message.Key]; !isPublished || text != r.Message.Text {
		s.t.Fatalf("node %d stores a message that nobody published: %v", id, r.Message)
	}

	// The number of stored paths is limited. A protocol that relays duplicates may send each message as often as its
	// relay limit says, so each peer may contribute that many paths.
	limit := pathsKept
	if s.protocol.Info().RelaysDuplicates {
		peers := len(s.nodes[id].neighbors)
		if s.protocol.HasMembership() {
			peers = len(s.nodes) - 1
		}
		limit = int(r.Relays)*peers + 2 // plus the origin's own path, and the path of a repair
	}
	if len(r.Arrivals) > limit {
		s.t.Fatalf("node %d stores %d paths of %v, and the limit is %d: a protocol that calls AcceptCopy "+
			"must bound the copies itself", id, len(r.Arrivals), r.Message, limit)
	}

	for k := 1; k < len(r.Arrivals); k++ {
		if r.Arrivals[k].At < r.Arrivals[k-1].At {
			s.t.Fatalf("node %d stores the arrivals of %v out of order", id, r.Message)
		}
	}
}

// components returns the connected components that the live nodes form with their peers.
func (s *schedule) components() (components [][]gossip.NodeID) {
	arePeers := func(a, b gossip.NodeID) bool {
		return slices.Contains(s.peersOf(a), b) || slices.Contains(s.peersOf(b), a)
	}

	live := s.IDs()
	isSeen := map[gossip.NodeID]bool{}
	for _, id := range live {
		if isSeen[id] {
			continue
		}

		// Search breadth-first from id, with the component as the queue.
		isSeen[id] = true
		component := []gossip.NodeID{id}
		for i := 0; i < len(component); i++ {
			for _, other := range live {
				if !isSeen[other] && s.IsLinkUp(component[i], other) && arePeers(component[i], other) {
					isSeen[other] = true
					component = append(component, other)
				}
			}
		}
		components = append(components, component)
	}
	return components
}

// requireCoverage waits until each message that any node of a component has delivered has reached all nodes of that
// component. It does nothing unless the protocol is Reliable.
func (s *schedule) requireCoverage() {
	if !s.protocol.Info().Reliable {
		return
	}

	for _, component := range s.components() {
		held := map[gossip.Key]bool{}
		for _, id := range component {
			for key := range s.nodes[id].delivered {
				held[key] = true
			}
		}

		lacksSome := func(id gossip.NodeID) bool { return s.Deliveries(id) < len(held) }
		s.ElapseUntil(func() bool { return !slices.ContainsFunc(component, lacksSome) })
		for _, id := range component {
			for key := range held {
				if !s.HasDelivered(id, key) {
					s.t.Fatalf("node %d never gets %q, although it is connected to a node that has it (%v): "+
						"every message must reach every node, or the protocol is not Reliable",
						id, s.published[key], component)
				}
			}
		}
	}
}

// restoreAll restarts all crashed nodes, and brings all links up.
func (s *schedule) restoreAll() {
	for _, id := range s.crashedIDs() {
		s.Restart(id)
	}
	for _, e := range s.edges {
		if !s.IsLinkUp(e[0], e[1]) {
			s.SetLink(e[0], e[1], true)
		}
	}
}
