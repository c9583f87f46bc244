// Package idset has sets of node IDs: as bits, as ascending lists, and as masks.
package idset

import (
	"math/bits"
	"slices"
)

// Set is a set of node IDs, with a bit for each. The zero value is empty.
type Set struct {
	words []uint64
	len   int
}

// Len returns the number of IDs in the set.
func (s *Set) Len() int { return s.len }

// Has reports whether an ID is in the set.
func (s *Set) Has(id int) bool { return id/64 < len(s.words) && s.words[id/64]&(1<<(id%64)) != 0 }

// Add adds an ID.
func (s *Set) Add(id int) {
	if s.Has(id) {
		return
	}
	if missing := id/64 + 1 - len(s.words); missing > 0 {
		s.words = append(s.words, make([]uint64, missing)...)
	}
	s.words[id/64] |= 1 << (id % 64)
	s.len++
}

// Remove removes an ID, and reports whether it was in the set.
func (s *Set) Remove(id int) bool {
	if !s.Has(id) {
		return false
	}
	s.words[id/64] &^= 1 << (id % 64)
	s.len--
	return true
}

// Put adds an ID if isIn is true, and otherwise removes it.
func (s *Set) Put(id int, isIn bool) {
	if isIn {
		s.Add(id)
	} else {
		s.Remove(id)
	}
}

// All iterates over the IDs in ascending order.
func (s *Set) All(yield func(int) bool) {
	for i, word := range s.words {
		for ; word != 0; word &= word - 1 { // clears the lowest bit
			if !yield(64*i + bits.TrailingZeros64(word)) {
				return
			}
		}
	}
}

// Clone returns a copy of the set.
func (s *Set) Clone() *Set { return &Set{words: slices.Clone(s.words), len: s.len} }

// CountShared returns the number of IDs that are in both sets.
func (s *Set) CountShared(other *Set) (count int) {
	for i := range min(len(s.words), len(other.words)) {
		count += bits.OnesCount64(s.words[i] & other.words[i])
	}
	return count
}

// Union returns a new set with the IDs of both sets.
func (s *Set) Union(other *Set) *Set {
	both := s.Clone()
	for id := range other.All {
		both.Add(id)
	}
	return both
}
