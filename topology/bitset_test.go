package topology

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMergingBitSetsListsTheNewIndexes(t *testing.T) {
	s, other := newBitSet(129), newBitSet(129)
	s.add(5)
	s.add(63)
	s.remove(63)
	for _, i := range []int32{128, 0, 64, 5, 63} {
		other.add(i)
	}
	assert.False(t, s.has(128))
	assert.Equal(t, []int32{7, 0, 63, 64, 128}, s.merge(other, []int32{7}))
	assert.True(t, s.has(128))
	assert.Equal(t, other, s)
}
