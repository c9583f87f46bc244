package node

import "context"

// Clients that publish wait while at least half of the links have more than highWater bytes in their outboxes. So a
// single slow peer does not delay clients: its outbox overflows, and it reconciles later. Stalled links do not
// count. A message waits only for the outboxes of its own class, ordinary or urgent.
const highWater = 128 << 10

const (
	// Clients also wait while half of the links lag by more than Config.StallTime / lagsPerStall.
	lagsPerStall = 4
	// maxWaitStalls bounds the wait of one message, in units of Config.StallTime. The bound lets a client tell an
	// overloaded node from a dead one, and keeps the traffic of other nodes from starving the client.
	maxWaitStalls = 3
)

// keepsUp reports whether the network keeps up with the messages that clients have published. For an urgent message,
// the backlog and the lag of the links do not count, because ordinary messages may have caused them.
func (d *driver) keepsUp(isUrgent bool) bool {
	now := d.clock.now

	// A protocol that spreads messages only in its cycles does its work long after it has accepted them; see pace.go.
	defersWork := d.spreadsInCycles() && !d.protocol.Multicasts
	if defersWork && !d.paceOf(isUrgent).admits(now, d.postponed.total(now)) {
		return false
	}
	if isUrgent {
		return true
	}

	hasBacklog := now < d.backlogUntil
	return !hasBacklog && !d.peersLag(d.cfg.StallTime/lagsPerStall, now)
}

func (d *driver) paceOf(isUrgent bool) *pace {
	if isUrgent {
		return &d.urgentPace
	}
	return &d.pace
}

// congested returns the links for which clients must wait, each with the total number of bytes written to it so far.
// It returns nil if fewer than half of the links are above the high-water mark.
func (d *driver) congested(isUrgent bool) map[*link]int64 {
	mark := min(highWater, d.cfg.OutboxLimit/2)
	var full map[*link]int64 // the links above the mark; allocated on demand, because there are rarely any
	links := 0
	for _, p := range d.peers {
		if p.link == nil || *p.link.droppingOf(isUrgent) || p.link.stalled {
			continue
		}
		links++

		out := p.link.out.ofClass(isUrgent)
		if out.backlog()+out.uploading > mark {
			if full == nil {
				full = map[*link]int64{}
			}
			full[p.link] = p.link.out.totalWritten()
		}
	}

	if 2*len(full) < links {
		return nil
	}
	return full
}

// doIfAdmitted calls f under the lock, like do, but only if a client may publish a message of the given class now. It
// reports whether it called f. A stopping node always calls f, so that the client gets its refusal at once.
func (n *Node) doIfAdmitted(isUrgent bool, f func(*driver)) (isAdmitted bool) {
	n.do(func(d *driver) {
		isAdmitted = d.draining || (d.keepsUp(isUrgent) && len(d.congested(isUrgent)) == 0)
		if isAdmitted {
			f(d)
		}
	})
	return isAdmitted
}

// doWhenAdmitted calls f under the lock, like do, as soon as a client may publish. If that takes longer than
// maxWaitStalls times StallTime, it calls f anyway.
//
// That time limit has one exception. If packets are queued behind a limited upload rate, doWhenAdmitted goes on
// waiting for the outboxes, however long it takes: such an upload is slow on purpose, and must lose nothing.
func (n *Node) doWhenAdmitted(isUrgent bool, f func(*driver)) {
	ctx, cancel := context.WithTimeout(n.ctx, maxWaitStalls*n.cfg.StallTime)
	defer cancel()
	for ctx.Err() == nil {
		tick, cancel := context.WithTimeout(ctx, paceTick/4) // poll, since keepsUp can become true without an event
		keepsUp := n.await(tick, func(d *driver) bool { return d.keepsUp(isUrgent) })
		cancel()
		if keepsUp {
			n.waitForOutboxes(ctx, isUrgent)
		}

		// Check again under the lock, because other clients may have filled the outboxes meanwhile.
		isAdmitted := n.doIfAdmitted(isUrgent, f)
		if isAdmitted {
			return
		}
	}

	isUploading := false
	n.do(func(d *driver) { _, isUploading = d.uplink.Next() })
	if isUploading {
		n.waitForOutboxes(n.ctx, isUrgent)
	}
	n.do(f)
}

// waitForOutboxes waits until congested returns no links, or ctx ends. It marks a congested link as stalled if nothing
// was written to the link for StallTime. Clients do not wait for a stalled link.
func (n *Node) waitForOutboxes(ctx context.Context, isUrgent bool) {
	for ctx.Err() == nil {
		var full map[*link]int64
		n.do(func(d *driver) { full = d.congested(isUrgent) })
		if len(full) == 0 {
			return
		}

		stall, cancel := context.WithTimeout(ctx, n.cfg.StallTime)
		hasRoom := n.await(stall, func(d *driver) bool { return len(d.congested(isUrgent)) == 0 })
		cancel()
		if hasRoom || ctx.Err() != nil {
			continue // too early to say that a link has stalled
		}

		n.do(func(*driver) {
			for l, written := range full {
				if l.out.totalBacklog() > 0 && l.out.totalWritten() == written {
					l.stalled = true
				}
			}
		})
	}
}
