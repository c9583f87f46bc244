package judge

import (
	"time"

	"gossip/internal/model/link"
)

// shortenDelays is called at the end of a fault that has delayed some links. The argument faster selects these links.
// For each link, shortenDelays draws one deadline: the arrival time of a packet that is sent now. The packets in flight
// on the link then arrive by that deadline.
func (h *host) shortenDelays(faster link.Filter) {
	type direction struct{ from, to *node }
	deadlines := make(map[direction]time.Duration)

	h.events.reschedule(func(p *packet) {
		if !p.crossesLink() || !faster(p.from.id-1, p.to.id-1) {
			return
		}

		deadline, isDrawn := deadlines[direction{p.from, p.to}]
		if !isDrawn {
			deadline = h.now + h.drawLatency(p)
			deadlines[direction{p.from, p.to}] = deadline
		}
		p.dueAt = min(p.dueAt, deadline)
	})
}
