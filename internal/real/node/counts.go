package node

import (
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// countReceived counts a packet from a peer, before the core handles it.
func (d *driver) countReceived(p *gossip.Packet) {
	switch {
	case p.Kind.Payload():
		d.traffic.RelaysReceived++
		d.countNeedless(p.Message, 1)
	case !p.Kind.OfMembership():
		d.traffic.ControlReceived++
	}
}

// countNeedless counts a copy of a stored message or of another topic. With -1 it takes that back, for a
// rejected copy.
func (d *driver) countNeedless(m *gossip.Message, copies int64) {
	if _, isStored := d.core.Store().Find(m.Key); isStored {
		d.counts.Duplicates += copies
	} else if !d.core.Subscribes(m.Topic) && m.Origin != d.core.ID() {
		d.traffic.OtherTopics += copies
	}
}

// countDelay counts a message from a peer by its age at the first arrival.
func (d *driver) countDelay(delay time.Duration) {
	i := 0
	for i < len(wire.DelayBounds) && delay > wire.DelayBounds[i] {
		i++
	}
	d.traffic.Delays[i]++
	// A million messages that are three hours old would overflow the sum.
	d.traffic.DelaySum += min(delay, math.MaxInt64-d.traffic.DelaySum)
	d.counts.DelaySeconds += delay.Seconds()
}
