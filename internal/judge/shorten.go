package judge

import (
	"time"

	"gossip/internal/model/link"
)

// shortenDelays is called when a fault ends that delayed some links. The filter faster selects these links. The
// packets in flight on them then arrive no later than a packet that is sent now. That deadline is drawn once per link.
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
