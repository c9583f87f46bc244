package swim

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// This file has the rules in which hashicorp/memberlist v0.7.0 differs from the papers. The parameter rules=memberlist
// selects them.
//
// In memberlist, periods have a fixed length, and a node's health extends only the deadline of a probe. A probe that is
// answered in time therefore delays nothing. A node learns only from updates and lists: packets say nothing about their
// sender, and only a probe tells its receiver of an accusation.

// maxAwareness is the worst health: memberlist's AwarenessMaxMultiplier minus 1.
const maxAwareness = 7

// nextTick returns when a ticker with the given interval fires next.
//
// memberlist starts its probe ticker and its gossip ticker together. So a suspicion begins at the same time as a round
// of gossip, and just misses that round. The later news of the member's death has a shorter wait, unless the suspicion
// timeout is a multiple of the gossip interval. That news thus reaches more nodes before their own timeouts end.
func (s *swim) nextTick(e gossip.MemberEnv, interval time.Duration) time.Duration {
	sinceLastTick := (e.Now() - s.tickersBegan) % interval
	return e.Now() + interval - sinceLastTick
}

// tick begins a period. The probe of this period waits until the previous probe has ended.
func (s *swim) tick(e gossip.MemberEnv) {
	s.period.Set(e, view.PeriodTimer, s.nextTick(e, s.cfg.interval))
	s.recentDead = slices.DeleteFunc(s.recentDead, func(id gossip.NodeID) bool {
		m, _ := s.list.get(id)
		return e.Now()-m.Since > s.cfg.sync
	})

	s.probe.isNextDue = true
	s.startDueProbe(e)
}

func (s *swim) startDueProbe(e gossip.MemberEnv) {
	if s.probe.target != 0 || !s.probe.isNextDue {
		return
	}

	passesBefore := s.list.passes
	target := s.list.nextTarget(e.Rand())
	s.probe = probe{target: target, deadline: e.Now() + s.slowed(s.cfg.interval)}
	if s.list.passes != passesBefore || target == 0 { // a pass has ended; see isForgotten
		s.forgetBefore = e.Now() - s.cfg.sync
	}
	if target == 0 {
		return
	}

	var accusation []gossip.Descriptor
	d := s.describe(target)
	if d.State == gossip.Suspect && s.cfg.buddy {
		accusation = append(accusation, d)
	}
	s.probe.incarnation = d.Number
	s.probe.number = s.ping(e, d.ID, accusation...)
	s.probeTimer.Set(e, timerProbe, e.Now()+s.cfg.timeout)
}

// continueTimedProbe starts the indirect probes after the timeout, and ends the probe at its deadline.
func (s *swim) continueTimedProbe(e gossip.MemberEnv) {
	p := &s.probe
	switch {
	case e.Now() < p.deadline:
		s.askForHelp(e)
		s.probeTimer.Advance(e, timerProbe, p.deadline)
	case p.hasTCPAck:
		s.probeSucceeded(e)
	default:
		s.timedProbeFailed(e)
	}
	s.startDueProbe(e)
}

// timedProbeFailed worsens the health by 1 for each missing Nack, or by 1 if no helper was asked. It suspects the
// target, unless the target has refuted a suspicion meanwhile.
func (s *swim) timedProbeFailed(e gossip.MemberEnv) {
	p := &s.probe
	if p.helped {
		s.changeHealth(len(p.helpers))
	} else {
		s.changeHealth(+1)
	}

	m, _ := s.list.get(p.target)
	p.target = 0
	s.reach.noteHelper(m.ID, 0)
	if m.Incarnation == p.incarnation {
		s.suspect(e, 0, gossip.Descriptor{ID: m.ID, Number: m.Incarnation, State: gossip.Suspect, Accuser: e.ID()})
	}
}

