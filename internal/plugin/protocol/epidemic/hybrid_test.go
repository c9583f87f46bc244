package epidemic

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

// TestHybridReachesWhomTheRumorMissed: a rumor with k=1 misses a sixth of the nodes. Anti-entropy finds them,
// and the messages that it brings become rumors again.
func TestHybridReachesWhomTheRumorMissed(t *testing.T) {
	params := "k=1 jitter=0"
	edges := gossiptest.RandomRegular(60, 6, 1)
	missed := 0
	for seed := range uint64(5) {
		net := gossiptest.NewNetwork(t, rumorRow, params, seed, edges)
		key := net.Publish(1, "x", 1)
		net.Elapse(20 * time.Second)
		for _, id := range net.IDs() {
			if !net.HasDelivered(id, key) {
				missed++
			}
		}
		net = gossiptest.NewNetwork(t, Hybrid, params, seed, edges)
		key = net.Publish(1, "x", 1)
		net.Elapse(20 * time.Second)
		for _, id := range net.IDs() {
			require.True(t, net.HasDelivered(id, key))
		}
		assert.NotZero(t, net.Sent[gossip.Relay])
	}
	assert.NotZero(t, missed, "else the test shows nothing")
}

func TestWhatAntiEntropyBringsIsHotAgain(t *testing.T) {
	node := newNode(t, Hybrid, "", 2, 3)
	node.Do(gossip.Event{Kind: gossip.Start})
	node.Receive(2, gossiptest.MessagePacket(gossip.Repair, "x", 1, 9, 2))
	require.True(t, node.Pushes())
	sent := node.FireWhenDue(rumorTimer)
	require.Len(t, sent, 1)
	assert.Equal(t, gossip.Relay, sent[0].Packet.Kind)
}
