package sim

import (
	"math/bits"

	"gossip/internal/core/gossip"
)

// event is a packet that arrives, a timer that fires, or something that no node caused, such as a fault. It has no
// pointers, so the garbage collector need not scan millions of events.
//
// The fields to, from and index are described for packets and timers. For the other events, see fromClient and the
// constants that follow it.
type event struct {
	at         int64  // ns since the start
	to         uint32 // the index of the node that gets the event
	from       uint32 // the index of the sender; 0 for a timer
	index      int32  // the place of the packet in the pool or, if negative, a timer; see timerIndex
	breakCount uint32 // faults.breakCount when the event was caused
}

// byNode reports whether the event is a packet or a timer of a node.
func (e *event) byNode() bool { return e.from < gossip.MaxNodeID }

// isArrival reports whether the event is a packet that arrives.
func (e *event) isArrival() bool { return e.byNode() && e.index >= 0 }

// isTimer reports whether the event is a timer that fires.
func (e *event) isTimer() bool { return e.index < 0 }

// timerIndex encodes a timer as a negative event.index, which distinguishes it from the place of a packet.
func timerIndex(t gossip.Timer) int32 { return -1 - int32(t) }

// timerOf is the inverse of timerIndex.
func timerOf(index int32) gossip.Timer { return gossip.Timer(-1 - index) }

// timer returns the timer that the event fires.
func (e *event) timer() nodeTimer {
	return nodeTimer{node: e.to, index: e.index, breakCount: e.breakCount}
}

// queue is a priority queue for a clock that never goes back. Events of the same time come out in the order in which
// they went in.
//
// It is a hierarchical timing wheel (Varghese and Lauck 1987), and so also a radix heap. Each byte of the time has a
// level: a wheel with 256 slots. An event is in the level of the highest byte in which its time differs from the clock.
// The value of that byte, called the digit, selects the slot. When the clock reaches a slot, its events move to lower
// levels. So an event moves at most once for each byte of its delay, however many other events there are.
//
// If the clock reaches a slot that is in a low level and has few events, these events are sorted instead of moved; see
// sortedSlot. They then come out of queue.sorted. Until the last has come out, the levels below their slot are empty.
type queue struct {
	now    int64 // the clock, in ns
	len    int   // the number of events
	levels [8]level
	free   *chunk // the list of unused chunks
	sorted sortedSlot
	popped event // a copy of the last event that came out of a wheel

	// prefetch, if set, is called with events that come out soon, at most prefetchCount at a time.
	prefetch        func([]event)
	prefetchedUntil int64 // all events before this time were prefetched

	// lookahead selects how the events of higher levels are prefetched. If it is positive, up to that many events of
	// consecutive slots are prefetched together; see prefetchAhead. If it is 0, one whole slot is prefetched at a time;
	// see maxPrefetchedSlot.
	lookahead int
	ahead     []event // the buffer of prefetchAhead
}

const (
	// prefetchCount is how many events we prefetch at a time: the memory that they need fits the caches.
	prefetchCount = chunkSize
	// maxPrefetchedSlot is the number of events up to which a slot of a high level is prefetched as a whole. The
	// events of such a small slot spread thinly over the lower slots, so each lower slot would have too few events to
	// prefetch together.
	maxPrefetchedSlot = 1024
)

// level is one wheel.
type level struct {
	used  [4]uint64 // a bit for each slot with events
	slots [256]slot
}

func (l *level) markUsed(digit int)   { l.used[digit>>6] |= 1 << (digit & 63) }
func (l *level) markUnused(digit int) { l.used[digit>>6] &^= 1 << (digit & 63) }

// digitOf returns the byte of a time that selects its slot in level l.
func digitOf(ns int64, l int) int { return int(uint64(ns)>>(8*l)) & 0xff }

// slotBegin returns the earliest time of a slot of level l, in the current turn of that wheel.
func (q *queue) slotBegin(l, digit int) int64 {
	shift := 8 * l
	higherBytes := (q.now >> shift) &^ 0xff
	return (higherBytes | int64(digit)) << shift
}

// slot is a list of events, first in first out.
type slot struct {
	head, tail *chunk
	read       int // the number of events of head that have already come out
	chunks     int // the number of chunks that were added to the slot
}

// chunkSize is the number of events that fill a chunk.
const chunkSize = 42

// chunk is a part of a slot. It takes a kilobyte, which is enough to be read and written at the full speed of memory,
// and wastes little in slots with few events.
type chunk struct {
	next   *chunk
	len    int
	events [chunkSize]event
}

// reset empties the queue and sets the clock to 0. It keeps the memory.
func (q *queue) reset() {
	for l := range q.levels {
		for s := range q.levels[l].slots {
			if list := &q.levels[l].slots[s]; list.head != nil {
				q.releaseAll(list)
			}
		}
		q.levels[l].used = [4]uint64{}
	}

	q.sorted.reset()
	q.now, q.len, q.prefetchedUntil = 0, 0, 0
}

// push adds an event. If its time has passed, it is due now.
func (q *queue) push(e event) {
	e.at = max(e.at, q.now)
	q.len++
	if e.at < q.sorted.until { // the event belongs in the sorted slot
		isInserted := q.sorted.insert(e)
		if isInserted {
			return
		}
		q.unsort()
	}
	q.place(&e)
}

// unsort moves the rest of the sorted slot into the wheels, where new events can come between its events.
func (q *queue) unsort() {
	q.placeAll(q.sorted.events[q.sorted.read:])
	q.sorted.reset()
}

func (q *queue) placeAll(events []event) {
	for i := range events {
		q.place(&events[i])
	}
}

