package sim

import "gossip/internal/model/link"

// shortenDelays is called when a fault that delayed links has ended. It makes the packets in flight on these links
// arrive no later than a packet that is sent now. All packets of a link get the same deadline, so they keep their
// order. It reports whether it has changed any packet.
func (s *simulation) shortenDelays(faster link.Filter) (hasChanged bool) {
	late := s.queue.remove(func(e *event) bool {
		return e.isArrival() && faster(int(e.from), int(e.to)) && e.at > s.links.deadline(e.from, e.to, s.now)
	})

	for _, e := range late {
		e.at = s.links.deadline(e.from, e.to, s.now)
		s.queue.push(e)
		s.links.limitLastArrival(e.from, e.to, e.at, s.now)
	}

	hasForgotten := s.uplinks.forgetStreamDelays(faster)
	return len(late) > 0 || hasForgotten
}

// forgetStreamDelays clears the TCP delay of the packets that wait in an uplink for a link that has become faster.
// Their latency is drawn when they leave, but their TCP delay was computed from the round trips of the slower link.
// It reports whether any packet had such a delay.
func (u *uplinks) forgetStreamDelays(faster link.Filter) (hasForgotten bool) {
	for from, up := range u.busy {
		if up == nil {
			continue
		}
		up.Update(func(d *departure) {
			if d.stream.delay > 0 && faster(from, int(d.to)) {
				d.stream.delay = 0
				hasForgotten = true
			}
		})
	}
	return hasForgotten
}

// deadline returns the arrival time of an empty packet that is sent now and need not wait for earlier packets to
// arrive. The same arguments give the same result, and the random numbers of the run are not used.
func (l *links) deadline(from, to uint32, now int64) int64 {
	seed := l.seed
	if !l.PerLink { // each packet has a latency of its own, so the draw must vary with the time
		seed += uint64(now)
	}
	measured, sampler := l.Delay(int(from), int(to))
	latency := int64(measured) + sampler.Draw(randomOfLink(seed, from, to))

	leavesAt := now
	if l.Bandwidth > 0 {
		leavesAt = max(now, l.busyUntil.get(l.directionIndex(from, to)))
	}

	c := l.Conditions(int(from), int(to))
	return leavesAt + slowed(latency, c) + int64(c.Lag)
}

// limitLastArrival notes that no packet in flight on a link arrives after the deadline.
func (l *links) limitLastArrival(from, to uint32, deadline, now int64) {
	if !l.keepOrder {
		return
	}
	direction := l.directionIndex(from, to)
	if l.lastArrival.get(direction) > deadline {
		l.lastArrival.set(direction, deadline, now)
	}
}
