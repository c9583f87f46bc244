package judge

import (
	"container/heap"
	"time"
)

// events is a queue of things to do, by time. Those with the same time keep their order.
type events struct {
	list  []event
	added int
}

type event struct {
	at     time.Duration
	number int
	happen func()
}

func (q *events) add(at time.Duration, happen func()) {
	q.added++
	heap.Push(q, event{at, q.added, happen})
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
	return a.at < b.at || a.at == b.at && a.number < b.number
}

func (q *events) Swap(i, j int) { q.list[i], q.list[j] = q.list[j], q.list[i] }

func (q *events) Push(e any) { q.list = append(q.list, e.(event)) }

func (q *events) Pop() any {
	last := len(q.list) - 1
	e := q.list[last]
	q.list[last], q.list = event{}, q.list[:last]
	return e
}
