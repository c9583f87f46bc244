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
	// For urgentTime after a new urgent message, a cycle waits at most maxUrgentWait. It still waits that long, because
	// otherwise the clients that publish many urgent messages would never be slowed down.
	urgentTime    = 2 * time.Second
	maxUrgentWait = 125 * time.Millisecond
)

// postponement records when the timers of the protocol have waited for peers.
type postponement struct {
	since time.Duration // when the current wait began; 0 if there is none
	ended time.Duration // the total length of all earlier waits

	urgentUntil time.Duration // the time of the last new urgent message plus urgentTime
}

// total returns the length of all waits until now.
func (p *postponement) total(now time.Duration) time.Duration {
	if p.since == 0 {
		return p.ended
	}
	return p.ended + now - p.since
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
		p.ended = p.total(now)
		p.since = 0
		return false
	}

	delay := min(max(minPostponement, waited/8), maxUrgentWait)
	d.timers.Set(now+delay, timer)
	return true
}

// awaitsPeers reports whether a cycle that was due at dueAt still has to wait. The cycle does not wait for a minority
// of peers that lag by more than StallTime, since they would set the speed of the whole network. It also ignores
// probes sent after dueAt, because new probes could keep it waiting forever.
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
// repairSkipped passes LinkDrained to the core, as drained does after an overflow.
func (d *driver) repairSkipped(l *link) {
	if !l.hasSkipped || !l.out.isEmpty() || !l.out.priority.isEmpty() {
		return
	}

	l.hasSkipped = false
	if d.isCurrentLink(l) && !l.dropping { // if the link is dropping, drained passes the event
		d.step(gossip.Event{Kind: gossip.LinkDrained, Peer: l.peer})
	}
}
