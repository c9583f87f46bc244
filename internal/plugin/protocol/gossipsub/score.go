package gossipsub

import (
	"maps"
	"slices"
	"time"

	"gossip/protocol"
)

// The score of a peer has three of the terms of GossipSub v1.1, with their names from the specification:
//
//   - P2 rewards the peer for each message that it was the first to deliver.
//   - P3 penalizes a mesh peer that delivers too few timely copies. A copy is timely if it is the first copy of its
//     message, or arrives soon after the first.
//   - P3b is a lasting penalty for a peer that had a P3 penalty when it left the mesh.

// scoreConfig holds the parameters of scoring. At each decayInterval, every counter is multiplied by its decay factor.
type scoreConfig struct {
	decayInterval          time.Duration
	firstCap, firstDecay   float64       // the limit and the decay factor of counters.first
	timelyCap, timelyDecay float64       // the limit and the decay factor of counters.timely
	threshold              float64       // the count of timely copies below which P3 is a penalty
	window                 time.Duration // how long after the first copy of a message another copy is timely
	activation             time.Duration // how long a peer must be in the mesh before P3 applies
	failureDecay           float64       // the decay factor of counters.failure
}

// decayToZero is the value below which a counter becomes 0, as in go-libp2p-pubsub.
const decayToZero = 0.01

// scores rates the peers of a node. The score of a peer is P2 − P3 − P3b, summed over the topics.
// If cfg is nil, scoring is off and all scores are 0.
type scores struct {
	cfg       *scoreConfig
	byPeer    map[protocol.NodeID]*peerScore
	decayedAt time.Duration
}

// peerScore holds the counters of a peer. It caches their sum, because a heartbeat needs the score once for each topic.
type peerScore struct {
	topics   []counters
	sum      float64
	isSummed bool // sum is up to date
}

// counters holds the terms of one peer's score in one topic.
type counters struct {
	topic   string
	first   float64 // P2: the number of messages that the peer delivered first
	timely  float64 // the number of messages that the peer delivered first or soon after, while in the mesh
	failure float64 // P3b: the sum of the P3 penalties that the peer had each time it left the mesh
	inMesh  bool

	// hasP3 says that P3 applies to the peer. scores.decay sets the flag when it finds that the peer has been in the
	// mesh for longer than scoreConfig.activation. A prune does not clear the flag. Both rules follow go-libp2p-pubsub.
	hasP3 bool

	graftedAt time.Duration // when the peer last joined the mesh
}

// of returns the score of a peer.
func (s *scores) of(peer protocol.NodeID) float64 {
	p := s.byPeer[peer]
	if p == nil {
		return 0
	}

	if !p.isSummed {
		p.sum = 0
		p.isSummed = true
		for i := range p.topics {
			c := &p.topics[i]
			p.sum += c.first - s.deficitPenalty(c) - c.failure
		}
	}
	return p.sum
}

// deficitPenalty returns P3: the square of the amount by which a peer's count of timely copies is below the threshold.
func (s *scores) deficitPenalty(c *counters) float64 {
	if !c.hasP3 {
		return 0
	}
	deficit := max(s.cfg.threshold-c.timely, 0)
	return float64(deficit * deficit) // the conversion forces the rounding, so that all processors get the same sum
}

// counters returns the counters of a peer in a topic, or nil without scoring. It invalidates the peer's cached sum, so
// the caller may change the counters until the next call of scores.of.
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
		c.inMesh = true
		c.hasP3 = false
		c.graftedAt = now
	}
}

func (s *scores) pruned(peer protocol.NodeID, topic string) {
	if c := s.counters(peer, topic); c != nil && c.inMesh {
		c.failure += s.deficitPenalty(c)
		c.inMesh = false
	}
}

// disconnected ends P3 for a peer, so that its score decays to 0. In go-libp2p-pubsub, the score is instead dropped
// some time later.
func (s *scores) disconnected(peer protocol.NodeID) {
	if p := s.byPeer[peer]; p != nil {
		p.isSummed = false
		for i := range p.topics {
			p.topics[i].hasP3 = false
		}
	}
}

// decay shrinks the counters once for each decay interval that has passed. The intervals count from the start of the
// node, and are independent of its heartbeats. decay also sets hasP3, and forgets a peer's counters in a topic once
// they are all 0 and the peer is outside the mesh.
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
			if c.inMesh && s.decayedAt-c.graftedAt > s.cfg.activation {
				c.hasP3 = true
			}
			c.first = decayed(c.first, s.cfg.firstDecay, int64(intervals))
			c.timely = decayed(c.timely, s.cfg.timelyDecay, int64(intervals))
			c.failure = decayed(c.failure, s.cfg.failureDecay, int64(intervals))
		}
		p.topics = slices.DeleteFunc(p.topics, func(c counters) bool { return !c.inMesh && c.isZero() })
	}
	maps.DeleteFunc(s.byPeer, func(_ protocol.NodeID, p *peerScore) bool { return len(p.topics) == 0 })
}

func (c counters) isZero() bool {
	return c.first == 0 && c.timely == 0 && c.failure == 0 && !c.hasP3
}

// decayed returns counter × factor^times, or 0 if that is below decayToZero. It exponentiates by squaring, which unlike
// math.Pow gives the same result on every machine.
func decayed(counter, factor float64, times int64) float64 {
	for ; times > 0; times /= 2 {
		if times%2 == 1 {
			counter *= factor
		}
		factor *= factor
	}

	if counter < decayToZero {
		return 0
	}
	return counter
}