// place appends an event to its slot in the wheels.
func (q *queue) place(e *event) {
	l := 0 // the level
	if differing := uint64(e.at ^ q.now); differing > 0xff {
		highestBit := 63 - bits.LeadingZeros64(differing)
		l = highestBit / 8
	}
	digit := digitOf(e.at, l)
	level := &q.levels[l]
	level.markUsed(digit)

	s := &level.slots[digit]
	c := s.tail
	if c == nil || c.len == chunkSize {
		c = q.grow(s)
	}

	// Copy field by field, for the reason that gossip.Packet.Set gives.
	stored := &c.events[c.len]
	stored.at = e.at
	stored.to = e.to
	stored.from = e.from
	stored.index = e.index
	stored.breakCount = e.breakCount
	c.len++
}

// grow appends an empty chunk to a slot.
func (q *queue) grow(s *slot) *chunk {
	c := q.free
	if c == nil {
		block := make([]chunk, 64) // allocate many chunks at once
		for i := range block {
			q.release(&block[i])
		}
		c = q.free
	}

	q.free = c.next
	c.next, c.len = nil, 0

	if s.tail == nil {
		*s = slot{head: c}
	} else {
		s.tail.next = c
	}
	s.tail = c
	s.chunks++
	return c
}

// release adds a chunk to the list of unused chunks.
func (q *queue) release(c *chunk) {
	c.next = q.free
	q.free = c
}

// releaseAll empties a slot that has events.
func (q *queue) releaseAll(s *slot) {
	s.tail.next = q.free
	q.free = s.head
	*s = slot{}
}

// due reports whether there is an event at or before limit. To find the first event, it may advance the clock and move
// events to lower levels. It never advances the clock past limit, because push would delay an event with an earlier
// time to the time of the clock.
func (q *queue) due(limit int64) bool {
	for {
		if s := &q.sorted; !s.isEmpty() {
			return s.events[s.read].at <= limit
		}
		if digit, ok := q.levels[0].firstUsed(digitOf(q.now, 0)); ok {
			return q.slotBegin(0, digit) <= limit
		}
		hasDescended := q.descend(limit)
		if !hasDescended {
			return false
		}
	}
}

// pop removes the first event and sets the clock to its time. Call it only after due returned true. The
// event is valid until the next call of due.
func (q *queue) pop() *event {
	s := &q.sorted
	if s.isEmpty() {
		return q.popFromWheel()
	}

	if s.read%prefetchCount == 0 && q.needsPrefetch() {
		end := min(s.read+prefetchCount, len(s.events))
		q.prefetch(s.events[s.read:end])
	}

	e := &s.events[s.read]
	s.read++
	q.now = e.at
	q.len--
	return e
}

// needsPrefetch reports whether prefetching is on, and has not yet covered the events that are due now.
func (q *queue) needsPrefetch() bool { return q.prefetch != nil && q.now >= q.prefetchedUntil }

func (q *queue) popFromWheel() *event {
	level := &q.levels[0]
	digit, _ := level.firstUsed(digitOf(q.now, 0))
	q.now = q.slotBegin(0, digit)
	q.len--

	s := &level.slots[digit]
	c := s.head
	if s.read == 0 && q.needsPrefetch() {
		q.prefetch(c.events[:c.len])
	}

	q.popped = c.events[s.read]
	s.read++
	if s.read == c.len {
		s.head = c.next
		s.read = 0
		q.release(c)
		if s.head == nil {
			s.tail = nil
			level.markUnused(digit)
		}
	}
	return &q.popped
}

// descend moves the clock to the next used slot above level 0, and moves the events of that slot down. It returns
// false if there is no such slot, or if the slot begins after limit.
func (q *queue) descend(limit int64) bool {
	for l := 1; l < len(q.levels); l++ {
		level := &q.levels[l]
		digit, ok := level.firstUsed(digitOf(q.now, l))
		if !ok {
			continue
		}
		begins := q.slotBegin(l, digit)
		if begins > limit {
			return false
		}

		q.now = begins
		level.markUnused(digit)
		q.open(&level.slots[digit], l)
		return true
	}
	return false
}

// open empties the slot of level l that begins now, into the lower levels or into the sorted slot.
func (q *queue) open(s *slot, l int) {
	count := (s.chunks-1)*chunkSize + s.tail.len // all chunks but the last are full
	until := q.now + (1 << (8 * l))              // the end of the slot

	if q.lookahead > 0 && l == maxSortedLevel && q.now >= q.prefetchedUntil {
		q.prefetchAhead(s, l)
	}

	if l <= maxSortedLevel && count <= maxSortedEvents {
		q.sorted.fill(s.head, until)
		q.releaseAll(s)
		return
	}

	if q.needsPrefetch() && q.lookahead == 0 && count <= maxPrefetchedSlot {
		for c := s.head; c != nil; c = c.next {
			q.prefetch(c.events[:c.len])
		}
		q.prefetchedUntil = until
	}

	for c := s.head; c != nil; {
		q.placeAll(c.events[:c.len])
		next := c.next
		q.release(c)
		c = next
	}
	*s = slot{}
}

// firstUsed returns the first slot with events whose digit is at least from, and whether there is one.
func (l *level) firstUsed(from int) (int, bool) {
	word := from >> 6
	rest := (l.used[word] >> (from & 63)) << (from & 63) // without the bits below from
	for rest == 0 {
		word++
		if word == len(l.used) {
			return 0, false
		}
		rest = l.used[word]
	}
	return word*64 + bits.TrailingZeros64(rest), true
}
