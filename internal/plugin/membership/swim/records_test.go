package swim

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

func joined(table *recordTable, node gossip.NodeID) *records {
	c := &records{table: table, column: noColumn}
	table.join(node, c)
	return c
}

func incarnations(c *records) map[gossip.NodeID]uint32 {
	all := map[gossip.NodeID]uint32{}
	for member, r := range c.all() {
		all[member] = r.incarnation
	}
	return all
}

// Nodes join, restart and store records in a random order. The table must behave like a separate map for each node.
func TestEachNodeHasItsOwnRecords(t *testing.T) {
	table := newRecordTable()
	nodes := map[gossip.NodeID]*records{}
	want := map[gossip.NodeID]map[gossip.NodeID]uint32{}

	random := rand.New(rand.NewPCG(1, 2))
	for step := range uint32(5000) {
		node := gossip.NodeID(1 + random.Uint32N(2+step/100))
		if nodes[node] == nil || step%40 == 0 {
			nodes[node] = joined(table, node)
			want[node] = map[gossip.NodeID]uint32{}
		}

		member := gossip.NodeID(1 + random.Uint32N(2+step/50))
		r := nodes[node].find(member)
		_, isStored := want[node][member]
		require.Equal(t, isStored, r != nil)
		if r == nil {
			r = nodes[node].add(member)
		}
		r.incarnation = step
		want[node][member] = step
	}

	for node := range nodes {
		assert.Equal(t, want[node], incarnations(nodes[node]), "node %d", node)
	}
	assert.Len(t, table.nodes, len(nodes), "a restart adds no column")
	assert.NotEmpty(t, table.withRow)
	assert.NotEmpty(t, table.holders)
}

// A node that joins late has a record of every member. With a row for each, the table would take quadratic memory.
func TestTheRecordsOfOneNodeAddNoRows(t *testing.T) {
	table := newRecordTable()
	for node := range gossip.NodeID(100) {
		joined(table, node+1)
	}

	for range 50 {
		late := joined(table, 101)
		for member := range gossip.NodeID(100) {
			late.add(member + 1)
		}
		late.add(gossip.MaxNodeID)
	}
	assert.Empty(t, table.rows)
}
