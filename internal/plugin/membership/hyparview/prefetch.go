package hyparview

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// PrefetchFields reads the node's own fields into the cache, for the simulator; see sim/members_prefetch.go.
func (h *hyParView) PrefetchFields() int {
	return h.Prefetch() + len(h.active) + len(h.asked) + h.triesLeft + int(h.root.Current().ID)
}

// PrefetchLists reads into the cache the lists that the next event will need; see sim/members_prefetch.go. The event is
// the packet p, or a timer if p is nil. Heartbeats and most steps of a walk do not need the passive view.
func (h *hyParView) PrefetchLists(p *gossip.Packet, at time.Duration) int {
	switch {
	case p == nil && !h.IsCycleDue(at):
		return 0
	case p == nil,
		p.Kind == view.Shuffle && p.Control.Members.Number == 0, // the last step of a walk
		p.Kind == view.Shuffled,
		p.Kind == view.Disconnect,
		p.Kind == view.Neighbor:
		return h.active.Prefetch() + h.passive.Prefetch()
	}
	return h.active.Prefetch()
}
