package node

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/uplink"
)

// processing holds received packets for the delay given by wire.Conditions.Processing. Node.mu guards it.
type processing struct {
	waiting []arrivedLine // ascending by due time; lines with equal times are in the order of arrival
	bytes   int           // the memory that the waiting lines use, in bytes
	alarm   *time.Timer   // calls finishProcessing when the first line is due
}

// arrivedLine is a packet that waits for its processing delay. It is kept as an unparsed line, because a parsed packet
// refers to the store.
type arrivedLine struct {
	dueAt   time.Duration
	link    *link
	line    []byte
	isRelay bool
}

// delaysProcessing is a quick test of whether packets from a link may have to wait. If the link's node is not in
// d.peers, it reports true, and leaves looking up the conditions to startProcessing.
func (d *driver) delaysProcessing(l *link) bool {
	p := d.peer(l.peer)
	return p == nil || p.Processing != "" || l.unprocessed > 0
}

// startProcessing holds a packet back until its delay is over and the earlier packets of its link are processed. It
// reports false if the packet need not wait, in which case the caller must pass it to the core.
func (d *driver) startProcessing(l *link, line []byte, packet gossip.Packet) bool {
	kind := packet.Kind
	remote := d.peerOrPlaceholder(l.peer)
	hasOwnDelay := remote.Processing != "" && !d.draining && uplink.IsProcessed(kind)
	if !hasOwnDelay && l.unprocessed == 0 {
		return false
	}

	dueAt := max(d.clock.now, l.processedAt) // not before the earlier packets of the link
	if hasOwnDelay {
		delay := d.drawProcessing(remote)
		dueAt = max(dueAt, d.clock.now+delay)
	}

	// Some protocols act on a message as soon as it arrives, before its delay is over.
	if d.core.Previews(kind) && d.core.Check(l.peer, packet) == nil {
		d.packet = packet
		d.step(gossip.Event{Kind: gossip.Preview, Peer: l.peer, Packet: &d.packet})
		d.packet = gossip.Packet{}
	}

	d.processing.insert(arrivedLine{dueAt: dueAt, link: l, line: bytes.Clone(line), isRelay: kind.Payload()})
	l.unprocessed++
	l.processedAt = dueAt
	d.finishProcessing() // also sets the alarm for the first waiting packet
	return true
}

// drawProcessing draws the processing delay of a packet from a peer.
func (d *driver) drawProcessing(p *peer) time.Duration {
	random := d.streams.generator(forProcessing, p.id).Uint64()
	return time.Duration(p.processing.Draw(random))
}

// insert adds a line behind all waiting lines that are due at the same time or earlier.
func (p *processing) insert(a arrivedLine) {
	// The comparison never reports a match, so the search finds the first line that is due later.
	at, _ := slices.BinarySearchFunc(p.waiting, a.dueAt, func(other arrivedLine, dueAt time.Duration) int {
		if other.dueAt <= dueAt {
			return -1
		}
		return 1
	})
	p.waiting = slices.Insert(p.waiting, at, a)
	p.bytes += len(a.line) + arrivedLineBytes
}

// arrivedLineBytes is the memory that an arrivedLine uses in addition to its line.
const arrivedLineBytes = 64

// finishProcessing passes the packets that are due by now to the core.
func (d *driver) finishProcessing() { d.processUntil(d.clock.now) }

// processAll ends all delays. A stopping node must process the waiting messages in order to hand them on.
func (d *driver) processAll() { d.processUntil(math.MaxInt64) }

// processRestOf ends the delays on a link that the peer closes on purpose, so that the waiting packets are not dropped
// with the link. If only relays are waiting, they keep their delays, because relays are processed even after their link
// has ended.
func (d *driver) processRestOf(l *link) {
	p := &d.processing
	if !slices.ContainsFunc(p.waiting, func(a arrivedLine) bool { return a.link == l && !a.isRelay }) {
		return
	}

	for i := range p.waiting {
		if p.waiting[i].link == l {
			p.waiting[i].dueAt = 0 // due at once
		}
	}
	p.sort()
	d.finishProcessing()
}

// sort restores the order of the waiting packets after their times have changed.
func (p *processing) sort() {
	slices.SortStableFunc(p.waiting, func(a, b arrivedLine) int { return cmp.Compare(a.dueAt, b.dueAt) })
}

// processUntil passes the packets that are due by end to the core. While the waiting packets use too much memory, it
// passes later packets too.
func (d *driver) processUntil(end time.Duration) {
	p := &d.processing
	maxBytes := 4 * d.cfg.OutboxLimit
	for len(p.waiting) > 0 && (p.waiting[0].dueAt <= end || p.bytes > maxBytes) {
		a := p.waiting[0]
		p.waiting[0] = arrivedLine{}
		p.waiting = p.waiting[1:]
		p.bytes -= len(a.line) + arrivedLineBytes
		a.link.unprocessed--
		d.process(a)
	}

	if len(p.waiting) > 0 {
		p.alarm.Reset(p.waiting[0].dueAt - d.clock.now)
	}
}

// process passes a packet to the core. If the link has ended meanwhile, only a relay is passed on, because its message
// has arrived all the same. Any other packet belongs to the exchange on that link, and is dropped.
func (d *driver) process(a arrivedLine) {
	if a.link.isForgotten && !a.isRelay {
		return
	}

	packet, err := d.parser.Line(a.line)
	if err == nil {
		err = d.receivePacket(a.link.peer, packet)
	}
	if err != nil && !a.link.isForgotten {
		d.refuseLine(a.link, err)
	}
}
