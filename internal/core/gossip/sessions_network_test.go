package gossip_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/protocol/dedup"
	"gossip/internal/plugin/protocol/epidemic"
	"gossip/internal/plugin/protocol/plumtree"
	"gossip/internal/test/gossiptest"
)

// TestRoundsWithinALatencyComeToAnEnd: the interval is shorter than a round trip. If each cycle replaced the
// last session, none would get beyond its first request.
func TestRoundsWithinALatencyComeToAnEnd(t *testing.T) {
	for _, latency := range []time.Duration{60 * time.Millisecond, gossip.SessionTimeout, 10 * time.Second} {
		net := gossiptest.NewNetwork(t, epidemic.AntiEntropy, "interval=100ms max_interval=0", 1,
			[]gossiptest.Edge{{1, 2}})
		for i := range 3000 {
			net.Publish(1, fmt.Sprint("old", i), 1)
		}
		net.Elapse(10 * time.Second)
		require.Equal(t, 3000, net.Node(2).Store().Len())
		for i := range 100 {
			net.Publish(1, fmt.Sprint("new", i), 1)
		}
		net.WithLatency(latency).Elapse(5*time.Second + 20*latency)
		assert.Equal(t, 3100, net.Node(2).Store().Len(), "with packets that take %v", latency)
	}
}

// TestPokesDoNotStarveAPull: if each Poke started the pull again, one every 30 ms would keep it from ending.
func TestPokesDoNotStarveAPull(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(dedup.Protocol), "", 1, []gossiptest.Edge{{1, 2}})
	for i := range 20_000 {
		net.Publish(1, fmt.Sprint("old", i), 1)
	}
	net.Settle(1 << 20)
	net.SetLink(1, 2, false)
	for i := range 100 {
		net.Publish(1, fmt.Sprint("new", i), 1)
	}
	net.SetLink(1, 2, true)
	slow := net.WithLatency(20 * time.Millisecond)
	for range 50 {
		net.Receive(2, 1, gossip.Packet{Kind: gossip.Poke})
		slow.Elapse(30 * time.Millisecond)
	}
	assert.Equal(t, 20_100, net.Node(2).Store().Len())
}

// TestADrainedLinkAsksForWhatWasAskedInVain: packets of the node itself were dropped, too, such as the grafts
// of Plumtree. Nothing else would repeat these requests.
func TestADrainedLinkAsksForWhatWasAskedInVain(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(plumtree.Protocol), "", 1, []gossiptest.Edge{{1, 2}, {2, 3}, {1, 3}})
	net.Receive(2, 1, gossip.Packet{Kind: gossiptest.KindOf(net.Protocol().Info(), plumtree.Prune)})
	net.FillOutbox(1, 2) // 2 only announces messages to 1, whose requests are dropped
	key := net.Publish(2, "x", 1)
	net.Crash(3)
	net.Elapse(time.Minute)
	_, has := net.Node(1).Store().Find(key)
	require.False(t, has)
	net.DrainOutbox(1, 2)
	net.Elapse(time.Minute)
	_, has = net.Node(1).Store().Find(key)
	assert.True(t, has)
}

// TestHealingAPartitionSendsHardlyAnythingTwice: two halves of a network are joined by three links at once.
// Each node lacks the messages of the other half, and pulls them from one peer at a time.
func TestHealingAPartitionSendsHardlyAnythingTwice(t *testing.T) {
	for _, row := range reactiveRows {
		t.Run(row.Name, func(t *testing.T) {
			net := gossiptest.NewNetwork(t, row, "", 1, append(gossiptest.Line(1, 6), gossiptest.Line(7, 12)...))
			for _, e := range []gossiptest.Edge{{1, 3}, {2, 5}, {4, 6}, {7, 9}, {8, 11}, {10, 12}} {
				net.Connect(e[0], e[1])
			}
			const each = 700
			for i := range each {
				net.Publish(gossip.NodeID(1+i%6), fmt.Sprint("a", i), 1)
				net.Publish(gossip.NodeID(7+i%6), fmt.Sprint("b", i), 1)
				net.Settle(10_000)
			}
			net.Elapse(time.Minute)
			clear(net.Sent)
			net.Connect(1, 7)
			net.Connect(3, 9)
			net.Connect(6, 12)
			net.Elapse(20 * time.Second)
			for _, id := range net.IDs() {
				require.Equal(t, 2*each, net.Deliveries(id))
			}
			needed := 12 * each
			t.Logf("%d repairs and %d relays for %d deliveries; %d packets of reconciliations, %d pokes",
				net.Sent[gossip.Repair], net.Sent[gossip.Relay], needed,
				net.Sent[gossip.Sync], net.Sent[gossip.Poke])
			assert.Less(t, net.Sent[gossip.Repair]+net.Sent[gossip.Relay], needed*11/10)
		})
	}
}

// TestLinksThatLosePackets shows that the check "reported losses" of the conformance suite needs its reports.
func TestLinksThatLosePackets(t *testing.T) {
	missing := 0
	for seed := range uint64(10) {
		net := gossiptest.NewNetwork(t, gossiptest.Row(dedup.Protocol), "", seed, gossiptest.RandomRegular(12, 3, seed))
		net.Faults.Loss = 20
		for i := range 10 {
			net.Publish(gossip.NodeID(1+i), "x", 1)
			net.Elapse(100 * time.Millisecond)
		}
		net.Elapse(time.Minute)
		for _, id := range net.IDs() {
			missing += 10 - net.Node(id).Store().Len()
		}
	}
	assert.NotZero(t, missing, "without reports nothing repairs the losses")
}
