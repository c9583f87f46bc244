package swim

import (
	"slices"

	"gossip/internal/core/gossip"
)

// directPeers is the peers of a node without rings: the members that are neither gone nor silent. A node that
// reaches few members would otherwise spend nearly all cycles of its protocol on the others.
type directPeers struct {
	list    *memberList
	skipped []int32 // positions in the list, ascending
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
	switch i, wasSkipped := slices.BinarySearch(s.direct.skipped, position); {
	case !known:
	case wasSkipped && s.isDirectPeer(id):
		s.direct.skipped = slices.Delete(s.direct.skipped, i, i+1)
	case !wasSkipped && !s.isDirectPeer(id):
		s.direct.skipped = slices.Insert(s.direct.skipped, i, position)
	}
}
