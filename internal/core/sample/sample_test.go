package sample

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

func TestSample(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	members := []Candidate{{ID: 1, Age: 7}, {ID: 2}, {ID: 3, Age: 9}, {ID: 4, Age: 2}, {ID: 5, Age: 3}}
	var sampler Sampler
	sample := func(count int, order Order) (ids []gossip.NodeID) {
		for _, m := range sampler.Sample(members, count, order, random) {
			ids = append(ids, m.ID)
		}
		return ids
	}
	assert.Equal(t, []gossip.NodeID{2, 4}, sample(2, Head))
	assert.Equal(t, []gossip.NodeID{3, 1, 5, 4, 2}, sample(100, Tail))
	var dealt []gossip.NodeID
	for range 50 {
		pair := sample(2, Uniform)
		require.NotEqual(t, pair[0], pair[1])
		dealt = append(dealt, pair...)
	}
	for round := range slices.Chunk(dealt, 5) {
		require.ElementsMatch(t, []gossip.NodeID{1, 2, 3, 4, 5}, round)
	}
	assert.Empty(t, sampler.Sample(nil, 1, Uniform, random))
}

func TestSamplersForgetTheQueryThatWasUnusedLongest(t *testing.T) {
	var s Samplers
	frequent, rare := s.For("frequent"), s.For("rare")
	for i := range maxSamplers {
		s.For(strconv.Itoa(i))
		assert.Same(t, frequent, s.For("frequent"))
	}
	assert.NotSame(t, rare, s.For("rare"))
	assert.Len(t, s.byUse, maxSamplers)
}
