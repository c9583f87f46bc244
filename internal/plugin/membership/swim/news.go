package swim

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// suspicion is the state of a suspected member, which has until the deadline to show that it is alive.
type suspicion struct {
	outcome         gossip.Descriptor // what the node believes at the deadline
	by              gossip.NodeID     // the node that reported the outcome; 0 for this node
	accusers        []gossip.NodeID   // the nodes whose probes the member has missed
	start, deadline time.Duration
	asked           bool // the member was pinged directly, so the deadline is final
}

// alarm says when to review the suspicion of a member. The suspicion may have ended by then.
type alarm struct {
	at time.Duration
	id gossip.NodeID
}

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
	old, known := s.list.get(d.ID)
	if d.State == gossip.Alive && s.isForgotten(old) {
		old, known = gossip.Member{}, false
	}
	switch {
	case isForged(d, e.Now()):
	case d.ID == e.ID():
		s.refute(e, d)
	case !known && d.State != gossip.Alive, d.Number < old.Incarnation:
	case !known && !isTrusted:
		s.askItself(e, d)
	case d.State == gossip.Alive:
		if !known || d.Number > old.Incarnation {
			s.believe(e, from, d)
		}
	case d.State == gossip.Suspect:
		s.suspect(e, from, old, d)
	case d.State <= old.State:
	case isTrusted || old.State.Gone():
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
	if old, known := s.list.get(d.ID); known && old.State == m.State {
		m.Since = old.Since
	} else {
		e.Notify(m)
	}
	if d.State != gossip.Suspect {
		delete(s.suspicions, d.ID)
		s.confirm(d.ID)
	}
	s.list.set(m)
	if s.cfg.likeMemberlist {
		s.noteRecentDead(m)
	}
	s.announce(e, d.ID)
	s.updatePeers(e, d.ID)
	if d.State == gossip.Alive && s.reach.isSilent(d.ID) {
		s.reach.planRound(e)
	}
}

// suspect begins a suspicion, or counts a confirmation of it.
func (s *swim) suspect(e gossip.MemberEnv, by gossip.NodeID, old gossip.Member, d gossip.Descriptor) {
	x := s.suspicions[d.ID]
	switch {
	case old.State.Gone():
		return
	case x == nil || d.Number > x.outcome.Number && !s.cfg.likeMemberlist: // memberlist keeps its timer
		x = &suspicion{outcome: gossip.Descriptor{ID: d.ID, Number: d.Number, State: gossip.Dead}, start: e.Now()}
		s.setSuspicion(x)
		s.believe(e, by, d)
	case x.asked, d.Accuser == 0, len(x.accusers) > s.confirmations(), slices.Contains(x.accusers, d.Accuser):
		return
	}
	x.accusers = append(x.accusers, d.Accuser)
	x.deadline = x.start + s.suspicionTime(len(x.accusers)-1)
	s.announce(e, d.ID)
	s.setAlarm(e, x)
}

func (s *swim) setSuspicion(x *suspicion) {
	if s.suspicions == nil {
		s.suspicions = make(map[gossip.NodeID]*suspicion)
	}
	s.suspicions[x.outcome.ID] = x
}

// confirmations returns the number of confirmations that reduce a suspicion to its shortest timeout.
func (s *swim) confirmations() int {
	if !s.cfg.confirm || s.clusterSize()-2 < s.cfg.confirmations {
		return 0
	}
	return s.cfg.confirmations
}

// suspicionTime returns the timeout of a suspicion by Lifeguard's formula. It is rounded, because logarithms
// differ between machines in their last bit.
func (s *swim) suspicionTime(confirmed int) time.Duration {
	periods := s.cfg.leastSuspicion(s.clusterSize())
	if wanted := s.confirmations(); confirmed < wanted {
		most := float64(s.cfg.suspicionMax)
		periods *= most - (most-1)*math.Log(float64(confirmed+1))/math.Log(float64(wanted+1))
	}
	return time.Duration(periods * float64(s.cfg.interval)).Round(time.Millisecond)
}

// doubt gives a member one timeout to refute a report that it is dead or has left.
func (s *swim) doubt(e gossip.MemberEnv, by gossip.NodeID, outcome gossip.Descriptor) {
	if x := s.suspicions[outcome.ID]; x == nil || !x.asked {
		x = &suspicion{outcome: outcome, by: by, deadline: e.Now() + s.cfg.timeout, asked: true}
		s.setSuspicion(x)
		s.askItself(e, outcome)
		s.setAlarm(e, x)
	}
}

// askItself pings a member with a report about that member. The Ack carries the member's own entry. The Ping
// carries no updates, because the member is often dead, and their retransmissions would be wasted.
func (s *swim) askItself(e gossip.MemberEnv, d gossip.Descriptor) {
	e.SendMembers(d.ID, view.Ping,
		gossip.MemberPacket{List: []gossip.Descriptor{s.self, d}, Datagram: s.udpPasses()})
}

// setAlarm replaces the alarm of a suspicion.
func (s *swim) setAlarm(e gossip.MemberEnv, x *suspicion) {
	a := alarm{x.deadline, x.outcome.ID}
	if s.cfg.verify && !x.asked {
		a.at -= s.cfg.timeout
	}
	s.alarms = slices.DeleteFunc(s.alarms, func(old alarm) bool { return old.id == a.id })
	at := sort.Search(len(s.alarms), func(i int) bool { return s.alarms[i].at > a.at })
	s.alarms = slices.Insert(s.alarms, at, a)
	s.suspicionTimer.Advance(e, timerSuspicion, max(a.at, e.Now()))
}

