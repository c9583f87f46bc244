package slab

import "slices"

// Allocator allocates small slices from large blocks, which saves allocations for data that lives long. The size
// of the blocks doubles from one element up to slabSize, so that a small network takes little memory. The
// zero value is ready.
type Allocator[T any] struct {
	free []T
	size int32
}

// slabSize fits the sizes in which Go allocates: beyond 512 bytes, 8 of them are Go's own.
const slabSize = 255

// Take returns a slice of n zero elements, without spare capacity.
func (s *Allocator[T]) Take(n int) []T {
	if len(s.free) < n {
		s.size = min(2*s.size+1, slabSize)
		s.free = make([]T, max(int(s.size), n))
	}
	taken := s.free[:n:n]
	s.free = s.free[n:]
	return taken
}

// Chunks is a list that moves no more than ChunkSize elements when it grows, and that can free its beginning.
type Chunks[T any] struct {
	list    [][]T // all but the last are full
	dropped int   // chunks before the list
	len     int   // elements, with the dropped ones
}

// ChunkSize is the number of elements that Chunks allocates and frees together.
const ChunkSize = 256

// At returns the i-th element. The pointer is valid until the next Add.
func (c *Chunks[T]) At(i int) *T { return &c.list[int(uint(i)/ChunkSize)-c.dropped][uint(i)%ChunkSize] }

// Len returns the number of elements, including the dropped ones.
func (c *Chunks[T]) Len() int { return c.len }

// Held returns the number of chunks that are in memory.
func (c *Chunks[T]) Held() int { return len(c.list) }

// Add appends an element.
func (c *Chunks[T]) Add(element T) {
	if c.len%ChunkSize == 0 {
		// The first chunk grows as needed: many lists are short.
		c.list = append(c.list, make([]T, 0, min(c.len, ChunkSize)))
	}
	last := &c.list[len(c.list)-1]
	*last = append(*last, element)
	c.len++
}

// DropBefore frees the chunks before that of the i-th element. The other elements keep their numbers.
func (c *Chunks[T]) DropBefore(i int) {
	whole := i / ChunkSize
	c.list = slices.Delete(c.list, 0, min(whole-c.dropped, len(c.list)))
	c.dropped, c.len = whole, max(c.len, whole*ChunkSize)
}
