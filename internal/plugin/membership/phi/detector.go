package phi

import (
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// restartArrivals resets the arrival statistics of a member to their initial values.
func (c *config) restartArrivals(s *status, now time.Duration) {
	s.heardAt = now
	s.meanGap = c.initialGap
	s.gaps = c.initialGaps
}

// addArrival notes that the heartbeat of a member has risen.
//
// Cassandra stores the last 1,000 gaps between arrivals, which would take n² × 1,000 numbers in a simulation. This
// function keeps a running mean instead. The mean is exact until the window is full, and then gives each new gap the
// weight 1/window.
func (c *config) addArrival(s *status, now time.Duration) {
	if gap := now - s.heardAt; gap <= c.maxGap {
		s.gaps = min(s.gaps+1, c.window)
		// Gaps are below 2^52, so this equals an integer division, which would take several times as long.
		s.meanGap += time.Duration(float64(gap-s.meanGap) / float64(s.gaps))
	}
	s.heardAt = now
}

func (c *config) phi(s *status, now time.Duration) float64 {
	const minGap = time.Millisecond // with a tiny window, two arrivals at once would make the mean 0
	silence := now - s.heardAt
	meanGap := max(s.meanGap, minGap)
	return float64(silence) / (float64(meanGap) * c.gapsPerPhi)
}

// longestDetection returns the number of cycles after which a silent member is declared dead if it has the largest
// possible mean gap. It adds some cycles for the spread of the member's last heartbeat.
func (c *config) longestDetection(int) float64 {
	const spreadCycles = 20
	maxMeanGap := max(c.maxGap, c.initialGap)
	return spreadCycles + c.threshold*c.gapsPerPhi*float64(maxMeanGap/c.interval)
}

// Phi implements gossip.AccrualDetector.
func (p *phi) Phi(id gossip.NodeID, now time.Duration) (float64, bool) {
	if m, found := p.findOther(id); found && m.state != gossip.Left {
		return p.cfg.phi(m.status, now), true
	}
	return 0, false
}

// notePause is called in each cycle with the time by which the cycle is late. After a pause of the node itself, all
// members seem silent, so the node declares none of them dead for a while.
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
		s := &p.list.statuses[i]
		canBeConvicted := s.state == gossip.Alive || s.cause == gossip.Unconfirmed
		if !canBeConvicted || p.list.ids[i] == p.self {
			continue
		}

		switch {
		case p.cfg.phi(s, now) <= p.cfg.threshold:
			worst.include(s)
		case s.state == gossip.Alive:
			p.setState(e, p.list.at(i), gossip.Dead, 0)
		default: // the member was unconfirmed, so it is already listed as dead
			s.cause = gossip.NoHeartbeat
		}
	}
	p.worst = worst
}

// watch is called when a member changes. It keeps p.worst at the earliest arrival and the smallest mean gap of the
// members that can be convicted. No member then has a higher phi than p.worst, so in most cycles convict does not have
// to look at the members.
func (p *phi) watch(m member) { p.worst.include(m.status) }

// include lowers the arrival time and the mean gap of s to those of other, where these are lower.
func (s *status) include(other *status) {
	s.heardAt = min(s.heardAt, other.heardAt)
	s.meanGap = min(s.meanGap, other.meanGap)
}

// noteRise updates the state of a member after the node from has reported a newer version of it.
func (p *phi) noteRise(e gossip.MemberEnv, from gossip.NodeID, m member, hasLeft bool) {
	hasShutDown := m.heartbeat() == lastHeartbeat
	switch {
	case hasLeft:
		if m.state != gossip.Left {
			p.setState(e, m, gossip.Left, from)
		}
	case hasShutDown:
		if m.state != gossip.Dead {
			p.setState(e, m, gossip.Dead, from)
		} else {
			m.hasRisen = false
		}
	case m.state != gossip.Alive:
		if p.cfg.echo {
			p.requestEcho(e, m)
		} else {
			p.setState(e, m, gossip.Alive, from)
		}
	}
}

// requestEcho sends an Echo to a member that is not alive, but whose heartbeat has risen. The member counts as dead
// until it answers.
func (p *phi) requestEcho(e gossip.MemberEnv, m member) {
	if m.state == gossip.Left { // the member has started again, so it is back on the ring
		m.state = gossip.Dead
		m.since = e.Now()
		m.by = 0
		setListed(&p.dead, m.id, true)
	}

	m.hasRisen = true
	m.cause = gossip.Unconfirmed
	p.await(m)
	e.SendMembers(m.id, Echo, gossip.MemberPacket{Datagram: p.cfg.datagrams})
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
