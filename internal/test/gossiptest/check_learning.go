package gossiptest

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
)

// learningChecks are for the goal Learning.
func learningChecks() []check { return []check{{"learning", checkLearning, manySeeds(), allVariants}} }

// examplesOf returns the share of a node in a task that any learner solves: the class is the sign of the feature.
func examplesOf(id gossip.NodeID) *dataset.Share {
	const count = 100 // more than a schedule has nodes
	rows := dataset.Table{Features: 1, Values: []float64{-1, 1}, Classes: []uint8{0, 1}}
	return &dataset.Share{Number: int(id), Count: count, Train: rows, Test: rows}
}

// checkLearning requires that the first node and all that it reaches solve the task after a lossy schedule.
func checkLearning(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.isLossy = true
	s.run(40)
	errs := func(id gossip.NodeID) bool {
		testError, ok := s.Node(id).TestError()
		return !ok || testError > 0
	}
	for _, component := range s.components() {
		if slices.Contains(component, 1) && len(component) > 1 { // a node may train only when a model arrives
			s.ElapseUntil(func() bool { return !slices.ContainsFunc(component, errs) })
			require.False(t, slices.ContainsFunc(component, errs), "not all of the nodes %v learn", component)
		}
	}
}
