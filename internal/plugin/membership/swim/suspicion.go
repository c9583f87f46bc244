package swim

import (
	"math"
	"slices"
	"time"

	"gossip/internal/base/minheap"
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// suspicion is the state of a suspected member, which has some time to show that it is alive.
type suspicion struct {
	outcome   gossip.Descriptor // the state that the member gets when its time is over
	by        gossip.NodeID     // the node that reported the outcome; 0 for this node
	wasPinged bool              // the member was pinged directly, so the deadline is final
	start     time.Duration
	review    uint32 // the number of the suspicion's current entry in swim.reviews

	// confirmers has all accusers except the latest, which is record.accuser. Each accuser after the first is a
	// confirmation, so the length of this list is the number of confirmations.
	confirmers []gossip.NodeID
}

// suspect handles a report d that a member is suspected. It begins a suspicion, or counts the report as a confirmation
// of the current suspicion. by is the node that sent the report, or 0 if the report is this node's own. With
// suspicion=0, the node's own report is a death.
func (s *swim) suspect(e gossip.MemberEnv, by gossip.NodeID, d gossip.Descriptor) {
	r := s.list.ensureRecord(d.ID)
	if r.state.Gone() {
		return
	}
	if by == 0 && s.cfg.suspicion == 0 {
		s.believe(e, by, gossip.Descriptor{ID: d.ID, Number: d.Number, State: gossip.Dead})
		return
	}

	// A higher incarnation number restarts the suspicion. With likeMemberlist, the old timer keeps running instead.
	x := r.suspicion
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
	r.isFullyConfirmed = len(x.confirmers) >= s.cfg.confirmations || !s.cfg.confirm
	s.announce(e, d.ID)
	timeout := s.suspicionTime(len(x.confirmers))
	s.scheduleReview(e, x, x.start+timeout)
}

// isConfirmation reports whether an accuser is new, and the suspicion x can still be shortened. r is the record of the
// suspected member.
func (s *swim) isConfirmation(r *record, x *suspicion, accuser gossip.NodeID) bool {
	if x.wasPinged || accuser == 0 || len(x.confirmers) >= s.confirmations() {
		return false
	}
	return accuser != r.accuser && !slices.Contains(x.confirmers, accuser)
}

// isSuspected reports whether a member has a suspicion, which either suspect or doubt has begun.
func (s *swim) isSuspected(id gossip.NodeID) bool {
	r := s.list.changed.find(id)
	return r != nil && r.suspicion != nil
}

// setSuspicion replaces the suspicion of a known member. If x is nil, the member's suspicion ends.
func (s *swim) setSuspicion(id gossip.NodeID, x *suspicion) {
	r := s.list.ensureRecord(id)
	if r.suspicion != nil {
		s.suspects--
	}
	if x != nil {
		s.suspects++
	}

	r.suspicion = x
	r.accuser = 0
	r.isFullyConfirmed = false
}

// confirmations returns the number of confirmations that reduce a suspicion to its shortest timeout. This is normally
// cfg.confirmations. It is 0 if confirmations are turned off, or if the network is too small to supply that many. The
// shortest timeout then applies at once.
func (s *swim) confirmations() int {
	possibleConfirmers := s.clusterSize() - 2 // all members except this node and the suspect
	if !s.cfg.confirm || possibleConfirmers < s.cfg.confirmations {
		return 0
	}
	return s.cfg.confirmations
}

// suspicionTime returns the timeout of a suspicion by Lifeguard's formula. confirmed is the number of confirmations so
// far. The timeout is rounded, because logarithms differ between machines in their last bit.
func (s *swim) suspicionTime(confirmed int) time.Duration {
	key := timeoutKey{members: int32(s.clusterSize()), confirmed: int32(confirmed)}
	if timeout, isKnown := s.cfg.timeouts[key]; isKnown {
		return timeout
	}

	periods := s.cfg.minSuspicion(s.clusterSize())
	if wanted := s.confirmations(); confirmed < wanted {
		// The factor falls logarithmically, from maxFactor without confirmations to 1 with all wanted ones.
		maxFactor := float64(s.cfg.suspicionMax)
		reduction := (maxFactor - 1) * math.Log(float64(confirmed+1)) / math.Log(float64(wanted+1))
		periods *= maxFactor - reduction
	}

	timeout := time.Duration(periods * float64(s.cfg.interval)).Round(time.Millisecond)
	s.cfg.timeouts[key] = timeout
	return timeout
}

// timeoutKey is what the timeout of a suspicion depends on.
type timeoutKey struct{ members, confirmed int32 }

// doubt pings a member, and gives it one probe timeout to refute a report that it is dead or has left.
func (s *swim) doubt(e gossip.MemberEnv, by gossip.NodeID, outcome gossip.Descriptor) {
	r := s.list.ensureRecord(outcome.ID)
	if r.suspicion != nil && r.suspicion.wasPinged {
		return
	}

	x := &suspicion{outcome: outcome, by: by, wasPinged: true}
	s.setSuspicion(outcome.ID, x)
	if i := s.news.index(outcome.ID); i >= 0 {
		s.news[i].accuser = 0 // the update is a copy of the record, whose accuser setSuspicion has cleared
	}

	s.askDirectly(e, outcome)
	s.scheduleReview(e, x, e.Now()+s.cfg.timeout)
}

// askDirectly pings a member with a report about that member. The Ack carries the member's own entry. The Ping
// carries no other updates: the member is often dead, so the Ping would waste one retransmission of each update.
func (s *swim) askDirectly(e gossip.MemberEnv, d gossip.Descriptor) {
	e.SendMembers(d.ID, view.Ping,
		gossip.MemberPacket{List: []gossip.Descriptor{s.self, d}, Datagram: s.usesDatagrams()})
}

// scheduleReview sets or changes the time at which reviewSuspicions looks at a suspicion. That time is the deadline.
// With the parameter verify, a member that was not yet pinged is reviewed one probe timeout sooner, which leaves time
// for the ping.
func (s *swim) scheduleReview(e gossip.MemberEnv, x *suspicion, deadline time.Duration) {
	at := deadline
	if s.cfg.verify && !x.wasPinged {
		at -= s.cfg.timeout
	}

	s.dropStaleReviews()
	s.lastReview++
	x.review = s.lastReview
	s.reviews.Push(at, x.review, x.outcome.ID)
	s.suspicionTimer.Advance(e, timerSuspicion, max(at, e.Now()))
}

// review is an entry of swim.reviews. Its Key is its time, its Order is its number, and its Value is the member.
type review = minheap.Entry[time.Duration, gossip.NodeID]

// isStale reports whether the suspicion of a review has ended, or has got a newer review.
func (s *swim) isStale(entry review) bool {
	x := s.list.changed.find(entry.Value).suspicion
	return x == nil || x.review != entry.Order
}

// dropStaleReviews removes the stale reviews once they are the majority. Under packet loss, nearly all suspicions are
// refuted within a second, but their reviews would stay in the heap until the longest suspicion timeout.
func (s *swim) dropStaleReviews() {
	const spare = 8 // so few stale reviews are not worth a pass over the heap
	if len(s.reviews) > 2*s.suspects+spare {
		s.reviews.DeleteFunc(s.isStale)
	}
}

// reviewSuspicions handles the reviews that are due, and sets the timer for the next one. A review ends a suspicion,
// unless the member has to be pinged first.
func (s *swim) reviewSuspicions(e gossip.MemberEnv) {
	for len(s.reviews) > 0 {
		next := s.reviews[0]
		isStale := s.isStale(next)
		if !isStale && next.Key > e.Now() {
			s.suspicionTimer.Advance(e, timerSuspicion, next.Key)
			return
		}

		s.reviews.Pop()
		if isStale {
			continue
		}

		x := s.list.changed.find(next.Value).suspicion
		if s.cfg.verify && !x.wasPinged {
			s.doubt(e, 0, x.outcome)
		} else {
			s.believe(e, x.by, x.outcome)
		}
	}
}
