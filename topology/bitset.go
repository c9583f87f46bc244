package topology

import "math/bits"

// A bitSet is a set of node indexes. That of a million nodes fits the cache of a processor core.
type bitSet []uint64

func newBitSet(n int) bitSet { return make(bitSet, (n+63)/64) }

func (s bitSet) has(i int32) bool { return s[i>>6]>>(i&63)&1 == 1 }
func (s bitSet) add(i int32)      { s[i>>6] |= 1 << (i & 63) }
func (s bitSet) remove(i int32)   { s[i>>6] &^= 1 << (i & 63) }

// merge adds the indexes of another set of the same size, and appends those that are new to a list, ascending.
func (s bitSet) merge(other bitSet, added []int32) []int32 {
	for k, word := range other {
		for fresh := word &^ s[k]; fresh != 0; fresh &= fresh - 1 {
			added = append(added, int32(k<<6+bits.TrailingZeros64(fresh)))
		}
		s[k] |= word
	}
	return added
}
