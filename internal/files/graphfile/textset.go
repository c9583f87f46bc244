package graphfile

import (
	"hash/maphash"
	"strings"
)

// A textSet is a hash table from texts to node handles (see nodeTable). Unlike a map, it can prefetch the memory for
// many lookups at once. Without that, reading a file with a million nodes would mostly consist of waiting for memory.
type textSet struct {
	seed    maphash.Seed
	slots   []textSlot // uses open addressing; the length is a power of two, and at most half of the slots are used
	entries []textEntry
}

type textSlot struct {
	hash  uint32
	entry int32 // the index in entries plus 1, or 0 for an empty slot
}

type textEntry struct {
	text string
	node int32
}

func (s *textSet) hash(text string) uint32 { return uint32(maphash.String(s.seed, text)) }

// slot returns the slot at a position, modulo the number of slots.
func (s *textSet) slot(at uint32) *textSlot {
	mask := uint32(len(s.slots) - 1)
	return &s.slots[at&mask]
}

func (s *textSet) find(text string) (node int32, found bool) {
	if s.slots == nil {
		return 0, false
	}

	hash := s.hash(text)
	for at := hash; s.slot(at).entry != 0; at++ {
		slot := s.slot(at)
		if slot.hash != hash {
			continue
		}
		if entry := &s.entries[slot.entry-1]; entry.text == text {
			return entry.node, true
		}
	}
	return 0, false
}

// add adds a copy of a text that is not in the set.
func (s *textSet) add(text string, node int32) {
	if s.slots == nil {
		s.seed = maphash.MakeSeed()
	}
	if 2*len(s.entries) >= len(s.slots) { // half of the slots are used, so double them
		old := s.slots
		s.slots = make([]textSlot, max(2*len(old), 16))
		for _, slot := range old {
			s.place(slot)
		}
	}

	s.entries = append(doubled(s.entries), textEntry{text: strings.Clone(text), node: node})
	s.place(textSlot{hash: s.hash(text), entry: int32(len(s.entries))})
}

// place stores a slot at the first free position from its hash on. It ignores an empty slot.
func (s *textSet) place(slot textSlot) {
	if slot.entry == 0 {
		return
	}

	at := slot.hash
	for s.slot(at).entry != 0 {
		at++
	}
	*s.slot(at) = slot
}

// prefetch loads the memory that find will read for the texts with these hashes: first the slots, then the entries,
// then the texts. Each step has its own loop, so that its loads do not wait for each other.
//
// prefetch overwrites hashes. The returned sum is meaningless: it only keeps the compiler from removing the loads.
func (s *textSet) prefetch(hashes []uint32) (sum int) {
	for _, hash := range hashes {
		sum += int(s.slot(hash).entry)
	}

	// Replace each hash by the index of its entry in s.entries. A text that is not in the set gets index 0, which is
	// harmless to load.
	indexes := hashes
	for i, hash := range hashes {
		at := hash
		for s.slot(at).entry != 0 && s.slot(at).hash != hash {
			at++
		}
		index := s.slot(at).entry - 1 // -1 for an empty slot
		indexes[i] = uint32(max(index, 0))
	}

	for _, index := range indexes {
		sum += int(s.entries[index].node)
	}
	for _, index := range indexes {
		sum += int(s.entries[index].text[0])
	}
	return sum
}
