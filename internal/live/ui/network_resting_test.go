package ui

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/internal/web/recording"
)

func TestRunningNodesTellOfTheirMembers(t *testing.T) {
	r := restingNetwork(record.Network{Membership: "swim"}, []cluster.NodeInfo{
		{ID: 2, State: cluster.NodeStalled},
		{ID: 3, Peers: []int{2}, Members: &wire.MemberSummary{Suspect: []int{2}, Left: []int{1}}},
	})
	assert.Equal(t, []int{1, 1, 1, 1}, r.Members.Node)
	assert.Equal(t, []string{recording.NewPeers, "suspect", "dead", "left"}, r.Members.What)
	assert.Equal(t, [][]int{{2}, {2}, nil, {1}}, r.Members.Others)
}

func TestARunningNetworkIsPartitionedByID(t *testing.T) {
	r := recording.Recording{IDs: []int{1, 3, 7}}
	addActivePartitions(&r, []record.Fault{
		{Change: fault.Change{Kind: fault.Pause, Nodes: []int{1}}},
		{Change: fault.Change{Kind: fault.Split, Groups: [][]int{{2}}}}, // a node that was removed
	})
	assert.Empty(t, r.Partitions)
	addActivePartitions(&r, []record.Fault{{Change: fault.Change{Kind: fault.Split, Groups: [][]int{{2, 3}}}}})
	assert.Equal(t, []recording.Partition{{Sides: []int{0, 1, 0}}}, r.Partitions)
}
