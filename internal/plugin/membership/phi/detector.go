package phi

import (
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// arrivals summarizes the times at which the node saw the heartbeat of a member rise.
//
// Cassandra stores the last 1,000 gaps, which would take n² × 1,000 numbers in a simulation. This is a running
// mean instead. It is exact until the window is full, and then gives each new gap the weight 1/window.
type arrivals struct {
	gaps    uint32 // that the mean covers
	heardAt time.Duration
	meanGap time.Duration
}

func (c *config) firstArrival(now time.Duration) arrivals {
	return arrivals{heardAt: now, meanGap: c.initialGap, gaps: c.initialGaps}
}

func (c *config) addArrival(a *arrivals, now time.Duration) {
	if gap := now - a.heardAt; gap <= c.maxGap {
		a.gaps = min(a.gaps+1, c.window)
		a.meanGap += (gap - a.meanGap) / time.Duration(a.gaps)
	}
	a.heardAt = now
}

func (c *config) phi(a *arrivals, now time.Duration) float64 {
	const leastGap = time.Millisecond // with a tiny window, two arrivals at once would make the mean 0
	return float64(now-a.heardAt) / (float64(max(a.meanGap, leastGap)) * c.gapsPerPhi)
}

// longestDetection returns the cycles of silence that convict a member with the largest possible mean gap, and some
// for the spread of its last heartbeat.
func (c *config) longestDetection(int) float64 {
	const spreadCycles = 20
	return spreadCycles + c.threshold*c.gapsPerPhi*float64(max(c.maxGap, c.initialGap)/c.interval)
}

// Phi implements gossip.AccrualDetector.
func (p *phi) Phi(id gossip.NodeID, now time.Duration) (float64, bool) {
	if m := p.findOther(id); m != nil && m.state != gossip.Left {
		return p.cfg.phi(&m.arrivals, now), true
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
	if now < p.quietUntil {
		return
	}
	for i := range p.members {
		switch m := &p.members[i]; {
		case m.ID == p.self || p.cfg.phi(&m.arrivals, now) <= p.cfg.threshold:
		case m.state == gossip.Alive:
			p.setState(e, m, gossip.Dead, 0)
		case m.cause == gossip.Unconfirmed:
			m.cause = gossip.NoHeartbeat
		}
	}
}

// noteRise is called when a node has reported a newer version of a member.
func (p *phi) noteRise(e gossip.MemberEnv, from gossip.NodeID, m *member, hasLeft bool) {
	switch {
	case hasLeft && m.state != gossip.Left:
		p.setState(e, m, gossip.Left, from)
	case hasLeft:
	case m.Heartbeat == lastHeartbeat && m.state != gossip.Dead: // it has shut down
		p.setState(e, m, gossip.Dead, from)
	case m.Heartbeat == lastHeartbeat:
		m.hasRisen = false
	case m.state == gossip.Alive:
	case !p.cfg.echo:
		p.setState(e, m, gossip.Alive, from)
	default:
		if m.state == gossip.Left { // it has started again, so it has its tokens
			m.state, m.since, m.by = gossip.Dead, e.Now(), 0
		}
		m.hasRisen, m.cause = true, gossip.Unconfirmed
		p.await(m)
		e.SendMembers(m.ID, Echo, gossip.MemberPacket{Datagram: p.cfg.datagrams})
	}
}

func (p *phi) receiveEchoed(e gossip.MemberEnv, from gossip.NodeID) {
	if m := p.find(from); m != nil && m.hasRisen {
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
		sum += p.find(id).meanGap.Seconds()
	}
	return sum / float64(len(p.live))
}
