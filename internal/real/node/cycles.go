package node

import (
	"time"

	"gossip/internal/core/gossip"
)

// A periodic protocol assumes that one cycle is over when the next one begins. If the replies of the last cycle are
// still queued, the protocol sends the same messages again, which makes the queues longer. So the driver postpones the
// timers of such a protocol until the peers have handled its earlier packets. Under load the cycles then take longer,
// but each cycle does the same work as in an idle network.

const (
	// minPostponement is the shortest time by which a timer is postponed.
	minPostponement = 2 * time.Millisecond
	// urgentTime is how long the cycles hurry after a new urgent message.
	urgentTime = 2 * time.Second
	// maxUrgentWait is the longest wait of a cycle that hurries. It is not 0, because the clients that publish many
	// urgent messages would then never be slowed down.
	maxUrgentWait = 125 * time.Millisecond
)

// postponement records when the timers of the protocol have waited for peers.
type postponement struct {
	since     time.Duration // when the current wait began; 0 if there is none
	pastTotal time.Duration // the total length of the waits that have ended

	urgentUntil time.Duration // the time of the last new urgent message plus urgentTime
}

// total returns the length of all waits until now.
func (p *postponement) total(now time.Duration) time.Duration {
	if p.since == 0 {
		return p.pastTotal
	}
	return p.pastTotal + now - p.since
}

func (d *driver) spreadsInCycles() bool {
	return d.protocol.Periodic && d.protocol.SpreadsMessages()
}

// postpone reschedules a due timer if the cycle has to wait for peers. It reports whether it did so.
func (d *driver) postpone(timer gossip.Timer) bool {
	if timer >= gossip.FirstMembershipTimer || !d.spreadsInCycles() {
		return false
	}

	p := &d.postponed
	now := d.clock.now
	if p.since == 0 {
		p.since = now
	}
	waited := now - p.since

	mustHurry := now < p.urgentUntil && waited >= maxUrgentWait
	if d.draining || mustHurry || !d.awaitsPeers(p.since) {
		p.pastTotal = p.total(now)
		p.since = 0
		return false
	}

	// The pause until the next check is an eighth of the wait so far, within fixed bounds.
	delay := min(max(minPostponement, waited/8), maxUrgentWait)
	d.timers.Set(now+delay, timer)
	return true
}

// awaitsPeers reports whether a cycle that was due at dueAt still has to wait. A single lagging peer holds up the
// cycle, but only until its lag exceeds StallTime. Otherwise a few slow peers would set the speed of the whole network.
// Beyond StallTime, the cycle keeps waiting only if at least half of the live peers lag that much.
//
// A peer lags while its answer to a probe is overdue; see probe.go. Probes sent after dueAt do not count, because new
// probes could keep the cycle waiting forever.
func (d *driver) awaitsPeers(dueAt time.Duration) bool {
	for _, p := range d.peers {
		if p.link == nil {
			continue
		}
		lag, _ := d.lag(p.link)
		lagsBriefly := lag > 0 && lag <= d.cfg.StallTime
		if lagsBriefly && p.link.probes.sentAt[0] <= dueAt {
			return true
		}
	}
	return d.peersLag(d.cfg.StallTime, dueAt)
}

// repairSkipped is called when the writer of a link has made progress. The relays of a periodic protocol are
// skipped while an outbox is half full, and not every such protocol sends them again. So once the outbox is empty,
// repairSkipped passes a LinkDrained event to the core, which then recovers the skipped messages.
func (d *driver) repairSkipped(l *link) {
	if !l.hasSkipped || !l.out.isEmpty() || !l.out.priority.isEmpty() {
		return
	}

	l.hasSkipped = false
	if d.isCurrentLink(l) && !l.dropping { // after an overflow, driver.drained passes the same event
		d.step(gossip.Event{Kind: gossip.LinkDrained, Peer: l.peer})
	}
}
