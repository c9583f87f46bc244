package node

import (
	"bytes"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/uplink"
)

// A link's outbox holds the ordinary lines. The lines that concern urgent messages wait in a second outbox, which is
// the field priority of the first. Each outbox has its own size limit, so an overflow of one class drops no lines of
// the other. The link's writer switches between the two outboxes only at the end of a line. Urgent lines go first, but
// ordinary lines get a share of the link, so that they do not starve. uplink.Share decides when it is their turn.

// turns records which of its two outboxes a link writes from.
type turns struct {
	isUrgent bool // the last chunk was from outbox.priority
	share    uplink.Share
}

// ofClass returns the outbox for a class of lines.
func (o *outbox) ofClass(isUrgent bool) *outbox {
	if isUrgent {
		return o.priority
	}
	return o
}

// droppingOf returns a pointer to the flag that is set while the link drops the lines of a class after an overflow.
func (l *link) droppingOf(isUrgent bool) *bool {
	if isUrgent {
		return &l.droppingUrgent
	}
	return &l.dropping
}

// totalBacklog returns the backlog of both classes together.
func (o *outbox) totalBacklog() int { return o.backlog() + o.priority.backlog() }

// totalWritten returns the number of bytes of both classes that have been written so far.
func (o *outbox) totalWritten() int64 { return o.written + o.priority.written }

// isEmpty reports whether no line of this class waits or is held.
func (o *outbox) isEmpty() bool { return o.backlog()+len(o.held) == 0 }

// holdsAny reports whether a line of either class is still on its way because of a latency.
func (o *outbox) holdsAny(now time.Duration) bool {
	return max(o.lastArrival, o.priority.lastArrival) > now
}

// arrival records and returns the time at which a line may be written. That is normally at, the end of the line's
// latency. If a line of the other class is in transit for longer, the new line waits for it: a line can overtake others
// in a queue, but not in transit.
func (o *outbox) arrival(isUrgent bool, at time.Duration) time.Duration {
	own := o.ofClass(isUrgent)
	at = max(at, o.ofClass(!isUrgent).lastArrival)
	own.lastArrival = max(own.lastArrival, at)
	return at
}

// nextByPriority records how much of the last chunk was written, and returns the next chunk from either outbox. Urgent
// lines go first, except for the share that ordinary lines get.
func (o *outbox) nextByPriority(written int) []byte {
	t := &o.turns
	o.ofClass(t.isUrgent).next(written) // counts the written bytes for the outbox that they came from

	// next(0) records nothing, and just returns the chunk that waits.
	urgent := o.priority.next(0)
	ordinary := o.next(0)

	t.isUrgent = false
	if len(urgent) == 0 {
		t.share = uplink.Share{}
		return ordinary
	}
	if len(ordinary) > 0 {
		if size := o.takeOrdinaryTurn(ordinary); size > 0 {
			return ordinary[:size]
		}
	}

	t.isUrgent = true
	if end := bytes.LastIndexByte(urgent, '\n'); end >= 0 { // stop after a whole line, where the writer can switch
		urgent = urgent[:end+1]
	}
	if len(ordinary) > 0 {
		t.share.Overtake(bytes.Count(urgent, []byte("\n")), len(urgent))
	}
	return urgent
}

// takeOrdinaryTurn returns how many bytes of the ordinary chunk to write although urgent lines wait. It returns 0 if
// the urgent lines go first.
func (o *outbox) takeOrdinaryTurn(ordinary []byte) int {
	switch {
	case o.isMidLine():
		return lineLength(ordinary)
	case o.totalWritten() == 0: // the first ordinary line may be the reply to /OPEN, which must begin the link
		return lineLength(ordinary)
	case o.priority.isMidLine():
		return 0
	case o.closed: // the last ordinary line ends the link, so all urgent lines must precede it
		return 0
	}
	size := o.takeShare()
	return min(size, len(ordinary))
}

// takeShare returns the total size of the ordinary lines whose turn has come, and counts them toward their share.
func (o *outbox) takeShare() (size int) {
	share := &o.turns.share
	rest := o.sending[o.sent:]
	length := lineLength(rest)
	for size < maxWrite && length > 0 && share.IsDue(length) {
		size += length
		nextLength := lineLength(rest[size:])
		share.Serve(length, nextLength)
		length = nextLength
	}
	return size
}

// batchTurns decides in which order a link compresses the batches of its two outboxes.
type batchTurns struct {
	added uint64 // the number of batches created so far
	share uplink.Share
}

// nextBatch chooses the next batch to compress. Urgent batches go first, except for the share that ordinary batches
// get. It returns nil if no batch waits.
func (o *outbox) nextBatch() *batch {
	share := &o.batchTurns.share
	switch {
	case !o.hasBatches():
		return nil
	case len(o.batches) == 0:
		return o.priority.batches[0]
	case len(o.priority.batches) == 0:
		*share = uplink.Share{}
		return o.batches[0]
	}

	urgent, ordinary := o.priority.batches[0], o.batches[0]
	mustAwaitUrgent := ordinary.priority == gossip.AfterUrgent && urgent.number < ordinary.number
	if mustAwaitUrgent || !share.IsDue(len(ordinary.lines)) {
		share.Overtake(1, len(urgent.lines))
		return urgent
	}

	nextSize := 0
	if len(o.batches) > 1 {
		nextSize = len(o.batches[1].lines)
	}
	share.Serve(len(ordinary.lines), nextSize)
	return ordinary
}

// isMidLine reports whether a line has been written only in part.
func (o *outbox) isMidLine() bool { return o.sent > 0 && o.sending[o.sent-1] != '\n' }

// lineLength returns the length of the first line with its newline, or of all bytes if there is none.
func lineLength(b []byte) int {
	if end := bytes.IndexByte(b, '\n'); end >= 0 {
		return end + 1
	}
	return len(b)
}
