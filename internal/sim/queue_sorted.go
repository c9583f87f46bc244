package sim

import "slices"

// sortedSlot holds the events of one slot in a low level of the queue's timing wheel, in the order in which they come
// out. Sorting them at once takes less time than moving each event down through the remaining levels.
type sortedSlot struct {
	events []event
	read   int     // the number of events that have already come out
	until  int64   // the time at which the slot ends; 0 if all events are in the wheels
	spare  []event // the buffer for radixSort
}

const (
	// maxSortedLevel is the highest level whose slots are sorted. The times in such a slot differ only in their two
	// low bytes.
	maxSortedLevel = 2
	// maxSortedEvents is the length of the longest slot that is sorted. Its events fit the cache of a processor core.
	maxSortedEvents = 1 << 13
	// maxInsertionSort is the most events that insertionSort gets. For more events, radixSort is faster.
	maxInsertionSort = 40
	// maxMovedEvents is the most events that insert moves to make room for a new one.
	maxMovedEvents = 128
)

func (s *sortedSlot) reset() {
	s.events = s.events[:0]
	s.read, s.until = 0, 0
}

func (s *sortedSlot) isEmpty() bool { return s.read == len(s.events) }

// fill takes the events of a list of chunks, and sorts them by time. Events of the same time keep their order.
func (s *sortedSlot) fill(list *chunk, until int64) {
	s.reset()
	s.until = until
	for c := list; c != nil; c = c.next {
		s.events = append(s.events, c.events[:c.len]...)
	}

	switch {
	case len(s.events) <= maxInsertionSort:
		insertionSort(s.events)
	case !isSorted(s.events): // with a constant latency, the events are already sorted
		s.spare = resized(s.spare, cap(s.events))
		radixSort(s.events, s.spare[:len(s.events)])
	}
}

// insert adds an event after those of the same time, and returns true. It refuses and returns false if the slot has
// more than maxMovedEvents unread events, because all of them might have to move.
func (s *sortedSlot) insert(e event) bool {
	place := len(s.events)
	if place-s.read > maxMovedEvents {
		return false
	}

	for place > s.read && s.events[place-1].at > e.at {
		place--
	}
	s.events = slices.Insert(s.events, place, e)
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
		e := events[i]
		place := i
		for ; place > 0 && events[place-1].at > e.at; place-- {
			events[place] = events[place-1]
		}
		events[place] = e
	}
}

// radixSort sorts by the two low bytes of the time. spare must be as long as events.
func radixSort(events, spare []event) {
	// low and high first count the events for each value of their byte. Then they hold the position for the next event
	// with that value.
	var low, high [256]int32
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
		counts[i] = sum
		sum += count
	}
}
