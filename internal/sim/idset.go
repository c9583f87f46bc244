package sim

// idSet is a set of node IDs, with a bit for each. The zero value is empty.
type idSet struct {
	words []uint64
	len   int
}

func (s *idSet) has(id int) bool { return id/64 < len(s.words) && s.words[id/64]&(1<<(id%64)) != 0 }

func (s *idSet) add(id int) {
	if s.has(id) {
		return
	}
	if missing := id/64 + 1 - len(s.words); missing > 0 {
		s.words = append(s.words, make([]uint64, missing)...)
	}
	s.words[id/64] |= 1 << (id % 64)
	s.len++
}

// remove removes an ID, and reports whether it was in the set.
func (s *idSet) remove(id int) bool {
	if !s.has(id) {
		return false
	}
	s.words[id/64] &^= 1 << (id % 64)
	s.len--
	return true
}
