package node

import (
	"bytes"
	"cmp"
	"fmt"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	linkmodel "gossip/internal/model/link"
)

// carry puts the packet encoded in d.line into the outbox of a peer, and applies the conditions of the link. It
// reports false if the outbox is full. A lost packet counts as sent, because a sender would not notice the loss.
func (d *driver) carry(p *peer, packet *gossip.Packet, priority gossip.Priority, limit int) bool {
	kind := packet.Kind
	if d.joinsBatch(p.link, kind) {
		return d.addToBatch(p, packet, priority, limit)
	}

	out := p.link.out
	needsModel := p.hasConditions() || out.holdsAny(d.clock.now) // an earlier latency may still delay packets
	if !needsModel {
		p.link.sentAt = d.clock.now
		return out.ofClass(priority == gossip.Urgent).append(d.line, limit)
	}

	copies, delay := d.drawFate(p, packet)
	sent := transmission{size: len(d.line), priority: priority, delay: delay}
	if copies == 1 {
		sent.lines = d.line
	} else {
		sent.lines = bytes.Repeat(d.line, copies)
	}
	if kind.Payload() {
		sent.relays = 1
	}
	return d.transmit(p, sent, limit)
}

// transmission is a packet or a batch on its way to an outbox.
type transmission struct {
	lines    []byte // the bytes that arrive; empty if everything is lost
	size     int    // the number of bytes to upload, including lost packets
	relays   int    // the number of packets that carry a message
	priority gossip.Priority
	delay    time.Duration // the delay that TCP adds; see drawFate
}

func (t *transmission) isLost() bool { return len(t.lines) == 0 }

// transmit applies the upload limit and the latency to a transmission. It reports false if the outbox is full.
func (d *driver) transmit(p *peer, sent transmission, limit int) bool {
	if d.limitsUpload(p) {
		return d.transmitThroughUplink(p, sent, limit)
	}

	now := d.clock.now
	p.link.sentAt = now + d.drawLatency(p) + sent.delay
	if sent.isLost() {
		return true
	}

	isUrgent := sent.priority == gossip.Urgent
	arrivesAt := p.link.out.arrival(isUrgent, p.link.sentAt)
	return p.link.out.ofClass(isUrgent).hold(sent.lines, limit, now, arrivesAt-now)
}

// transmitThroughUplink implements transmit for a limited upload rate. The latency is drawn later, in popUploads.
func (d *driver) transmitThroughUplink(p *peer, sent transmission, limit int) bool {
	p.link.sentAt = max(p.link.sentAt, d.clock.now)
	packet := upload{
		to:       p.id,
		link:     p.link,
		part:     noPart,
		relays:   sent.relays,
		priority: sent.priority,
		delay:    sent.delay,
	}

	switch {
	case sent.isLost(): // it uses upload time, but there is nothing to hold
	case sent.priority == gossip.Immediate: // it must not wait behind the held bytes of the outbox
		packet.line = bytes.Clone(sent.lines)
	default:
		out := p.link.out.ofClass(sent.priority == gossip.Urgent)
		part, fits := out.holdForUpload(sent.lines, limit)
		if !fits {
			return false
		}
		packet.part = part
	}

	flow := p.link.flow(&d.uplink)
	d.addUpload(flow, p.Upload, sent.size, packet)
	return true
}

// hasConditions reports whether the link to the peer loses, duplicates or delays packets.
func (p *peer) hasConditions() bool {
	return p.Loss > 0 || p.ReturnLoss > 0 || p.Latency != "" || p.Upload > 0 ||
		p.RecentConditions != wire.RecentConditions{}
}

