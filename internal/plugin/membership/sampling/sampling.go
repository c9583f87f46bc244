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
// Both nodes of an exchange raise the ages in their views after they have merged the other's list; see exchange.
type sampling struct {
	view view.List[aged]
	cfg  *config

	asked       view.List[view.NoData] // the partners that have not replied yet, with the times of the requests
	mustAge     bool                   // the ages are yet to be raised for this cycle, because no reply has arrived
	lastReplier gossip.NodeID          // the last partner that has replied; 0 if none has
	timedOut    bool                   // a request has timed out since the last call of reconnect
	isLying     bool
	root        view.Election // see split.go

	view.Partial
}

// aged is what a node keeps about each member of its view.
type aged struct {
	age uint32 // counted in exchanges; packets carry it as the Number of a descriptor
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

func (s *sampling) Join(e gossip.MemberEnv, isLate bool) {
	s.root.Start(e, &s.cfg.election)
	contacts := e.DrawSome(s.Contacts, s.cfg.size, 0)
	s.merge(e, 0, view.Descriptors(contacts...))

	// Quick exchanges overlap, which widens the distribution of in-degrees for a while. So a node runs them only if it
	// has to fill its view, or to become known in a running network.
	quickCycles := 0
	if isLate || len(contacts) < s.cfg.size {
		quickCycles = s.cfg.quickStart
	}
	s.StartCycles(e, s.cfg.interval, quickCycles)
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
	if s.QuickCycles == 0 { // beats follow the clock, so a root would seem silent in quick cycles
		s.root.Cycle(e)
	}
	s.SetNextCycle(e, s.cfg.interval)

	if s.mustAge { // the previous cycle got no reply
		s.raiseAges()
	}
	for len(s.asked) > 0 && e.Now()-s.asked[0].Since >= s.cfg.timeout {
		s.drop(e, s.asked[0].ID, gossip.Dead, gossip.NoAnswer)
		s.timedOut = true
	}
	if view.TakeTurn(e, &s.NextReconnect, s.cfg.reconnect) {
		s.reconnect(e)
	}

	s.startExchanges(e)
	if s.cfg.pull {
		s.mustAge = true // the view ages when a reply arrives, or else in the next cycle
	} else {
		s.mustAge = false
		s.raiseAges()
	}
}

// startExchanges selects the partners of a cycle, and sends a request to each.
func (s *sampling) startExchanges(e gossip.MemberEnv) {
	// Bring the preferred partners to the head of the view.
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
		e.SendMembers(partner, view.Shuffle, s.withRoot(s.newRequest(e)))
		if s.cfg.noticesSilence() && !s.asked.Has(partner) {
			s.asked = append(s.asked, view.Entry[view.NoData]{ID: partner, Since: e.Now()})
		}
	}
}

// newRequest returns the packet that begins an exchange.
func (s *sampling) newRequest(e gossip.MemberEnv) gossip.MemberPacket {
	p := gossip.MemberPacket{Datagram: true}
	if s.cfg.push {
		p.List = s.offer(e)
	}
	return p
}

// offer returns the list that a node sends in an exchange: the node itself and random members, up to offerSize entries.
// The oldest members (cfg.heal of them) are chosen last, so they are offered only if there are too few others. offer
// leaves the offered members at the head of the view.
func (s *sampling) offer(e gossip.MemberEnv) []gossip.Descriptor {
	s.shuffleView(e)
	if s.isLying {
		return s.offerLiars(e)
	}
	s.moveOldestToEnd(min(s.cfg.heal, len(s.view)))

	list := make([]gossip.Descriptor, min(s.cfg.offerSize(), 1+len(s.view)))
	list[0].ID = e.ID()
	others := list[1:]
	for i := range others {
		others[i].ID = s.view[i].ID
		others[i].Number = s.view[i].Data.age
	}
	return list
}

// shuffleView puts the view into a random order, like sample.SortByAge with sample.Uniform. It shuffles a list of
// positions instead of the larger entries, and then moves each entry only once.
func (s *sampling) shuffleView(e gossip.MemberEnv) {
	var space [maxViewSize]uint8
	positions := space[:len(s.view)]
	for i := range positions {
		positions[i] = uint8(i)
	}

	random := e.Rand()
	for i := len(positions) - 1; i > 0; i-- {
		j := random.IntN(i + 1)
		positions[i], positions[j] = positions[j], positions[i]
	}

	// Fill the shared buffer, and make it the view. The old view becomes the shared buffer.
	shuffled := s.cfg.shuffled[:len(positions)]
	old := s.view
	for i, position := range positions {
		shuffled[i] = old[position]
	}
	s.view = shuffled
	s.cfg.shuffled = old
}

// moveOldestToEnd moves the count oldest members to the end of the view, and keeps the order of the others.
func (s *sampling) moveOldestToEnd(count int) {
	rest := s.view
	for range count {
		at, highestAge := 0, uint32(0)
		for i := range rest {
			if rest[i].Data.age > highestAge {
				at = i
				highestAge = rest[i].Data.age
			}
		}

		oldest := rest[at]
		copy(rest[at:], rest[at+1:])
		rest[len(rest)-1] = oldest
		rest = rest[:len(rest)-1]
	}
}

