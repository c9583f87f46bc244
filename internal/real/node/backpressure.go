package node

import "context"

// Clients that publish wait while at least half of the links have more than highWater bytes in their
// outboxes. So one slow peer does not hold them up: its outbox overflows, and it reconciles later. Stalled
// links do not count. Urgent and ordinary messages each wait only for their own class.
const highWater = 128 << 10

const (
	// Clients also wait while half of the links lag by more than Config.StallTime / lagsPerStall.
	lagsPerStall = 4
	// maxWaitStalls bounds the wait of one message, in units of Config.StallTime. So a client can tell an
	// overloaded node from a dead one, and the traffic of other nodes cannot shut it out.
	maxWaitStalls = 3
)

// keepsUp reports whether the network keeps up with the messages that clients have published. Urgent messages
// do not wait for the lag, which ordinary ones may have caused.
func (d *driver) keepsUp(isUrgent bool) bool {
	now := d.clock.now
	defersWork := d.spreadsInCycles() && !d.protocol.Multicasts
	if defersWork && !d.paceOf(isUrgent).admits(now, d.postponed.total(now)) {
		return false
	}
	return isUrgent || now >= d.backlogUntil && !d.peersLag(d.cfg.StallTime/lagsPerStall, now)
}

func (d *driver) paceOf(isUrgent bool) *pace {
	if isUrgent {
		return &d.urgentPace
	}
	return &d.pace
}

// congested returns the links for which clients must wait, with the bytes that were ever written to each.
func (d *driver) congested(isUrgent bool) map[*link]int64 {
	var full map[*link]int64 // nil nearly always
	links := 0
	for _, p := range d.peers {
		if p.link == nil || *p.link.droppingOf(isUrgent) || p.link.stalled {
			continue
		}
		links++
		if out := p.link.out.ofClass(isUrgent); out.backlog()+out.uploading > min(highWater, d.cfg.OutboxLimit/2) {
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

// doIfRoom is do if a client may publish a message of a class now. It reports whether it called f.
func (n *Node) doIfRoom(isUrgent bool, f func(*driver)) (hasRoom bool) {
	n.do(func(d *driver) {
		if hasRoom = d.draining || d.keepsUp(isUrgent) && len(d.congested(isUrgent)) == 0; hasRoom {
			f(d)
		}
	})
	return hasRoom
}

// doWhenRoom is do as soon as a client may publish, or has waited long enough. Only the wait for a limited
// upload has no bound: that is slow on purpose, and must lose nothing.
func (n *Node) doWhenRoom(isUrgent bool, f func(*driver)) {
	ctx, cancel := context.WithTimeout(n.ctx, maxWaitStalls*n.cfg.StallTime)
	defer cancel()
	for ctx.Err() == nil {
		tick, cancel := context.WithTimeout(ctx, paceTick/4) // time alone can end the wait
		keepsUp := n.await(tick, func(d *driver) bool { return d.keepsUp(isUrgent) })
		cancel()
		if keepsUp {
			n.waitForOutboxes(ctx, isUrgent)
		}
		if n.doIfRoom(isUrgent, f) { // other clients may have been faster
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

// waitForOutboxes waits until no link is congested, or ctx ends. Links on which nothing moves become stalled.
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
				l.stalled = l.stalled || l.out.totalBacklog() > 0 && l.out.totalWritten() == written
			}
		})
	}
}
