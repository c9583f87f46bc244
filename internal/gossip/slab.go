package gossip

import "slices"

// slab cuts small slices from large blocks: what lives long anyway needs fewer allocations. The size of
// the blocks doubles from one element up to slabSize, so that a small network takes little memory.
type slab[T any] struct {
	free []T
	size int32
}

// slabSize fits the sizes in which Go allocates: beyond 512 bytes, 8 of them are Go's own.
const slabSize = 255

func (s *slab[T]) take(n int) []T {
	if len(s.free) < n {
		s.size = min(2*s.size+1, slabSize)
		s.free = make([]T, max(int(s.size), n))
	}
	taken := s.free[:n:n]
	s.free = s.free[n:]
	return taken
}

// chunks is a list that moves no more than chunkSize elements when it grows, and that can free its beginning.
type chunks[T any] struct {
	list    [][]T // all but the last are full
	dropped int   // chunks before the list
	len     int   // elements, with the dropped ones
}

const chunkSize = 256

// at returns the i-th element. The pointer is valid until the next add.
func (c *chunks[T]) at(i int) *T { return &c.list[i/chunkSize-c.dropped][i%chunkSize] }

func (c *chunks[T]) add(element T) {
	if c.len%chunkSize == 0 {
		// The first chunk grows as needed: many lists are short.
		c.list = append(c.list, make([]T, 0, min(c.len, chunkSize)))
	}
	last := &c.list[len(c.list)-1]
	*last = append(*last, element)
	c.len++
}

// dropBefore frees the chunks before that of the i-th element. The other elements keep their numbers.
func (c *chunks[T]) dropBefore(i int) {
	whole := i / chunkSize
	c.list = slices.Delete(c.list, 0, min(whole-c.dropped, len(c.list)))
	c.dropped, c.len = whole, max(c.len, whole*chunkSize)
}
