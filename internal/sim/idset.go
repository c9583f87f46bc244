package sim

import (
	"math/bits"
	"slices"
)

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

// set adds an ID if isIn is true, and otherwise removes it.
func (s *idSet) set(id int, isIn bool) {
	if isIn {
		s.add(id)
	} else {
		s.remove(id)
	}
}

// all iterates over the IDs in ascending order.
func (s *idSet) all(yield func(int) bool) {
	for i, word := range s.words {
		for ; word != 0; word &= word - 1 { // clears the lowest bit
			if !yield(64*i + bits.TrailingZeros64(word)) {
				return
			}
		}
	}
}

func (s *idSet) clone() *idSet { return &idSet{words: slices.Clone(s.words), len: s.len} }

// countShared returns the number of IDs that are in both sets.
func (s *idSet) countShared(other *idSet) (count int) {
	for i := range min(len(s.words), len(other.words)) {
		count += bits.OnesCount64(s.words[i] & other.words[i])
	}
	return count
}

// union returns a new set with the IDs of both sets.
func (s *idSet) union(other *idSet) *idSet {
	both := s.clone()
	for id := range other.all {
		both.add(id)
	}
	return both
}
