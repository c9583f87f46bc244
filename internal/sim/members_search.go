package sim

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
)

// anyMember reports whether matches(i, m) is true for any running node with index i and any of its members m.
//
// matches may be true only for members that are away (see isAway) or listed as gone. Few members are, so most nodes
// with a full view need to be asked about only these candidates, instead of all their members.
func (s *simulation) anyMember(matches func(i uint32, m gossip.Member) bool) bool {
	fullView := s.cfg.Protocol.Membership().FullView
	var candidates []gossip.NodeID
	if fullView {
		candidates = s.possiblyAwayOrGone()
	}

	for i := range uint32(s.n) {
		if s.faults.silent(i) {
			continue
		}

		needsFullSearch := !fullView || s.hasRestarted(i) || s.isSplitOff(i)
		if needsFullSearch {
			for m := range s.nodes[i].Members() {
				if matches(i, m) {
					return true
				}
			}
			continue
		}

		for _, id := range candidates {
			if m, known := s.nodes[i].Member(id); known && matches(i, m) {
				return true
			}
		}
	}
	return false
}

// possiblyAwayOrGone returns the candidates of anyMember: the members that may be away from a node, or that it may list
// as gone. The list is complete only for a node that has neither restarted nor been split off. Such a node started with
// all founders listed as alive, so a founder that it lists as gone is in members.declaredGone.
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

// isAway reports whether the node with index i cannot reach a member, because the member is down, paused for the rest
// of the run, or separated from the node by a partition.
func (s *simulation) isAway(i uint32, member gossip.NodeID) bool {
	return s.faults.silent(uint32(member-1)) || s.faults.linkDown(i, uint32(member-1))
}
