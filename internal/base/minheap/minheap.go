// Package minheap is a binary heap with numeric keys. Unlike container/heap it calls no method for each
// comparison, and allocates nothing for each entry.
package minheap

import "cmp"

// Heap has its least entry at position 0. The zero value is empty.
type Heap[K cmp.Ordered, V any] []Entry[K, V]

// Entry is a value with its priority.
type Entry[K cmp.Ordered, V any] struct {
	Key   K
	Order uint32 // breaks ties between equal keys, the lowest first
	Value V
}

func (e *Entry[K, V]) isBefore(other *Entry[K, V]) bool {
	return e.Key < other.Key || (e.Key == other.Key && e.Order < other.Order)
}

// Push adds an entry.
func (h *Heap[K, V]) Push(key K, order uint32, value V) {
	e := Entry[K, V]{Key: key, Order: order, Value: value}
	i := len(*h)
	all := append(*h, e)

	// Move the parents down until i is the place of the new entry.
	for i > 0 {
		parent := (i - 1) / 2
		if !e.isBefore(&all[parent]) {
			break
		}
		all[i] = all[parent]
		i = parent
	}
	all[i] = e
	*h = all
}

// Pop removes and returns the least entry. The heap must not be empty.
func (h *Heap[K, V]) Pop() Entry[K, V] {
	all := *h
	first := all[0]

	last := len(all) - 1
	all[0] = all[last]
	all[last] = Entry[K, V]{} // the unused capacity must not keep a value in memory
	*h = all[:last]
	if last > 0 {
		h.FixFirst()
	}
	return first
}

// FixFirst restores the order of the heap after the entry at position 0 has changed.
func (h Heap[K, V]) FixFirst() {
	e := h[0]

	// Move the lesser children up until i is the place of e.
	i := 0
	for child := 1; child < len(h); child = 2*i + 1 {
		if child+1 < len(h) && h[child+1].isBefore(&h[child]) {
			child++
		}
		if !h[child].isBefore(&e) {
			break
		}
		h[i] = h[child]
		i = child
	}
	h[i] = e
}