// drawFate draws how many times a packet on a link arrives, and how long TCP delays it. There are three cases:
//
//   - A packet of the protocol is lost at the loss rate of the link. A stopping node loses it only in a cut, because it
//     would not notice that a message of its handover is missing.
//   - A packet that the membership meant as a datagram is lost as often as a real datagram.
//   - Any other packet of the membership is modeled as TCP, whose retransmissions turn losses into a delay.
func (d *driver) drawFate(p *peer, packet *gossip.Packet) (copies int, delay time.Duration) {
	switch {
	case !packet.Kind.OfMembership() && d.draining && p.Loss < 1:
		return 1, 0
	case !packet.Kind.OfMembership():
		return d.drawCopies(p, p.Loss), 0
	case packet.Datagram():
		return d.drawCopies(p, p.lossOfDatagrams()), 0
	}

	tcp := linkmodel.TCP{
		Loss:       p.Loss,
		ReturnLoss: p.ReturnLoss,
		RoundTrip:  d.drawOneWay(p) + d.drawOneWay(p),
		Dials:      packet.Control.Members.Stream == gossip.NewStream,
		Timeout:    d.cfg.Protocol.TCPTimeout(packet.Kind),
	}
	delay, arrives := tcp.Delay(func(loss float64) bool { return d.happens(p, loss) })
	if !arrives {
		return 0, 0
	}
	if d.draining {
		delay = 0 // a stopping node sends without delay
	}
	const noLoss = 0 // tcp.Delay has accounted for the loss, so only duplication is left to draw
	return d.drawCopies(p, noLoss), delay
}

func (p *peer) lossOfDatagrams() float64 { return linkmodel.Either(p.Loss, p.DatagramLoss) }

// drawCopies draws how many times a packet arrives: 0 if it is lost, and 2 if it is duplicated.
func (d *driver) drawCopies(p *peer, loss float64) int {
	switch {
	case d.happens(p, loss):
		return 0
	case d.happens(p, p.Duplicate):
		return 2
	}
	return 1
}

// happens draws whether a loss or a duplication happens on the link to a peer.
func (d *driver) happens(p *peer, probability float64) bool {
	return probability > 0 && d.streams.generator(forLoss, p.id).Float64() < probability
}

// checkConditions fails if a condition is malformed or out of range. The negated comparisons also refuse NaN.
func checkConditions(c wire.Conditions) error {
	for _, loss := range []float64{c.Loss, c.DatagramLoss, c.ReturnLoss} {
		if !(loss >= 0 && loss <= 1) {
			return fmt.Errorf("the loss %g is not between 0 and 1", loss)
		}
	}

	if c.Lag < 0 || c.Lag > linkmodel.MaxLag {
		return fmt.Errorf("the lag %v is not between 0s and %v", c.Lag, linkmodel.MaxLag)
	}
	if !(c.Duplicate >= 0 && c.Duplicate <= 1) {
		return fmt.Errorf("the duplication %g is not between 0 and 1", c.Duplicate)
	}
	if _, err := linkmodel.ParseLatency(cmp.Or(c.Latency, "0s")); err != nil {
		return fmt.Errorf("invalid latency: %w", err)
	}
	if _, err := linkmodel.ParseLatency(cmp.Or(c.Processing, "0s")); err != nil {
		return fmt.Errorf("invalid processing delay: %w", err)
	}
	return nil
}

// drawLatency draws the latency of a packet to a peer. A stopping node sends without latency.
func (d *driver) drawLatency(p *peer) time.Duration {
	if d.draining {
		return 0
	}
	return d.drawOneWay(p) + p.Lag
}

func (d *driver) drawOneWay(p *peer) time.Duration {
	if p.Latency == "" {
		return 0
	}
	random := d.streams.generator(forLatency, p.id).Uint64()
	return time.Duration(p.latency.Draw(random))
}

// peerOrPlaceholder returns the peer with an ID. If there is no such peer, it returns a placeholder that holds only
// the ID and the conditions of the link.
func (d *driver) peerOrPlaceholder(id gossip.NodeID) *peer {
	if p := d.peer(id); p != nil {
		return p
	}
	remote := &peer{id: id}
	if d.overlay != nil {
		remote.set(wire.Peer{Conditions: d.overlay.conditions[id]})
	}
	return remote
}
