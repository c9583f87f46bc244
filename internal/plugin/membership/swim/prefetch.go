package swim

import (
	"time"

	"gossip/internal/core/gossip"
)

// PrefetchFields reads the node's own fields into the cache, for the simulator; see sim/members_prefetch.go.
func (s *swim) PrefetchFields() int {
	return int(s.self.ID) + s.list.contactCount + s.list.changed.column + s.list.passLeft +
		len(s.rings.nearest) + len(s.rings.watches) + len(s.reach.checks) + len(s.reach.silent) +
		int(s.probe.target) + len(s.forOthers) + s.healthPenalty + len(s.news) + int(s.period.At()) + int(s.nextSync)
}

// PrefetchLists reads the lists that the next event will need; see sim/members_prefetch.go. The event is the packet p,
// or a timer if p is nil. at is the time of the event.
func (s *swim) PrefetchLists(p *gossip.Packet, at time.Duration) int {
	if p == nil && at < s.period.At() && len(s.news) == 0 {
		return 0 // most likely the timer of a probe that was answered
	}

	// Reading one element loads its whole cache line. The sum only keeps the compiler from removing the reads.
	r := &s.rings
	sum := r.peers.Prefetch() + s.list.contacts.Len()
	if last := len(r.watches) - 1; last >= 0 {
		sum += int(r.watches[0].id + r.watches[last].id + r.nearest[0].id)
	}
	return sum
}
