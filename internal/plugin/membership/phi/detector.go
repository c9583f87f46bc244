package phi

import (
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

func (c *config) restartArrivals(s *status, now time.Duration) {
	s.heardAt, s.meanGap, s.gaps = now, c.initialGap, c.initialGaps
}

// addArrival notes that the heartbeat of a member has risen.
//
// Cassandra stores the last 1,000 gaps, which would take n² × 1,000 numbers in a simulation. This is a running
// mean instead. It is exact until the window is full, and then gives each new gap the weight 1/window.
func (c *config) addArrival(s *status, now time.Duration) {
	if gap := now - s.heardAt; gap <= c.maxGap {
		s.gaps = min(s.gaps+1, c.window)
		// Gaps are below 2^52, so this gives the same as a division of integers, which takes several times as long.
		s.meanGap += time.Duration(float64(gap-s.meanGap) / float64(s.gaps))
	}
	s.heardAt = now
}

func (c *config) phi(s *status, now time.Duration) float64 {
	const leastGap = time.Millisecond // with a tiny window, two arrivals at once would make the mean 0
	return float64(now-s.heardAt) / (float64(max(s.meanGap, leastGap)) * c.gapsPerPhi)
}

// longestDetection returns the cycles of silence that convict a member with the largest possible mean gap, and some
// for the spread of its last heartbeat.
func (c *config) longestDetection(int) float64 {
	const spreadCycles = 20
	return spreadCycles + c.threshold*c.gapsPerPhi*float64(max(c.maxGap, c.initialGap)/c.interval)
}

// Phi implements gossip.AccrualDetector.
func (p *phi) Phi(id gossip.NodeID, now time.Duration) (float64, bool) {
	if m, found := p.findOther(id); found && m.state != gossip.Left {
		return p.cfg.phi(m.status, now), true
	}
	return 0, false
}

// notePause is called in each cycle with the time by which the cycle is late. After a pause of the node itself,
// all members seem silent.
func (p *phi) notePause(now, delay time.Duration) {
	if p.cfg.maxPause > 0 && delay > p.cfg.maxPause {
		p.quietUntil = now + p.cfg.maxPause
	}
}

// convict declares the members dead whose phi exceeds the threshold.
func (p *phi) convict(e gossip.MemberEnv) {
	now := e.Now()
	if now < p.quietUntil || p.cfg.phi(&p.worst, now) <= p.cfg.threshold {
		return
	}
	worst := status{heardAt: now, meanGap: math.MaxInt64}
	for i := range p.list.statuses {
		switch s := &p.list.statuses[i]; {
		case s.state != gossip.Alive && s.cause != gossip.Unconfirmed, p.list.ids[i] == p.self:
		case p.cfg.phi(s, now) <= p.cfg.threshold:
			worst.include(s)
		case s.state == gossip.Alive:
			p.setState(e, p.list.at(i), gossip.Dead, 0)
		default:
			s.cause = gossip.NoHeartbeat
		}
	}
	p.worst = worst
}

// watch is called when a member changes. It keeps p.worst at the earliest arrival and the least mean gap of the
// members that can be convicted. No phi is then above that of p.worst, so most cycles need not look at the members.
func (p *phi) watch(m member) { p.worst.include(m.status) }

func (s *status) include(other *status) {
	s.heardAt, s.meanGap = min(s.heardAt, other.heardAt), min(s.meanGap, other.meanGap)
}

// noteRise is called when a node has reported a newer version of a member.
func (p *phi) noteRise(e gossip.MemberEnv, from gossip.NodeID, m member, hasLeft bool) {
	switch {
	case hasLeft && m.state != gossip.Left:
		p.setState(e, m, gossip.Left, from)
	case hasLeft:
	case m.heartbeat() == lastHeartbeat && m.state != gossip.Dead: // it has shut down
		p.setState(e, m, gossip.Dead, from)
	case m.heartbeat() == lastHeartbeat:
		m.hasRisen = false
	case m.state == gossip.Alive:
	case !p.cfg.echo:
		p.setState(e, m, gossip.Alive, from)
	default:
		if m.state == gossip.Left { // it has started again, so it has its tokens
			m.state, m.since, m.by = gossip.Dead, e.Now(), 0
			setListed(&p.dead, m.id, true)
		}
		m.hasRisen, m.cause = true, gossip.Unconfirmed
		p.await(m)
		e.SendMembers(m.id, Echo, gossip.MemberPacket{Datagram: p.cfg.datagrams})
	}
}

func (p *phi) receiveEchoed(e gossip.MemberEnv, from gossip.NodeID) {
	if m, found := p.list.find(from); found && m.hasRisen {
		p.setState(e, m, gossip.Alive, from)
	}
}

// Measure implements gossip.Measurer.
func (p *phi) Measure(protocol.Oracle, string) float64 {
	if len(p.live) == 0 {
		return math.NaN()
	}
	var sum float64
	for _, id := range p.live {
		sum += p.ensure(id).meanGap.Seconds()
	}
	return sum / float64(len(p.live))
}
