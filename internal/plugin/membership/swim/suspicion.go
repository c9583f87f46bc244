package swim

import (
	"math"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// suspicion is the state of a suspected member, which has some time to show that it is alive.
type suspicion struct {
	outcome    gossip.Descriptor // what the node believes when that time is over
	by         gossip.NodeID     // the node that reported the outcome; 0 for this node
	asked      bool              // the member was pinged directly, so the time is final
	start      time.Duration
	confirmers []gossip.NodeID // the accusers before record.accuser, as many as there are confirmations
}

// suspect begins a suspicion, or counts a confirmation of it.
func (s *swim) suspect(e gossip.MemberEnv, by gossip.NodeID, d gossip.Descriptor) {
	r, more := s.list.ensureRecord(d.ID)
	if r.state.Gone() {
		return
	}
	x := more.suspicion
	switch {
	case x == nil || d.Number > x.outcome.Number && !s.cfg.likeMemberlist: // memberlist keeps its timer
		x = &suspicion{outcome: gossip.Descriptor{ID: d.ID, Number: d.Number, State: gossip.Dead}, start: e.Now()}
		s.setSuspicion(d.ID, x)
		s.believe(e, by, d)
	case x.asked, d.Accuser == 0, len(x.confirmers) >= s.confirmations(), d.Accuser == r.accuser,
		slices.Contains(x.confirmers, d.Accuser):
		return
	default:
		x.confirmers = append(x.confirmers, r.accuser)
	}
	r.accuser, r.isFinal = d.Accuser, len(x.confirmers) >= s.cfg.confirmations || !s.cfg.confirm
	s.announce(e, d.ID)
	s.setAlarm(e, x, x.start+s.suspicionTime(len(x.confirmers)))
}

// isSuspected reports whether a member has a suspicion, which may also be a doubt.
func (s *swim) isSuspected(id gossip.NodeID) bool {
	_, d := s.list.changed.find(id)
	return d != nil && d.suspicion != nil
}

// setSuspicion replaces the suspicion of a known member. With nil it ends it.
func (s *swim) setSuspicion(id gossip.NodeID, x *suspicion) {
	r, d := s.list.ensureRecord(id)
	if d.suspicion != nil {
		s.suspects--
	}
	if d.suspicion, r.accuser, r.isFinal = x, 0, false; x != nil {
		s.suspects++
	}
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
	key := timeoutKey{int32(s.clusterSize()), int32(confirmed)}
	if timeout, isKnown := s.cfg.timeouts[key]; isKnown {
		return timeout
	}
	periods := s.cfg.leastSuspicion(s.clusterSize())
	if wanted := s.confirmations(); confirmed < wanted {
		most := float64(s.cfg.suspicionMax)
		periods *= most - (most-1)*math.Log(float64(confirmed+1))/math.Log(float64(wanted+1))
	}
	s.cfg.timeouts[key] = time.Duration(periods * float64(s.cfg.interval)).Round(time.Millisecond)
	return s.cfg.timeouts[key]
}

// timeoutKey is what the timeout of a suspicion depends on.
type timeoutKey struct{ members, confirmed int32 }

// doubt gives a member one timeout to refute a report that it is dead or has left.
func (s *swim) doubt(e gossip.MemberEnv, by gossip.NodeID, outcome gossip.Descriptor) {
	if _, d := s.list.ensureRecord(outcome.ID); d.suspicion == nil || !d.suspicion.asked {
		x := &suspicion{outcome: outcome, by: by, asked: true}
		s.setSuspicion(outcome.ID, x)
		if i := s.news.index(outcome.ID); i >= 0 {
			s.news[i].accuser = 0 // as in the record, of which the update is a copy
		}
		s.askItself(e, outcome)
		s.setAlarm(e, x, e.Now()+s.cfg.timeout)
	}
}

// askItself pings a member with a report about that member. The Ack carries the member's own entry. The Ping
// carries no updates, because the member is often dead, and their retransmissions would be wasted.
func (s *swim) askItself(e gossip.MemberEnv, d gossip.Descriptor) {
	e.SendMembers(d.ID, view.Ping,
		gossip.MemberPacket{List: []gossip.Descriptor{s.self, d}, Datagram: s.udpPasses()})
}

// setAlarm replaces the alarm of a suspicion.
func (s *swim) setAlarm(e gossip.MemberEnv, x *suspicion, deadline time.Duration) {
	at := deadline
	if s.cfg.verify && !x.asked {
		at -= s.cfg.timeout
	}
	s.alarmsSet++
	_, d := s.list.changed.find(x.outcome.ID)
	d.alarm = s.alarmsSet
	s.alarms.Push(at, s.alarmsSet, x.outcome.ID)
	s.suspicionTimer.Advance(e, timerSuspicion, max(at, e.Now()))
}

func (s *swim) endSuspicions(e gossip.MemberEnv) {
	for len(s.alarms) > 0 {
		next := s.alarms[0]
		_, d := s.list.changed.find(next.Value)
		isReplaced := d.alarm != next.Order
		if !isReplaced && next.Key > e.Now() {
			s.suspicionTimer.Advance(e, timerSuspicion, next.Key)
			return
		}
		s.alarms.Pop()
		switch x := d.suspicion; {
		case isReplaced, x == nil:
		case s.cfg.verify && !x.asked:
			s.doubt(e, 0, x.outcome)
		default:
			s.believe(e, x.by, x.outcome)
		}
	}
}
