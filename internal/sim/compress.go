package sim

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"slices"

	"gossip/internal/core/decimal"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// batches compresses what a node sends to one peer at once: in one step or, if packets linger, at one instant.
// That changes only the bytes, and the times that depend on them. Each packet of a frame still has its own
// latency and chance of loss, as without compression.
type batches struct {
	sim        *simulation
	on         bool
	ctxErr     func() error    // of the run; one flush can take many seconds
	at         int64           // when the packets were sent
	packets    []batchedPacket // in the order of sending
	isAwaited  bool            // the queue has an event of fromBatches
	compressor *wire.Compressor
	savings    map[string]int // bytes that compression saves, by the key of a long batch

	last       gossip.Packet // the last short one that was alone in its batch
	lastSaving int

	// These buffers are reused for each batch.
	byLink     []*batchedPacket
	lines, key []byte
}

type batchedPacket struct {
	from, to uint32
	packet   gossip.Packet
	size     int  // its bytes for the upload and the bandwidth; the first packet of a frame has all of them
	isHeld   bool // its time depends on that size, so it has not been transmitted yet
}

// class is 1 for urgent packets and 0 for the others. A packet does not end a batch of the other class.
func (p *batchedPacket) class() int {
	if p.packet.Priority() == gossip.Urgent {
		return 1
	}
	return 0
}

func (b *batches) prepare(ctx context.Context, s *simulation) {
	*b = batches{sim: s, on: s.cfg.Compress, compressor: b.compressor, ctxErr: ctx.Err}
	if b.on {
		b.compressor, b.savings = cmp.Or(b.compressor, new(wire.Compressor)), make(map[string]int)
	}
}

// add adds a packet that the tally has counted with its plain size. It reports whether flush transmits it.
func (b *batches) add(from, to uint32, p *gossip.Packet, size int) (isHeld bool) {
	s := b.sim
	if b.at != s.now {
		b.flush()
	}
	isHeld = s.links.Bandwidth > 0 || s.links.Uploads.Of(int(from)) > 0
	b.at, b.packets = s.now, append(b.packets, batchedPacket{from, to, *p, size, isHeld})
	if isHeld && s.links.lingers && !b.isAwaited {
		b.isAwaited = true
		s.queue.push(event{at: s.now, from: fromBatches}) // it follows the other events of this instant
	}
	return isHeld
}

// flush compresses the batches, and transmits the packets that waited for that.
func (b *batches) flush() {
	if len(b.packets) == 0 {
		return
	}
	b.byLink = b.byLink[:0]
	for i := range b.packets {
		b.byLink = append(b.byLink, &b.packets[i])
	}
	slices.SortStableFunc(b.byLink, func(p, q *batchedPacket) int {
		return cmp.Or(cmp.Compare(p.from, q.from), cmp.Compare(p.to, q.to), cmp.Compare(p.class(), q.class()))
	})
	for rest := b.byLink; len(rest) > 0 && b.ctxErr() == nil; {
		count, size := firstBatch(rest)
		b.compress(rest[:count], size)
		rest = rest[count:]
	}
	b.sim.packets.startStep()
	for i := range b.packets {
		if p := &b.packets[i]; p.isHeld {
			b.sim.transmit(p.from, p.to, &p.packet, p.size)
		}
	}
	b.packets = b.packets[:0]
}

// firstBatch returns how many of the first packets form a batch, and their plain size.
func firstBatch(packets []*batchedPacket) (count, size int) {
	first := packets[0]
	for count, size = 1, first.size; count < len(packets); count++ {
		p := packets[count]
		if p.from != first.from || p.to != first.to || !mayShareFrame(&first.packet, &p.packet) ||
			!wire.FitsBatch(size, p.size) {
			break
		}
		size += p.size
	}
	return count, size
}

func mayShareFrame(p, q *gossip.Packet) bool {
	return !p.Kind.OfMembership() && !q.Kind.OfMembership() &&
		p.Priority() == q.Priority() && p.Priority() != gossip.AfterUrgent
}

