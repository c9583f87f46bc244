package plumtree_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

// spreadAll publishes a message, waits until all nodes have it, and returns which packets were sent.
func spreadAll(t *testing.T, net *gossiptest.Network, id gossip.NodeID, text string) map[*gossip.PacketKind]int {
	t.Helper()
	clear(net.Sent)
	key := net.Publish(id, text, 1)
	net.Elapse(2 * time.Second)
	for _, other := range net.IDs() {
		require.True(t, net.HasDelivered(other, key), "node %d never gets %q", other, text)
	}
	return maps.Clone(net.Sent)
}

func lazyPeers(net *gossiptest.Network, id gossip.NodeID) []gossip.NodeID {
	lazy, _ := net.Node(id).SplitPeers("")
	return lazy
}

// rmr is the relative message redundancy of one message.
func rmr(payloads, nodes int) float64 { return float64(payloads)/float64(nodes-1) - 1 }

// TestPlumtreeBuildsATree: the first message floods all links. That takes (sum of degrees) - (n-1) relays, an
// RMR of a little more than d-2. From then on each node gets each message once, whoever publishes it.
func TestPlumtreeBuildsATree(t *testing.T) {
	for _, c := range []struct{ n, degree int }{{16, 3}, {100, 3}, {100, 5}, {60, 8}} {
		t.Run(fmt.Sprintf("%d nodes of degree %d", c.n, c.degree), func(t *testing.T) {
			net := gossiptest.NewNetwork(t, row, "threshold=0", 1,
				gossiptest.RandomRegular(c.n, c.degree, 5))
			sent := spreadAll(t, net, 1, "first")
			t.Logf("first message: RMR %.3f, %d prunes", rmr(sent[gossip.Relay], c.n), sent[Prune])
			assert.Equal(t, c.n*c.degree-(c.n-1), sent[gossip.Relay])
			assert.Equal(t, sent[gossip.Relay]-(c.n-1), sent[Prune], "one for each duplicate")
			for i := range 30 {
				sent := spreadAll(t, net, gossip.NodeID(1+i*7%c.n), fmt.Sprint("m", i))
				require.Equal(t, c.n-1, sent[gossip.Relay], "RMR is 0, and the timer asks for nothing")
				require.Zero(t, sent[Graft]+sent[Prune]+sent[gossip.Repair])
				lazyLinks := c.n*c.degree/2 - (c.n - 1)
				if i == 0 { // there is only one origin so far
					require.Equal(t, 2*lazyLinks, sent[IHave], "on every lazy link, both ways")
				}
				require.GreaterOrEqual(t, sent[IHave], lazyLinks, "an announcer need not be told")
				require.LessOrEqual(t, sent[IHave], 2*lazyLinks)
			}
			for _, id := range net.IDs() {
				require.Zero(t, gossiptest.State(net.Node(id), "missing").Len())
				require.Zero(t, gossiptest.State(net.Node(id), "announcements").Len())
			}
		})
	}
}

// TestPlumtreeWithTheThresholdStaysATree: with the optimization and many senders, links change places now and
// then. That must cost hardly any additional relays.
func TestPlumtreeWithTheThresholdStaysATree(t *testing.T) {
	for _, threshold := range []string{"7", "3", "1"} {
		net := gossiptest.NewNetwork(t, row, "threshold="+threshold, 1,
			gossiptest.RandomRegular(100, 4, 5))
		spreadAll(t, net, 1, "first")
		one, many := 0, 0
		for i := range 60 {
			if sent := spreadAll(t, net, 1, fmt.Sprint("one", i)); i >= 10 {
				one += sent[gossip.Relay]
			}
		}
		for i := range 50 {
			many += spreadAll(t, net, gossip.NodeID(1+i*7%100), fmt.Sprint("many", i))[gossip.Relay]
		}
		t.Logf("threshold %s: RMR of one sender %.4f, of many senders %.4f", threshold, rmr(one, 50*99+1),
			rmr(many, 50*99+1))
		assert.Less(t, rmr(one, 50*99+1), .05)
		assert.Less(t, rmr(many, 50*99+1), .05)
	}
}

