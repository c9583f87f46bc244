package inv

import (
	"container/heap"
	"time"

	"gossip/internal/gossip"
)

// deadline is the part of an item that an agenda manages.
type deadline struct {
	at    time.Duration
	place int // its index in the agenda plus 1; 0 if it is not in one
}

func (d *deadline) due() *deadline { return d }

// agenda is a heap of items. The one with the earliest deadline comes first.
type agenda[T interface{ due() *deadline }] []T

// schedule sets the deadline of an item, and adds the item unless it is there already.
func (a *agenda[T]) schedule(item T, at time.Duration) {
	d := item.due()
	if d.at = at; d.place == 0 {
		heap.Push(a, item)
	} else {
		heap.Fix(a, d.place-1)
	}
}

func (a *agenda[T]) remove(item T) { heap.Remove(a, item.due().place-1) }

// isDue reports whether the deadline of the first item has come.
func (a *agenda[T]) isDue(now time.Duration) bool { return len(*a) > 0 && (*a)[0].due().at <= now }

// setAlarm makes a timer fire at the first deadline or earlier.
func (a *agenda[T]) setAlarm(e *gossip.Env, alarm *gossip.Alarm, timer gossip.Timer) {
	if len(*a) > 0 {
		alarm.Advance(e, timer, (*a)[0].due().at)
	} else if alarm.IsSet() {
		alarm.Clear(e, timer)
	}
}

// The exported methods are for package heap.

func (a *agenda[T]) Len() int           { return len(*a) }
func (a *agenda[T]) Less(i, j int) bool { return (*a)[i].due().at < (*a)[j].due().at }

func (a *agenda[T]) Swap(i, j int) {
	items := *a
	items[i], items[j] = items[j], items[i]
	items[i].due().place, items[j].due().place = i+1, j+1
}

func (a *agenda[T]) Push(x any) {
	*a = append(*a, x.(T))
	x.(T).due().place = len(*a)
}

func (a *agenda[T]) Pop() any {
	items, last := *a, len(*a)-1
	item := items[last]
	item.due().place = 0
	clear(items[last:])
	*a = items[:last]
	return item
}
