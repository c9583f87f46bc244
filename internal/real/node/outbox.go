package node

import (
	"math"
	"slices"
	"time"
)

// outbox holds the bytes that wait for a link. It has two buffers: one is filled while the writer sends the other, and
// then they are swapped. Node.mu guards the outbox.
//
// There are two classes of lines, ordinary and urgent. A link's outbox holds the ordinary lines, and has a second
// outbox for the urgent lines.
type outbox struct {
	wake    chan struct{} // signals the writer that there are bytes to send, or that the outbox is closed; capacity 1
	filling []byte
	sending []byte
	sent    int   // the number of bytes of sending that have been written
	written int64 // the total number of bytes written so far
	closed  bool  // the outbox accepts no more bytes

	neededAt time.Duration // when a buffer larger than smallBuffer was last at least a quarter full

	// held has the bytes that are delayed, either by a latency or by the uplink, which limits the node's upload rate.
	// They count toward the size limit of the outbox, but not toward its backlog.
	held []byte
	// parts divides held into its packets or batches. A part leaves when it is due and all earlier parts have left.
	parts     []heldPart
	firstPart int64 // the sequence number of parts[0] among all parts that were ever held
	uploading int   // the number of bytes of held that wait for the uplink

	// immediate has the lines of Immediate packets that a latency delays. They do not wait for the parts of held.
	immediate []immediateLine

	// priority is the second outbox, for urgent lines; see priority.go. It shares the channel wake with this outbox,
	// and its own field priority is nil.
	priority    *outbox
	turns       turns
	lastArrival time.Duration // the latest time until which a packet is held

	batches    []*batch // the batches that wait for the writer to compress them; see compress.go
	batched    int      // the total size of the lines in batches, in bytes
	batchTurns batchTurns
}

type immediateLine struct {
	at   time.Duration // when the line may be written
	line []byte
}

type heldPart struct {
	at   time.Duration // when the part may be written; awaitsUpload while it is in the uplink
	size int           // in bytes
}

const (
	// maxWrite bounds the size of one write, so that even a write to a slow peer completes within Config.StallTime.
	maxWrite = 256 << 10
	// smallBuffer is the capacity up to which a buffer is always kept, because freeing it is not worthwhile.
	smallBuffer = 256 << 10
	// shrinkDelay is how long a larger buffer is kept while it is not needed. A periodic protocol fills the buffer
	// again in one of its next cycles.
	shrinkDelay = 2 * time.Second
	// maxImmediateBacklog is the backlog, in bytes, at which the lines of Immediate packets are dropped. They would
	// arrive too late to be of use.
	maxImmediateBacklog = 4 << 20
)

func newOutbox() *outbox {
	wake := make(chan struct{}, 1)
	return &outbox{wake: wake, priority: &outbox{wake: wake}}
}

// append adds bytes. It reports false if the outbox is closed, or more than limit bytes would wait. An empty
// outbox accepts any size, so that every line can be sent.
func (o *outbox) append(b []byte, limit int) bool { return o.hold(b, limit, 0, 0) }

// hold is like append, but the writer gets the bytes only after a delay, and after all bytes that are already held.
func (o *outbox) hold(b []byte, limit int, now, delay time.Duration) bool {
	if o.closed || o.lacksRoom(len(b), limit) {
		return false
	}
	if delay > 0 || len(o.parts) > 0 {
		o.held = append(o.held, b...)
		o.parts = append(o.parts, heldPart{at: now + delay, size: len(b)})
		time.AfterFunc(delay, o.signal) // the writer calls release
		return true
	}

	// Nothing is held, so overtake simply appends the bytes. It needs no limit, because lacksRoom has checked that.
	return o.overtake(b, math.MaxInt)
}

// holdForUpload holds bytes until uploaded is called with the returned part number. Like hold, it reports false if
// the outbox is closed or full.
func (o *outbox) holdForUpload(b []byte, limit int) (part int64, fits bool) {
	if o.closed || o.lacksRoom(len(b), limit) {
		return 0, false
	}

	part = o.firstPart + int64(len(o.parts))
	o.held = append(o.held, b...)
	o.parts = append(o.parts, heldPart{at: awaitsUpload, size: len(b)})
	o.uploading += len(b)
	return part, true
}

// awaitsUpload is the due time of a part that is still in the uplink.
const awaitsUpload = math.MaxInt64

// uploaded sets the due time of a part that has left the uplink. It ignores a part that was already released or lost.
func (o *outbox) uploaded(part int64, now, at time.Duration) {
	if part < o.firstPart {
		return
	}
	p := &o.parts[part-o.firstPart]
	p.at = at
	o.uploading -= p.size
	time.AfterFunc(at-now, o.signal)
}

