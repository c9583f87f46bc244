package node

import (
	"bytes"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/uplink"
)

// The lines that concern urgent messages wait in a second outbox, outbox.priority. Each outbox has its own
// size limit, so an overflow of one class drops no lines of the other. The writer of the link switches between the
// two at the ends of lines, by the rule of the uplink.

// turns says from which of its two outboxes a link writes.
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

// droppingOf returns the flag that says whether the link drops a class of lines, because their outbox was full.
func (l *link) droppingOf(isUrgent bool) *bool {
	if isUrgent {
		return &l.droppingUrgent
	}
	return &l.dropping
}

// totalBacklog is backlog for both classes.
func (o *outbox) totalBacklog() int { return o.backlog() + o.priority.backlog() }

// totalWritten returns the bytes of both classes that were ever written.
func (o *outbox) totalWritten() int64 { return o.written + o.priority.written }

// isEmpty reports whether no line of this class waits or is held.
func (o *outbox) isEmpty() bool { return o.backlog()+len(o.held) == 0 }

// holdsAny reports whether a line of either class is still on its way because of a latency.
func (o *outbox) holdsAny(now time.Duration) bool {
	return max(o.lastArrival, o.priority.lastArrival) > now
}

// arrival returns when a line may be written whose latency ends at the given time. It does not pass a line of
// the other class that is on its way: only packets that wait can be overtaken.
func (o *outbox) arrival(isUrgent bool, at time.Duration) time.Duration {
	own := o.ofClass(isUrgent)
	at = max(at, o.ofClass(!isUrgent).lastArrival)
	own.lastArrival = max(own.lastArrival, at)
	return at
}

// nextByPriority is next for both classes.
func (o *outbox) nextByPriority(written int) []byte {
	t := &o.turns
	o.ofClass(t.isUrgent).next(written)
	urgent, ordinary := o.priority.next(0), o.next(0)
	t.isUrgent = false
	switch {
	case len(urgent) == 0:
		t.share = uplink.Share{}
		return ordinary
	case len(ordinary) == 0:
	case o.isInLine() || o.totalWritten() == 0: // the first line may be the reply to /OPEN
		return ordinary[:lineLength(ordinary)]
	case !o.priority.isInLine() && !o.closed: // the last ordinary line of a closed link ends it
		if size := o.takeShare(); size > 0 {
			return ordinary[:min(size, len(ordinary))]
		}
	}
	if end := bytes.LastIndexByte(urgent, '\n'); end >= 0 {
		urgent = urgent[:end+1]
	}
	if t.isUrgent = true; len(ordinary) > 0 {
		t.share.Overtake(bytes.Count(urgent, []byte("\n")), len(urgent))
	}
	return urgent
}

// takeShare returns the bytes of the ordinary lines that are due although urgent ones wait.
func (o *outbox) takeShare() (size int) {
	rest, share := o.sending[o.sent:], &o.turns.share
	for length := lineLength(rest); size < maxWrite && length > 0 && share.IsDue(length); {
		size += length
		next := lineLength(rest[size:])
		share.Serve(length, next)
		length = next
	}
	return size
}

// batchTurns says in which order a link compresses the batches of its two outboxes.
type batchTurns struct {
	added uint64 // counts the batches
	share uplink.Share
}

// nextBatch chooses the batch to compress, by the rule of the uplink. It returns nil if none waits.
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
	mustFollow := ordinary.priority == gossip.AfterUrgent && urgent.number < ordinary.number
	if mustFollow || !share.IsDue(len(ordinary.lines)) {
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

// isInLine reports whether a line has been written in part.
func (o *outbox) isInLine() bool { return o.sent > 0 && o.sending[o.sent-1] != '\n' }

// lineLength returns the length of the first line with its newline, or of all bytes if there is none.
func lineLength(b []byte) int {
	if end := bytes.IndexByte(b, '\n'); end >= 0 {
		return end + 1
	}
	return len(b)
}
