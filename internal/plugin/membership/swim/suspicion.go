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
	outcome gossip.Descriptor // the state that the member gets when its time is over
	by      gossip.NodeID     // the node that reported the outcome; 0 for this node
	asked   bool              // the member was pinged directly, so the deadline is final
	start   time.Duration

	// confirmers has the accusers that preceded the latest one, which is record.accuser. Its length is the number of
	// confirmations.
	confirmers []gossip.NodeID
}

// suspect begins a suspicion, or counts a confirmation of it.
func (s *swim) suspect(e gossip.MemberEnv, by gossip.NodeID, d gossip.Descriptor) {
	r, info := s.list.ensureRecord(d.ID)
	if r.state.Gone() {
		return
	}

	// A higher incarnation restarts the suspicion, except that memberlist keeps its timer.
	x := info.suspicion
	isNew := x == nil || (d.Number > x.outcome.Number && !s.cfg.likeMemberlist)
	switch {
	case isNew:
		x = &suspicion{outcome: gossip.Descriptor{ID: d.ID, Number: d.Number, State: gossip.Dead}, start: e.Now()}
		s.setSuspicion(d.ID, x)
		s.believe(e, by, d)
	case s.isConfirmation(r, x, d.Accuser):
		x.confirmers = append(x.confirmers, r.accuser)
	default:
		return
	}

	r.accuser = d.Accuser
	r.isFinal = len(x.confirmers) >= s.cfg.confirmations || !s.cfg.confirm
	s.announce(e, d.ID)
	timeout := s.suspicionTime(len(x.confirmers))
	s.setAlarm(e, x, x.start+timeout)
}

// isConfirmation reports whether an accuser is new, and the suspicion x of the member r can still be shortened.
func (s *swim) isConfirmation(r *record, x *suspicion, accuser gossip.NodeID) bool {
	if x.asked || accuser == 0 || len(x.confirmers) >= s.confirmations() {
		return false
	}
	return accuser != r.accuser && !slices.Contains(x.confirmers, accuser)
}

// isSuspected reports whether a member has a suspicion, which either suspect or doubt has begun.
func (s *swim) isSuspected(id gossip.NodeID) bool {
	_, d := s.list.changed.find(id)
	return d != nil && d.suspicion != nil
}

// setSuspicion replaces the suspicion of a known member. If x is nil, the member's suspicion ends.
func (s *swim) setSuspicion(id gossip.NodeID, x *suspicion) {
	r, d := s.list.ensureRecord(id)
	if d.suspicion != nil {
		s.suspects--
	}
	if x != nil {
		s.suspects++
	}

	d.suspicion = x
	r.accuser = 0
	r.isFinal = false
}

// confirmations returns the number of confirmations that reduce a suspicion to its shortest timeout.
func (s *swim) confirmations() int {
	possibleConfirmers := s.clusterSize() - 2 // all members except this node and the suspect
	if !s.cfg.confirm || possibleConfirmers < s.cfg.confirmations {
		return 0
	}
	return s.cfg.confirmations
}

// suspicionTime returns the timeout of a suspicion with some confirmations, by Lifeguard's formula. The timeout is
// rounded, because logarithms differ between machines in their last bit.
func (s *swim) suspicionTime(confirmed int) time.Duration {
	key := timeoutKey{members: int32(s.clusterSize()), confirmed: int32(confirmed)}
	if timeout, isKnown := s.cfg.timeouts[key]; isKnown {
		return timeout
	}

	periods := s.cfg.minSuspicion(s.clusterSize())
	if wanted := s.confirmations(); confirmed < wanted {
		maxFactor := float64(s.cfg.suspicionMax)
		periods *= maxFactor - (maxFactor-1)*math.Log(float64(confirmed+1))/math.Log(float64(wanted+1))
	}

	timeout := time.Duration(periods * float64(s.cfg.interval)).Round(time.Millisecond)
	s.cfg.timeouts[key] = timeout
	return timeout
}

// timeoutKey is what the timeout of a suspicion depends on.
type timeoutKey struct{ members, confirmed int32 }

// doubt pings a member, and gives it one probe timeout to refute a report that it is dead or has left.
func (s *swim) doubt(e gossip.MemberEnv, by gossip.NodeID, outcome gossip.Descriptor) {
	_, d := s.list.ensureRecord(outcome.ID)
	if d.suspicion != nil && d.suspicion.asked {
		return
	}

	x := &suspicion{outcome: outcome, by: by, asked: true}
	s.setSuspicion(outcome.ID, x)
	if i := s.news.index(outcome.ID); i >= 0 {
		s.news[i].accuser = 0 // the update is a copy of the record, whose accuser setSuspicion has cleared
	}

	s.askDirectly(e, outcome)
	s.setAlarm(e, x, e.Now()+s.cfg.timeout)
}

// askDirectly pings a member with a report about that member. The Ack carries the member's own entry. The Ping
// carries no updates, because the member is often dead, and their retransmissions would be wasted.
func (s *swim) askDirectly(e gossip.MemberEnv, d gossip.Descriptor) {
	e.SendMembers(d.ID, view.Ping,
		gossip.MemberPacket{List: []gossip.Descriptor{s.self, d}, Datagram: s.udpPasses()})
}

// setAlarm replaces the alarm of a suspicion. With the parameter verify, the alarm comes one probe timeout before the
// deadline, which leaves time to ping the member directly.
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

// endSuspicions handles the alarms that are due, and sets the timer for the next alarm.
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
		x := d.suspicion
		if isReplaced || x == nil {
			continue
		}
		if s.cfg.verify && !x.asked {
			s.doubt(e, 0, x.outcome)
		} else {
			s.believe(e, x.by, x.outcome)
		}
	}
}
