package gossiptest

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
)

// learningChecks returns the checks for the goal Learning.
func learningChecks() []check { return []check{{"learning", checkLearning, manySeeds(), allVariants}} }

// examplesOf returns a node's share of a trivial data set, in which the class is the sign of the only feature.
func examplesOf(id gossip.NodeID) *dataset.Share {
	const count = 100 // more shares than any schedule has nodes
	rows := dataset.Table{Features: 1, Values: []float64{-1, 1}, Classes: []uint8{0, 1}}
	return &dataset.Share{Number: int(id), Count: count, Train: rows, Test: rows}
}

// checkLearning requires that node 1, and all nodes that it can reach, make no test error after a lossy schedule.
func checkLearning(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.isLossy = true
	s.run(40)

	makesErrors := func(id gossip.NodeID) bool {
		testError, ok := s.Node(id).TestError()
		return !ok || testError > 0
	}
	for _, component := range s.components() {
		// A node without peers need not learn, because a protocol may train only when a model arrives.
		if slices.Contains(component, 1) && len(component) > 1 {
			s.ElapseUntil(func() bool { return !slices.ContainsFunc(component, makesErrors) })
			require.False(t, slices.ContainsFunc(component, makesErrors), "not all of the nodes %v learn", component)
		}
	}
}
