package swim

import (
	"slices"
	"sort"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// reach is what a node knows about the members that it cannot reach directly. The failure detector does not need this
// information, because an indirect probe shows that such a member is alive. But the member is useless as a peer,
// because the protocol's packets, unlike probes, cannot take a detour through a helper.
//
// A check of a member consists of a few Pings, one in each round of checks; a round takes at least a protocol period. A
// member that answers none of the Pings is called silent until it answers again. Checks never make a member a suspect.
type reach struct {
	interval  time.Duration  // the protocol period
	checks    []check        // the checks in progress
	silent    []silentMember // ascending by ID; includes members that were declared dead
	timer     gossip.Alarm
	roundTrip time.Duration // the recent round-trip time of checks

	lastSurveyed int // the position in the member list that survey visited last
	lastRetried  int // the position in silent that retrySilent visited last
}

type check struct {
	id    gossip.NodeID
	pings int // the number of Pings sent so far
}

type silentMember struct {
	id     gossip.NodeID
	helper gossip.NodeID // the node through which the member last answered an indirect probe; 0 if there is none
}

const (
	// checkPings is the number of Pings that a member must miss to become silent.
	checkPings = 3

	// maxSurveyed is the maximum number of members that survey starts to check in a round.
	maxSurveyed = 4

	// manyHelpers is the number of helpers of an indirect probe if few members may be able to reach the target.
	manyHelpers = 16

	// maxSpareHelpers is the maximum number of members that drawHelpers draws in addition to those that it needs.
	maxSpareHelpers = 64
)

// The Number of a check's Ping consists of two flags and the time at which the Ping was sent.
const (
	checkFlag     = 1 << 31      // the Ping belongs to a check
	peerFlag      = 1 << 30      // the sender has the receiver as a peer
	checkTimeMask = peerFlag - 1 // the remaining bits hold the time, in milliseconds
)

// isCheck reports whether a Ping or its Ack belongs to a check.
func isCheck(p *gossip.MemberPacket) bool { return p.Number&checkFlag != 0 }

func (r *reach) findSilent(id gossip.NodeID) (int, bool) {
	i := sort.Search(len(r.silent), func(i int) bool { return r.silent[i].id >= id })
	return i, i < len(r.silent) && r.silent[i].id == id
}

func (r *reach) isSilent(id gossip.NodeID) bool {
	_, found := r.findSilent(id)
	return found
}

func (r *reach) findCheck(id gossip.NodeID) int {
	return slices.IndexFunc(r.checks, func(c check) bool { return c.id == id })
}

// check begins a check of a member in the next round, unless the member answers before then.
func (r *reach) check(e gossip.MemberEnv, id gossip.NodeID) {
	if !r.isSilent(id) && r.findCheck(id) < 0 {
		r.checks = append(r.checks, check{id: id})
		r.planRound(e)
	}
}

// planRound schedules the next round of checks. Unlike probes, checks are not slowed by the health penalty, because the
// penalty is high at exactly those nodes whose links are cut.
func (r *reach) planRound(e gossip.MemberEnv) {
	delay := min(max(r.interval, r.roundTrip), r.maxDelay())
	r.timer.Advance(e, timerCheck, e.Now()+delay)
}

// maxDelay returns the upper bound of the time between two rounds, and of roundTrip.
func (r *reach) maxDelay() time.Duration { return (1 + maxHealthPenalty) * r.interval }

// runChecks runs one round: it pings each member that is being checked, and marks a member as silent if it has missed
// checkPings Pings.
func (s *swim) runChecks(e gossip.MemberEnv) {
	r := &s.reach
	s.rings.checkQuietPeers(e)
	s.survey(e)

	var failed []gossip.NodeID
	for i := range r.checks {
		id, missed := r.checks[i].id, r.checks[i].pings
		r.checks[i].pings++ // also for a failed check: a count above checkPings marks it for removal below
		if missed == checkPings {
			failed = append(failed, id)
			continue
		}

		// The Pings to a peer alternate between its link and datagrams, because a datagram overtakes the packets on a
		// congested link.
		usesLink := s.rings.peers.Has(id) && missed%2 == 0
		s.sendCheck(e, id, s.usesDatagrams() && !usesLink)
	}

	for _, id := range failed {
		s.noteSilent(e, id)
	}
	r.checks = slices.DeleteFunc(r.checks, func(c check) bool { return c.pings > checkPings })

	hasRetried := s.retrySilent(e)
	if hasRetried || len(r.checks) > 0 {
		r.planRound(e)
	}
	s.rings.rebuild(e)
}

func (s *swim) sendCheck(e gossip.MemberEnv, id gossip.NodeID, asDatagram bool) {
	sentAt := uint32(e.Now().Milliseconds()) & checkTimeMask
	number := checkFlag | sentAt
	if !asDatagram && s.rings.peers.Has(id) {
		number |= peerFlag
	}
	s.send(e, view.Ping, id, gossip.MemberPacket{Number: number, Datagram: asDatagram})
}

// noteSilent records a failed check. If the member is a peer, it may not know yet that the link is useless, so the node
// tells the member through helpers; see probeFor. The node then checks its other peers, whose links may be cut, too.
func (s *swim) noteSilent(e gossip.MemberEnv, id gossip.NodeID) {
	i, _ := s.reach.findSilent(id)
	s.reach.silent = slices.Insert(s.reach.silent, i, silentMember{id: id})
	s.rings.needBridges(id)

	if s.rings.peers.Has(id) {
		for _, helper := range s.drawHelpers(e, id, max(s.cfg.indirect, 1)) {
			s.send(e, view.PingFor, helper,
				gossip.MemberPacket{List: view.Descriptors(id), Datagram: s.usesDatagrams()})
		}
		for _, peer := range s.rings.peers {
			s.reach.check(e, peer.ID)
		}
	}

	if s.cfg.rings == 0 { // with rings, runChecks updates the peers at the end of the round
		s.updatePeers(e, id)
	}
}

// survey starts checks of the next few members of the list if links seem to be cut, that is, if some members are silent
// but alive. It visits as many members as are silent but alive, and at most maxSurveyed. Without surveys, the probes
// would take too long to find the few members that the node can still reach.
func (s *swim) survey(e gossip.MemberEnv) {
	r := &s.reach
	count := 0
	for i := 0; i < len(r.silent) && count < maxSurveyed; i++ {
		if m, known := s.list.get(r.silent[i].id); known && m.State == gossip.Alive {
			count++
		}
	}

	for range count {
		r.lastSurveyed = (r.lastSurveyed + 1) % s.list.size()
		m, _ := s.list.get(s.list.idAt(r.lastSurveyed))
		mayReconnect := m.State == gossip.Dead && s.cfg.reconnect > 0
		if !m.State.Gone() || mayReconnect {
			r.check(e, m.ID)
		}
	}
}

// retrySilent pings the next silent member that is not gone, and reports whether there is such a member.
func (s *swim) retrySilent(e gossip.MemberEnv) bool {
	r := &s.reach
	for range r.silent {
		r.lastRetried = (r.lastRetried + 1) % len(r.silent)
		if id := r.silent[r.lastRetried].id; s.list.lives(id) {
			s.sendCheck(e, id, s.usesDatagrams())
			return true
		}
	}
	return false
}

// noteAnswer is called for a packet which shows that the node and a member can reach each other in both directions.
func (s *swim) noteAnswer(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	r := &s.reach
	if kind == view.Ack && isCheck(p) {
		// The Ack repeats the Number of the Ping. The mask removes the flags, and allows for a time that has
		// wrapped around.
		nowMillis := uint32(e.Now().Milliseconds())
		tookMillis := (nowMillis - p.Number) & checkTimeMask
		took := min(time.Duration(tookMillis)*time.Millisecond, r.maxDelay())
		r.roundTrip = max(took, r.roundTrip/2) // the estimate rises at once, but falls by at most half
	}

	if i := r.findCheck(from); i >= 0 {
		r.checks = slices.Delete(r.checks, i, i+1)
	}
	s.rings.noteHeard(e, from)
	hadBridges := s.rings.dropBridges(from)

	i, wasSilent := r.findSilent(from)
	if wasSilent {
		r.silent = slices.Delete(r.silent, i, i+1)

		// A cut may have ended, so try two more silent members.
		s.retrySilent(e)
		s.retrySilent(e)
	}
	if wasSilent || hadBridges {
		s.updatePeers(e, from)
	}
}

// drawHelpers returns count members for an indirect probe, or fewer if it finds too few. It skips silent members.
//
// If the target is silent, only a few members may be able to reach it. The result then begins with the helper that last
// reached the target. If there is no such helper, drawHelpers raises a positive count to at least manyHelpers.
func (s *swim) drawHelpers(e gossip.MemberEnv, target gossip.NodeID, count int) []gossip.NodeID {
	r := &s.reach
	var lastHelper gossip.NodeID
	if i, isSilent := r.findSilent(target); isSilent {
		if s.list.lives(r.silent[i].helper) {
			lastHelper = r.silent[i].helper
		} else if count > 0 {
			count = max(count, manyHelpers)
		}
	}

	// Draw additional members, to make up for the unsuitable ones that are removed below.
	unsuitable := len(r.silent)
	if s.cfg.likeMemberlist { // memberlist does not ask suspects
		unsuitable += s.suspects
	}
	drawn := e.DrawSome(&s.list, count+min(unsuitable, maxSpareHelpers), target)
	if lastHelper != 0 {
		drawn = slices.Insert(without(drawn, lastHelper), 0, lastHelper)
	}

	drawn = slices.DeleteFunc(drawn, func(id gossip.NodeID) bool {
		return r.isSilent(id) || (s.cfg.likeMemberlist && s.isSuspected(id))
	})
	return drawn[:min(count, len(drawn))]
}

// noteHelper records, for a silent target, the node that has forwarded the Ack of a probe. helper is 0 if no node has.
func (r *reach) noteHelper(target, helper gossip.NodeID) {
	if i, found := r.findSilent(target); found {
		r.silent[i].helper = helper
	}
}
