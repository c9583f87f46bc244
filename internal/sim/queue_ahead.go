package sim

// prefetchAhead prefetches up to q.lookahead events from consecutive slots of level l. The first slot is s, which
// begins now. A single slot may have too few events for their memory reads to overlap.
func (q *queue) prefetchAhead(s *slot, l int) {
	level := &q.levels[l]
	digit := digitOf(q.now, l)
	slotLength := int64(1) << (8 * l) // in ns

	events := q.ahead[:0]
	// Add whole slots. Stop at the first slot that has several chunks, or whose events would exceed q.lookahead.
	for s.chunks == 1 && len(events)+s.head.len <= q.lookahead {
		events = append(events, s.head.events[:s.head.len]...)
		q.prefetchedUntil = q.slotBegin(l, digit) + slotLength
		if digit == len(level.slots)-1 {
			break
		}

		next, found := level.firstUsed(digit + 1)
		if !found {
			break
		}
		digit = next
		s = &level.slots[digit]
	}

	q.ahead = events
	q.prefetch(events)
}
