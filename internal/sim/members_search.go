package sim

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
)

// anyMember reports whether holds(i, m) is true for any running node with index i and any of its members m.
//
// holds must be false for a member that is neither away (see isAway) nor listed as gone. This allows us to ask most
// nodes with a full view about only a few members, instead of all.
func (s *simulation) anyMember(holds func(i uint32, m gossip.Member) bool) bool {
	fullView := s.cfg.Protocol.Membership().FullView
	var candidates []gossip.NodeID
	if fullView {
		candidates = s.possiblyAwayOrGone()
	}

	for i := range uint32(s.n) {
		if s.faults.silent(i) {
			continue
		}

		if !fullView || s.hasRestarted(i) || s.isSplitOff(i) {
			for m := range s.nodes[i].Members() {
				if holds(i, m) {
					return true
				}
			}
			continue
		}

		for _, id := range candidates {
			if m, known := s.nodes[i].Member(id); known && holds(i, m) {
				return true
			}
		}
	}
	return false
}

// possiblyAwayOrGone returns all members that can be away or gone for a node that has neither restarted nor been
// split off. Such a node started with all founders listed as alive, and has reported each change of their states.
func (s *simulation) possiblyAwayOrGone() (ids []gossip.NodeID) {
	for i := range uint32(s.n) {
		isNewcomer := int(i) >= s.n-s.cfg.Newcomers
		mayBeAway := s.faults.silent(i) || s.isSplitOff(i)
		if mayBeAway || isNewcomer || s.members.declaredGone.has(int(i+1)) {
			ids = append(ids, gossip.NodeID(i+1))
		}
	}
	return ids
}

func (s *simulation) hasRestarted(i uint32) bool {
	return s.faults.startedAt != nil && s.faults.startedAt[i] > 0
}

// isSplitOff reports whether a node is in one of the groups that a current partition names.
func (s *simulation) isSplitOff(i uint32) bool {
	return slices.ContainsFunc(s.faults.active, func(b *linkBreak) bool {
		return b.kind == fault.Split && b.names(i)
	})
}

// isAway reports whether a member is down, paused, or separated from the node with index i.
func (s *simulation) isAway(i uint32, member gossip.NodeID) bool {
	return s.faults.silent(uint32(member-1)) || s.faults.linkDown(i, uint32(member-1))
}
