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
	if !view.TakeTurn(e, &s.nextCall, s.cfg.reconnect) {
		return
	}

	// The probability of an attempt is such that all nodes together contact each gone member about once.
	gone := s.list.gone
	drawn := e.Rand().IntN(max(len(gone), s.list.Len()))
	if drawn >= len(gone) {
		return
	}

	// After a random start, the members are contacted in turn, because only one of them may be reachable.
	if s.lastCalled == 0 {
		s.lastCalled = drawn
	}
	s.lastCalled++
	position := gone[s.lastCalled%len(gone)]
	s.compareLists(e, s.list.idAt(int(position)))
}

// syncInterval returns the time between two comparisons of lists. It is the parameter sync, twice that from 32 other
// members, three times that from 64, and so on.
func (s *swim) syncInterval() time.Duration {
	factor := 1 + bits.Len(uint(s.list.Len()/32))
	return s.cfg.sync * time.Duration(factor)
}

// digest returns a hash of the live members. Two nodes have the same hash if they agree on these members and
// have no unconfirmed contacts.
//
// memberlist always exchanges the lists, and each suspect in them counts as a confirmation. With memberlist's rules,
// the hashes are therefore equal only if neither node has a suspect. Only then would the exchange change nothing.
func (s *swim) digest() uint32 {
	mustDiffer := s.unconfirmed != nil || (s.cfg.likeMemberlist && s.suspects > 0)
	if mustDiffer {
		return hashPair(s.self.ID, s.list.digest)
	}
	return s.list.digest ^ digestOf(gossip.Member{ID: s.self.ID, Incarnation: s.self.Number})
}

func (s *swim) sync(e gossip.MemberEnv) {
	if s.list.Len() > 0 {
		s.compareLists(e, e.DrawOne(&s.list))
	}
}

// compareLists begins a comparison of member lists by sending a Digest. With memberlist's rules, a node that knows that
// the digests differ sends its list at once, as the library always does. The list then arrives even if no reply does.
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

// receiveSync exchanges whole lists if the digests differ.
func (s *swim) receiveSync(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	if kind == MemberList {
		if askedAll := s.askContacts(e); askedAll {
			s.synced = true
		}
	}

	switch {
	case kind == Digest && p.Number == s.digest():
		s.send(e, MemberList, from, gossip.MemberPacket{})
	case kind == Digest:
		s.send(e, MemberList, from, gossip.MemberPacket{List: s.describeAll(), Number: wantsList})
	case p.Number == wantsList && !s.cfg.likeMemberlist: // with memberlist's rules, Receive has replied already
		s.send(e, MemberList, from, gossip.MemberPacket{List: s.describeAll()})
	}
}
