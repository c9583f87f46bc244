package node

import (
	"bytes"
	"math/rand/v2"
	"time"

	"gossip/internal/gossip"
	"gossip/internal/wire"
)

// carry puts the packet in d.line into the outbox of a peer, or loses it, as the conditions say. It reports
// false if the outbox is full. What gets lost counts as sent: the sender does not notice.
func (d *driver) carry(p *peer, kind *gossip.PacketKind, limit int) bool {
	isLost := p.drawLoss()
	if !d.limitsUpload(p) {
		delay := d.drawLatency(p)
		p.link.sentAt = d.clock.now + delay
		return isLost || p.link.out.hold(d.line, limit, d.clock.now, delay)
	}
	p.link.sentAt = max(p.link.sentAt, d.clock.now)
	packet := upload{to: p.id, link: p.link, part: noPart, isRelay: kind.Payload()}
	switch {
	case kind.Urgent:
		if packet.isUrgent = true; !isLost {
			packet.line = bytes.Clone(d.line)
		}
	case !isLost:
		var fits bool
		if packet.part, fits = p.link.out.holdForUpload(d.line, limit); !fits {
			return false
		}
	}
	d.addUpload(p.link.flow(&d.uplink), p.Upload, len(d.line), packet)
	return true
}

func (p *peer) drawLoss() bool { return p.Loss > 0 && rand.Float64() < p.Loss }

// drawLatency draws how long a packet to a peer takes. A node that stops sends at once.
func (d *driver) drawLatency(p *peer) time.Duration {
	if p.Latency == "" || d.draining {
		return 0
	}
	return time.Duration(p.latency.Draw(rand.Uint64()))
}

// peerOrPlaceholder returns the peer with an ID. If there is none, it returns one that has only the conditions.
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