func (s *sampling) Receive(e gossip.MemberEnv, from gossip.NodeID, packet *gossip.Packet) {
	kind, p := packet.Kind, packet.Control.Members
	if id, hops := view.DepartureIn(e, from, kind, p); id != 0 {
		const asDatagram = true
		s.NoteDeparture(e, from, id, hops, asDatagram)
		if id == from {
			s.drop(e, id, gossip.Left, gossip.Told)
		} else if wasInView := s.view.Remove(id); wasInView { // second-hand news does not make the member lost
			e.PeersChanged()
		}
		return
	}

	s.asked.Remove(from)
	if kind == view.Shuffled {
		s.lastReplier = from
	}
	if wasLost := s.NoteHeard(e, from); wasLost {
		s.requestOutside(e, s.NextLost()) // a partition may be over, so try another lost member
	}

	switch {
	case kind == view.Ping:
		s.root.AnswerPing(e, from, p.List)
	case kind == view.PingFor:
		s.ReceiveReferral(e, from, p.List)
	case kind == view.Ack:
		s.receiveAck(e, from, p.List)
	case (kind == view.Shuffle || kind == view.Shuffled) && len(p.List) <= s.cfg.offerSize():
		s.exchange(e, from, kind, p)
	}
}

// exchange handles a request or its reply.
//
// Both sides must age their views after the merge. If the initiator aged its view when it sent the request, the
// members that it receives would stay one cycle younger than the same members at its partner. Healing keeps the
// youngest members, so it would favor members that are contacted often, and these would be contacted even more often.
// That would skew the distribution of in-degrees.
func (s *sampling) exchange(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	s.hearRoot(e, p)

	needsReply := kind == view.Shuffle && s.cfg.pull
	if needsReply {
		reply := gossip.MemberPacket{List: s.offer(e), Datagram: true}
		e.SendMembers(from, view.Shuffled, s.withRoot(reply))
	} else {
		// This packet completes an exchange: it is a reply, or a request in the mode push, which has no replies.
		s.mustAge = false
		s.Hurry(e)
	}

	s.merge(e, from, p.List)
	s.raiseAges()
}

// merge adds the members of a received list to the view, and then cuts the view back to its size. These are the steps
// of view.select(c, H, S, buffer) in the paper.
func (s *sampling) merge(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	// Work in the shared buffer, because the node's own array has no room for the excess.
	ownArray := s.view[:0]
	s.view = append(s.cfg.merged[:0], s.view...)

	s.appendWithoutDuplicates(e, from, list)
	s.removeOldest(min(s.cfg.heal, s.excess()))
	s.removeHead(min(s.cfg.swap, s.excess()))
	s.removeAtRandom(e, s.excess())

	s.view = append(ownArray, s.view...)
	e.PeersChanged()
}

// appendWithoutDuplicates appends the new members of a list to the view. For a member that is already in the view, it
// keeps the younger entry. It skips lost members, and members that are not known to exist.
func (s *sampling) appendWithoutDuplicates(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	var known view.Filter
	s.view.AddTo(&known)
	s.Lost.AddTo(&known)

	for _, d := range list {
		if d.ID == e.ID() || (s.isLying && isAccomplice(e, d.ID)) {
			continue
		}

		if known.MayHave(d.ID) {
			if s.Lost.Has(d.ID) {
				continue
			}
			if i := s.view.Index(d.ID); i >= 0 {
				s.refresh(e, from, i, d)
				continue
			}
		}

		if s.Verify(e, from, d.ID) {
			known.Add(d.ID)
			m := s.view.Add(e, from, d.ID)
			m.Data.age = min(d.Number, maxAge)
		}
	}
}

// refresh replaces the entry at index i of the view if d, which names the same member, is younger.
func (s *sampling) refresh(e gossip.MemberEnv, from gossip.NodeID, i int, d gossip.Descriptor) {
	if s.view[i].Data.age <= d.Number {
		return
	}

	m := view.NewEntry[aged](e, from, d.ID)
	m.Data.age = min(d.Number, maxAge)
	if s.cfg.movesRefreshed {
		s.view = append(slices.Delete(s.view, i, i+1), m)
	} else {
		s.view[i] = m
	}
}

// excess returns the number of members by which the view exceeds its size.
func (s *sampling) excess() int { return max(len(s.view)-s.cfg.size, 0) }

// removeOldest is the healing step of merge: the oldest members are the most likely to be dead.
func (s *sampling) removeOldest(count int) {
	s.moveOldestToEnd(count)
	s.view = s.view[:len(s.view)-count]
}

// removeHead is the swapping step of merge: it removes members that the node has sent to its partner. offer has left
// these members at the head of the view.
func (s *sampling) removeHead(count int) { s.view = s.view[count:] }

func (s *sampling) removeAtRandom(e gossip.MemberEnv, count int) {
	for range count {
		s.view.Remove(e.DrawOne(&s.view))
	}
}

func (s *sampling) raiseAges() {
	for i := range s.view {
		s.view[i].Data.age++
	}
}

func (s *sampling) LinkFailed(e gossip.MemberEnv, id gossip.NodeID) {
	// A node that expects no replies never drops a member for a failed link. It could not tell when the member is back.
	if s.cfg.noticesSilence() && (s.view.Has(id) || s.asked.Has(id)) {
		s.drop(e, id, gossip.Dead, gossip.LinkLost)
	}
}

// drop moves a member that is gone from the view to the lost members.
func (s *sampling) drop(e gossip.MemberEnv, id gossip.NodeID, state gossip.MemberState, cause gossip.Cause) {
	s.asked.Remove(id)
	s.NoteLost(e, id, state, cause)
	if s.view.Remove(id) {
		e.PeersChanged()
	}
}
