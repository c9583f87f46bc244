package gossip

import "slices"

// index finds the position of a message by its key. For each origin it lists the positions of the
// messages, in the order of their times. Under load the messages of one origin arrive consecutively, so a lookup
// first tries the entry after the previous result. Nearly all other lookups are near the end of a list.
type index struct {
	byOrigin map[NodeID][]int

	// The remaining fields cache the previous lookup.
	origin    NodeID // the origin that was looked up last
	positions []int  // the list of positions for origin
	isChanged bool   // positions has changed, and is not yet written back to byOrigin
	next      int    // the index in positions at which the next key is expected
}

func newIndex() *index { return &index{byOrigin: map[NodeID][]int{}} }

// find returns the position of a message in the store, and whether it is there.
func (x *index) find(s *Store, key Key) (int, bool) {
	x.turnTo(key.Origin)
	i := x.next
	if i >= len(x.positions) || s.timeAt(x.positions[i]) != key.Time {
		// The key is not where it was expected, so search for it.
		i = s.rank(x.positions, key.Time)
		if i == len(x.positions) || s.timeAt(x.positions[i]) != key.Time {
			x.next = i
			return 0, false
		}
	}

	x.next = i + 1
	return x.positions[i], true
}

// add adds a message that is not in the index yet.
func (x *index) add(s *Store, position int) {
	key := s.record(position).Message.Key
	x.turnTo(key.Origin)
	i := s.rank(x.positions, key.Time)

	// Double a full list, because append would grow a long list in smaller steps.
	if size := len(x.positions); size == cap(x.positions) {
		x.positions = slices.Grow(x.positions, size)
	}
	if i == len(x.positions) {
		x.positions = append(x.positions, position)
	} else {
		x.positions = slices.Insert(x.positions, i, position)
	}

	x.isChanged = true
	x.next = i + 1
}

// dropOldest removes the oldest message of an origin.
func (x *index) dropOldest(origin NodeID) {
	x.turnTo(origin)
	if len(x.positions) > 1 {
		x.positions = x.positions[1:]
		x.isChanged = true
		return
	}

	// This was the last message of the origin, so no list is left to write back.
	delete(x.byOrigin, origin)
	x.positions = nil
	x.isChanged = false
}

// turnTo loads the list of an origin into x.positions, after writing the previous list back if it has changed.
func (x *index) turnTo(origin NodeID) {
	if origin == x.origin {
		return
	}
	if x.isChanged {
		x.byOrigin[x.origin] = x.positions
	}

	x.origin = origin
	x.positions = x.byOrigin[origin]
	x.isChanged = false
	x.next = len(x.positions)
}

// rank returns how many of the messages at the given positions are older than a time. The positions must be ordered by
// the times of their messages.
func (s *Store) rank(positions []int, time int64) int {
	// The result is usually near the end, so narrow the range from there, in steps that double.
	from, to := len(positions), len(positions)
	for step := 1; from > 0 && s.timeAt(positions[from-1]) >= time; step *= 2 {
		to = from - 1
		from = max(from-step, 0)
	}

	// Binary search within that range.
	for from < to {
		middle := (from + to) / 2
		if s.timeAt(positions[middle]) < time {
			from = middle + 1
		} else {
			to = middle
		}
	}
	return from
}

func (s *Store) timeAt(position int) int64 { return s.record(position).Message.Time }
