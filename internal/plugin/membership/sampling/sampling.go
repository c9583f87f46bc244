package sampling

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/sample"
	"gossip/internal/plugin/membership/view"
)

// sampling is the peer sampling service (Jelasity et al., TOCS 2007, section 2). In each cycle a node swaps
// half of its view with a partner.
//
// Both sides age their views after the merge; see exchange.
type sampling struct {
	view     view.List[aged]
	cfg      *config
	asked    view.List[view.NoData] // partners that have not answered, and since when
	mustAge  bool                   // the view has not grown older for the last request yet
	replied  gossip.NodeID          // the last partner that has answered; 0 if none has
	timedOut bool                   // a request has got no answer since the last reconnect
	isLying  bool

	view.Partial
}

// aged is what a node keeps about each member of its view.
type aged struct {
	age uint32 // in exchanges; it travels as the Number of a descriptor
}

// maxAge keeps a forged age from overflowing.
const maxAge = 1 << 30

func ageOf(m view.Entry[aged]) uint32 { return m.Data.age }

func (s *sampling) Len() int                     { return len(s.view) }
func (s *sampling) At(i int) gossip.NodeID       { return s.view[i].ID }
func (s *sampling) IsPeer(id gossip.NodeID) bool { return s.view.Has(id) }
func (s *sampling) Joined() bool                 { return s.QuickCycles == 0 }

func (s *sampling) Members(yield func(gossip.Member) bool) {
	if s.view.Members(yield) {
		s.Lost.Members(yield)
	}
}

func (s *sampling) Member(id gossip.NodeID) (gossip.Member, bool) {
	if m, found := s.view.Find(id); found {
		return m.Member(), true
	}
	m, found := s.Lost.Find(id)
	return m.Member(), found
}

// Age implements gossip.AgeKeeper. A lost member has the age 0.
func (s *sampling) Age(id gossip.NodeID) uint32 {
	m, _ := s.view.Find(id)
	return ageOf(m)
}

func (s *sampling) Join(e gossip.MemberEnv, _ bool) {
	s.merge(e, 0, view.Descriptors(e.DrawSome(s.Contacts, s.cfg.size, 0)...))
	s.StartCycles(e, s.cfg.interval, s.cfg.quickStart)
}

// Quit sends a Goodbye to the members of the view, which forward the departure to others.
func (s *sampling) Quit(e gossip.MemberEnv) {
	for _, m := range s.view {
		e.SendMembers(m.ID, view.Goodbye, gossip.MemberPacket{Datagram: true})
	}
}

func (s *sampling) TimerFired(e gossip.MemberEnv, _ gossip.Timer) {
	if !s.Period.Due(e) {
		return
	}
	s.SetNextCycle(e, s.cfg.interval)
	if s.mustAge {
		s.raiseAges()
	}
	for len(s.asked) > 0 && e.Now()-s.asked[0].Since >= s.cfg.timeout {
		s.drop(e, s.asked[0].ID, gossip.Dead, gossip.NoAnswer)
		s.timedOut = true
	}
	if view.TakeTurn(e, &s.NextCall, s.cfg.reconnect) {
		s.reconnect(e)
	}
	if s.cfg.order == sample.Uniform {
		s.shuffleView(e)
	} else {
		sample.SortByAge(s.view, s.cfg.order, ageOf, e.Rand())
	}
	partners := make([]gossip.NodeID, 0, 8) // a copy, because each request reorders the view
	for i := range min(s.cfg.fanout, len(s.view)) {
		partners = append(partners, s.view[i].ID)
	}
	for _, partner := range partners {
		s.request(e, partner)
		if s.cfg.noticesSilence() && !s.asked.Has(partner) {
			s.asked = append(s.asked, view.Entry[view.NoData]{ID: partner, Since: e.Now()})
		}
	}
	s.mustAge = s.cfg.pull
	if !s.cfg.pull {
		s.raiseAges()
	}
}

// reconnect begins exchanges with members outside the view. One exchange joins two parts of an overlay. It
// also calls a contact if the node is alone, or cannot know whom it has lost.
func (s *sampling) reconnect(e gossip.MemberEnv) {
	lost, probed := s.NextLost(), s.NextToProbe(e, s.IsPeer)
	s.request(e, lost)
	s.request(e, probed)
	s.ReferMembers(e, lost, probed)
	if s.timedOut && !s.view.Has(s.replied) { // it may be the only member that the node can reach
		s.request(e, s.replied)
	}
	s.timedOut = false
	if s.Contacts.Len() > 0 && (len(s.view) == 0 || !s.cfg.noticesSilence()) {
		s.request(e, e.DrawOne(s.Contacts))
	}
}

// request begins an exchange, unless the partner is 0.
func (s *sampling) request(e gossip.MemberEnv, partner gossip.NodeID) {
	if partner == 0 {
		return
	}
	p := gossip.MemberPacket{Datagram: true}
	if s.cfg.push {
		p.List = s.offer(e)
	}
	e.SendMembers(partner, view.Shuffle, p)
}

// offer returns the node itself and half of its view, if possible without the oldest. What it returns is at
// the head of the view afterwards.
func (s *sampling) offer(e gossip.MemberEnv) []gossip.Descriptor {
	s.shuffleView(e)
	if s.isLying {
		return s.offerLiars(e)
	}
	s.moveOldestToEnd(min(s.cfg.heal, len(s.view)))
	list := make([]gossip.Descriptor, min(s.cfg.size/2, 1+len(s.view)))
	list[0].ID = e.ID()
	for i := range list[1:] {
		list[1+i].ID, list[1+i].Number = s.view[i].ID, s.view[i].Data.age
	}
	return list
}

