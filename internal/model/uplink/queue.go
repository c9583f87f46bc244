package uplink

import (
	"math"
	"time"

	"gossip/internal/base/minheap"
	"gossip/internal/core/gossip"
)

// A Queue is the upload queue of one node. Its rate is shared evenly among the busy flows, which are the flows that
// have packets to send. A flow is usually a link. Each flow sends its packets by priority (see Share), but never
// interrupts a packet that it has begun to send.
//
// This is generalized processor sharing (Parekh and Gallager 1993). All busy flows progress at the same rate, so a
// single counter says how many bytes each flow has been served. The mark of a packet is the value of this counter at
// which the last byte of the packet leaves.
//
// T is the data that the caller keeps with a packet. Call SetRates before the first Add. Before any call that takes
// the current time, Pop the packets that have left before that time.
type Queue[T any] struct {
	rate     float64 // bytes per second for all flows together
	flowRate float64 // the limit for each flow, in bytes per second; 0 means none

	served   float64       // the bytes that each busy flow has been served since the queue was last idle
	servedAt time.Duration // the time at which served was last updated

	flows flowTable[T]
	spare []*flow[T] // empty flows, kept for reuse

	// added counts the packets, and gives each its sequence number. Packets with equal marks leave in the order of
	// these numbers. The counter may wrap around.
	added uint32

	// sending has the packet that each busy flow is sending. The key of a packet is its mark.
	sending minheap.Heap[float64, sendingPacket[T]]
}

type sendingPacket[T any] struct {
	flow uint64
	item T
}

// SetRates sets the limits from now on, in bytes per second. The rate must be positive. A flowRate of 0 means that
// individual flows have no limit.
func (q *Queue[T]) SetRates(now time.Duration, rate, flowRate int64) {
	q.advance(now)
	q.rate = float64(rate)
	q.flowRate = float64(flowRate)
}

// Add queues an ordinary packet of size bytes.
func (q *Queue[T]) Add(now time.Duration, flowID uint64, size int, item T) {
	q.AddWith(gossip.Ordinary, now, flowID, size, item)
}

// AddWith queues a packet with a priority. A packet of size 0 is part of the previous packet of the same priority,
// like the rest of a compressed frame. Only Immediate packets can leave between the two.
func (q *Queue[T]) AddWith(priority gossip.Priority, now time.Duration, flowID uint64, size int, item T) {
	f := q.startIfIdle(now, flowID, size, item)
	if f == nil {
		return // the flow was idle, and is sending the packet now
	}

	b := f.backlogOf(priority)
	b.packets = append(b.packets, queuedPacket[T]{
		size:          int32(size),
		isAfterUrgent: priority == gossip.AfterUrgent,
		number:        q.added,
		item:          item,
	})
}

// startIfIdle begins to send the packet and returns nil if the flow is idle. If the flow is busy, it returns the flow,
// and the caller must queue the packet there.
func (q *Queue[T]) startIfIdle(now time.Duration, flowID uint64, size int, item T) (busy *flow[T]) {
	q.advance(now)
	q.added++

	if f, isBusy := q.flows.get(flowID); isBusy {
		if f == nil { // a busy flow gets its struct only when a packet has to wait
			f = q.newFlow()
			q.flows.set(flowID, f)
		}
		return f
	}

	q.flows.add(flowID)
	mark := q.served + float64(size)
	q.sending.Push(mark, q.added, sendingPacket[T]{flowID, item})
	return nil
}

func (q *Queue[T]) newFlow() *flow[T] {
	last := len(q.spare) - 1
	if last < 0 {
		return new(flow[T])
	}

	f := q.spare[last]
	q.spare = q.spare[:last]
	return f
}

// endFlow removes a flow without packets.
func (q *Queue[T]) endFlow(flowID uint64, f *flow[T]) {
	if f != nil {
		q.spare = append(q.spare, f)
	}
	q.flows.remove(flowID)
}

// never is a time after the end of any run. It is small enough that adding a delay does not overflow.
const never = 1 << 62

// Next returns when the next packet will leave if no others are added. The second result is false if the queue is
// empty.
func (q *Queue[T]) Next() (time.Duration, bool) {
	if len(q.sending) == 0 {
		return 0, false
	}

	bytesLeft := q.sending[0].Key - q.served
	ns := math.Round(bytesLeft * float64(time.Second) / q.rateOfEachFlow())
	ns = min(ns, float64(never-q.servedAt)) // a very low rate must not overflow the result
	return q.servedAt + time.Duration(ns), true
}

// Pop removes the next packet if it has left by now, and returns when it did.
func (q *Queue[T]) Pop(now time.Duration) (item T, leftAt time.Duration, ok bool) {
	leftAt, hasPackets := q.Next()
	if !hasPackets || leftAt > now {
		return item, 0, false
	}

	first := &q.sending[0]
	item = first.Value.item
	q.served = first.Key
	q.servedAt = leftAt

	// The next packet of the same flow, if there is one, takes the place of this packet in the heap. The new mark is
	// the old mark plus the size of the next packet.
	f, _ := q.flows.get(first.Value.flow)
	if next, ok := f.take(); ok {
		first.Key += float64(next.size)
		first.Order = next.number
		first.Value.item = next.item
		q.sending.FixFirst()
	} else {
		q.endFlow(first.Value.flow, f)
		q.sending.Pop()
	}
	return item, leftAt, true
}

// DropFlows removes the packets of the flows that have ended, and returns them.
func (q *Queue[T]) DropFlows(now time.Duration, hasEnded func(flowID uint64) bool) (dropped []T) {
	q.advance(now)

	// Rebuild the heap in place from the flows that remain.
	all := q.sending
	q.sending = all[:0]
	for _, entry := range all {
		p := entry.Value
		if !hasEnded(p.flow) {
			q.sending.Push(entry.Key, entry.Order, p)
			continue
		}

		dropped = append(dropped, p.item)
		f, _ := q.flows.get(p.flow)
		for next, ok := f.take(); ok; next, ok = f.take() {
			dropped = append(dropped, next.item)
		}
		q.endFlow(p.flow, f)
	}

	clear(all[len(q.sending):]) // lets the garbage collector free the dropped items
	return dropped
}

// Update lets the caller change the item of each queued packet, in no particular order.
func (q *Queue[T]) Update(change func(item *T)) {
	for i := range q.sending {
		first := &q.sending[i].Value
		change(&first.item)
		if f, _ := q.flows.get(first.flow); f != nil {
			f.update(change)
		}
	}
}

// Skip suspends the queue between two times: no bytes leave, as while a node is paused.
func (q *Queue[T]) Skip(from, to time.Duration) {
	q.advance(from)
	q.servedAt = to
}

// rateOfEachFlow returns the bytes per second that each busy flow gets.
func (q *Queue[T]) rateOfEachFlow() float64 {
	evenShare := q.rate / float64(len(q.sending))
	if q.flowRate > 0 {
		return min(evenShare, q.flowRate)
	}
	return evenShare
}

// advance brings served up to date.
func (q *Queue[T]) advance(now time.Duration) {
	if len(q.sending) == 0 {
		q.served = 0
	} else {
		// The conversion forbids a fused multiply-add, which would round differently on some machines.
		progress := float64(float64(now-q.servedAt) / float64(time.Second) * q.rateOfEachFlow())
		q.served = min(q.served+progress, q.sending[0].Key) // only Pop moves past the next mark
	}
	q.servedAt = now
}
