// Package minheap is a binary heap with numeric keys. Unlike container/heap it calls no method for each
// comparison, and allocates nothing for each entry.
package minheap

import (
	"cmp"
	"slices"
)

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

// DeleteFunc removes the entries for which del returns true. It takes linear time.
func (h *Heap[K, V]) DeleteFunc(del func(Entry[K, V]) bool) {
	*h = slices.DeleteFunc(*h, del)
	for i := len(*h)/2 - 1; i >= 0; i-- {
		h.moveDown(i)
	}
}

// FixFirst restores the order of the heap after the entry at position 0 has changed.
func (h Heap[K, V]) FixFirst() { h.moveDown(0) }

// moveDown moves the entry at position i to its place among its descendants, which must be in order.
func (h Heap[K, V]) moveDown(i int) {
	e := h[i]

	// Move the lesser children up until i is the place of e.
	for child := 2*i + 1; child < len(h); child = 2*i + 1 {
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
