package plumtree_test

import (
	"gossip/internal/plugin/protocol/plumtree"
	"gossip/internal/test/gossiptest"
)

var (
	row = gossiptest.Row(plumtree.Protocol)

	IHave = gossiptest.KindOf(row, plumtree.IHave)
	Graft = gossiptest.KindOf(row, plumtree.Graft)
	Prune = gossiptest.KindOf(row, plumtree.Prune)
)

// These repeat constants of the protocol.
const (
	timerGraft = 1
	maxGrafts  = 8
	maxMissing = 1 << 16
)
