package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/cluster"
	"gossip/internal/core/wire"
)

func TestARangeCountsFromTheNewest(t *testing.T) {
	oldestFirst := []int{1, 2, 3, 4, 5}
	assert.Equal(t, []int{5, 4}, newest(oldestFirst, Range{Count: 2}))
	assert.Equal(t, []int{1}, newest(oldestFirst, Range{Skip: 4, Count: 2}))
	assert.Empty(t, newest(oldestFirst, Range{Skip: 6, Count: 2}))
}

func TestHoldingsNoticeThatAStoreMayHaveLostMessages(t *testing.T) {
	versions := func(state cluster.NodeStatus, status wire.Status) map[int]StoreVersion {
		return StoreVersions([]cluster.NodeInfo{{ID: 1, State: state, Status: status}})
	}
	h := Holdings{stores: versions(cluster.NodeRunning, wire.Status{StartedNS: 7, Messages: 3})}

	assert.False(t, h.mayHaveLost(versions(cluster.NodeRunning, wire.Status{StartedNS: 7, Messages: 4})), "a new one")
	assert.True(t, h.mayHaveLost(versions(cluster.NodeRunning, wire.Status{StartedNS: 8, Messages: 3})), "a restart")
	assert.True(t, h.mayHaveLost(versions(cluster.NodeRunning, wire.Status{StartedNS: 7, Messages: 3, Forgotten: 1})))
	assert.True(t, h.mayHaveLost(versions(cluster.NodeDead, wire.Status{})))
}
