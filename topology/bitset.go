package topology

import "math/bits"

// A bitSet is a set of node indexes. Index i is bit i&63 of word i>>6, so a set for a million nodes fits in the cache
// of a processor core.
type bitSet []uint64

func newBitSet(n int) bitSet { return make(bitSet, (n+63)/64) }

func (s bitSet) has(i int32) bool { return (s[i>>6]>>(i&63))&1 == 1 }
func (s bitSet) add(i int32)      { s[i>>6] |= 1 << (i & 63) }
func (s bitSet) remove(i int32)   { s[i>>6] &^= 1 << (i & 63) }

// countShared returns the number of indexes that are also in other, which must have the same length as s.
func (s bitSet) countShared(other bitSet) (count int) {
	for k, word := range s {
		count += bits.OnesCount64(word & other[k])
	}
	return count
}

// merge adds the indexes of other, which must have the same length as s. It appends the indexes that were not yet
// in s to added, in ascending order, and returns the extended slice.
func (s bitSet) merge(other bitSet, added []int32) []int32 {
	for k, word := range other {
		fresh := word &^ s[k]
		for fresh != 0 {
			index := 64*k + bits.TrailingZeros64(fresh)
			added = append(added, int32(index))
			fresh &= fresh - 1 // clear the lowest bit that is set
		}
		s[k] |= word
	}
	return added
}
