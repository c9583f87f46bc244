package swim

import (
	"slices"
	"sort"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// reach is what a node knows about the members that it cannot reach directly. The failure detector does not
// need this, because an indirect probe shows that such a member is alive. But the member is useless as a
// peer, because the packets of the protocol are not forwarded.
//
// A check is a few Pings, one in each round. A member that answers none is silent until it answers again.
// Checks never make a member a suspect.
type reach struct {
	interval  time.Duration
	checks    []check
	silent    []silentMember // ascending by ID; includes members that were declared dead
	timer     gossip.Alarm
	roundTrip time.Duration // the recent round-trip time of checks

	nextSurveyed, nextRetried int // positions in the member list, and in silent
}

type check struct {
	id    gossip.NodeID
	pings int // sent so far
}

type silentMember struct {
	id     gossip.NodeID
	helper gossip.NodeID // the node through which it last answered an indirect probe; 0 if there is none
}

const (
	checkPings = 3
	// maxSurveyed is how many members a node with silent members checks in a round, in search of more.
	maxSurveyed = 4
	manyHelpers = 16

	// The Number of the Ping of a check has two flags, and the time of sending in ms.
	checkFlag = 1 << 31
	peerFlag  = 1 << 30 // the sender has the receiver as a peer
	checkTime = peerFlag - 1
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

// check begins a check in the next round, unless the member answers before.
func (r *reach) check(e gossip.MemberEnv, id gossip.NodeID) {
	if !r.isSilent(id) && r.findCheck(id) < 0 {
		r.checks = append(r.checks, check{id: id})
		r.planRound(e)
	}
}

// planRound schedules the next round of checks. It ignores the local health multiplier, because that is high
// at exactly those nodes whose links are cut.
func (r *reach) planRound(e gossip.MemberEnv) {
	r.timer.Advance(e, timerCheck, e.Now()+min(max(r.interval, r.roundTrip), (1+maxHealth)*r.interval))
}

// runChecks runs one round: it pings each member that is being checked, and marks those as silent that have
// missed checkPings of them.
func (s *swim) runChecks(e gossip.MemberEnv) {
	r := &s.reach
	s.rings.checkQuietPeers(e)
	s.survey(e)
	var failed []gossip.NodeID
	for i, c := range r.checks {
		if r.checks[i].pings++; c.pings == checkPings {
			failed = append(failed, c.id)
			continue
		}
		// Every second Ping to a peer is a datagram, because that overtakes the packets on a congested link.
		s.sendCheck(e, c.id, s.udpPasses() && (!s.rings.peers.Has(c.id) || c.pings%2 == 1))
	}
	for _, id := range failed {
		s.noteSilent(e, id)
	}
	r.checks = slices.DeleteFunc(r.checks, func(c check) bool { return c.pings > checkPings })
	if s.retrySilent(e) || len(r.checks) > 0 {
		r.planRound(e)
	}
	s.rings.rebuild(e)
}

func (s *swim) sendCheck(e gossip.MemberEnv, id gossip.NodeID, asDatagram bool) {
	number := checkFlag | uint32(e.Now().Milliseconds())&checkTime
	if !asDatagram && s.rings.peers.Has(id) {
		number |= peerFlag
	}
	s.send(e, view.Ping, id, gossip.MemberPacket{Number: number, Datagram: asDatagram})
}

// noteSilent records a failed check. If the member is a peer, it may not know yet that the link is useless,
// so an indirect probe tells it. The node then checks its other peers, whose links may be cut, too.
func (s *swim) noteSilent(e gossip.MemberEnv, id gossip.NodeID) {
	i, _ := s.reach.findSilent(id)
	s.reach.silent = slices.Insert(s.reach.silent, i, silentMember{id: id})
	s.rings.needBridges(id)
	if s.rings.peers.Has(id) {
		for _, helper := range s.drawHelpers(e, id, max(s.cfg.indirect, 1)) {
			s.send(e, view.PingFor, helper,
				gossip.MemberPacket{List: view.Descriptors(id), Datagram: s.udpPasses()})
		}
		for _, peer := range s.rings.peers {
			s.reach.check(e, peer.ID)
		}
	}
	if s.cfg.rings == 0 { // runChecks rebuilds the rings at the end of the round
		s.updatePeers(e, id)
	}
}

// survey checks all members in turn while some silent one is considered alive, which means that links are
// cut. The probes alone would take too long to find the few members that the node still reaches.
func (s *swim) survey(e gossip.MemberEnv) {
	r, count := &s.reach, 0
	for i := 0; i < len(r.silent) && count < maxSurveyed; i++ {
		if m, known := s.list.get(r.silent[i].id); known && m.State == gossip.Alive {
			count++
		}
	}
	for range count {
		r.nextSurveyed = (r.nextSurveyed + 1) % s.list.size()
		m, _ := s.list.get(s.list.idAt(r.nextSurveyed))
		if !m.State.Gone() || m.State == gossip.Dead && s.cfg.reconnect > 0 {
			r.check(e, m.ID)
		}
	}
}

// retrySilent pings the next silent member that lives, and reports whether there is one.
func (s *swim) retrySilent(e gossip.MemberEnv) bool {
	r := &s.reach
	for range r.silent {
		r.nextRetried = (r.nextRetried + 1) % len(r.silent)
		if id := r.silent[r.nextRetried].id; s.list.lives(id) {
			s.sendCheck(e, id, s.udpPasses())
			return true
		}
	}
	return false
}

// noteAnswer is called for a packet that shows that both directions between the node and a member work.
func (s *swim) noteAnswer(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	r := &s.reach
	if kind == view.Ack && isCheck(p) {
		took := time.Duration((uint32(e.Now().Milliseconds())-p.Number)&checkTime) * time.Millisecond
		r.roundTrip = max(min(took, (1+maxHealth)*r.interval), r.roundTrip/2)
	}
	if i := r.findCheck(from); i >= 0 {
		r.checks = slices.Delete(r.checks, i, i+1)
	}
	s.rings.noteHeard(e, from)
	hadBridges := s.rings.dropBridges(from)
	i, wasSilent := r.findSilent(from)
	if wasSilent {
		r.silent = slices.Delete(r.silent, i, i+1)
		s.retrySilent(e) // a cut may have ended
		s.retrySilent(e)
	}
	if wasSilent || hadBridges {
		s.updatePeers(e, from)
	}
}

// drawHelpers returns count members for an indirect probe, and skips silent ones. Few members may be able to
// reach a silent target. So the result begins with the helper that reached it last, or has manyHelpers
// members if there is no such helper.
func (s *swim) drawHelpers(e gossip.MemberEnv, target gossip.NodeID, count int) []gossip.NodeID {
	r := &s.reach
	var known gossip.NodeID
	if i, found := r.findSilent(target); found && s.list.lives(r.silent[i].helper) {
		known = r.silent[i].helper
	} else if found && count > 0 {
		count = max(count, manyHelpers)
	}
	skipped := len(r.silent)
	if s.cfg.likeMemberlist { // it does not ask suspects
		skipped += s.suspects
	}
	drawn := e.DrawSome(&s.list, count+min(skipped, maxForOthers), target)
	if known != 0 {
		drawn = slices.Insert(without(drawn, known), 0, known)
	}
	drawn = slices.DeleteFunc(drawn, func(id gossip.NodeID) bool {
		return r.isSilent(id) || s.cfg.likeMemberlist && s.isSuspected(id)
	})
	return drawn[:min(count, len(drawn))]
}

// noteHelper records who has passed on the Ack of a probe; 0 if nobody has.
func (r *reach) noteHelper(target, helper gossip.NodeID) {
	if i, found := r.findSilent(target); found {
		r.silent[i].helper = helper
	}
}