func (s *swim) endSuspicions(e gossip.MemberEnv) {
	for len(s.alarms) > 0 && s.alarms[0].at <= e.Now() {
		x := s.suspicions[s.alarms[0].id]
		s.alarms = s.alarms[1:]
		switch {
		case x == nil:
		case s.cfg.verify && !x.asked:
			s.doubt(e, 0, x.outcome)
		default:
			s.believe(e, x.by, x.outcome)
		}
	}
	if len(s.alarms) > 0 {
		s.suspicionTimer.Advance(e, timerSuspicion, s.alarms[0].at)
	}
}

// send sends a packet after adding the node's own entry and updates.
func (s *swim) send(e gossip.MemberEnv, kind *gossip.PacketKind, to gossip.NodeID, p gossip.MemberPacket) {
	self := s.self
	self.Accuser = s.rings.witnessFor(e, to)
	p.List = append(slices.Grow(p.List, 1+s.news.count()), self)
	if s.cfg.likeMemberlist {
		p.List = s.appendBroadcasts(p.List, kind == view.News || p.Datagram)
		p.Stream = cmp.Or(p.Stream, streamOf(kind))
	} else {
		p.List = s.appendUpdates(p.List, to)
	}
	e.SendMembers(to, kind, p)
}

// appendUpdates appends any accusation against the receiver, and updates. So a member that was declared dead
// learns of it with the first reply that it gets.
func (s *swim) appendUpdates(list []gossip.Descriptor, to gossip.NodeID) []gossip.Descriptor {
	if d := s.describe(to); d.State.Gone() || d.State == gossip.Suspect && s.cfg.buddy {
		list = append(list, d)
	}
	if len(s.news) == 0 {
		return list
	}
	for _, id := range s.news.take(s.retransmitLimit(), make([]gossip.NodeID, 0, maxNews)) {
		if id != s.self.ID {
			list = append(list, s.describe(id))
		}
	}
	return list
}

func (s *swim) describe(id gossip.NodeID) gossip.Descriptor {
	m, _ := s.list.get(id)
	d := gossip.Descriptor{ID: id, Number: m.Incarnation, State: m.State}
	if x := s.suspicions[id]; x != nil && len(x.accusers) > 0 {
		d.Accuser = x.accusers[len(x.accusers)-1]
	}
	return d
}

// describeAll returns the entries of a MemberList. It leaves room for what send appends.
func (s *swim) describeAll() []gossip.Descriptor {
	list := make([]gossip.Descriptor, s.list.size(), s.list.size()+2+maxNews)
	for position := range list {
		list[position].ID = s.list.idAt(position)
	}
	describeAt := func(position int) {
		m, _ := s.list.get(list[position].ID)
		if list[position] = s.describe(m.ID); s.isForgotten(m) {
			list[position].Accuser = s.self.ID // see isForgottenBySender
		}
	}
	for _, m := range s.list.changed { // the other contacts are alive, with the incarnation 0
		if position, isContact := s.list.findContact(m.ID); isContact {
			describeAt(position)
		}
	}
	for position := s.list.contactCount; position < len(list); position++ {
		describeAt(position)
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
	s.news.add(id)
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

func (s *swim) sendNews(e gossip.MemberEnv) {
	for _, id := range e.DrawSome((*gossipTargets)(s), s.cfg.fanout, 0) {
		if len(s.news) > 0 {
			s.send(e, view.News, id, gossip.MemberPacket{Datagram: s.udpPasses()})
			s.gossipTimer.Set(e, timerGossip, s.nextGossip(e))
		}
	}
}

// newsQueue has at position k the members whose update was sent k times. It is nil if no update is waiting.
type newsQueue [][]gossip.NodeID

// maxNews is the number of updates that fit into a datagram, together with the addresses of their members.
const maxNews = 24

func (q *newsQueue) add(id gossip.NodeID) {
	if *q == nil {
		*q = newsQueue{nil}
	}
	for k, ids := range *q {
		(*q)[k] = without(ids, id)
	}
	(*q)[0] = append((*q)[0], id)
}

// count returns the most updates that take can return.
func (q newsQueue) count() (count int) {
	for _, ids := range q {
		count += len(ids)
	}
	return min(count, maxNews)
}

// take returns the members whose updates were sent least often, in the memory of space, and counts one more
// transmission for each. It removes the updates that reach limit transmissions.
func (q *newsQueue) take(limit int, space []gossip.NodeID) []gossip.NodeID {
	taken := space[:0]
	var moved []gossip.NodeID // the members that were taken from position k-1
	waiting := 0
	for k := 0; k < limit && (k < len(*q) || len(moved) > 0); k++ {
		if k == len(*q) {
			*q = append(*q, nil)
		}
		ids := (*q)[k]
		count := min(len(ids), maxNews-len(taken))
		taken = append(taken, ids[len(ids)-count:]...)
		(*q)[k], moved = append(ids[:len(ids)-count], moved...), taken[len(taken)-count:]
		waiting += len((*q)[k])
	}
	if waiting == 0 {
		*q = nil
	}
	return taken
}
