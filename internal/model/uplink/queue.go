package uplink

import (
	"container/heap"
	"math"
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// A Queue is the upload of one node. Its rate is shared evenly among the flows that have packets waiting,
// and each flow sends its packets by priority, see Share. A packet that has begun is finished. A flow is usually
// a link.
//
// This is generalized processor sharing (Parekh and Gallager 1993). All busy flows progress at the same rate,
// so one counter says how many bytes each has been served, and a packet has left when the counter reaches
// its mark.
//
// T is what the caller keeps with a packet. Call SetRates before the first Add. Before a call that takes the
// current time, Pop the packets that have left earlier.
type Queue[T any] struct {
	rate     float64             // bytes per second for all flows together
	flowRate float64             // the limit for each flow; 0 means none
	served   float64             // bytes for each flow since the uplink was last idle
	servedAt time.Duration       // the time to which served refers
	flows    map[uint64]*flow[T] // the busy ones; nil until a packet waits behind another
	spare    []*flow[T]          // for reuse
	waiting  packetHeap[T]       // the packet that each flow is sending
	added    uint64              // counts the packets, to keep their order when marks are equal
}

// flow has the packets that wait behind the one that is being sent.
type flow[T any] struct {
	immediate, urgent, ordinary backlog[T]
	share                       Share
}

type backlog[T any] struct {
	packets []queuedPacket[T]
	taken   int
}

type queuedPacket[T any] struct {
	size          int32
	isAfterUrgent bool // see gossip.AfterUrgent
	number        uint64
	item          T
}

// first returns the next packet, or nil.
func (b *backlog[T]) first() *queuedPacket[T] {
	if b.taken == len(b.packets) {
		return nil
	}
	return &b.packets[b.taken]
}

// nextSize returns the size of the next packet that has one, or 0.
func (b *backlog[T]) nextSize() int {
	for i := b.taken; i < len(b.packets); i++ {
		if size := b.packets[i].size; size > 0 {
			return int(size)
		}
	}
	return 0
}

func (b *backlog[T]) take() (p queuedPacket[T], ok bool) {
	if b.taken == len(b.packets) {
		return p, false
	}
	p = b.packets[b.taken]
	if b.taken++; 2*b.taken >= len(b.packets) {
		b.packets, b.taken = slices.Delete(b.packets, 0, b.taken), 0
	}
	return p, true
}

func (f *flow[T]) take() (queuedPacket[T], bool) {
	if f == nil {
		return queuedPacket[T]{}, false
	}
	if p, ok := f.immediate.take(); ok {
		return p, true
	}
	urgent, ordinary := f.urgent.first(), f.ordinary.first()
	if ordinary != nil && ordinary.size == 0 {
		return f.ordinary.take()
	}
	if ordinary == nil || urgent != nil && urgent.size == 0 {
		return f.urgent.take()
	}
	mustFollow := urgent != nil && ordinary.isAfterUrgent && urgent.number < ordinary.number
	if mustFollow || urgent != nil && !f.share.IsDue(int(ordinary.size)) {
		f.share.Overtake(1, int(urgent.size))
		return f.urgent.take()
	}
	p, _ := f.ordinary.take()
	f.share.Serve(int(p.size), f.ordinary.nextSize())
	return p, true
}

type waitingPacket[T any] struct {
	mark   float64 // the value of Queue.served at which the last byte leaves
	number uint64
	flow   uint64
	item   T
}

// SetRates sets the limits from now on, in bytes per second. The rate must be positive; a flowRate of 0 does
// not limit single flows.
func (q *Queue[T]) SetRates(now time.Duration, rate, flowRate int64) {
	q.advance(now)
	q.rate, q.flowRate = float64(rate), float64(flowRate)
}

// Add queues an ordinary packet of size bytes.
func (q *Queue[T]) Add(now time.Duration, flowID uint64, size int, item T) {
	q.AddWith(gossip.Ordinary, now, flowID, size, item)
}

// AddWith queues a packet with a priority. One of size 0 is part of the packet of that priority before it, like
// the rest of a compressed frame: only Immediate packets come between them.
func (q *Queue[T]) AddWith(priority gossip.Priority, now time.Duration, flowID uint64, size int, item T) {
	f := q.startIfIdle(now, flowID, size, item)
	if f == nil {
		return
	}
	b := &f.ordinary
	switch priority {
	case gossip.Immediate:
		b = &f.immediate
	case gossip.Urgent:
		b = &f.urgent
	}
	b.packets = append(b.packets, queuedPacket[T]{int32(size), priority == gossip.AfterUrgent, q.added, item})
}

// startIfIdle begins to send a packet if its flow is idle. Otherwise it returns the busy flow.
func (q *Queue[T]) startIfIdle(now time.Duration, flowID uint64, size int, item T) (busy *flow[T]) {
	q.advance(now)
	q.added++
	if f, isBusy := q.flows[flowID]; isBusy {
		if f == nil {
			f = q.newFlow()
			q.flows[flowID] = f
		}
		return f
	}
	if q.flows == nil {
		q.flows = make(map[uint64]*flow[T])
	}
	q.flows[flowID] = nil
	q.waiting = append(q.waiting, waitingPacket[T]{q.served + float64(size), q.added, flowID, item})
	heap.Fix(&q.waiting, len(q.waiting)-1) // heap.Push would allocate
	return nil
}

func (q *Queue[T]) newFlow() (f *flow[T]) {
	last := len(q.spare) - 1
	if last < 0 {
		return new(flow[T])
	}
	f, q.spare = q.spare[last], q.spare[:last]
	return f
}

// endFlow removes a flow without packets.
func (q *Queue[T]) endFlow(flowID uint64) {
	if f := q.flows[flowID]; f != nil {
		q.spare = append(q.spare, f)
	}
	delete(q.flows, flowID)
}

// never is later than any run ends, and does not overflow when a delay is added.
const never = 1 << 62

// Next returns when the next packet leaves unless others are added, and whether a packet waits.
func (q *Queue[T]) Next() (time.Duration, bool) {
	if len(q.waiting) == 0 {
		return 0, false
	}
	ns := math.Round((q.waiting[0].mark - q.served) * float64(time.Second) / q.share())
	return q.servedAt + time.Duration(min(ns, float64(never-q.servedAt))), true
}

// Pop removes the next packet if it has left by now, and returns when it did.
func (q *Queue[T]) Pop(now time.Duration) (item T, leftAt time.Duration, ok bool) {
	leftAt, waits := q.Next()
	if !waits || leftAt > now {
		return item, 0, false
	}
	p := q.waiting[0]
	q.served, q.servedAt = p.mark, leftAt
	if next, ok := q.flows[p.flow].take(); ok {
		q.waiting[0] = waitingPacket[T]{p.mark + float64(next.size), next.number, p.flow, next.item}
		heap.Fix(&q.waiting, 0)
	} else {
		q.waiting.removeFirst()
		q.endFlow(p.flow)
	}
	return p.item, leftAt, true
}

// DropFlows removes the packets of the flows that have ended, and returns them.
func (q *Queue[T]) DropFlows(now time.Duration, hasEnded func(flowID uint64) bool) (dropped []T) {
	q.advance(now)
	kept := q.waiting[:0]
	for _, p := range q.waiting {
		if hasEnded(p.flow) {
			dropped = append(dropped, p.item)
			f := q.flows[p.flow]
			for next, ok := f.take(); ok; next, ok = f.take() {
				dropped = append(dropped, next.item)
			}
			q.endFlow(p.flow)
		} else {
			kept = append(kept, p)
		}
	}
	clear(q.waiting[len(kept):])
	q.waiting = kept
	heap.Init(&q.waiting)
	return dropped
}

// Skip suspends the queue between two times: no bytes leave, as while a node is paused.
func (q *Queue[T]) Skip(from, to time.Duration) {
	q.advance(from)
	q.servedAt = to
}

// share returns the bytes per second that each busy flow gets.
func (q *Queue[T]) share() float64 {
	share := q.rate / float64(len(q.flows))
	if q.flowRate > 0 {
		return min(share, q.flowRate)
	}
	return share
}

// advance brings served up to date.
func (q *Queue[T]) advance(now time.Duration) {
	if len(q.waiting) == 0 {
		q.served = 0
	} else {
		// The conversion forbids a fused multiply-add, which would round differently on some machines.
		progress := float64(float64(now-q.servedAt) / float64(time.Second) * q.share())
		q.served = min(q.served+progress, q.waiting[0].mark)
	}
	q.servedAt = now
}

// packetHeap implements heap.Interface. The packet that leaves next is the first.
type packetHeap[T any] []waitingPacket[T]

func (h packetHeap[T]) Len() int      { return len(h) }
func (h packetHeap[T]) Swap(i, j int) { h[i], h[j] = h[j], h[i] }
func (h *packetHeap[T]) Push(p any)   { *h = append(*h, p.(waitingPacket[T])) }

func (h packetHeap[T]) Less(i, j int) bool {
	return h[i].mark < h[j].mark || h[i].mark == h[j].mark && h[i].number < h[j].number
}

// Pop returns nothing, to save an allocation for each packet.
func (h *packetHeap[T]) Pop() any {
	last := len(*h) - 1
	(*h)[last], *h = waitingPacket[T]{}, (*h)[:last]
	return nil
}

func (h *packetHeap[T]) removeFirst() { heap.Pop(h) }
