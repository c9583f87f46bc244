package sim

// prefetchAhead prefetches the events of the slot of level l that begins now, together with those of the next
// slots, up to q.lookahead events. A short slot alone has too few for their reads to overlap.
func (q *queue) prefetchAhead(s *slot, l int) {
	level, shift := &q.levels[l], 8*l
	digit, events := int(q.now>>shift)&0xff, q.ahead[:0]
	for found := true; found && s.chunks == 1 && len(events)+s.head.len <= q.lookahead; {
		events = append(events, s.head.events[:s.head.len]...)
		q.prefetchedUntil = (q.now>>shift&^0xff + int64(digit) + 1) << shift
		if digit == 0xff {
			break
		}
		digit, found = level.firstUsed(digit + 1)
		s = &level.slots[digit]
	}
	q.ahead = events
	q.prefetch(events)
}
