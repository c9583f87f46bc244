package sim

import (
	"slices"

	"gossip/internal/base/idset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
)

// joins is the state of the fault join. A newcomer is a node that joins at some time, and the other nodes are the
// founders. Until a newcomer joins, it is absent: it is down, and no node knows it.
type joins struct {
	newcomers []int           // the IDs of the newcomers, ascending; nil if the run has none, as are the other fields
	absent    []bool          // whether each node has yet to join
	present   gossip.PeerList // the nodes that are not absent, ascending
	seeds     gossip.PeerList // the contacts of the nodes that joined last

	// bordering lists the founders that have an absent neighbor, ascending; see contactsOfFounder.
	bordering gossip.PeerList
}

// seedCount is the number of contacts of a newcomer. Operators of Cassandra and Consul usually list three seed nodes.
const seedCount = 3

// prepareJoins makes the newcomers absent.
func (s *simulation) prepareJoins() {
	s.joins = joins{newcomers: s.cfg.Faults.Newcomers()}
	j := &s.joins
	if j.newcomers == nil {
		return
	}

	j.absent = idset.Mask(j.newcomers, s.n)
	j.listPresent()
	for _, id := range j.newcomers {
		s.faults.dead[id-1] = true
		s.faults.live--
		s.audience.addLive(uint32(id-1), -1)
	}

	first, _ := s.cfg.Graph.Adjacency()
	isComplete := first == nil // the founders of a complete graph stay connected
	if s.members.on && !isComplete {
		for _, id := range j.present {
			if s.hasAbsentNeighbor(int(id - 1)) {
				j.bordering = append(j.bordering, id)
			}
		}
	}
}

// isAbsent reports whether the node with index i has yet to join.
func (j *joins) isAbsent(i int) bool { return j.absent != nil && j.absent[i] }

// listPresent makes a new list for j.present, because nodes keep the previous list as their contacts.
func (j *joins) listPresent() {
	j.present = nil
	for i, isAbsent := range j.absent {
		if !isAbsent {
			j.present = append(j.present, gossip.NodeID(i+1))
		}
	}
}

func (s *simulation) hasAbsentNeighbor(i int) bool {
	neighbors := s.cfg.Graph.Neighbors(i)
	for k := range neighbors.Len() {
		if s.joins.isAbsent(neighbors.At(k)) {
			return true
		}
	}
	return false
}

// observeAbsent tells the observer which nodes are absent at the start.
func (s *simulation) observeAbsent() {
	for _, id := range s.joins.newcomers {
		s.observe(trace.Absent, uint32(id-1), 0, nil)
	}
}

// join starts absent nodes.
func (f *faults) join(c *fault.Change) {
	s := f.sim
	s.joins.seeds = f.seedsFor(c.Nodes)
	f.bringUp(c, trace.Joined) // contactsOf gives the nodes the seeds, because they still count as absent

	for _, id := range c.Nodes {
		s.joins.absent[id-1] = false
	}
	s.joins.listPresent()
	s.estimates.addNewcomers(s, c.Nodes)
}

// seedsFor returns the seeds for nodes that join now: the live nodes with the lowest IDs. All these newcomers get the
// same seeds, as if from one configuration file. If no node is live, the first newcomers are the seeds.
func (f *faults) seedsFor(newcomers []int) (seeds gossip.PeerList) {
	for i := 0; i < f.sim.n && len(seeds) < seedCount; i++ {
		if !f.dead[i] {
			seeds = append(seeds, gossip.NodeID(i+1))
		}
	}
	if len(seeds) > 0 {
		return seeds
	}

	for _, id := range newcomers[:min(seedCount, len(newcomers))] {
		seeds = append(seeds, gossip.NodeID(id))
	}
	return seeds
}

// contactsOfFounder returns the first contacts of a founder with a partial view: its neighbors, except the absent ones.
// Without these neighbors, the graph may fall apart. So a founder that lacks a neighbor gets the next such founder as a
// contact, which connects all parts again.
func (s *simulation) contactsOfFounder(i int) gossip.Peers {
	bordering := s.joins.bordering
	self := gossip.NodeID(i + 1)
	position, isBordering := slices.BinarySearch(bordering, self)
	if !isBordering {
		return s.peers.of(i)
	}

	var contacts gossip.PeerList
	neighbors := s.cfg.Graph.Neighbors(i)
	for k := range neighbors.Len() {
		if j := neighbors.At(k); !s.joins.isAbsent(j) {
			contacts = append(contacts, gossip.NodeID(j+1))
		}
	}

	next := bordering[(position+1)%len(bordering)]
	if at, isContact := slices.BinarySearch(contacts, next); !isContact && next != self {
		contacts = slices.Insert(contacts, at, next)
	}
	return &contacts
}

// maxJoinPeriods is how many periods after the last fault or delivery we wait for full views to become complete. A node
// of SWIM that misses the news of a join waits for its next comparison of lists: minutes, in a large network.
const maxJoinPeriods = 1000

// willMeetNewcomers reports whether a full view still lacks a member, although no fault keeps the nodes apart.
func (s *simulation) willMeetNewcomers() bool {
	protocol := s.cfg.Protocol
	isObstructed := len(s.faults.active) > 0 || s.members.staysImpaired
	hasWaited := s.now-s.lastDeliveryOrFault() >= maxJoinPeriods*int64(protocol.Period())
	return protocol.Membership().FullView && !isObstructed && !hasWaited && !s.newcomersHaveJoined()
}

// newcomersHaveJoined reports whether each running newcomer has found its peers. With a full view, it must also know
// all nodes that it can reach, and they must know it.
func (s *simulation) newcomersHaveJoined() bool {
	fullView := s.cfg.Protocol.Membership().FullView
	for _, id := range s.joins.newcomers {
		i := uint32(id - 1)
		if s.faults.silent(i) {
			continue
		}
		if !s.nodes[i].Joined() || (fullView && !s.isAcquainted(i)) {
			return false
		}
	}
	return true
}

// isAcquainted reports whether the node with index i and each node that it can reach list each other as members.
func (s *simulation) isAcquainted(i uint32) bool {
	for j := range uint32(s.n) {
		if j == i || s.isAway(i, gossip.NodeID(j+1)) {
			continue
		}

		_, knows := s.nodes[i].Member(gossip.NodeID(j + 1))
		_, isKnown := s.nodes[j].Member(gossip.NodeID(i + 1))
		if !knows || !isKnown {
			return false
		}
	}
	return true
}
