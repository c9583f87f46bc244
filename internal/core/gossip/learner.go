package gossip

import "gossip/internal/core/dataset"

// Learner is the Behavior of a protocol whose goal is Learning.
type Learner interface {
	// SetExamples is called once, before Start, with the node's share of the data.
	SetExamples(share *dataset.Share)
	// TestError returns the fraction of the test rows that the node's model classifies wrongly, and whether the
	// node has test rows.
	TestError() (float64, bool)
}

// ModelBody is the body of a packet kind with CarriesModel.
type ModelBody interface {
	// Corrupted returns what a node with the conduct Corrupts sends instead.
	Corrupted() any
}

// TestError returns the test error of the node's model, and whether there is a test error. Only a Learner has one.
func (n *Node) TestError() (float64, bool) {
	if l, ok := n.behavior.(Learner); ok {
		return l.TestError()
	}
	return 0, false
}
