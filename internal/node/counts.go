package node

import (
	"math"
	"time"

	"gossip/internal/gossip"
	"gossip/internal/wire"
)

// countReceived counts a packet from a peer, before the core handles it.
func (d *driver) countReceived(p *gossip.Packet) {
	switch {
	case p.Kind.Payload():
		d.traffic.RelaysReceived++
		if _, isStored := d.core.Store().Find(p.Message.Key); isStored {
			d.counts.Duplicates++
		} else if !d.core.Subscribes(p.Message.Topic) && p.Message.Origin != d.core.ID() {
			d.traffic.OtherTopics++
		}
	case !p.Kind.OfMembership():
		d.traffic.ControlReceived++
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
