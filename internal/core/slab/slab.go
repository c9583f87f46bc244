package slab

import "slices"

// Allocator allocates small slices from large blocks, which saves allocations for long-lived data. The size of the
// blocks doubles from one element up to slabSize, so that a small network takes little memory. The zero value is
// ready to use.
type Allocator[T any] struct {
	free []T   // the unused rest of the current block
	size int32 // the regular size of the current block, in elements; a Take of more elements makes a larger block
}

// slabSize is the number of elements at which the blocks stop growing. Go adds a header of 8 bytes to objects above
// 512 bytes. With one element less than a power of two, a block and that header fit a size class of Go's allocator.
const slabSize = 255

// Take returns a slice of n zero elements, without spare capacity.
func (s *Allocator[T]) Take(n int) []T {
	if len(s.free) < n {
		s.size = min(2*s.size+1, slabSize) // 1, 3, 7 and so on
		s.free = make([]T, max(int(s.size), n))
	}
	taken := s.free[:n:n]
	s.free = s.free[n:]
	return taken
}

// Chunks is a list that is stored in chunks of ChunkSize elements. So it copies at most one chunk when it grows, and it
// can free its first elements.
type Chunks[T any] struct {
	list    [][]T // the chunks in memory; all but the last are full
	dropped int   // the number of freed chunks, which precede list
	len     int   // the number of elements, including the dropped ones
}

// ChunkSize is the number of elements that Chunks allocates and frees together.
const ChunkSize = 256

// At returns the i-th element. The pointer is valid until the next Add.
func (c *Chunks[T]) At(i int) *T {
	// Unsigned division is faster, because it needs no correction for negative numbers.
	chunk := int(uint(i) / ChunkSize)
	return &c.list[chunk-c.dropped][uint(i)%ChunkSize]
}

// Len returns the number of elements, including the dropped ones.
func (c *Chunks[T]) Len() int { return c.len }

// Held returns the number of chunks that are in memory.
func (c *Chunks[T]) Held() int { return len(c.list) }

// Add appends an element.
func (c *Chunks[T]) Add(element T) {
	if c.len%ChunkSize == 0 {
		// The capacity is 0 for the first chunk, and ChunkSize for all others. The first chunk grows as needed, because
		// many lists are short.
		c.list = append(c.list, make([]T, 0, min(c.len, ChunkSize)))
	}
	last := &c.list[len(c.list)-1]
	*last = append(*last, element)
	c.len++
}

// DropBefore frees the chunks that precede the chunk of the i-th element. The other elements keep their indexes.
//
// i may lie beyond the end of the list. If the list ends before the chunk of i begins, Len jumps forward to the start
// of that chunk.
func (c *Chunks[T]) DropBefore(i int) {
	firstKept := i / ChunkSize
	c.list = slices.Delete(c.list, 0, min(firstKept-c.dropped, len(c.list)))
	c.dropped = firstKept
	c.len = max(c.len, firstKept*ChunkSize)
}