// holdImmediate holds the line of an Immediate packet, which has left the uplink, until the time at. If the peer
// reads too slowly, the line is dropped.
func (o *outbox) holdImmediate(line []byte, now, at time.Duration) {
	if !o.closed && len(o.immediate) < maxUnheld && o.backlog() < maxImmediateBacklog {
		o.immediate = append(o.immediate, immediateLine{at, line})
		time.AfterFunc(at-now, o.signal)
	}
}

// overtake adds bytes ahead of the held bytes. It reports false if the outbox is closed, or if more than
// limit bytes wait already.
func (o *outbox) overtake(b []byte, limit int) bool {
	if o.closed || o.backlog() > limit {
		return false
	}

	if len(b) > cap(o.filling)-len(o.filling) { // double the buffer; append would grow a large one in small steps
		o.filling = slices.Grow(o.filling, len(o.filling)+len(b))
	}
	// If filling has bytes, the writer has been signaled already, and keeps writing until all bytes are sent.
	if len(o.filling) == 0 {
		o.signal()
	}
	o.filling = append(o.filling, b...)
	return true
}

// lacksRoom reports whether adding size bytes would exceed the limit. An empty outbox always has room.
func (o *outbox) lacksRoom(size, limit int) bool {
	waiting := o.backlog() + len(o.held)
	return waiting > 0 && waiting > limit-size
}

// release hands the held bytes that are due to the writer.
func (o *outbox) release(now time.Duration) {
	o.releaseParts(now)
	o.priority.releaseParts(now)
	for len(o.immediate) > 0 && o.immediate[0].at <= now {
		o.filling = append(o.filling, o.immediate[0].line...)
		o.immediate = o.immediate[1:]
	}
}

func (o *outbox) releaseParts(now time.Duration) {
	size := 0
	for len(o.parts) > 0 && o.parts[0].at <= now {
		size += o.parts[0].size
		o.parts = o.parts[1:]
		o.firstPart++
	}
	if size == 0 {
		return
	}

	o.filling = append(o.filling, o.held[:size]...)
	o.held = o.held[size:]
	if len(o.held) == 0 { // free the memory
		o.held = nil
		o.parts = nil
		o.uploading = 0
	}
}

// loseHeld drops the held bytes of both classes, as a broken link loses the packets that are in transit.
func (o *outbox) loseHeld() {
	for _, class := range [...]*outbox{o, o.priority} {
		class.firstPart += int64(len(class.parts))
		class.held = nil
		class.parts = nil
		class.uploading = 0
		class.immediate = nil
		class.lastArrival = 0
	}
}

// releaseAll ends all delays.
func (o *outbox) releaseAll() {
	o.release(math.MaxInt64)
	o.releaseBatches()
	o.priority.releaseBatches()
	o.lastArrival = 0
	o.priority.lastArrival = 0
	o.signal()
}

// backlog returns how many bytes wait or are being written.
func (o *outbox) backlog() int { return len(o.filling) + len(o.sending) - o.sent + o.batched }

func (o *outbox) signal() {
	select {
	case o.wake <- struct{}{}:
	default:
	}
}

// next records how much of the last chunk was written, and returns the next chunk, which is empty if nothing waits.
// The writer may read the chunk without the lock until its following call of next.
func (o *outbox) next(written int) []byte {
	o.sent += written
	o.written += int64(written)
	if o.sent == len(o.sending) {
		o.sending, o.filling = o.filling, o.sending[:0]
		o.sent = 0
	}
	rest := o.sending[o.sent:]
	return rest[:min(len(rest), maxWrite)]
}

// shrink frees a large buffer once it has been less than a quarter full for shrinkDelay.
func (o *outbox) shrink(now time.Duration) {
	for _, class := range [...]*outbox{o, o.priority} {
		capacity := cap(class.filling)
		if capacity <= smallBuffer {
			continue
		}

		used := max(len(class.filling), len(class.sending))
		if capacity <= 4*used {
			class.neededAt = now
		} else if now-class.neededAt > shrinkDelay {
			class.filling = append([]byte(nil), class.filling...) // moves the bytes to a buffer that just fits
		}
	}
}

// close makes the outbox refuse new bytes. The writer ends when it has sent the waiting bytes.
func (o *outbox) close() {
	o.closed = true
	o.priority.closed = true
	o.releaseAll()
}

// discard closes the outbox and drops the waiting bytes.
func (o *outbox) discard() {
	o.close()
	for _, class := range [...]*outbox{o, o.priority} {
		class.filling = nil
		class.sending = nil
		class.sent = 0
	}
}
