package view

import "gossip/internal/core/gossip"

// Filter is a Bloom filter of IDs with one hash function. A node has to look up all members of a packet in its lists,
// but seldom finds one there. By scanning the lists once to fill a Filter, it can skip most of these lookups. The zero
// value is empty.
type Filter [filterSize]bool

const filterSize = 1024

// Add adds an ID.
func (f *Filter) Add(id gossip.NodeID) { f[id%filterSize] = true }

// MayHave is true for all IDs that were added, and for some others.
func (f *Filter) MayHave(id gossip.NodeID) bool { return f[id%filterSize] }

// AddTo adds the members of the list to a filter.
func (l List[T]) AddTo(f *Filter) {
	for i := range l {
		f.Add(l[i].ID)
	}
}
