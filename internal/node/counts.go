package node

import (
	"math"
	"time"

	"gossip/internal/gossip"
	"gossip/internal/wire"
)

// countReceived counts a packet from a peer, before the core handles it.
func (s *driver) countReceived(p *gossip.Packet) {
	switch {
	case p.Kind.Payload():
		s.traffic.RelaysReceived++
		if _, isStored := s.core.Store().Find(p.Message.Key); isStored {
			s.counts.Duplicates++
		}
	case !p.Kind.OfMembership():
		s.traffic.ControlReceived++
	}
}

// countDelay counts a message from a peer by its age at the first arrival.
func (s *driver) countDelay(delay time.Duration) {
	i := 0
	for i < len(wire.DelayBounds) && delay > wire.DelayBounds[i] {
		i++
	}
	s.traffic.Delays[i]++
	// A million messages that are three hours old would overflow the sum.
	s.traffic.DelaySum += min(delay, math.MaxInt64-s.traffic.DelaySum)
	s.counts.DelaySeconds += delay.Seconds()
}
