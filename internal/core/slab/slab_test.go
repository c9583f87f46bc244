package slab

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestChunks fills a list and checks every element. None may move after its chunk is full.
func TestChunks(t *testing.T) {
	var c Chunks[int]
	require.Zero(t, c.Len())
	var settled []*int
	for i := range 3*ChunkSize + 1 {
		c.Add(i)
		require.Equal(t, i+1, c.Len())
		if c.Len()%ChunkSize == 0 {
			for j := range ChunkSize {
				settled = append(settled, c.At(i+1-ChunkSize+j))
			}
		}
	}
	for i := range c.Len() {
		require.Equal(t, i, *c.At(i))
	}
	for i, p := range settled {
		require.Same(t, p, c.At(i))
	}
}
