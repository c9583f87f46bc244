package sim

import (
	"slices"

	"gossip/internal/base/idset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
)

// anyMember reports whether matches(i, m) is true for any running node with index i and any of its members m.
//
// matches must be false for a member that is listed as alive and is not away (see isAway). With a full view, this saves
// most of the search: only a few candidates can be away or accused, so most nodes are asked only about these.
func (s *simulation) anyMember(matches func(i uint32, m gossip.Member) bool) bool {
	fullView := s.cfg.Protocol.Membership().FullView
	var candidates []gossip.NodeID
	if fullView {
		candidates = s.possiblyAwayOrAccused()
	}

	for i := range uint32(s.n) {
		if s.faults.silent(i) {
			continue
		}

		needsFullSearch := !fullView || s.hasStartedLate(i) || s.isSplitOff(i)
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

// possiblyAwayOrAccused returns the candidates of anyMember: the members that may be away from a node, or that the
// node may not list as alive. The list is complete only for a founder that has neither restarted nor been split off.
// Such a node started with all founders listed as alive. If it lists a founder in another state, it has reported that
// change, and so the founder is in members.accused.
func (s *simulation) possiblyAwayOrAccused() (ids []gossip.NodeID) {
	for i := range uint32(s.n) {
		isNewcomer := idset.InList(s.joins.newcomers, int(i+1))
		mayBeAway := s.faults.silent(i) || s.isSplitOff(i)
		if mayBeAway || isNewcomer || s.members.accused.Has(int(i+1)) {
			ids = append(ids, gossip.NodeID(i+1))
		}
	}
	return ids
}

// hasStartedLate reports whether a node has restarted or joined.
func (s *simulation) hasStartedLate(i uint32) bool {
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
