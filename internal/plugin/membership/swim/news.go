package swim

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// isForged reports whether an incarnation is higher than any that a member can have. The bound is the Unix
// time in seconds, and a little more for a refutation. A fixed bound would allow an accusation with the
// largest incarnation, which could not be refuted.
func isForged(d gossip.Descriptor, now time.Duration) bool {
	if d.State == gossip.Alive {
		now += gossip.MaxClockLead
	}
	return int64(d.Number) > int64(now/time.Second)
}

// learn handles what a node says about a member.
func (s *swim) learn(e gossip.MemberEnv, from gossip.NodeID, d gossip.Descriptor) {
	isTrusted := from == d.ID || !s.cfg.verify
	old, known := s.list.recordOf(d.ID)
	if d.State == gossip.Alive && old.state == gossip.Dead && s.isForgotten(d.ID) {
		old, known = record{}, false
	}
	switch {
	case isForged(d, e.Now()):
	case d.ID == e.ID():
		s.refute(e, d)
	case !known && d.State != gossip.Alive, d.Number < old.incarnation:
	case !known && !isTrusted:
		s.askItself(e, d)
	case d.State == gossip.Alive:
		if !known || d.Number > old.incarnation {
			s.believe(e, from, d)
		}
	case d.State == gossip.Suspect:
		s.suspect(e, from, d)
	case d.State <= old.state:
	case isTrusted || old.state.Gone():
		s.believe(e, from, d)
	default:
		s.doubt(e, from, d)
	}
}

// refute answers an accusation, or an incarnation of an earlier process of this node, with a higher one.
func (s *swim) refute(e gossip.MemberEnv, d gossip.Descriptor) {
	if d.Number > s.self.Number || d.Number == s.self.Number && d.State != gossip.Alive {
		s.self.Number = d.Number + 1
		s.changeHealth(+1)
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
		s.confirm(d.ID)
	}
	remainsLive := known && !old.State.Gone() && !m.State.Gone()
	if s.cfg.likeMemberlist && !remainsLive {
		s.noteRecentDead(m)
	}
	s.announce(e, d.ID)
	if s.cfg.rings > 0 || !remainsLive {
		s.updatePeers(e, d.ID)
	}
	if d.State == gossip.Alive && s.reach.isSilent(d.ID) {
		s.reach.planRound(e)
	}
}

// send sends a packet after adding the node's own entry and updates.
func (s *swim) send(e gossip.MemberEnv, kind *gossip.PacketKind, to gossip.NodeID, p gossip.MemberPacket) {
	s.complete(e, kind, to, &p)
	e.SendMembers(to, kind, p)
}

// complete is send without sending.
func (s *swim) complete(e gossip.MemberEnv, kind *gossip.PacketKind, to gossip.NodeID, p *gossip.MemberPacket) {
	self := s.self
	self.Accuser = s.rings.witnessFor(e, to)
	p.List = append(slices.Grow(p.List, 1+min(len(s.news), maxNews)), self)
	if s.cfg.likeMemberlist {
		if kind == view.News || p.Datagram { // the packets that it sends over UDP
			p.List = s.appendNews(p.List)
		}
		p.Stream = cmp.Or(p.Stream, streamOf(kind))
	} else {
		p.List = s.appendUpdates(p.List, to)
	}
}

// appendUpdates appends any accusation against the receiver, and updates. So a member that was declared dead
// learns of it with the first reply that it gets.
func (s *swim) appendUpdates(list []gossip.Descriptor, to gossip.NodeID) []gossip.Descriptor {
	if d := s.describe(to); d.State.Gone() || d.State == gossip.Suspect && s.cfg.buddy {
		list = append(list, d)
	}
	return s.appendNews(list)
}

// appendNews appends the updates that are due. Only memberlist's rules need that about the node itself, whose own
// entry otherwise counts.
func (s *swim) appendNews(list []gossip.Descriptor) []gossip.Descriptor {
	if len(s.news) == 0 {
		return list
	}
	first := len(list)
	list = s.news.take(list, s.retransmitLimit())
	for i := first; i < len(list); i++ {
		switch {
		case list[i].ID != s.self.ID:
		case s.cfg.likeMemberlist:
			list[i] = s.self
		default:
			return slices.Delete(list, i, i+1)
		}
	}
	return list
}

func (s *swim) describe(id gossip.NodeID) gossip.Descriptor {
	if r, _ := s.list.changed.find(id); r != nil {
		return r.descriptor()
	}
	return gossip.Descriptor{ID: id}
}

// describeAll returns the entries of a MemberList. It leaves room for what send appends.
func (s *swim) describeAll() []gossip.Descriptor {
	list := make([]gossip.Descriptor, s.list.size(), s.list.size()+2+maxNews)
	for position := range list {
		list[position].ID = s.list.idAt(position)
	}
	describeAt := func(position int, r *record) {
		if list[position] = r.descriptor(); r.state == gossip.Dead && s.isForgotten(r.id) {
			list[position].Accuser = s.self.ID // see isForgottenBySender
		}
	}
	for r := range s.list.changed.all() { // the other contacts are alive, with the incarnation 0
		if position, isContact := s.list.findContact(r.id); isContact {
			describeAt(position, r)
		}
	}
	for position := s.list.contactCount; position < len(list); position++ {
		r, _ := s.list.changed.find(list[position].ID)
		describeAt(position, r)
	}
	if s.unconfirmed == nil {
		return list
	}
	return slices.DeleteFunc(list, func(d gossip.Descriptor) bool { return s.unconfirmed[d.ID] })
}

// retransmitLimit is retransmit x ceil(log10(members + 1)), which is the number of digits.
func (s *swim) retransmitLimit() int {
	digits := 1
	for rest := s.clusterSize(); rest >= 10; rest /= 10 {
		digits++
	}
	return s.cfg.retransmit * digits
}

func (s *swim) announce(e gossip.MemberEnv, id gossip.NodeID) {
	s.news.add(s.describe(id))
	switch {
	case s.cfg.fanout == 0, s.gossipTimer.At() != 0:
	case s.cfg.likeMemberlist:
		s.gossipTimer.Set(e, timerGossip, s.nextGossip(e))
	default:
		s.gossipTimer.Set(e, timerGossip, e.Within(s.slowed(s.cfg.gossipInterval)))
	}
}

func (s *swim) nextGossip(e gossip.MemberEnv) time.Duration {
	if s.cfg.likeMemberlist {
		return s.nextTick(e, s.cfg.gossipInterval)
	}
	return e.Now() + s.slowed(s.cfg.gossipInterval)
}

// sendNews sends a round of gossip. Its packets are usually the same, and then share their content.
func (s *swim) sendNews(e gossip.MemberEnv) {
	var targets [8]gossip.NodeID
	var content *gossip.Control
	for _, id := range e.DrawSomeInto(targets[:], (*gossipTargets)(s), s.cfg.fanout, 0) {
		if len(s.news) == 0 {
			return
		}
		p := gossip.MemberPacket{List: s.cfg.listSpace[:0], Datagram: s.udpPasses()}
		s.complete(e, view.News, id, &p)
		if content == nil || !slices.Equal(p.List, content.Members.List) {
			p.List = slices.Clone(p.List)
			content = gossip.NewMemberContent(p)
		}
		e.SendPacket(id, &gossip.Packet{Kind: view.News, Control: content})
		s.gossipTimer.Set(e, timerGossip, s.nextGossip(e))
	}
}
