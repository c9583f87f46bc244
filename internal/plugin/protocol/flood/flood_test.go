package flood

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
	"gossip/internal/test/property"
)

// randomEdges returns a random connected graph: a circle, so that each node has at least 2 peers, and some
// additional edges.
func randomEdges(t *rapid.T) []gossiptest.Edge {
	n := rapid.IntRange(3, 12).Draw(t, "nodes")
	var edges []gossiptest.Edge
	has := map[gossiptest.Edge]bool{}
	add := func(a, b gossip.NodeID) {
		if a != b && !has[gossiptest.Edge{a, b}] && !has[gossiptest.Edge{b, a}] {
			has[gossiptest.Edge{a, b}] = true
			edges = append(edges, gossiptest.Edge{a, b})
		}
	}
	for i := range n {
		add(gossip.NodeID(i+1), gossip.NodeID((i+1)%n+1))
	}
	for range rapid.IntRange(0, 2*n).Draw(t, "chords") {
		add(gossip.NodeID(rapid.IntRange(1, n).Draw(t, "a")), gossip.NodeID(rapid.IntRange(1, n).Draw(t, "b")))
	}
	return edges
}

func TestFloodRecordsRelayLimitTimesDegreePaths(t *testing.T) {
	property.Check(t, func(rt *rapid.T) {
		edges := randomEdges(rt)
		net := gossiptest.NewNetwork(t, Flood, "", rapid.Uint64().Draw(rt, "seed"), edges)
		r := rapid.IntRange(1, 4).Draw(rt, "relays")
		origin := edges[rapid.IntRange(0, len(edges)-1).Draw(rt, "edge")][0]
		key := net.Publish(origin, "x", uint8(r))
		net.Settle(2*r*len(edges) + 1)
		for _, id := range net.IDs() {
			want := r * net.Node(id).Peers().Len()
			if id == origin {
				want++
			}
			require.Equal(rt, want, len(net.Arrivals(id, key)), "node %d", id)
		}
		net.RequireTruePaths(rt)
	})
}

func TestFloodOnALineReachesTheEnds(t *testing.T) {
	net := gossiptest.NewNetwork(t, Flood, "", 3, []gossiptest.Edge{{1, 2}, {2, 3}, {3, 4}})
	key := net.Publish(2, "x", 3)
	net.Settle(100)
	var got []int
	for _, id := range net.IDs() {
		got = append(got, len(net.Arrivals(id, key)))
	}
	assert.Equal(t, []int{1, 1, 1, 1}, got, "a node of degree 1 has nobody to relay to")
}

func TestEveryMessageReachesEveryNodeAfterTheLinksHeal(t *testing.T) {
	property.Check(t, func(rt *rapid.T) {
		edges := randomEdges(rt)
		net := gossiptest.NewNetwork(t, Flood, "", rapid.Uint64().Draw(rt, "seed"), edges)
		var keys []gossip.Key
		for i := range rapid.IntRange(1, 12).Draw(rt, "steps") {
			e := edges[rapid.IntRange(0, len(edges)-1).Draw(rt, "edge")]
			if rapid.Bool().Draw(rt, "publish") {
				keys = append(keys, net.Publish(e[0], fmt.Sprint("m", i), 1))
			} else {
				net.SetLink(e[0], e[1], !net.IsLinkUp(e[0], e[1]))
			}
			if rapid.Bool().Draw(rt, "settle") {
				net.Settle(100_000)
			}
		}
		for _, e := range edges {
			if !net.IsLinkUp(e[0], e[1]) {
				net.SetLink(e[0], e[1], true)
			}
		}
		net.Settle(100_000)
		for _, id := range net.IDs() {
			require.Equal(rt, len(keys), net.Node(id).Store().Len(), "node %d", id)
		}
		net.RequireTruePaths(rt)
	})
}

func TestANodeThatJoinsGetsTheHistory(t *testing.T) {
	net := gossiptest.NewNetwork(t, Flood, "", 1, gossiptest.Triangle())
	for i := range 20 { // so many that the store has an index
		net.Publish(gossip.NodeID(i%3+1), fmt.Sprint("m", i), 1)
	}
	net.Settle(1000)
	net.Connect(4, 1)
	net.Connect(4, 2)
	net.Settle(1000)
	assert.Equal(t, 20, net.Node(4).Store().Len())
}

func TestTheSameEventsGiveTheSameActions(t *testing.T) {
	run := func() string {
		net := gossiptest.NewNetwork(t, Flood, "", 42, gossiptest.Triangle())
		net.StartTranscript()
		for i := range 5 {
			net.Publish(gossip.NodeID(i%3+1), fmt.Sprint("m", i), 2)
		}
		net.Settle(1000)
		return net.Transcript()
	}
	assert.Equal(t, run(), run())
}

// A node of this program keeps the limit when it sends, but a client or another program need not.
func TestANodeAcceptsAMessageAtMostRelayLimitTimesFromEachPeer(t *testing.T) {
	for _, limit := range []int{1, 2, gossip.MaxRelays} {
		node := gossiptest.NewSingleNode(t, gossiptest.NewProtocol(t, Flood, ""), 2, 3)
		node.Do(gossip.Event{Kind: gossip.Start})
		message := &gossip.Message{Key: gossip.Key{Origin: 2, Time: int64(node.Now)}, Text: "x"}

		receive := func(relays int, path ...gossip.NodeID) {
			sender := path[len(path)-1]
			node.Receive(sender, gossip.Packet{
				Kind: gossip.Relay, Message: message, Relays: uint8(relays), Path: gossip.NewPath(path),
			})
		}
		arrivals := func() int { return len(node.Store().At(0).Arrivals) }

		for range limit + 1 {
			receive(limit, 2)
		}
		assert.Equal(t, limit, arrivals())
		assert.EqualValues(t, 1, node.Store().At(0).WithoutPath, "a discarded copy counts as a duplicate")

		receive(gossip.MaxRelays, 2)
		assert.Equal(t, limit, arrivals(), "the limit of the first copy applies to all copies")

		receive(limit, 2, 3)
		assert.Equal(t, limit+1, arrivals(), "each peer has a count of its own")
	}
}

func TestAPeerThatIsAddedLaterGetsTheNextCopy(t *testing.T) {
	peers := gossip.PeerList{2, 3}
	node, err := gossip.New(gossip.Config{
		ID: 1, Peers: &peers, Protocol: gossiptest.NewProtocol(t, Flood, ""), Rand: gossiptest.NewRand(),
	})
	require.NoError(t, err)
	step := func(ev gossip.Event) []gossip.Action { return gossiptest.MustStep(node, time.Hour, ev, nil) }
	step(gossip.Event{Kind: gossip.Start})

	step(gossip.Event{Kind: gossip.Publish, Text: "x", Relays: 1}) // both peers have got their only copy
	peers = append(peers, 4)
	step(gossip.Event{Kind: gossip.LinkUp, Peer: 4})

	path := gossip.NewPath([]gossip.NodeID{1, 3, 2})
	relay := gossip.Packet{Kind: gossip.Relay, Message: node.Store().At(0).Message, Relays: 1, Path: path}
	actions := step(gossip.Event{Kind: gossip.Receive, Peer: 2, Packet: &relay})

	sent := slices.DeleteFunc(actions, func(a gossip.Action) bool { return a.Kind != gossip.Send })
	assert.Equal(t, []gossip.NodeID{4}, gossiptest.Receivers(sent, gossip.Relay))
}
