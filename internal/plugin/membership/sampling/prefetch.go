package sampling

import (
	"time"

	"gossip/internal/core/gossip"
)

// PrefetchFields is for the simulator, see sim/members_prefetch.go.
func (s *sampling) PrefetchFields() int {
	return len(s.view) + s.Prefetch() + len(s.asked) + int(s.replied)
}

// PrefetchLists is for the simulator, too.
func (s *sampling) PrefetchLists(p *gossip.Packet, at time.Duration) int {
	if p == nil && !s.IsCycleDue(at) || p != nil && !p.Kind.OfMembership() {
		return 0
	}
	return s.view.Prefetch() + s.asked[:cap(s.asked)].Prefetch()
}
