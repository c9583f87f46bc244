package node

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// When a delay of a link gets shorter, the packets that are already delayed get a deadline: the time at which a new
// packet would be due. All packets of a link get the same deadline, so they keep their order, and new packets do not
// wait behind the old delay.

// shortenDelays is called when the conditions of the link to another node change. If the latency or the processing time
// has become shorter, it gives the affected packets their deadline.
func (d *driver) shortenDelays(id gossip.NodeID, before, after wire.Conditions) {
	if before == after {
		return
	}

	oldPeer, newPeer := peer{id: id}, peer{id: id} // placeholders that only parse the conditions and draw from them
	oldPeer.set(wire.Peer{Conditions: before})
	newPeer.set(wire.Peer{Conditions: after})
	now := d.clock.now

	if newPeer.Lag < oldPeer.Lag || newPeer.latency.IsShorterThan(oldPeer.latency.Latency) {
		deadline := now + d.drawLatency(&newPeer)
		for _, l := range d.linksTo(id) {
			l.sentAt = min(l.sentAt, deadline)
			l.out.shorten(now, deadline)
		}
		d.datagrams.shorten(id, now, deadline)
		d.forgetStreamDelays(id)
	}

	if newPeer.processing.IsShorterThan(oldPeer.processing.Latency) {
		deadline := now + d.drawProcessing(&newPeer)
		d.processing.shorten(id, now, deadline)
	}
}

// forgetStreamDelays clears the TCP delay of the packets to a node that still wait for the uplink or for compression.
// Their latency is drawn later, but their TCP delay was computed from the round trips of the old, slower link.
func (d *driver) forgetStreamDelays(to gossip.NodeID) {
	d.uplink.Update(func(packet *upload) {
		if packet.to == to {
			packet.delay = 0
		}
	})

	for _, l := range d.linksTo(to) {
		for _, b := range slices.Concat(l.out.batches, l.out.priority.batches) {
			b.delay = 0
		}
	}
}

// linksTo returns the links to another node. Only a node with a membership can have several.
func (d *driver) linksTo(id gossip.NodeID) []*link {
	if d.overlay != nil {
		return d.overlay.linksTo(id)
	}
	if p := d.peer(id); p != nil && p.link != nil {
		return []*link{p.link}
	}
	return nil
}

// shorten makes the held lines of the outbox and of its priority outbox due by the deadline. It skips the lines that
// wait for the uplink, because they have no latency yet.
func (o *outbox) shorten(now, deadline time.Duration) {
	for _, class := range [...]*outbox{o, o.priority} {
		class.lastArrival = min(class.lastArrival, deadline)
		for i, part := range class.parts {
			if part.at != awaitsUpload {
				class.parts[i].at = min(part.at, deadline)
			}
		}
	}

	for i, line := range o.immediate {
		o.immediate[i].at = min(line.at, deadline)
	}
	time.AfterFunc(deadline-now, o.signal)
}

// shorten makes the delayed datagrams to a node due by the deadline.
func (list delayedDatagrams) shorten(to gossip.NodeID, now, deadline time.Duration) {
	for i := range list {
		d := &list[i]
		if d.to != to || d.dueAt <= deadline {
			continue
		}
		d.dueAt = deadline
		if isUnwritten := d.timer.Stop(); isUnwritten {
			d.timer.Reset(deadline - now)
		}
	}
}

// shorten makes the packets from a node due by the deadline. It processes no packet itself, not even one that is due
// now, because the core must not run while the peers change. The alarm processes them afterward.
func (p *processing) shorten(from gossip.NodeID, now, deadline time.Duration) {
	if len(p.waiting) == 0 {
		return
	}

	for i := range p.waiting {
		if a := &p.waiting[i]; a.link.peer == from {
			a.dueAt = min(a.dueAt, deadline)
			a.link.processedAt = min(a.link.processedAt, deadline)
		}
	}
	p.sort()
	p.alarm.Reset(p.waiting[0].dueAt - now)
}
