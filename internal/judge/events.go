package judge

import (
	"container/heap"
	"time"
)

// events is a priority queue of events, ordered by time. Events with the same time keep their insertion order.
type events struct {
	list  []event // a heap
	added int     // the number of events that were ever added
}

type event struct {
	at     time.Duration
	number int // the position in the insertion order
	happen func()
	awaits *packet // the packet at whose arrival the event happens; nil if its time is fixed
}

func (q *events) add(at time.Duration, happen func()) {
	q.added++
	heap.Push(q, event{at: at, number: q.added, happen: happen})
}

// addAtArrival adds an event for the time at which a packet is due.
func (q *events) addAtArrival(p *packet, happen func()) {
	q.added++
	heap.Push(q, event{at: p.dueAt, number: q.added, happen: happen, awaits: p})
}

// reschedule calls update for each packet that an event awaits, and then moves the event to the packet's new dueAt.
// If several events await the same packet, update is called once for each of them.
func (q *events) reschedule(update func(*packet)) {
	for i := range q.list {
		if e := &q.list[i]; e.awaits != nil {
			update(e.awaits)
			e.at = e.awaits.dueAt
		}
	}
	heap.Init(q)
}

// next returns the time of the first event.
func (q *events) next() (at time.Duration, ok bool) {
	if len(q.list) == 0 {
		return 0, false
	}
	return q.list[0].at, true
}

func (q *events) take() event { return heap.Pop(q).(event) }

// The methods of heap.Interface.

func (q *events) Len() int { return len(q.list) }

func (q *events) Less(i, j int) bool {
	a, b := &q.list[i], &q.list[j]
	if a.at != b.at {
		return a.at < b.at
	}
	return a.number < b.number
}

func (q *events) Swap(i, j int) { q.list[i], q.list[j] = q.list[j], q.list[i] }

func (q *events) Push(e any) { q.list = append(q.list, e.(event)) }

func (q *events) Pop() any {
	last := len(q.list) - 1
	e := q.list[last]
	q.list[last] = event{} // so that its closure and packet can be freed
	q.list = q.list[:last]
	return e
}
