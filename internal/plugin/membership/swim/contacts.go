package swim

import "gossip/internal/core/gossip"

// The nodes that start a network know that their contacts are alive. A node that joins later does not, since some of
// its contacts may have died long ago. These contacts are unconfirmed until the node hears that they are alive, or
// declares them dead. The node probes them like other members, but neither lists them nor tells other nodes about them.

// maxAskedContacts is the maximum number of unconfirmed contacts that a node pings at once.
const maxAskedContacts = 16

// markUnconfirmed marks all contacts as unconfirmed.
func (s *swim) markUnconfirmed() {
	s.unconfirmed = make(map[gossip.NodeID]bool, s.list.contacts.Len())
	for i := range s.list.contacts.Len() {
		s.unconfirmed[s.list.contacts.At(i)] = true
	}
}

// markConfirmed notes that a member is not, or no longer, an unconfirmed contact.
func (s *swim) markConfirmed(id gossip.NodeID) {
	delete(s.unconfirmed, id)
	if len(s.unconfirmed) == 0 {
		s.unconfirmed = nil // frees its memory
	}
}

// confirmContacts confirms the sender of a packet. If the packet is a MemberList, it also confirms the live members in
// the list. It ignores the lists of other kinds, because a PingFor names a member that may be dead.
func (s *swim) confirmContacts(from gossip.NodeID, kind *gossip.PacketKind, p *gossip.MemberPacket) {
	s.markConfirmed(from)
	if kind != MemberList {
		return
	}
	for _, d := range p.List {
		if d.State == gossip.Alive {
			s.markConfirmed(d.ID)
		}
	}
}

// askContacts pings up to maxAskedContacts of the contacts that are unconfirmed and not suspected. It reports whether
// it has pinged all such contacts. A live contact can still be unconfirmed after a MemberList: if the sender of the
// list has joined late, too, the list may be incomplete.
func (s *swim) askContacts(e gossip.MemberEnv) bool {
	if s.unconfirmed == nil {
		return true
	}

	var pending gossip.PeerList
	for i := range s.list.contacts.Len() {
		id := s.list.contacts.At(i)
		if s.unconfirmed[id] && !s.isSuspected(id) {
			pending = append(pending, id)
		}
	}

	for _, id := range e.DrawSome(&pending, maxAskedContacts, 0) {
		s.askDirectly(e, gossip.Descriptor{ID: id})
	}
	return len(pending) <= maxAskedContacts
}

func (s *swim) Members(yield func(gossip.Member) bool) {
	s.list.all(func(m gossip.Member) bool {
		if s.unconfirmed[m.ID] {
			return true // skip the member, and go on
		}
		return yield(m)
	})
}
