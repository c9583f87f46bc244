package inv

import (
	"container/heap"
	"time"
)

// agenda is a heap of the wanted messages. The one with the earliest deadline comes first. Each message knows its place
// in the heap, which is its index plus 1, so that the place 0 can mean that it is not in the heap.
type agenda []*wantedMessage

// schedule sets the deadline of a message, and adds the message unless it is there already.
func (a *agenda) schedule(m *wantedMessage, deadline time.Duration) {
	m.deadline = deadline
	if m.place == 0 {
		heap.Push(a, m)
	} else {
		heap.Fix(a, m.place-1)
	}
}

func (a *agenda) remove(m *wantedMessage) { heap.Remove(a, m.place-1) }

// The exported methods are for package heap.

func (a *agenda) Len() int           { return len(*a) }
func (a *agenda) Less(i, j int) bool { return (*a)[i].deadline < (*a)[j].deadline }

func (a *agenda) Swap(i, j int) {
	all := *a
	all[i], all[j] = all[j], all[i]
	all[i].place, all[j].place = i+1, j+1
}

func (a *agenda) Push(x any) {
	m := x.(*wantedMessage)
	*a = append(*a, m)
	m.place = len(*a)
}

func (a *agenda) Pop() any {
	all := *a
	last := len(all) - 1
	m := all[last]
	m.place = 0

	all[last] = nil
	*a = all[:last]
	return m
}
