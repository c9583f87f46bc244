package plumtree

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/protocol"
)

// Three origins, in the order of their ranks.
const first, second, third protocol.NodeID = 5, 7, 6

func TestTheRootIsTheRecentOriginWithTheLowestRank(t *testing.T) {
	require.IsIncreasing(t, []uint32{rank(first), rank(second), rank(third)})
	var el election
	root := func(now time.Duration) protocol.NodeID { // the last origin that counts as one
		for _, origin := range []protocol.NodeID{third, second, first} {
			if el.isRoot(now, origin) {
				return origin
			}
		}
		return 0
	}
	const timeout = 10
	el.observe(0, timeout, third)
	el.observe(1, timeout, third)
	assert.Equal(t, third, root(1))
	assert.False(t, el.isContested(1))

	el.observe(2, timeout, first)
	el.observe(5, timeout, second)
	assert.Equal(t, first, root(11))
	assert.True(t, el.isContested(11))
	assert.Equal(t, second, root(12), "the root has been silent")
	assert.False(t, el.isContested(12))
	assert.Equal(t, third, root(15))
}

func TestAnElectionHasFewCandidates(t *testing.T) {
	var el election
	const inverse = 0x0e8b2f51 // of the factor in rank, so that the ranks ascend
	for i := range uint32(1000) {
		el.observe(0, time.Second, protocol.NodeID(i*inverse))
	}
	assert.Len(t, el.candidates, maxCandidates)
}
