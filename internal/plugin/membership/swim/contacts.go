package swim

import "gossip/internal/core/gossip"

// The nodes that start a network know that their contacts live. A node that joins later does not, since some
// may have died long ago. It probes them like other members, but neither lists them nor tells others of them
// until it hears that they live, or declares them dead.

// maxAskedContacts is how many unconfirmed contacts a node asks at once.
const maxAskedContacts = 16

// markUnconfirmed marks all contacts as unconfirmed.
func (s *swim) markUnconfirmed() {
	s.unconfirmed = make(map[gossip.NodeID]bool, s.list.contacts.Len())
	for i := range s.list.contacts.Len() {
		s.unconfirmed[s.list.contacts.At(i)] = true
	}
}

func (s *swim) confirm(id gossip.NodeID) {
	if delete(s.unconfirmed, id); len(s.unconfirmed) == 0 {
		s.unconfirmed = nil // frees its memory
	}
}

// confirmContacts confirms the sender of a packet, and the live members in a MemberList. Other kinds confirm
// only their sender, because the list of a PingFor names a member that may be dead.
func (s *swim) confirmContacts(from gossip.NodeID, kind *gossip.PacketKind, p *gossip.MemberPacket) {
	s.confirm(from)
	for _, d := range p.List {
		if kind == MemberList && d.State == gossip.Alive {
			s.confirm(d.ID)
		}
	}
}

// askContacts pings some of the contacts that are still unconfirmed after a MemberList, and reports whether
// it has pinged all of them. The list can be incomplete, because its sender may have joined late, too.
func (s *swim) askContacts(e gossip.MemberEnv) bool {
	if s.unconfirmed == nil {
		return true
	}
	var open gossip.PeerList
	for i := range s.list.contacts.Len() {
		if id := s.list.contacts.At(i); s.unconfirmed[id] && !s.isSuspected(id) {
			open = append(open, id)
		}
	}
	for _, id := range e.DrawSome(&open, maxAskedContacts, 0) {
		s.askItself(e, gossip.Descriptor{ID: id})
	}
	return len(open) <= maxAskedContacts
}

func (s *swim) Members(yield func(gossip.Member) bool) {
	s.list.all(func(m gossip.Member) bool { return s.unconfirmed[m.ID] || yield(m) })
}
