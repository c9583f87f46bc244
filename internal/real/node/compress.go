package node

import (
	"bytes"
	"errors"
	"math"
	"sync"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// With Config.Compress, packets are collected in batches before they enter the outbox. A batch accepts packets until
// the link's writer takes it, so it holds the packets that the node sent together, and any packets that were added
// while the writer was busy. The writer compresses one batch at a time, without holding Node.mu. After the compression,
// the batch's bytes are counted, and its upload and its latency begin. Urgent packets have their own batches, in
// outbox.priority.

// batch is a sequence of consecutive packets for one link. Node.mu guards it. Once a batch is complete, only its
// delay changes.
type batch struct {
	lines    []byte // the encoded packets
	arriving []byte // the lines that the peer gets after loss and duplication; set only if isAltered
	control  int    // the number of bytes in lines that belong to control packets
	relays   int    // the number of packets that carry a message
	number   uint64 // the sequence number among the batches of the link

	priority  gossip.Priority // the priority of each packet in the batch
	isAltered bool            // the link loses or duplicates some of the lines

	// isMembership is true if the batch is a single packet of the membership. Such a packet is batched only to keep
	// its place in the order, and is not compressed.
	isMembership bool
	delay        time.Duration // the delay that TCP adds to a packet of the membership; see drawFate
	isComplete   bool          // the batch accepts no more packets

	traffic *wire.Traffic // the counters to which countSent adds the batch's bytes
}

// add appends the line of a packet. copies is the number of times that the packet arrives.
func (b *batch) add(line []byte, kind *gossip.PacketKind, copies int) {
	if copies != 1 && !b.isAltered {
		// The earlier lines of the batch all arrive exactly once.
		b.isAltered = true
		b.arriving = bytes.Clone(b.lines)
	}
	if b.isAltered {
		for range copies {
			b.arriving = append(b.arriving, line...)
		}
	}

	b.lines = append(b.lines, line...)
	if kind.Payload() {
		b.relays++
	} else {
		b.control += len(line)
	}
}

// plain returns the lines that the peer is to get.
func (b *batch) plain() []byte {
	if b.isAltered {
		return b.arriving
	}
	return b.lines
}

// countSent counts the batch as sent. size is the number of bytes that its lines take on the link.
func (b *batch) countSent(size int) {
	if b.isMembership {
		return // sendOfMembership has counted it
	}
	b.traffic.BytesSent += int64(size)
	b.traffic.ControlBytesSent += int64(wire.PartOfFrame(size, b.control, len(b.lines)))
	b.traffic.BytesSaved += int64(len(b.lines) - size)
}

// joinsBatch reports whether a packet must go into a batch instead of directly into the link's outbox.
func (d *driver) joinsBatch(l *link, kind *gossip.PacketKind) bool {
	if !d.cfg.Compress {
		return false
	}
	if l.out.hasBatches() {
		return true // the packet must not overtake the waiting batches
	}
	mayCompress := l.compresses || l.conn == nil // whether the peer accepts frames is unknown until the link is open
	return mayCompress && !kind.OfMembership()
}

// addToBatch adds the packet encoded in d.line to the last batch of a peer, or to a new batch. It reports false if the
// outbox is closed or full.
func (d *driver) addToBatch(p *peer, packet *gossip.Packet, priority gossip.Priority, limit int) bool {
	o := p.link.out.ofClass(priority == gossip.Urgent)
	// An Immediate packet overtakes the bytes that fill the outbox, so only the batches count toward its limit.
	mayOvertake := priority == gossip.Immediate && o.batched < limit
	if o.closed || (o.lacksRoom(len(d.line), limit) && !mayOvertake) {
		return false
	}

	var b *batch
	if len(o.batches) > 0 {
		b = o.batches[len(o.batches)-1]
	}
	isMembership := packet.Kind.OfMembership()
	fitsLast := b != nil && !b.isComplete && b.priority == priority && wire.FitsBatch(len(b.lines), len(d.line))
	if isMembership || !fitsLast {
		turns := &p.link.out.batchTurns
		turns.added++
		b = &batch{
			number:       turns.added,
			priority:     priority,
			isMembership: isMembership,
			isComplete:   isMembership || priority == gossip.AfterUrgent,
			traffic:      &d.traffic,
		}
		o.batches = append(o.batches, b)
	}

	copies, delay := d.drawFate(p, packet)
	b.add(d.line, packet.Kind, copies)
	b.delay = delay
	o.batched += len(d.line)
	o.signal()
	return true
}

// hasBatches reports whether a batch of either class waits.
func (o *outbox) hasBatches() bool { return len(o.batches)+len(o.priority.batches) > 0 }

// takeBatch removes the oldest batch.
func (o *outbox) takeBatch() *batch {
	b := o.batches[0]
	o.batches[0] = nil
	o.batches = o.batches[1:]
	o.batched -= len(b.lines)
	return b
}

// releaseBatches hands all batches to the writer uncompressed.
func (o *outbox) releaseBatches() {
	for len(o.batches) > 0 {
		b := o.takeBatch()
		b.countSent(len(b.lines))
		o.filling = append(o.filling, b.plain()...)
	}
}

// sendBatch compresses the next batch of a link, if there is one, and transmits it. The link's writer calls it.
func (n *Node) sendBatch(l *link) {
	n.mu.Lock()
	b := l.out.nextBatch()
	if b != nil {
		b.isComplete = true
	}
	n.mu.Unlock()
	if b == nil {
		return
	}

	sent := transmission{lines: b.plain(), size: len(b.lines), relays: b.relays, priority: b.priority}
	if l.compresses && !b.isMembership {
		sent.lines, sent.size = n.compressBatch(b)
	}

	n.do(func(d *driver) {
		out := l.out.ofClass(b.priority == gossip.Urgent)
		if len(out.batches) == 0 || out.batches[0] != b {
			return // releaseBatches has meanwhile passed the batch on uncompressed
		}

		out.takeBatch()
		out.signal() // wakes the writer for the next batch
		if p := d.peer(l.peer); p != nil && p.link == l {
			b.countSent(sent.size)
			sent.delay = b.delay
			d.transmit(p, sent, math.MaxInt) // addToBatch has checked the limit
		}
	})
}

// compressBatch returns the bytes that the peer gets for a complete batch, and the number of bytes that the sender
// uploads. The two differ if the link loses or duplicates some lines.
func (n *Node) compressBatch(b *batch) (arriving []byte, uploadSize int) {
	compressed := n.compressor.shorten(b.lines)
	switch {
	case !b.isAltered:
		return compressed, len(compressed)
	case len(b.arriving) > len(b.lines): // with duplicates, the lines may exceed the size limit of a frame
		return b.arriving, len(compressed)
	default:
		return n.compressor.shorten(b.arriving), len(compressed)
	}
}

// compressor is shared by the writers of all links.
type compressor struct {
	mu sync.Mutex
	wire.Compressor
}

// shorten is like wire.Compressor.Shorten, but its result stays valid after the next call.
func (c *compressor) shorten(lines []byte) []byte {
	if len(lines) < wire.MinBatch {
		return lines
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return bytes.Clone(c.Shorten(lines))
}

// compression returns the value of the "compress" field in this node's /OPEN.
func (c Config) compression() string {
	if c.Compress {
		return wire.Deflate
	}
	return ""
}

// agreesOn reports whether a link carries compressed frames, given the "compress" field that the other end sent.
func (c Config) agreesOn(compression string) bool { return c.Compress && compression == wire.Deflate }

var errNoFrames = errors.New(wire.VerbDeflate + " is not allowed on this link: both ends must agree on " +
	"compression in " + wire.VerbOpen)

// receiveFrame handles the lines in a frame as if they had arrived one by one. It unpacks them without the lock.
func (n *Node) receiveFrame(l *link, frame []byte) {
	var lines []byte
	var err error
	if l.compresses {
		lines, err = wire.Unpack(frame, n.cfg.lineLimit())
	} else {
		err = errNoFrames
	}

	n.do(func(d *driver) {
		if err != nil && !l.isForgotten {
			d.refuseLine(l, err)
		}

		d.beginFeedback(l.peer)
		for line := range bytes.Lines(lines) {
			d.receive(l, line[:len(line)-1]) // without the newline
		}
		d.endFeedback()
	})
}
