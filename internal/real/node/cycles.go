package node

import (
	"time"

	"gossip/internal/core/gossip"
)

// A periodic protocol assumes that a cycle is over when the next one begins. Otherwise it sends messages again
// whose replies are only queued, which makes the queues longer. So the driver postpones the timers of such a
// protocol until the peers have handled what it sent before. Under load the cycles then take longer, but each
// does the same work as in an idle network.

const (
	// minPostponement is the shortest time by which a timer is postponed.
	minPostponement = 2 * time.Millisecond
	// For urgentTime after a new urgent message, a cycle waits at most maxUrgentWait. Without any wait, a load of
	// urgent messages would not slow down its clients.
	urgentTime    = 2 * time.Second
	maxUrgentWait = 125 * time.Millisecond
)

// postponement records when the timers of the protocol have waited for peers.
type postponement struct {
	since time.Duration // when the current wait began; 0 if there is none
	ended time.Duration // the length of all earlier waits

	urgentUntil time.Duration // see urgentTime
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

// postpone sets a timer that is due to a later time if it has to wait for peers, and reports whether it did.
func (d *driver) postpone(timer gossip.Timer) bool {
	if timer >= gossip.FirstMembershipTimer || !d.spreadsInCycles() {
		return false
	}
	p, now := &d.postponed, d.clock.now
	if p.since == 0 {
		p.since = now
	}
	hurries := now < p.urgentUntil && now-p.since >= maxUrgentWait
	if d.draining || hurries || !d.awaitsPeers(p.since) {
		p.since, p.ended = 0, p.total(now)
		return false
	}
	d.timers.Set(now+min(max(minPostponement, (now-p.since)/8), maxUrgentWait), timer)
	return true
}

// awaitsPeers reports whether a cycle that was due at a time still has to wait. It does not wait for a few
// peers that lag by more than StallTime, since they would set the speed of the whole network. Nor does it wait
// for later probes, which could follow each other forever.
func (d *driver) awaitsPeers(dueAt time.Duration) bool {
	for _, p := range d.peers {
		if p.link == nil {
			continue
		}
		if lag, _ := d.lag(p.link); lag > 0 && lag <= d.cfg.StallTime && p.link.probes.sentAt[0] <= dueAt {
			return true
		}
	}
	return d.peersLag(d.cfg.StallTime, dueAt)
}

// repairSkipped is called when the writer of a link has made progress. The relays of a periodic protocol are
// skipped while an outbox is half full, and not every such protocol sends them again. So the core is told
// when the outbox is empty, as after an overflow.
func (d *driver) repairSkipped(l *link) {
	if !l.hasSkipped || !l.out.isEmpty() || !l.out.priority.isEmpty() {
		return
	}
	l.hasSkipped = false
	if p := d.peer(l.peer); p != nil && p.link == l && !l.dropping { // else drained does it
		d.step(gossip.Event{Kind: gossip.LinkDrained, Peer: l.peer})
	}
}
