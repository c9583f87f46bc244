package gossip

import "slices"

// index finds the position of a message by its key. For each origin it lists the positions of the
// messages, in the order of their times. Nearly all lookups are near the end of a list.
type index map[NodeID][]int

// find returns the position of a message in the store, and whether it is there.
func (x index) find(s *Store, key Key) (int, bool) {
	positions := x[key.Origin]
	i := s.rank(positions, key.Time)
	if i == len(positions) || s.timeAt(positions[i]) != key.Time {
		return 0, false
	}
	return positions[i], true
}

// add adds a message that is not in the index yet.
func (x index) add(s *Store, position int) {
	key := s.record(position).Message.Key
	positions := x[key.Origin]
	x[key.Origin] = slices.Insert(positions, s.rank(positions, key.Time), position)
}

// dropOldest removes the oldest message of an origin.
func (x index) dropOldest(origin NodeID) {
	if len(x[origin]) > 1 {
		x[origin] = x[origin][1:]
	} else {
		delete(x, origin)
	}
}

// rank returns how many of the positions hold messages from before a time. It searches from the end, in
// steps that double.
func (s *Store) rank(positions []int, time int64) int {
	from, to := len(positions), len(positions)
	for step := 1; from > 0 && s.timeAt(positions[from-1]) >= time; step *= 2 {
		to = from - 1
		from = max(from-step, 0)
	}
	for from < to {
		if middle := (from + to) / 2; s.timeAt(positions[middle]) < time {
			from = middle + 1
		} else {
			to = middle
		}
	}
	return from
}

func (s *Store) timeAt(position int) int64 { return s.record(position).Message.Time }
