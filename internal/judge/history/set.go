package history

import (
	"iter"
	"slices"
)

// Set is a set of value indexes, stored as ascending ranges that neither overlap nor touch. A read or a packet with
// thousands of values usually needs only a few ranges. No exported method modifies a set.
type Set []Range

// Range is the indexes from From up to, but not including, To.
type Range struct{ From, To int32 }

// NewSet returns the set of the given indexes. It sorts them in place.
func NewSet(indexes ...int32) (s Set) {
	slices.Sort(indexes)
	for _, i := range indexes {
		s = s.extend(Range{i, i + 1})
	}
	return s
}

// extend adds a range to a set that is being built. The range must not start before the last range of the set.
func (s Set) extend(r Range) Set {
	if last := len(s) - 1; last >= 0 && r.From <= s[last].To {
		s[last].To = max(s[last].To, r.To)
		return s
	}
	return append(s, r)
}

// Has reports whether the set has an index.
func (s Set) Has(index int) bool {
	rest := s.skipTo(index)
	return len(rest) > 0 && int(rest[0].From) <= index
}

// skipTo returns the set without the ranges that end before index.
func (s Set) skipTo(index int) Set {
	if len(s) == 0 || int(s[0].To) > index {
		return s
	}
	compareLast := func(r Range, index int) int {
		last := int(r.To) - 1 // To is exclusive
		return last - index
	}
	i, _ := slices.BinarySearchFunc(s, index, compareLast)
	return s[i:]
}

// Len returns the number of indexes.
func (s Set) Len() (n int) {
	for _, r := range s {
		n += int(r.To - r.From)
	}
	return n
}

// All yields the indexes in ascending order.
func (s Set) All() iter.Seq[int] {
	return func(yield func(int) bool) {
		for _, r := range s {
			for i := r.From; i < r.To; i++ {
				if !yield(int(i)) {
					return
				}
			}
		}
	}
}

// Union returns the indexes that are in either set.
func (s Set) Union(other Set) (union Set) {
	for len(s) > 0 || len(other) > 0 {
		// Let s be the set whose first range starts first.
		if len(s) == 0 || (len(other) > 0 && other[0].From < s[0].From) {
			s, other = other, s
		}
		union = union.extend(s[0])
		s = s[1:]
	}
	return union
}

// Without returns the indexes of s that are not in the other set.
func (s Set) Without(other Set) (rest Set) {
	for _, r := range s {
		// Cut the ranges of other out of r, from left to right. r shrinks to the part that is still to be examined.
		for len(other) > 0 && other[0].From < r.To {
			if other[0].From > r.From {
				rest = append(rest, Range{r.From, other[0].From})
			}
			r.From = max(r.From, other[0].To)
			if r.From >= r.To {
				break // keep other[0], which may also overlap the next range of s
			}
			other = other[1:]
		}
		if r.From < r.To {
			rest = append(rest, r)
		}
	}
	return rest
}

// Intersect returns the indexes that are in both sets. It is fast if either set has few ranges.
func (s Set) Intersect(other Set) (common Set) {
	for len(s) > 0 && len(other) > 0 {
		// Let s be the set whose first range ends first.
		if s[0].To > other[0].To {
			s, other = other, s
		}
		if from := max(s[0].From, other[0].From); from < s[0].To {
			common = append(common, Range{from, s[0].To})
		}
		s = s[1:].skipTo(int(other[0].From)) // ranges that end before other begins have nothing in common with it
	}
	return common
}
