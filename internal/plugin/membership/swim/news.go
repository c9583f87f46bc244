package swim

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// isForged reports whether the incarnation in a report is higher than any that a member can have.
//
// The bound is the Unix time in seconds, and a little higher for a report that the member is alive. A member refutes an
// accusation by announcing a higher incarnation, and the higher bound always leaves room for that. With a fixed bound,
// an accusation exactly at the bound could not be refuted.
func isForged(d gossip.Descriptor, now time.Duration) bool {
	bound := now
	if d.State == gossip.Alive {
		bound += gossip.MaxClockLead
	}
	return int64(d.Number) > int64(bound/time.Second)
}

// learn handles a report d about a member. from is the node that sent the report.
func (s *swim) learn(e gossip.MemberEnv, from gossip.NodeID, d gossip.Descriptor) {
	if isForged(d, e.Now()) {
		return
	}
	if d.ID == e.ID() {
		s.refute(e, d)
		return
	}

	old, known := s.list.recordOf(d.ID)
	revivesForgotten := d.State == gossip.Alive && old.state == gossip.Dead && s.isForgotten(d.ID)
	if !known || revivesForgotten {
		s.learnOfUnknown(e, from, d)
		return
	}
	if d.Number < old.incarnation {
		return
	}

	switch {
	case d.State == gossip.Alive:
		if d.Number > old.incarnation {
			s.believe(e, from, d)
		}
	case d.State == gossip.Suspect:
		s.suspect(e, from, d)
	case d.State > old.state: // the member is newly reported as Dead or Left, where Left overrides Dead
		if s.trusts(from, d) || old.state.Gone() {
			s.believe(e, from, d)
		} else {
			s.doubt(e, from, d)
		}
	}
}

// learnOfUnknown is learn for a member that the node does not know. It ignores the report unless the member is alive.
func (s *swim) learnOfUnknown(e gossip.MemberEnv, from gossip.NodeID, d gossip.Descriptor) {
	if d.State != gossip.Alive {
		return
	}
	if s.trusts(from, d) {
		s.believe(e, from, d)
	} else {
		s.askDirectly(e, d)
	}
}

// trusts reports whether the node accepts a report without asking the member that the report is about.
func (s *swim) trusts(from gossip.NodeID, d gossip.Descriptor) bool {
	return from == d.ID || !s.cfg.verify
}

// refute handles a report d about the node itself. If d accuses the node's current incarnation, or has a higher
// incarnation, the node announces an incarnation above that of d. d can have a higher incarnation if it is about an
// earlier process of this node.
func (s *swim) refute(e gossip.MemberEnv, d gossip.Descriptor) {
	isAccused := d.Number == s.self.Number && d.State != gossip.Alive
	if isAccused || d.Number > s.self.Number {
		e.Refute(d)
		s.self.Number = d.Number + 1
		s.addHealthPenalty(+1)
		s.announce(e, e.ID())
	}
}

// believe stores the state of a member, and tells the driver and the other members. by is the node that
// reported the state, or 0 if this node has detected it.
func (s *swim) believe(e gossip.MemberEnv, by gossip.NodeID, d gossip.Descriptor) {
	m := gossip.Member{ID: d.ID, Incarnation: d.Number, State: d.State, Since: e.Now(), By: by, Cause: gossip.Told}
	if by == 0 {
		m.Cause = gossip.NoAnswer
	}

	old, known := s.list.get(d.ID)
	if known && old.State == m.State {
		m.Since = old.Since
	} else {
		e.Notify(m)
	}

	s.list.set(m)
	if d.State != gossip.Suspect {
		s.setSuspicion(d.ID, nil)
		s.markConfirmed(d.ID)
	}

	remainsLive := known && !old.State.Gone() && !m.State.Gone()
	if s.cfg.likeMemberlist && !remainsLive {
		s.noteRecentDead(m)
	}
	s.announce(e, d.ID)
	// With rings, any change updates the peers. Without rings, the peers depend only on whether the member is gone.
	if s.cfg.rings > 0 || !remainsLive {
		s.updatePeers(e, d.ID)
	}
	if d.State == gossip.Alive && s.reach.isSilent(d.ID) { // the next round of checks retries a silent member
		s.reach.planRound(e)
	}
}

// send completes a packet and sends it.
func (s *swim) send(e gossip.MemberEnv, kind *gossip.PacketKind, to gossip.NodeID, p gossip.MemberPacket) {
	s.complete(e, kind, to, &p)
	e.SendMembers(to, kind, p)
}

// complete appends the node's own entry to the list of a packet, and then the queued updates. With memberlist's rules,
// it also chooses the packet's stream.
func (s *swim) complete(e gossip.MemberEnv, kind *gossip.PacketKind, to gossip.NodeID, p *gossip.MemberPacket) {
	self := withWitness(s.self, s.rings.witnessFor(e, to))
	p.List = slices.Grow(p.List, 1+min(len(s.news), maxNews))
	p.List = append(p.List, self)

	if s.cfg.likeMemberlist {
		if kind == view.News || p.Datagram { // the packets that memberlist sends over UDP
			p.List = s.appendNews(p.List)
		}
		p.Stream = cmp.Or(p.Stream, streamOf(kind))
	} else {
		p.List = s.appendUpdates(p.List, to)
	}
}

