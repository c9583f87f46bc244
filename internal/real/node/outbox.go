package node

import (
	"math"
	"slices"
	"time"
)

// outbox holds the bytes that wait for a link. One buffer is filled while the other is sent; then they change
// places. Node.mu guards it.
type outbox struct {
	wake    chan struct{} // capacity 1: there are bytes to send, or the outbox was closed
	filling []byte
	sending []byte
	sent    int   // bytes of sending that were written
	written int64 // bytes that were ever written
	closed  bool  // append refuses everything

	neededAt time.Duration // when a buffer above minSpare was last filled to a quarter

	held      []byte // by a latency or by the uplink; counts towards the limit, but not as backlog
	due       []due  // when each part of held may leave, if those before it have left
	firstPart int64  // the number of due[0] among all parts that were ever held
	uploading int    // bytes of held that wait for the uplink

	urgent []urgentLine // of Immediate packets; held by a latency, but not behind the parts of held

	// See priority.go.
	priority    *outbox // shares wake; nil in that outbox itself
	turns       turns
	lastArrival time.Duration // the latest time for which a packet is held

	batches    []*batch // wait for the writer to compress them, see compress.go
	batched    int      // bytes of their lines
	batchTurns batchTurns
}

type urgentLine struct {
	at   time.Duration
	line []byte
}

type due struct {
	at   time.Duration
	size int
}

const (
	// maxWrite bounds one write, so that a slow peer completes some within Config.StallTime.
	maxWrite = 256 << 10
	// minSpare is the size up to which it is not worth while to let a buffer go.
	minSpare = 256 << 10
	// spareTime is how long a larger one is kept. A periodic protocol fills it again in one of its next cycles.
	spareTime = 2 * time.Second
	// maxUrgentBacklog is the backlog from which urgent lines are dropped: they would come too late to be of use.
	maxUrgentBacklog = 4 << 20
)

func newOutbox() *outbox {
	wake := make(chan struct{}, 1)
	return &outbox{wake: wake, priority: &outbox{wake: wake}}
}

// append adds bytes. It reports false if the outbox is closed, or more than limit bytes would wait. An empty
// outbox accepts any size, so that every line can be sent.
func (o *outbox) append(b []byte, limit int) bool { return o.hold(b, limit, 0, 0) }

// hold is an append that takes effect only after a delay, and after all that is held already.
func (o *outbox) hold(b []byte, limit int, now, delay time.Duration) bool {
	if o.closed || o.lacksRoom(len(b), limit) {
		return false
	}
	if delay > 0 || len(o.due) > 0 {
		o.held, o.due = append(o.held, b...), append(o.due, due{now + delay, len(b)})
		time.AfterFunc(delay, o.signal) // the writer calls release
		return true
	}
	return o.overtake(b, math.MaxInt)
}

// holdForUpload holds bytes until uploaded is called with the number that it returns. Like hold, it reports
// false if the outbox is closed or full.
func (o *outbox) holdForUpload(b []byte, limit int) (part int64, fits bool) {
	if o.closed || o.lacksRoom(len(b), limit) {
		return 0, false
	}
	o.held, o.due = append(o.held, b...), append(o.due, due{awaitsUpload, len(b)})
	o.uploading += len(b)
	return o.firstPart + int64(len(o.due)) - 1, true
}

// awaitsUpload is the time of a part that is still in the uplink.
const awaitsUpload = math.MaxInt64

// uploaded sets when a part may leave, unless it has been released or lost meanwhile.
func (o *outbox) uploaded(part int64, now, at time.Duration) {
	if part < o.firstPart {
		return
	}
	d := &o.due[part-o.firstPart]
	d.at, o.uploading = at, o.uploading-d.size
	time.AfterFunc(at-now, o.signal)
}

// holdUrgent holds a line that has left the uplink until a time. If the peer reads too slowly, it is dropped.
func (o *outbox) holdUrgent(line []byte, now, at time.Duration) {
	if !o.closed && len(o.urgent) < maxUnheld && o.backlog() < maxUrgentBacklog {
		o.urgent = append(o.urgent, urgentLine{at, line})
		time.AfterFunc(at-now, o.signal)
	}
}

// overtake adds bytes ahead of those that are held. It reports false if the outbox is closed, or if more than
// limit bytes wait already.
func (o *outbox) overtake(b []byte, limit int) bool {
	if o.closed || o.backlog() > limit {
		return false
	}
	if len(b) > cap(o.filling)-len(o.filling) { // append alone would grow a large buffer in small steps
		o.filling = slices.Grow(o.filling, len(o.filling)+len(b))
	}
	if len(o.filling) == 0 { // otherwise the writer has had a signal, and does not rest before it has sent all
		o.signal()
	}
	o.filling = append(o.filling, b...)
	return true
}

func (o *outbox) lacksRoom(size, limit int) bool {
	waiting := o.backlog() + len(o.held)
	return waiting > 0 && waiting > limit-size
}

// release lets the writer have what was held until now.
func (o *outbox) release(now time.Duration) {
	o.releaseParts(now)
	o.priority.releaseParts(now)
	for len(o.urgent) > 0 && o.urgent[0].at <= now {
		o.filling, o.urgent = append(o.filling, o.urgent[0].line...), o.urgent[1:]
	}
}

func (o *outbox) releaseParts(now time.Duration) {
	size := 0
	for len(o.due) > 0 && o.due[0].at <= now {
		size += o.due[0].size
		o.due, o.firstPart = o.due[1:], o.firstPart+1
	}
	if size == 0 {
		return
	}
	o.filling = append(o.filling, o.held[:size]...)
	if o.held = o.held[size:]; len(o.held) == 0 {
		o.held, o.due, o.uploading = nil, nil, 0 // to free the memory
	}
}

// loseHeld drops what a latency holds: it is on its way when a link breaks.
func (o *outbox) loseHeld() {
	for _, o := range [...]*outbox{o, o.priority} {
		o.firstPart += int64(len(o.due))
		o.held, o.due, o.uploading, o.urgent, o.lastArrival = nil, nil, 0, nil, 0
	}
}

// releaseAll ends all delays.
func (o *outbox) releaseAll() {
	o.release(math.MaxInt64)
	o.releaseBatches()
	o.priority.releaseBatches()
	o.lastArrival, o.priority.lastArrival = 0, 0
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

// next records how much of the last chunk was written, and returns the next chunk, empty if nothing waits.
// The writer may read the chunk without the lock until it calls next again.
func (o *outbox) next(written int) []byte {
	o.sent += written
	o.written += int64(written)
	if o.sent == len(o.sending) {
		o.sending, o.filling, o.sent = o.filling, o.sending[:0], 0
	}
	rest := o.sending[o.sent:]
	return rest[:min(len(rest), maxWrite)]
}

// shrink lets a large buffer go if the backlog for which it was needed has been over for spareTime.
func (o *outbox) shrink(now time.Duration) {
	for _, o := range [...]*outbox{o, o.priority} {
		switch size := cap(o.filling); {
		case size <= minSpare:
		case size <= 4*max(len(o.filling), len(o.sending)):
			o.neededAt = now
		case now-o.neededAt > spareTime:
			o.filling = append([]byte(nil), o.filling...)
		}
	}
}

// close lets the writer end when it has sent what waits.
func (o *outbox) close() {
	o.closed, o.priority.closed = true, true
	o.releaseAll()
}

// discard closes the outbox and drops what waits.
func (o *outbox) discard() {
	o.close()
	o.filling, o.sending, o.sent = nil, nil, 0
	o.priority.filling, o.priority.sending, o.priority.sent = nil, nil, 0
}