// TestPlumtreeHealsWhenANodeOfTheTreeCrashes: the nodes behind it get announcements on lazy links. They graft
// these links, and the tree is complete again.
func TestPlumtreeHealsWhenANodeOfTheTreeCrashes(t *testing.T) {
	for seed := range uint64(10) {
		net := gossiptest.NewNetwork(t, row, "threshold=0", seed,
			gossiptest.RandomRegular(40, 4, seed+1))
		spreadAll(t, net, 1, "first")
		inner := gossip.NodeID(0)
		for _, id := range net.IDs()[1:] {
			if net.Node(id).Peers().Len()-len(lazyPeers(net, id)) > 2 {
				inner = id
			}
		}
		require.NotZero(t, inner)
		net.Crash(inner)
		sent := spreadAll(t, net, 1, "healing")
		assert.Zero(t, sent[gossip.Repair], "without a reconciliation")
		assert.NotZero(t, sent[Graft])
		for i := range 5 { // links grafted at the same time may form a cycle, which is pruned
			spreadAll(t, net, gossip.NodeID(1), fmt.Sprint("more", i))
		}
		sent = spreadAll(t, net, 1, "healed")
		assert.Equal(t, 38, sent[gossip.Relay])
		assert.Zero(t, sent[Graft])
	}
}

// longWay returns a circle of 12 nodes. The link between nodes 1 and 12 is lazy, so node 12 gets the messages
// of node 1 over eleven hops.
func longWay(t *testing.T, threshold string) *gossiptest.Network {
	t.Helper()
	net := gossiptest.NewNetwork(t, row, "graft_timeout=1s threshold="+threshold, 1,
		gossiptest.Line(1, 12))
	net.Connect(1, 12)
	net.Elapse(time.Second)
	for _, link := range []gossiptest.Edge{{1, 12}, {12, 1}} {
		net.Receive(link[0], link[1], gossip.Packet{Kind: Prune})
	}
	return net
}

// Node 12 saves 10 hops by its link to node 1. Then node 11 would save 8 hops by its link to node 12.
func TestPlumtreeTakesTheShorterPath(t *testing.T) {
	cases := []struct {
		threshold string
		swaps     bool
	}{{"9", true}, {"10", true}, {"11", false}, {"0", false}}
	for _, c := range cases {
		for _, order := range []string{"first", "last"} {
			t.Run("threshold "+c.threshold+", announcement "+order, func(t *testing.T) {
				net := longWay(t, c.threshold)
				stalled := map[string]gossiptest.Edge{"first": {11, 10}, "last": {12, 1}}[order]
				for i := range 3 {
					stallLink(net, stalled[0], stalled[1], func() {
						net.Publish(1, fmt.Sprint("m", i), 1)
						net.Elapse(100 * time.Millisecond) // less than graft_timeout
					})
				}

				key := net.Publish(1, "last", 1)
				net.Elapse(time.Second)
				if c.swaps {
					assert.Equal(t, 1, net.Arrivals(12, key)[0].Path.Len()-1)
					assert.NotContains(t, lazyPeers(net, 12), gossip.NodeID(1))
					assert.Contains(t, lazyPeers(net, 12), gossip.NodeID(11))
					assert.Contains(t, lazyPeers(net, 11), gossip.NodeID(12), "the parent was pruned")
					assert.NotContains(t, lazyPeers(net, 1), gossip.NodeID(12), "the announcer was grafted")
				} else {
					assert.Equal(t, 11, net.Arrivals(12, key)[0].Path.Len()-1)
				}
			})
		}
	}
}

// stallLink stops the packets between two nodes while a function runs.
func stallLink(net *gossiptest.Network, a, b gossip.NodeID, while func()) {
	net.Hold(a, b)
	net.Hold(b, a)
	while()
	net.Release()
	net.Elapse(time.Second)
}

