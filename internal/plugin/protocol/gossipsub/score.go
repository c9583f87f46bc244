package gossipsub

import (
	"maps"
	"slices"
	"time"

	"gossip/protocol"
)

type scoreConfig struct {
	decayInterval          time.Duration
	firstCap, firstDecay   float64
	timelyCap, timelyDecay float64
	threshold              float64 // of timely copies
	window, activation     time.Duration
	failureDecay           float64
}

// decayToZero is the value below which a counter becomes 0, as in go-libp2p-pubsub.
const decayToZero = 0.01

// scores rates the peers of a node with three terms of GossipSub v1.1, summed over the topics: P2 − P3 − P3b.
// Without a config, all scores are 0.
type scores struct {
	cfg       *scoreConfig
	byPeer    map[protocol.NodeID]*peerScore
	decayedAt time.Duration
}

// peerScore has the counters of a peer, and keeps their sum: a heartbeat asks for it once for each topic.
type peerScore struct {
	topics   []counters
	sum      float64
	isSummed bool
}

// counters describe one peer in one topic.
type counters struct {
	topic     string
	first     float64 // P2: messages that it delivered first
	timely    float64 // messages that it delivered first or soon after, while in the mesh
	failure   float64 // P3b: what P3 was when it left the mesh
	inMesh    bool
	isActive  bool // P3 applies; as in the library, a decay begins that, and a prune does not end it
	graftedAt time.Duration
}

func (s *scores) of(peer protocol.NodeID) float64 {
	p := s.byPeer[peer]
	if p == nil {
		return 0
	}
	if !p.isSummed {
		p.sum, p.isSummed = 0, true
		for i := range p.topics {
			c := &p.topics[i]
			p.sum += c.first - s.deficitPenalty(c) - c.failure
		}
	}
	return p.sum
}

// deficitPenalty is P3: the square of what a peer's count of timely copies lacks.
func (s *scores) deficitPenalty(c *counters) float64 {
	if !c.isActive {
		return 0
	}
	deficit := max(s.cfg.threshold-c.timely, 0)
	return float64(deficit * deficit) // the conversion forbids a fused multiply-add
}

// counters returns those of a peer in a topic, or nil without scoring. It discards the peer's stored sum, so the caller
// may change them until it next asks for a score.
func (s *scores) counters(peer protocol.NodeID, topic string) *counters {
	if s.cfg == nil {
		return nil
	}
	p := s.byPeer[peer]
	if p == nil {
		if s.byPeer == nil {
			s.byPeer = make(map[protocol.NodeID]*peerScore)
		}
		p = new(peerScore)
		s.byPeer[peer] = p
	}
	p.isSummed = false
	for i := range p.topics {
		if p.topics[i].topic == topic {
			return &p.topics[i]
		}
	}
	p.topics = append(p.topics, counters{topic: topic})
	return &p.topics[len(p.topics)-1]
}

func (s *scores) firstDelivery(peer protocol.NodeID, topic string) {
	if c := s.counters(peer, topic); c != nil {
		c.first = min(c.first+1, s.cfg.firstCap)
		s.timelyCopy(peer, topic)
	}
}

func (s *scores) timelyCopy(peer protocol.NodeID, topic string) {
	if c := s.counters(peer, topic); c != nil && c.inMesh {
		c.timely = min(c.timely+1, s.cfg.timelyCap)
	}
}

func (s *scores) grafted(peer protocol.NodeID, topic string, now time.Duration) {
	if c := s.counters(peer, topic); c != nil {
		c.inMesh, c.isActive, c.graftedAt = true, false, now
	}
}

func (s *scores) pruned(peer protocol.NodeID, topic string) {
	if c := s.counters(peer, topic); c != nil && c.inMesh {
		c.failure += s.deficitPenalty(c)
		c.inMesh = false
	}
}

// disconnected ends P3 for a peer, so that its score decays to 0. The library drops the score some time later.
func (s *scores) disconnected(peer protocol.NodeID) {
	if p := s.byPeer[peer]; p != nil {
		p.isSummed = false
		for i := range p.topics {
			p.topics[i].isActive = false
		}
	}
}

// decay shrinks the counters once for each decay interval that has passed, and drops those that say nothing.
// The intervals count from the start of the node, and are independent of its heartbeats.
func (s *scores) decay(e protocol.Env) {
	if s.cfg == nil || e.Now()-s.decayedAt < s.cfg.decayInterval {
		return
	}
	intervals := (e.Now() - s.decayedAt) / s.cfg.decayInterval
	s.decayedAt += intervals * s.cfg.decayInterval
	for _, p := range s.byPeer {
		p.isSummed = false
		for i := range p.topics {
			c := &p.topics[i]
			c.isActive = c.isActive || c.inMesh && s.decayedAt-c.graftedAt > s.cfg.activation
			c.first = decayed(c.first, s.cfg.firstDecay, int64(intervals))
			c.timely = decayed(c.timely, s.cfg.timelyDecay, int64(intervals))
			c.failure = decayed(c.failure, s.cfg.failureDecay, int64(intervals))
		}
		p.topics = slices.DeleteFunc(p.topics, func(c counters) bool { return !c.inMesh && c.isZero() })
	}
	maps.DeleteFunc(s.byPeer, func(_ protocol.NodeID, p *peerScore) bool { return len(p.topics) == 0 })
}

func (c counters) isZero() bool {
	return c.first == 0 && c.timely == 0 && c.failure == 0 && !c.isActive
}

// decayed returns counter × factor^times. Unlike math.Pow, squaring gives the same result on every machine.
func decayed(counter, factor float64, times int64) float64 {
	for ; times > 0; times, factor = times/2, factor*factor {
		if times%2 == 1 {
			counter *= factor
		}
	}
	if counter < decayToZero {
		return 0
	}
	return counter
}
