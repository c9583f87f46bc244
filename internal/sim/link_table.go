package sim

import "math/bits"

// linkTable is a hash table with linear probing that maps directions of links to times. Unlike a map, it drops the
// times that have passed without allocating, so its size stays proportional to the number of packets in flight.
type linkTable struct {
	slots []linkSlot // the length is a power of 2, and at most half of the slots are used
	used  int        // the number of used slots
	kept  []linkSlot // a buffer for rebuild
}

type linkSlot struct {
	direction int64 // see links.directionIndex; 0 marks a free slot, as it would be a link from a node to itself
	at        int64 // in ns
}

const minLinkSlots = 256

func newLinkTable() *linkTable { return &linkTable{slots: make([]linkSlot, minLinkSlots)} }

// find returns the slot of a direction or, if there is none, the free slot where the direction belongs.
func (t *linkTable) find(direction int64) *linkSlot {
	// This is Fibonacci hashing: in a table of 2^k slots, the search starts at the top k bits of the product.
	const goldenRatio = 0x9e3779b97f4a7c15
	mask := uint64(len(t.slots) - 1)
	for i := (uint64(direction) * goldenRatio) >> bits.LeadingZeros64(mask); ; i = (i + 1) & mask {
		if s := &t.slots[i]; s.direction == direction || s.direction == 0 {
			return s
		}
	}
}

// set stores a time for a direction. It may forget the stored times that are not after now.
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
	size := 1 << bits.Len(uint(4*t.used)) // the smallest power of 2 above 4*t.used
	t.slots = resized(t.slots, max(size, minLinkSlots))
	clear(t.slots)
	for _, s := range t.kept {
		*t.find(s.direction) = s
	}
}
