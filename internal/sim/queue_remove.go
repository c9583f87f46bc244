package sim

import (
	"cmp"
	"slices"
)

// remove takes the events that match out of the queue, and returns them in the order in which they would have come
// out. It looks at every event.
func (q *queue) remove(matches func(*event) bool) (removed []event) {
	q.unsort()

	var matching, kept []event // the events of the current slot; all slots share these buffers
	for l := range q.levels {
		level := &q.levels[l]
		for digit := range level.slots {
			s := &level.slots[digit]
			matching, kept = s.divide(matches, matching[:0], kept[:0])
			if len(matching) == 0 {
				continue
			}
			removed = append(removed, matching...)

			// Empty the slot, and put the other events back into the queue.
			q.releaseAll(s)
			level.markUnused(digit)
			q.placeAll(kept)
		}
	}
	q.len -= len(removed)

	// Events with equal times were in the same slot, so they are in order already. A stable sort keeps that order.
	slices.SortStableFunc(removed, func(a, b event) int { return cmp.Compare(a.at, b.at) })
	return removed
}

// divide appends each event of the slot to matching or to others, and returns both lists. It does not change the slot.
func (s *slot) divide(matches func(*event) bool, matching, others []event) (_, _ []event) {
	first := s.read // skips the events of the first chunk that have already come out
	for c := s.head; c != nil; c = c.next {
		for i := first; i < c.len; i++ {
			if e := &c.events[i]; matches(e) {
				matching = append(matching, *e)
			} else {
				others = append(others, *e)
			}
		}
		first = 0
	}
	return matching, others
}