// TestPlumtreeLinksThatGoAndCome: a link that comes up is eager at both ends, whatever it was before.
func TestPlumtreeLinksThatGoAndCome(t *testing.T) {
	net := gossiptest.NewNetwork(t, row, "", 1, gossiptest.Triangle())
	spreadAll(t, net, 1, "first")
	lazy := gossiptest.Edge{2, 3}
	require.Contains(t, lazyPeers(net, 2), gossip.NodeID(3))
	require.Contains(t, lazyPeers(net, 3), gossip.NodeID(2))
	net.SetLink(lazy[0], lazy[1], false)
	assert.Empty(t, lazyPeers(net, 2))
	spreadAll(t, net, 1, "while it is down")
	net.SetLink(lazy[0], lazy[1], true)
	net.Elapse(time.Second)
	assert.Empty(t, lazyPeers(net, 2))
	assert.Empty(t, lazyPeers(net, 3))
	assert.Equal(t, 4, spreadAll(t, net, 1, "over all three links")[gossip.Relay])
	assert.Equal(t, 2, spreadAll(t, net, 1, "over two of them")[gossip.Relay])
}

// TestPlumtreeTellsAPeerThatJoinsTheTree: a message that waits to be announced to a lazy peer was not pushed
// to it. If the link becomes eager before the announcement is sent, the peer must still learn of the message.
func TestPlumtreeTellsAPeerThatJoinsTheTree(t *testing.T) {
	net := gossiptest.NewNetwork(t, row, "announce_delay=100ms", 1,
		[]gossiptest.Edge{{1, 2}, {1, 3}})
	net.Receive(1, 2, gossip.Packet{Kind: Prune})
	require.Equal(t, []gossip.NodeID{2}, lazyPeers(net, 1))
	key := net.Publish(1, "x", 1)
	net.Receive(1, 2, gossip.Packet{Kind: Graft, Control: &gossip.Control{}})
	net.Elapse(time.Second)
	assert.True(t, net.HasDelivered(2, key))
}

// TestPlumtreeKeepsTheLastLink: with several origins at once, each link of a node can bring duplicates.
func TestPlumtreeKeepsTheLastLink(t *testing.T) {
	net := gossiptest.NewNetwork(t, row, "", 1, gossiptest.Triangle())
	prune := func(node, peer gossip.NodeID) {
		net.Receive(node, peer, gossip.Packet{Kind: Prune})
	}
	prune(1, 2)
	assert.Equal(t, []gossip.NodeID{2}, lazyPeers(net, 1))
	clear(net.Sent)
	prune(1, 3)
	assert.Equal(t, []gossip.NodeID{2}, lazyPeers(net, 1))
	assert.Equal(t, 1, net.Sent[Graft], "the peer is told that it stays")
	net.Elapse(time.Second)
	assert.NotContains(t, lazyPeers(net, 3), gossip.NodeID(1))

	// A duplicate does not prune its link if the link of the first copy was pruned already.
	net = gossiptest.NewNetwork(t, row, "", 1, gossiptest.Triangle())
	relay := func(path ...gossip.NodeID) {
		from := path[len(path)-1]
		net.Receive(1, from, gossiptest.MessagePacket(gossip.Relay, "x", 1024, path...))
	}
	relay(3, 2)
	prune(1, 2)
	relay(3)
	assert.Equal(t, []gossip.NodeID{2}, lazyPeers(net, 1))
}

func TestPlumtreeAnnouncesYoungRepairsAndPokesForOldOnes(t *testing.T) {
	for name, c := range map[string]struct {
		age       time.Duration
		announces bool
	}{"young": {time.Second, true}, "old": {time.Minute, false}} {
		t.Run(name, func(t *testing.T) {
			net := gossiptest.NewNetwork(t, row, "", 1, gossiptest.Line(1, 4))
			net.SetLink(1, 2, false)
			key := net.Publish(1, "x", 1)
			net.Elapse(c.age)
			clear(net.Sent)
			net.SetLink(1, 2, true)
			net.Elapse(5 * time.Second)
			assert.True(t, net.HasDelivered(4, key))
			assert.Equal(t, c.announces, net.Sent[IHave] > 0)
			assert.Equal(t, !c.announces, net.Sent[gossip.Poke] > 0)
			assert.True(t, slices.Equal([]gossip.NodeID{1, 2, 3, 4}, net.IDs()))
		})
	}
}