// compress corrects the tally and the sizes of a batch if its frame is shorter.
func (b *batches) compress(batch []*batchedPacket, plain int) {
	first := batch[0]
	if plain < wire.MinBatch || first.packet.Kind.OfMembership() {
		return
	}
	saved := min(b.saving(batch), plain-minFrame)
	if saved == 0 {
		return
	}
	frame, control, uncounted := plain-saved, 0, 0
	for _, p := range batch {
		if !p.packet.Kind.Payload() {
			control += p.size
		} else if b.sim.tally.isOfWarmup(&p.packet) {
			uncounted += p.size
		}
		p.size = 0
	}
	first.size = frame
	if !b.sim.audience.isAmong(first.from) {
		return
	}
	t, savedOfControl := &b.sim.tally, control-wire.PartOfFrame(frame, control, plain)
	savedOfWarmup := uncounted - wire.PartOfFrame(frame, uncounted, plain)
	saved = max(saved-savedOfWarmup, savedOfControl) // both parts are rounded
	t.control.bytes -= int64(savedOfControl)
	t.payload.bytes -= int64(saved - savedOfControl)
	if b.sim.links.CrossesZones(int(first.from), int(first.to)) {
		t.between.bytes -= int64(saved)
	}
}

// maxSavings bounds the memory of batches.savings.
const maxSavings = 1 << 14

// saving returns by how many bytes the frame of a batch is shorter than its lines. To compress a long text
// again at each hop would take most of the time of a run. So a batch that differs from an earlier one only in its
// paths saves the same, which is off by a few bytes for each message.
func (b *batches) saving(batch []*batchedPacket) int {
	if len(batch) == 1 && batch[0].packet == b.last {
		return b.lastSaving // a node sends most packets to several peers
	}
	if !b.setKey(batch) {
		saved := b.measure(batch)
		if len(batch) == 1 {
			b.last, b.lastSaving = batch[0].packet, saved
		}
		return saved
	}
	saved, isKnown := b.savings[string(b.key)]
	if !isKnown {
		if len(b.savings) == maxSavings {
			clear(b.savings)
		}
		saved = b.measure(batch)
		b.savings[string(b.key)] = saved
	}
	return saved
}

// minFrame is less than any frame takes. It limits a saving that is known from a batch with longer paths.
const minFrame = 16

// setKey sets the key of a batch. It reports false unless all its packets carry long texts.
func (b *batches) setKey(batch []*batchedPacket) bool {
	b.key = b.key[:0]
	for _, p := range batch {
		m := p.packet.Message
		if !p.packet.Kind.Payload() || len(m.Text) < minLongText {
			return false
		}
		b.key = binary.AppendVarint(b.key, m.Time)
		b.key = binary.AppendUvarint(b.key, uint64(m.Origin))
		b.key = binary.AppendUvarint(b.key, uint64(len(m.Text))) // a changed text has another length
	}
	return true
}

func (b *batches) measure(batch []*batchedPacket) (saved int) {
	b.lines = b.lines[:0]
	for _, p := range batch {
		b.lines = wire.AppendPacket(b.lines, p.packet)
	}
	return len(b.lines) - len(b.compressor.Shorten(roughenTimes(b.lines)))
}

// roughenTimes overwrites the virtual times in some lines with times that have as many digits, and look like
// those of real nodes. Virtual times are round numbers, which would compress far better.
func roughenTimes(lines []byte) []byte {
	const (
		prefix, digits = "17000", 19          // of the times in the first day after epochStart
		offset         = 98_364_527_193 * 1e6 // an arbitrary moment in 2026
		jitter         = 1_000_000            // ns
	)
	for rest := lines; ; {
		at := bytes.Index(rest, []byte(prefix))
		if at < 0 || len(rest)-at < digits {
			return lines
		}
		rest = rest[at:]
		if ns, size := decimal.Prefix(rest[:digits]); size == digits {
			decimal.Append(rest[:0], ns+offset+int64(gossip.Scramble(uint64(ns))%jitter))
		}
		rest = rest[len(prefix):]
	}
}
