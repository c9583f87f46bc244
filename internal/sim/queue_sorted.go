package sim

import "slices"

// sortedSlot holds the events of one slot of the lowest wheels, in the order in which they come out. Sorting
// them at once takes less time than moving each one through the remaining levels.
type sortedSlot struct {
	events []event
	read   int   // events that came out already
	until  int64 // the end of the slot; 0 if all events are in the wheels
	spare  []event
}

const (
	maxSortedLevel   = 2       // the times in such a slot differ only in their two low bytes
	maxSortedEvents  = 1 << 13 // they fit the cache of a processor core
	maxInsertionSort = 40      // events; for more, a radix sort is faster
	maxMovedEvents   = 128
)

func (s *sortedSlot) reset() { s.events, s.read, s.until = s.events[:0], 0, 0 }

func (s *sortedSlot) isEmpty() bool { return s.read == len(s.events) }

// fill takes the events of a list, and sorts them by time. Those of the same time keep their order.
func (s *sortedSlot) fill(list *chunk, until int64) {
	s.events, s.read, s.until = s.events[:0], 0, until
	for c := list; c != nil; c = c.next {
		s.events = append(s.events, c.events[:c.len]...)
	}
	switch {
	case len(s.events) <= maxInsertionSort:
		insertionSort(s.events)
	case !isSorted(s.events): // with a constant latency they are
		s.spare = resized(s.spare, cap(s.events))
		radixSort(s.events, s.spare[:len(s.events)])
	}
}

// insert adds an event after those of the same time. It reports false if too many events would have to move.
func (s *sortedSlot) insert(e event) bool {
	at := len(s.events)
	if at-s.read > maxMovedEvents {
		return false
	}
	for at > s.read && s.events[at-1].at > e.at {
		at--
	}
	s.events = slices.Insert(s.events, at, e)
	return true
}

func isSorted(events []event) bool {
	for i := 1; i < len(events); i++ {
		if events[i].at < events[i-1].at {
			return false
		}
	}
	return true
}

func insertionSort(events []event) {
	for i := 1; i < len(events); i++ {
		e, place := events[i], i
		for ; place > 0 && events[place-1].at > e.at; place-- {
			events[place] = events[place-1]
		}
		events[place] = e
	}
}

// radixSort sorts by the two low bytes of the time. spare must be as long as events.
func radixSort(events, spare []event) {
	var low, high [256]int32 // by value of the byte: how many events have it, and then where the next one goes
	for i := range events {
		low[uint8(events[i].at)]++
		high[uint8(events[i].at>>8)]++
	}
	countsToOffsets(&low)
	countsToOffsets(&high)
	for i := range events {
		next := &low[uint8(events[i].at)]
		spare[*next] = events[i]
		*next++
	}
	for i := range spare {
		next := &high[uint8(spare[i].at>>8)]
		events[*next] = spare[i]
		*next++
	}
}

func countsToOffsets(counts *[256]int32) {
	var sum int32
	for i, count := range counts {
		counts[i], sum = sum, sum+count
	}
}
