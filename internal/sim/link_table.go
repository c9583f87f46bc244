package sim

import "math/bits"

// linkTable is a hash table with linear probing that has a time for some directions of links. Unlike a map, it
// drops the times that have passed without allocating, so it stays as small as the packets in flight.
type linkTable struct {
	slots []linkSlot // a power of 2, of which at most half are used
	used  int
	kept  []linkSlot // the memory for rebuild
}

type linkSlot struct {
	direction int64 // 0 if the slot is free: no link leads from the first node to itself
	at        int64
}

const minLinkSlots = 256

func newLinkTable() *linkTable { return &linkTable{slots: make([]linkSlot, minLinkSlots)} }

// find returns the slot of a direction, or the free one where it belongs.
func (t *linkTable) find(direction int64) *linkSlot {
	const goldenRatio = 0x9e3779b97f4a7c15 // Fibonacci hashing
	mask := uint64(len(t.slots) - 1)
	for i := uint64(direction) * goldenRatio >> bits.LeadingZeros64(mask); ; i = (i + 1) & mask {
		if s := &t.slots[i]; s.direction == direction || s.direction == 0 {
			return s
		}
	}
}

// set stores a time. It may forget those that are not after now.
func (t *linkTable) set(direction, at, now int64) {
	s := t.find(direction)
	if s.direction == 0 {
		t.used++
	}
	*s = linkSlot{direction, at}
	if 2*t.used > len(t.slots) {
		t.rebuild(now)
	}
}

// rebuild keeps the times after now, in a table that is at most a quarter full.
func (t *linkTable) rebuild(now int64) {
	t.kept = t.kept[:0]
	for _, s := range t.slots {
		if s.at > now && s.direction != 0 {
			t.kept = append(t.kept, s)
		}
	}
	t.used = len(t.kept)
	t.slots = resized(t.slots, max(1<<bits.Len(uint(4*t.used)), minLinkSlots))
	clear(t.slots)
	for _, s := range t.kept {
		*t.find(s.direction) = s
	}
}
