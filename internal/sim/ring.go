package sim

import (
	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"
)

// This file has the parts of a run that concern a membership with a token ring: evictions.

func (s *simulation) evict(i uint32, e runspec.Eviction) {
	if !s.faults.silent(i) {
		s.step(i, gossip.Event{Kind: gossip.Evict, Peer: gossip.NodeID(e.Member)})
	}
}