// receiveTimedAck handles the Ack of the current probe. memberlist looks at the result of a probe over TCP only at
// the deadline.
func (s *swim) receiveTimedAck(e gossip.MemberEnv, ack *gossip.MemberPacket) {
	p := &s.probe
	if !ack.Datagram && p.triesTCP {
		if e.Now() <= p.deadline {
			p.hasTCPAck = true
		}
		return
	}

	s.probeSucceeded(e)
	s.startDueProbe(e)
}

// streamOf returns the connection that a packet uses over TCP. memberlist opens a new connection for each probe and for
// each exchange of lists.
func streamOf(kind *gossip.PacketKind) gossip.Stream {
	switch kind {
	case view.Ping, Digest:
		return gossip.NewStream
	case view.Ack, MemberList:
		return gossip.ReplyStream
	}
	return gossip.SharedStream
}

// tcpTimeoutOf returns how long a node waits for TCP to deliver a packet. memberlist waits for a probe until the
// deadline of that probe, even if this is later than its TCPTimeout.
func (c *config) tcpTimeoutOf(kind *gossip.PacketKind) time.Duration {
	isProbe := kind == view.Ping || kind == view.Ack
	if c.likeMemberlist && isProbe {
		latestDeadline := (1 + maxAwareness) * c.interval
		return max(c.tcpTimeout, latestDeadline)
	}
	return c.tcpTimeout
}

func (s *swim) noteRecentDead(m gossip.Member) {
	s.recentDead = without(s.recentDead, m.ID)
	if m.State == gossip.Dead {
		s.recentDead = append(s.recentDead, m.ID)
	}
}

// isForgotten reports whether memberlist would have removed a dead member. After each pass of probes, memberlist
// removes the members that have been dead for its GossipToTheDeadTime. Any report that such a member is alive counts as
// news. The node still lists the member as dead and tries to reconnect, as Serf does.
func (s *swim) isForgotten(dead gossip.NodeID) bool {
	m, _ := s.list.get(dead)
	return m.Since < s.forgetBefore
}

// isForgottenBySender reports whether memberlist would have omitted an entry from a MemberList; describeAll marks such
// entries with an Accuser. Only a node that joins late uses them, because it needs to know which of its contacts are
// dead.
func isForgottenBySender(d gossip.Descriptor) bool { return d.State == gossip.Dead && d.Accuser != 0 }

// resumeReconnecting schedules the next attempt to reconnect at a random time if the node has made no attempts for a
// while. Serf's reconnect timer runs all the time, so its nodes do not all make an attempt when they learn of a death.
func (s *swim) resumeReconnecting(e gossip.MemberEnv) {
	if s.cfg.reconnect > 0 && s.nextCall+s.cfg.interval < e.Now() {
		s.nextCall = e.Within(s.cfg.reconnect)
	}
}

// isReconnect reports whether a packet belongs to a comparison of lists with a member that the node has declared
// dead. Serf exchanges its recent events on that connection, so the node then fetches the messages that it lacks.
// With rings, opening the new links has the same effect.
func (s *swim) isReconnect(from gossip.NodeID, kind *gossip.PacketKind) bool {
	comparesLists := kind == Digest || kind == MemberList
	if !s.cfg.likeMemberlist || s.cfg.rings > 0 || !comparesLists {
		return false
	}
	m, _ := s.list.get(from)
	return m.State == gossip.Dead
}

// clusterSize returns the number of members n in the formulas of the suspicion timeout and the retransmit limit.
func (s *swim) clusterSize() int { return (*gossipTargets)(s).Len() + 1 }

// gossipTargets is the members that a node gossips to. These are the live members, and the members that were declared
// dead within memberlist's GossipToTheDeadTime, so that they can refute their death. That time equals the parameter
// sync in all three configurations of memberlist.
type gossipTargets swim

// Len implements gossip.Peers.
func (t *gossipTargets) Len() int { return t.list.Len() + len(t.recentDead) }

// At implements gossip.Peers.
func (t *gossipTargets) At(i int) gossip.NodeID {
	if live := t.list.Len(); i >= live {
		return t.recentDead[i-live]
	}
	return t.list.At(i)
}