// shuffleView has the effect of sample.SortByAge with sample.Uniform. It shuffles the positions, and then moves
// each entry once.
func (s *sampling) shuffleView(e gossip.MemberEnv) {
	var space [maxViewSize]uint8
	positions, random := space[:len(s.view)], e.Rand()
	for i := range positions {
		positions[i] = uint8(i)
	}
	for i := len(positions) - 1; i > 0; i-- {
		j := random.IntN(i + 1)
		positions[i], positions[j] = positions[j], positions[i]
	}
	old, shuffled := s.view, s.cfg.shuffled[:len(positions)]
	for i, position := range positions {
		shuffled[i] = old[position]
	}
	s.view, s.cfg.shuffled = shuffled, old
}

// moveOldestToEnd moves the oldest members to the end of the view, and keeps the order of the others.
func (s *sampling) moveOldestToEnd(count int) {
	for rest := s.view; count > 0; count, rest = count-1, rest[:len(rest)-1] {
		at, age := 0, uint32(0)
		for i := range rest {
			if rest[i].Data.age > age {
				at, age = i, rest[i].Data.age
			}
		}
		oldest := rest[at]
		copy(rest[at:], rest[at+1:])
		rest[len(rest)-1] = oldest
	}
}

func (s *sampling) Receive(e gossip.MemberEnv, from gossip.NodeID, packet *gossip.Packet) {
	kind, p := packet.Kind, packet.Control.Members
	if id, hops := view.DepartureIn(e, from, kind, p); id != 0 {
		s.NoteDeparture(e, from, id, hops, true)
		if id == from {
			s.drop(e, id, gossip.Left, gossip.Told)
		} else if s.view.Remove(id) {
			e.PeersChanged()
		}
		return
	}
	s.asked.Remove(from)
	if kind == view.Shuffled {
		s.replied = from
	}
	if s.NoteHeard(e, from) {
		s.request(e, s.NextLost()) // a partition may be over
	}
	switch {
	case kind == view.Ping:
		e.SendMembers(from, view.Ack, gossip.MemberPacket{Datagram: true})
	case kind == view.PingFor:
		s.ReceiveReferral(e, from, p.List)
	case kind == view.Ack:
		s.merge(e, from, view.Descriptors(from))
	case (kind == view.Shuffle || kind == view.Shuffled) && len(p.List) <= s.cfg.size/2:
		s.exchange(e, from, kind, p)
	}
}

// exchange handles a request or its reply.
//
// Both sides must age their views after the merge. If the initiator aged its view when it sends, the members
// that it receives would stay one cycle younger than the same members at its partner. Healing keeps the
// youngest, so it would favor members that are contacted often, and these would be contacted even more often.
// That skews the distribution of in-degrees.
func (s *sampling) exchange(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	if kind == view.Shuffle && s.cfg.pull {
		e.SendMembers(from, view.Shuffled, gossip.MemberPacket{List: s.offer(e), Datagram: true})
	} else {
		s.mustAge = false
		s.Hurry(e)
	}
	s.merge(e, from, p.List)
	s.raiseAges()
}

// merge adds members to the view, and cuts it back to its size.
func (s *sampling) merge(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	own := s.view
	s.view = append(s.cfg.merged[:0], own...)
	var known view.Filter
	s.view.AddTo(&known)
	s.Lost.AddTo(&known)
	for _, d := range list {
		switch {
		case d.ID == e.ID() || s.isLying && isAccomplice(e, d.ID):
		case known.MayHave(d.ID) && (s.Lost.Has(d.ID) || s.refresh(e, from, d)):
		case s.Verify(e, from, d.ID):
			known.Add(d.ID)
			s.view.Add(e, from, d.ID).Data.age = min(d.Number, maxAge)
		}
	}
	excess := max(len(s.view)-s.cfg.size, 0)
	healed := min(s.cfg.heal, excess)
	s.moveOldestToEnd(healed)
	s.view = s.view[min(s.cfg.swap, excess-healed) : len(s.view)-healed]
	for len(s.view) > s.cfg.size {
		s.view.Remove(e.DrawOne(s))
	}
	s.view = append(own[:0], s.view...)
	e.PeersChanged()
}

// refresh replaces the entry of a member if the descriptor is younger. It reports whether the view has an entry.
func (s *sampling) refresh(e gossip.MemberEnv, from gossip.NodeID, d gossip.Descriptor) bool {
	i := s.view.Index(d.ID)
	if i < 0 || s.view[i].Data.age <= d.Number {
		return i >= 0
	}
	m := view.NewEntry[aged](e, from, d.ID)
	m.Data.age = min(d.Number, maxAge)
	if s.cfg.movesRefreshed {
		s.view = append(slices.Delete(s.view, i, i+1), m)
	} else {
		s.view[i] = m
	}
	return true
}

func (s *sampling) raiseAges() {
	for i := range s.view {
		s.view[i].Data.age++
	}
}

func (s *sampling) LinkFailed(e gossip.MemberEnv, id gossip.NodeID) {
	// A node that expects no replies keeps the member, because nothing would show that the member is back.
	if s.cfg.noticesSilence() && (s.view.Has(id) || s.asked.Has(id)) {
		s.drop(e, id, gossip.Dead, gossip.LinkLost)
	}
}

func (s *sampling) drop(e gossip.MemberEnv, id gossip.NodeID, state gossip.MemberState, cause gossip.Cause) {
	s.asked.Remove(id)
	s.NoteLost(e, id, state, cause)
	if s.view.Remove(id) {
		e.PeersChanged()
	}
}
