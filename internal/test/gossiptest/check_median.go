package gossiptest

import (
	"math"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// aggregationChecks returns the checks for the goal Aggregation.
func aggregationChecks(statistic gossip.Statistic) []check {
	if statistic == gossip.Mean {
		return massChecks()
	}

	consensus := func(isLossy bool) checkFunc {
		return inEachComponent(isLossy, (*schedule).requireConsensus, (*schedule).requireSafety)
	}
	return []check{
		{"consensus on reliable links", consensus(false), manySeeds(), allVariants},
		{"consensus on lossy links", consensus(true), manySeeds(), allVariants},
	}
}

// requireConsensus waits until all nodes of a component have settled on the same value, which must be the input of
// some node. The inputs are the node IDs, so it checks that the value is a positive integer.
func (s *schedule) requireConsensus(component []gossip.NodeID) {
	estimate := func(id gossip.NodeID) float64 {
		value, _ := s.Node(id).Estimate()
		return value
	}
	isUnfinished := func(id gossip.NodeID) bool {
		mustSettle := len(component) > 1 // a node without reachable peers receives nothing, so it never settles
		return estimate(id) != estimate(component[0]) || (mustSettle && !s.Node(id).Settled())
	}
	s.ElapseUntil(func() bool {
		for _, id := range component {
			if isUnfinished(id) {
				return false
			}
		}
		return true
	})

	agreed := estimate(component[0])
	require.True(s.t, agreed >= 1 && agreed == math.Trunc(agreed), "no node had the input %v", agreed)
	for _, id := range component {
		require.Equal(s.t, agreed, estimate(id), "node %d of %v disagrees", id, component)
		require.False(s.t, isUnfinished(id), "node %d of %v never settles", id, component)
	}
}
