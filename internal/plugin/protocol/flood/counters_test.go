package flood

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
	"gossip/internal/core/slab"
	"gossip/internal/test/gossiptest"
	"gossip/protocol"
)

func TestEachPeerHasOneCounterInAnyOrder(t *testing.T) {
	for _, peers := range []int{3, 3 * countScanLimit} {
		var c linkCounts
		for range 2 {
			for id := range peers {
				descending := protocol.NodeID(peers - id)
				c.at(descending, id+1).sent++ // the hint is wrong
			}
		}

		assert.Len(t, c.counts, peers)
		for _, count := range c.counts {
			assert.EqualValues(t, 2, count.sent, "peer %d of %d", count.peer, peers)
		}
	}
}

func TestTheCountersOfForgottenMessagesAreFreed(t *testing.T) {
	net := gossiptest.NewNetwork(t, Flood, "", 1, gossiptest.Line(1, 2))
	net.RestartWithLimits(gossip.Limits{Retain: time.Second}, 1, 2)
	for range 3 * slab.ChunkSize {
		net.Publish(1, "x", 1)
		net.Elapse(5 * time.Millisecond)
	}
	net.Elapse(2 * time.Second)

	assert.LessOrEqual(t, net.Node(1).Behavior().(*flood).more.Held(), 1)
}
