package swim

import (
	"slices"

	"gossip/internal/core/gossip"
)

// directPeers holds the peers of a node without rings: the members that are neither gone nor silent. A member is silent
// if the node cannot reach it directly; see reach.go. If silent members were peers, a node that can reach only a few
// members would waste nearly all cycles of its protocol on the others.
type directPeers struct {
	list    *memberList
	skipped []int32 // the positions in the list of the members that are not peers, ascending
}

// Len implements gossip.Peers.
func (p *directPeers) Len() int { return p.list.size() - len(p.skipped) }

// At implements gossip.Peers.
func (p *directPeers) At(i int) gossip.NodeID { return p.list.idAt(positionWithout(p.skipped, i)) }

func (s *swim) isDirectPeer(id gossip.NodeID) bool { return s.list.lives(id) && !s.reach.isSilent(id) }

// updatePeers adjusts the peers after a member has changed its state, has become silent, or has answered
// again.
func (s *swim) updatePeers(e gossip.MemberEnv, id gossip.NodeID) {
	if s.cfg.rings > 0 {
		s.rings.update(e, id)
		return
	}

	position, known := s.list.positionOf(id)
	if !known {
		return
	}

	i, wasSkipped := slices.BinarySearch(s.direct.skipped, position)
	isPeer := s.isDirectPeer(id)
	switch {
	case wasSkipped && isPeer:
		s.direct.skipped = slices.Delete(s.direct.skipped, i, i+1)
	case !wasSkipped && !isPeer:
		s.direct.skipped = slices.Insert(s.direct.skipped, i, position)
	}
}
