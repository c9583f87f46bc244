package sim

// prefetchAhead prefetches the events of the slot of level l that begins now, together with those of the next
// slots, up to q.lookahead events. A short slot alone has too few events for their reads to overlap.
func (q *queue) prefetchAhead(s *slot, l int) {
	level := &q.levels[l]
	digit := digitOf(q.now, l)
	slotLength := int64(1) << (8 * l) // in ns

	events := q.ahead[:0]
	// Add one slot after another, while it has only one chunk and its events fit.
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
