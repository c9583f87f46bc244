package swim

import (
	"math/bits"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// repair makes up for what updates have missed: it compares member lists, contacts members that are gone, and
// requests missing links.
func (s *swim) repair(e gossip.MemberEnv) {
	isSyncDue := view.TakeTurn(e, &s.nextSync, s.syncInterval())
	if isSyncDue || !s.synced {
		s.sync(e)
	}
	if len(s.list.gone) > 0 {
		s.reconnect(e)
	}
	s.rings.retry(e)
}

// reconnect compares lists with one of the members that are gone, if an attempt is due.
func (s *swim) reconnect(e gossip.MemberEnv) {
	if s.cfg.likeMemberlist {
		s.resumeReconnecting(e)
	}
	if s.cfg.likeDskit {
		s.rejoin(e)
		return
	}
	if !view.TakeTurn(e, &s.nextReconnect, s.cfg.reconnect) {
		return
	}

	// The probability of an attempt is the number of gone members divided by the number of live ones, at most 1. So in
	// each interval, all nodes together contact each gone member about once.
	gone := s.list.gone
	drawn := e.Rand().IntN(max(len(gone), s.list.Len()))
	if drawn >= len(gone) {
		return
	}

	// The first attempt starts at a random member. Later attempts take the members in turn, so that none is missed if
	// only one of them is reachable.
	if s.reconnectTurn == 0 {
		s.reconnectTurn = drawn
	}
	s.reconnectTurn++
	position := gone[s.reconnectTurn%len(gone)]
	s.compareLists(e, s.list.idAt(int(position)))
}

// syncInterval returns the time between two comparisons of lists. It is the parameter sync if the node knows fewer than
// 32 other members, 2×sync if it knows 32 to 63, 3×sync if it knows 64 to 127, and so on.
func (s *swim) syncInterval() time.Duration {
	factor := 1 + bits.Len(uint(s.list.Len()/32)) // bits.Len is 0 for 0, and grows by 1 with each doubling
	return s.cfg.sync * time.Duration(factor)
}

// digest returns a hash of the live members, including the node itself. Two nodes with the same hash skip the exchange
// of their lists. In two cases the node needs the exchange even if both agree on the live members, and so returns a
// hash that matches no other:
//
//   - The node has unconfirmed contacts.
//   - The node has a suspect, and follows memberlist's rules. memberlist always exchanges the lists, and each suspect
//     in them counts as a confirmation.
func (s *swim) digest() uint32 {
	mustDiffer := s.unconfirmed != nil || (s.cfg.likeMemberlist && s.suspects > 0)
	if mustDiffer {
		return hashPair(s.self.ID, s.list.digest) // the node's ID makes this differ from the digest of any other node
	}
	return s.list.digest ^ digestOf(gossip.Member{ID: s.self.ID, Incarnation: s.self.Number})
}

// sync compares lists with a random live member.
func (s *swim) sync(e gossip.MemberEnv) {
	if s.list.Len() > 0 {
		s.compareLists(e, e.DrawOne(&s.list))
	}
}

// compareLists begins a comparison of member lists by sending a Digest.
//
// A node that has a suspect and follows memberlist's rules knows that the digests would differ. It sends its whole list
// at once, as memberlist always does. The other node then gets the list even if its own replies are lost.
func (s *swim) compareLists(e gossip.MemberEnv, id gossip.NodeID) {
	if s.cfg.likeMemberlist && s.suspects > 0 {
		p := gossip.MemberPacket{List: s.describeAll(), Number: wantsList, Stream: gossip.NewStream}
		s.send(e, MemberList, id, p)
		return
	}
	s.send(e, Digest, id, gossip.MemberPacket{Number: s.digest()})
}

// wantsList is the Number of a MemberList whose receiver should reply with its own list.
const wantsList = 1

// receiveSync handles a Digest or a MemberList. If the digests of two nodes differ, they exchange their whole lists.
func (s *swim) receiveSync(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	if kind == MemberList {
		if askedAll := s.askContacts(e); askedAll {
			s.synced = true
		}
	}

	switch {
	case kind == Digest && p.Number == s.digest(): // the lists agree, which an empty MemberList says
		s.send(e, MemberList, from, gossip.MemberPacket{})
	case kind == Digest:
		s.send(e, MemberList, from, gossip.MemberPacket{List: s.describeAll(), Number: wantsList})
	case p.Number == wantsList && !s.cfg.likeMemberlist: // with memberlist's rules, Receive has replied already
		s.send(e, MemberList, from, gossip.MemberPacket{List: s.describeAll()})
	}
}
