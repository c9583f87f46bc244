package sim

import (
	"encoding/binary"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
)

// activeNodes tracks which nodes still send messages unasked.
type activeNodes struct {
	counted   bool // timers do not tell when the nodes are done, so count matters
	endless   bool // nodes never stop, so the run ends when nothing is left to spread
	givesUp   bool // endless nodes offer a message only for a while
	active    []bool
	count     int
	nextCheck int64 // when to check next whether the run is stuck, ns
}

func (a *activeNodes) prepare(s *simulation) {
	*a = activeNodes{active: a.active, nextCheck: idleRounds * int64(RoundLength(s.cfg.Protocol))}
	info := s.cfg.Protocol.Info()
	if !info.SpreadsMessages() {
		return
	}
	a.endless = s.cfg.Protocol.Endless()
	a.givesUp = s.cfg.Protocol.GivesUpAfter() > 0
	_, hasCycles := s.cfg.Protocol.Interval()
	a.counted = (hasCycles || info.Waits) && !a.endless
	if a.counted {
		a.active = resized(a.active, s.n)
		clear(a.active)
	}
}

func (a *activeNodes) note(i uint32, active bool) {
	if !a.counted || active == a.active[i] {
		return
	}
	a.active[i] = active
	if active {
		a.count++
	} else {
		a.count--
	}
}

// After idleRounds rounds without a delivery, we check whether one is still possible. A check visits all
// links, so the next one comes after twice the time.
const idleRounds = 64

// stuck reports whether no active node can reach a live peer that lacks one of its messages.
func (s *simulation) stuck() bool {
	s.scheduleCheck()
	if first, _ := s.cfg.Graph.Adjacency(); first == nil {
		if len(s.faults.active) == 0 && s.links.Loss < 1 {
			return false // every node reaches every other one
		}
		if s.n >= onDemandFrom {
			return stuckInParts(s, func(i int) int { return s.nodes[i].Store().Len() })
		}
	}
	return !s.canSpread(s.peers.of)
}

// canSpread reports whether an active node can reach a live peer that lacks one of its messages. A node that
// does not push needs the way back, too.
func (s *simulation) canSpread(peersOf func(i int) gossip.Peers) bool {
	areAllActive := s.guard != nil && s.active.endless && !s.guard.hasSeenActive
	for i := range s.nodes {
		node := &s.nodes[i]
		if s.faults.silent(uint32(i)) || !areAllActive && !node.Active() {
			continue
		}
		peers := peersOf(i)
		for k := range peers.Len() {
			j := uint32(peers.At(k) - 1)
			connected := s.reaches(uint32(i), j) && (node.Pushes() || s.reaches(j, uint32(i)))
			if connected && node.HasNewsFor(&s.nodes[j]) {
				return true
			}
		}
	}
	return false
}

// scheduleCheck sets the next check to when the time without a delivery has doubled.
func (s *simulation) scheduleCheck() {
	last := int64(0)
	if n := len(s.tally.log); n > 0 {
		last = s.tally.log[n-1].at
	}
	s.active.nextCheck = max(2*s.now-last, last+idleRounds*int64(RoundLength(s.cfg.Protocol)))
}

// hasGivenUp reports whether the nodes have stopped offering what others lack, and these had time to notice.
func (s *simulation) hasGivenUp() bool {
	s.active.nextCheck = s.now + int64(RoundLength(s.cfg.Protocol))
	return s.now-s.lastChange() >= int64(s.cfg.Protocol.GivesUpAfter()) && s.tally.copiesInFlight == 0 &&
		!s.anyActive()
}

// lastChange returns the time of the last delivery or fault. All faults must have happened.
func (s *simulation) lastChange() (last int64) {
	if n := len(s.tally.log); n > 0 {
		last = s.tally.log[n-1].at
	}
	if n := len(s.cfg.Faults); n > 0 {
		last = max(last, int64(s.cfg.Faults[n-1].At))
	}
	return last
}

// anyActive reports whether a live node is active.
func (s *simulation) anyActive() bool {
	for i := range s.nodes {
		if !s.faults.silent(uint32(i)) && s.nodes[i].Active() {
			return true
		}
	}
	return false
}

// reaches reports whether a packet from one node could arrive at the other.
func (s *simulation) reaches(from, to uint32) bool {
	return s.links.Loss < 1 && !s.faults.blocks(from, to)
}

// noneReachable reports whether no active node can reach a peer. Without feedback such nodes never lose
// interest.
func (s *simulation) noneReachable() bool {
	s.scheduleCheck()
	for i, active := range s.active.active {
		if active && s.reachesAny(i) {
			return false
		}
	}
	return true
}

// reachesAny reports whether a packet of a node could arrive at one of its peers.
func (s *simulation) reachesAny(i int) bool {
	peers := s.nodes[i].Peers()
	for k := range peers.Len() {
		if s.reaches(uint32(i), uint32(peers.At(k)-1)) {
			return true
		}
	}
	return false
}

// stuckInParts is stuck for complete graphs with too many links to visit. Nothing can spread any more if in
// each part of a split network all nodes hold the same.
func stuckInParts[T comparable](s *simulation, holdings func(node int) T) bool {
	parts := make(map[string]T)
	var groups []byte
	for i := range s.nodes {
		if s.faults.silent(uint32(i)) || !s.audience.counts(uint32(i)) {
			continue
		}
		groups = groups[:0]
		for _, b := range s.faults.active {
			if b.kind == fault.Split {
				groups = binary.AppendUvarint(groups, uint64(b.links.Group(i)))
			}
		}
		held := holdings(i)
		others, known := parts[string(groups)]
		switch {
		case !known:
			parts[string(groups)] = held
		case held != others && s.links.Loss < 1:
			return false
		}
	}
	return true
}
