package graphfile

import (
	"hash/maphash"
	"strings"
)

// A textSet finds the handle of a text. Unlike a map, it can load the memory of many lookups at once. Among a
// million nodes, waiting for memory would otherwise take most of the time of reading.
type textSet struct {
	seed    maphash.Seed
	slots   []textSlot // open addressing; the length is a power of two, and at most half are used
	entries []textEntry
}

type textSlot struct {
	hash  uint32
	entry int32 // its index plus 1, or 0 for an empty slot
}

type textEntry struct {
	text string
	node int32
}

func (s *textSet) hash(text string) uint32 { return uint32(maphash.String(s.seed, text)) }

func (s *textSet) slot(at uint32) *textSlot { return &s.slots[at&uint32(len(s.slots)-1)] }

func (s *textSet) find(text string) (node int32, found bool) {
	if s.slots == nil {
		return 0, false
	}
	hash := s.hash(text)
	for at := hash; s.slot(at).entry != 0; at++ {
		if slot := s.slot(at); slot.hash == hash && s.entries[slot.entry-1].text == text {
			return s.entries[slot.entry-1].node, true
		}
	}
	return 0, false
}

// add adds a copy of a text that is not in the set.
func (s *textSet) add(text string, node int32) {
	if s.slots == nil {
		s.seed = maphash.MakeSeed()
	}
	if 2*len(s.entries) >= len(s.slots) {
		old := s.slots
		s.slots = make([]textSlot, max(2*len(old), 16))
		for _, slot := range old {
			s.place(slot)
		}
	}
	s.entries = append(doubled(s.entries), textEntry{strings.Clone(text), node})
	s.place(textSlot{s.hash(text), int32(len(s.entries))})
}

func (s *textSet) place(slot textSlot) {
	at := slot.hash
	for slot.entry != 0 && s.slot(at).entry != 0 {
		at++
	}
	if slot.entry != 0 {
		*s.slot(at) = slot
	}
}

// prefetch reads what find will read for the texts with these hashes, which it overwrites. The loads of each
// loop do not wait for each other. The result means nothing.
func (s *textSet) prefetch(hashes []uint32) (sum int) {
	for _, hash := range hashes {
		sum += int(s.slot(hash).entry)
	}
	for i, hash := range hashes {
		at := hash
		for s.slot(at).entry != 0 && s.slot(at).hash != hash {
			at++
		}
		hashes[i] = uint32(max(s.slot(at).entry, 1) - 1)
	}
	for _, entry := range hashes {
		sum += int(s.entries[entry].node)
	}
	for _, entry := range hashes {
		sum += int(s.entries[entry].text[0])
	}
	return sum
}
