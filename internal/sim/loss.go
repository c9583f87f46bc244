package sim

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
)

// stream is what TCP does to a packet of a membership.
type stream struct {
	delay int64 // the additional delay in ns; see link.TCP.Delay
	isOwn bool  // the packet does not share its connection with the other packets of the link
}

// loses draws whether the link loses the packet that setPacket has described.
func (l *links) loses(from, to uint32, p *gossip.Packet) bool {
	c := l.Conditions(int(from), int(to))
	switch {
	case c.Drops():
		return true
	case l.usesTCP(p):
		return !l.drawStream(from, to, p)
	case l.datagram || l.Datagrams: // this packet is a datagram, or all packets are
		return l.draw(link.Either(c.Loss, c.DatagramLoss))
	default:
		return l.draw(c.Loss)
	}
}

// usesTCP reports whether TCP is modeled for the packet. TCP sends a lost packet again, so a loss becomes a delay.
func (l *links) usesTCP(p *gossip.Packet) bool {
	return l.retransmits && !l.datagram && p.Kind.OfMembership()
}

// drawStream draws what TCP does to a packet, and stores it in l.stream. It reports whether the packet arrives.
func (l *links) drawStream(from, to uint32, p *gossip.Packet) bool {
	connection := p.Control.Members.Stream
	tcp := link.TCP{Loss: l.Conditions(int(from), int(to)).Loss, Dials: connection == gossip.NewStream}
	if tcp.Dials || tcp.Loss > 0 { // only a handshake or a retransmission depends on the way back
		back := l.Conditions(int(to), int(from))
		tcp.ReturnLoss = back.Loss
		if back.Drops() {
			tcp.ReturnLoss = 1
		}
		roundTrip := l.latency(from, to) + l.latency(to, from)
		tcp.RoundTrip = time.Duration(slowed(roundTrip, back))
	}
	tcp.Timeout = l.protocol.TCPTimeout(p.Kind)

	delay, arrives := tcp.Delay(l.draw)
	l.stream = stream{delay: int64(delay), isOwn: connection != gossip.SharedStream}
	return arrives
}
