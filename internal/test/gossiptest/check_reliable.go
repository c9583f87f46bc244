package gossiptest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// reliableChecks returns the checks for a protocol with the goal Reliable. They test that the protocol cooperates with
// the core's reconciliation, limits and spares.
func reliableChecks() []check {
	return []check{
		{"reported losses", checkReportedLosses, seedCounts{quick: 10, total: 10}, onlyDefaults},
		{"burst", checkBurst, once, onlyDefaults},
		{"full node", checkFullNode, once, onlyDefaults},
		{"full peer", checkFullPeer, once, onlyDefaults},
		{"conflicting texts", checkConflictingTexts, once, onlyDefaults},
		{"spare", checkSpare, once, onlyDefaults},
		{"late subscriber", checkLateSubscriber, once, onlyDefaults},
	}
}

// checkReportedLosses checks that all messages arrive over links that keep losing packets, including repairs. Once a
// second, the receivers learn of their losses.
func checkReportedLosses(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	const messages = 10
	n := emptyNetwork(t, protocol, seed)
	n.startGraph(RandomRegular(12, 3, seed))
	n.Faults.Loss = 20

	for i := range messages {
		n.Publish(gossip.NodeID(1+i), "x", 1)
		n.Elapse(100 * time.Millisecond)
	}

	lacksSome := func(id gossip.NodeID) bool { return n.Node(id).Store().Len() < messages }
	for seconds := 0; slices.ContainsFunc(n.IDs(), lacksSome); seconds++ {
		require.Less(t, seconds, 60, "messages are missing after a minute, although all losses were reported")
		n.Elapse(time.Second)
		n.ReportLosses()
	}
}

// checkBurst publishes many messages at once. A protocol that bounds its memory must not drop the excess.
func checkBurst(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	const messages = 5000
	n := newLine(t, protocol)
	n.widenLinksForParts()
	for range messages {
		n.Publish(1, "x", 1)
	}

	for seconds := 0; n.Node(3).Store().Len() < messages; seconds++ {
		require.Less(t, seconds, 60, "a node lacks messages a minute after a burst of %d: call Env.PullFrom for "+
			"what the protocol has no room to remember", messages)
		n.Elapse(time.Second)
	}
}

// A store of smallStore bytes has room for three texts of largeText bytes.
const smallStore, largeText = 4000, 900

// checkFullNode checks that a node without room forwards messages, and fetches them when it has room.
func checkFullNode(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	n := newLine(t, protocol)
	n.RestartWithLimits(gossip.Limits{Retain: time.Minute}, 1, 3)
	n.RestartWithLimits(gossip.Limits{Retain: time.Minute, Store: smallStore}, 2)

	// Three messages fill node 2. Three more are published 25 s later, and find no room there.
	for _, letter := range []string{"a", "b"} {
		for range 3 {
			n.Publish(1, strings.Repeat(letter, largeText), 1)
		}
		n.Elapse(25 * time.Second)
	}

	store := n.Node(2).Store()
	assert.True(t, store.Full())
	assert.LessOrEqual(t, store.Bytes(), int64(smallStore))
	assert.Equal(t, 3, store.Len())
	assert.Len(t, n.Texts(3), 6, "messages must pass a node whose store is full")

	publish := gossip.Event{Kind: gossip.Publish, Text: strings.Repeat("c", largeText), Relays: 1}
	_, err := n.Node(2).Step(n.Now, publish, nil)
	assert.Equal(t, gossip.ErrFull, err)

	n.Elapse(15 * time.Second) // the first three messages are now 65 s old, so the nodes have forgotten them
	assert.False(t, store.Full())
	secondText := strings.Repeat("b", largeText)
	assert.Equal(t, slices.Repeat([]string{secondText}, 3), n.Texts(2))
}

// checkFullPeer checks that a peer whose store is full is not sent the same messages again, and that a leaving node
// does not count its messages as handed on to that peer.
func checkFullPeer(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	n := newLine(t, protocol)
	n.RestartWithLimits(gossip.Limits{Store: smallStore}, 2)
	for range 6 {
		n.Publish(1, strings.Repeat("x", largeText), 1)
	}
	n.Elapse(10 * time.Second)

	clear(n.Sent)
	n.Step(1, gossip.Event{Kind: gossip.Leave})
	n.Elapse(10 * time.Second)
	assert.Zero(t, n.Sent[gossip.Repair])
	assert.False(t, n.Node(1).HandedOn())
	n.Publish(2, "a short text still fits", 1)
}

// checkConflictingTexts checks that, of two texts with the same key, all nodes keep the same one.
func checkConflictingTexts(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	// With few other messages a reconciliation lists the keys, and with many it compares fingerprints.
	for _, others := range []int{0, 100} {
		n := newLine(t, protocol)
		for range others {
			n.Publish(2, "x", 1)
		}
		n.ElapseUntil(func() bool { return n.Deliveries(1) == others && n.Deliveries(3) == others })
		n.Elapse(5 * time.Second)

		// While the line is cut, its two ends get different texts with the same key, from a node that does not exist.
		const origin, timeNS = 9, 7
		n.SetLink(1, 2, false)
		n.Receive(1, origin, MessagePacket(gossip.Relay, "one", timeNS, origin))
		n.Receive(3, origin, MessagePacket(gossip.Relay, "two", timeNS, origin))
		n.Elapse(10 * time.Second)
		n.SetLink(1, 2, true)
		n.Elapse(max(5*time.Second, 2*protocol.MaxInterval()))

		for _, id := range n.IDs() {
			assert.Equal(t, []string{"one"}, n.Texts(id)[others:], "node %d", id)
		}
	}
}

// checkSpare checks a spare, which is a hidden copy of a new message at a peer of the origin (see
// gossip.Node.KeepSpare). The peer must drop the spare when the protocol brings the message, and deliver the spare if
// the origin crashes first.
func checkSpare(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	n := newLine(t, protocol)
	publishWithSpare := func(text string) {
		key := n.Publish(1, text, 1)
		n.Node(2).KeepSpare(MessagePacket(gossip.Relay, text, key.Time, 1))
	}
	patience := max(5*time.Second, 2*protocol.MaxInterval())

	publishWithSpare("arrives")
	require.Len(t, slices.Collect(n.Node(2).Spares()), 1)
	assert.Empty(t, n.Texts(2))
	n.Elapse(patience)
	assert.Empty(t, slices.Collect(n.Node(2).Spares()))

	publishWithSpare("does not")
	n.Crash(1)
	n.Elapse(patience)
	assert.Equal(t, []string{"arrives", "does not"}, n.Texts(3))
}