// appendUpdates appends any accusation against the receiver, and then the queued updates. So a member that was declared
// dead finds out from the first reply that it gets.
func (s *swim) appendUpdates(list []gossip.Descriptor, to gossip.NodeID) []gossip.Descriptor {
	d := s.describe(to)
	if d.State.Gone() || (d.State == gossip.Suspect && s.cfg.buddy) {
		list = append(list, d)
	}
	return s.appendNews(list)
}

// appendNews appends the queued updates that are due. An update about the node itself is sent only with memberlist's
// rules. Otherwise the node's own entry, which every packet has, makes that update unnecessary.
func (s *swim) appendNews(list []gossip.Descriptor) []gossip.Descriptor {
	if len(s.news) == 0 {
		return list
	}

	first := len(list)
	list = s.news.take(list, s.retransmitLimit())
	for i := first; i < len(list); i++ {
		if list[i].ID != s.self.ID {
			continue
		}
		if !s.cfg.likeMemberlist {
			return slices.Delete(list, i, i+1)
		}
		list[i] = s.self // the queued update has only the ID, because the member list has no record of the node itself
	}
	return list
}

// describe returns the entry of a member for a packet. A member without a record is alive, with the incarnation 0.
func (s *swim) describe(id gossip.NodeID) gossip.Descriptor {
	if r := s.list.changed.find(id); r != nil {
		return r.descriptor(id)
	}
	return gossip.Descriptor{ID: id}
}

// describeAll returns the entries of a MemberList. It leaves room for what send appends.
func (s *swim) describeAll() []gossip.Descriptor {
	list := make([]gossip.Descriptor, s.list.size(), s.list.size()+maxAppended)
	for position := range list {
		list[position].ID = s.list.idAt(position)
	}

	describeAt := func(position int, r *record) {
		id := list[position].ID
		list[position] = r.descriptor(id)
		if r.state == gossip.Dead && s.isForgotten(id) {
			list[position].Accuser = s.self.ID // see isForgottenBySender
		}
	}

	// Of the contacts, only those with a record need more than their ID. All other members have a record.
	for id, r := range s.list.changed.all() {
		if position, isContact := s.list.findContact(id); isContact {
			describeAt(position, r)
		}
	}
	for position := s.list.contactCount; position < len(list); position++ {
		describeAt(position, s.list.changed.find(list[position].ID))
	}

	if s.unconfirmed == nil {
		return list
	}
	return slices.DeleteFunc(list, func(d gossip.Descriptor) bool { return s.unconfirmed[d.ID] })
}

// retransmitLimit returns how often a node sends each update: retransmit x ceil(log10(n + 1)) for n members. The second
// factor is the number of decimal digits of n.
func (s *swim) retransmitLimit() int {
	digits := 1
	for rest := s.clusterSize(); rest >= 10; rest /= 10 {
		digits++
	}
	return s.cfg.retransmit * digits
}

// announce queues an update with the current state of a member, and schedules a round of gossip if none is scheduled.
func (s *swim) announce(e gossip.MemberEnv, id gossip.NodeID) {
	s.news.add(s.describe(id))
	isScheduled := s.gossipTimer.At() != 0
	if s.cfg.fanout == 0 || isScheduled {
		return
	}

	if s.cfg.likeMemberlist {
		s.gossipTimer.Set(e, timerGossip, s.nextGossip(e))
	} else {
		interval := s.slowed(s.cfg.gossipInterval)
		s.gossipTimer.Set(e, timerGossip, e.Within(interval))
	}
}

func (s *swim) nextGossip(e gossip.MemberEnv) time.Duration {
	if s.cfg.likeMemberlist {
		return s.nextTick(e, s.cfg.gossipInterval)
	}
	return e.Now() + s.slowed(s.cfg.gossipInterval)
}

// sendNews sends a round of gossip. The packets of a round are usually equal, and then share their content.
func (s *swim) sendNews(e gossip.MemberEnv) {
	var space [8]gossip.NodeID
	targets := e.DrawSomeInto(space[:], (*gossipTargets)(s), s.cfg.fanout, 0)

	var content *gossip.Control // the content of the previous packet
	for _, id := range targets {
		if len(s.news) == 0 {
			return
		}

		p := gossip.MemberPacket{List: s.cfg.listSpace[:0], Datagram: s.usesDatagrams()}
		s.complete(e, view.News, id, &p)
		if content == nil || !slices.Equal(p.List, content.Members.List) {
			p.List = slices.Clone(p.List) // the next packet overwrites listSpace
			content = gossip.NewMemberContent(p)
		}

		e.SendPacket(id, &gossip.Packet{Kind: view.News, Control: content})
		s.gossipTimer.Set(e, timerGossip, s.nextGossip(e)) // only a round that sends something is followed by another
	}
}
