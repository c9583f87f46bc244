// Package minheap is a binary heap with numeric keys. Unlike container/heap it calls no method for each
// comparison, and allocates nothing for each entry.
package minheap

import "cmp"

// Heap has its least entry at position 0. The zero value is empty.
type Heap[K cmp.Ordered, V any] []Entry[K, V]

// Entry is a value with its priority.
type Entry[K cmp.Ordered, V any] struct {
	Key   K
	Order uint32 // decides between equal keys
	Value V
}

func (e *Entry[K, V]) isBefore(other *Entry[K, V]) bool {
	return e.Key < other.Key || e.Key == other.Key && e.Order < other.Order
}

// Push adds an entry.
func (h *Heap[K, V]) Push(key K, order uint32, value V) {
	e, i := Entry[K, V]{key, order, value}, len(*h)
	all := append(*h, e)
	for ; i > 0 && e.isBefore(&all[(i-1)/2]); i = (i - 1) / 2 {
		all[i] = all[(i-1)/2]
	}
	all[i], *h = e, all
}

// Pop removes the least entry. The heap must not be empty.
func (h *Heap[K, V]) Pop() Entry[K, V] {
	all, last := *h, len(*h)-1
	first := all[0]
	all[0], all[last], *h = all[last], Entry[K, V]{}, all[:last]
	if last > 0 {
		h.FixFirst()
	}
	return first
}

// FixFirst restores the order after the entry at position 0 has changed.
func (h Heap[K, V]) FixFirst() {
	e, i := h[0], 0
	for child := 1; child < len(h); i, child = child, 2*child+1 {
		if child+1 < len(h) && h[child+1].isBefore(&h[child]) {
			child++
		}
		if !h[child].isBefore(&e) {
			break
		}
		h[i] = h[child]
	}
	h[i] = e
}
