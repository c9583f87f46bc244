package sampling

import (
	"time"

	"gossip/internal/core/gossip"
)

// PrefetchFields reads the node's own fields into the cache, for the simulator; see sim/members_prefetch.go.
func (s *sampling) PrefetchFields() int {
	return len(s.view) + s.Prefetch() + len(s.asked) + int(s.lastReplier)
}

// PrefetchLists reads the lists that a packet, or a timer if p is nil, will need; see sim/members_prefetch.go.
func (s *sampling) PrefetchLists(p *gossip.Packet, at time.Duration) int {
	if p == nil && !s.IsCycleDue(at) {
		return 0
	}
	if p != nil && !p.Kind.OfMembership() {
		return 0
	}
	return s.view.Prefetch() + s.asked[:cap(s.asked)].Prefetch() // includes the capacity for the next requests
}
