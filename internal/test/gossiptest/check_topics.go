package gossiptest

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// checkTopics checks that the messages of a topic reach only its subscribers. The network is the line 1-2-3-4-5, with
// an additional link between 2 and 4. Nodes 2, 3 and 5 subscribe to the topic "a", but node 5 can be reached only
// through node 4, which does not subscribe.
func checkTopics(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	const messages = 6
	n := emptyNetwork(t, protocol, seed)
	n.codec = new(codec)
	n.startGraph(append(Line(1, 5), Edge{2, 4}))
	n.Subscribe("a", 2, 3, 5)
	n.Subscribe("b", 3, 4)
	n.Publish(4, "for all", 1) // lets a protocol that prunes links do so before the topics are used
	n.Elapse(3 * time.Second)

	// Nodes 1 and 2 publish half of the messages each.
	for i := range messages {
		n.PublishTo("a", gossip.NodeID(1+i%2), "a")
	}
	n.PublishTo("nobody", 5, "nobody")

	held := func(id gossip.NodeID) int {
		heldOfTopic := slices.DeleteFunc(n.Texts(id), func(text string) bool { return text != "a" })
		return len(heldOfTopic)
	}

	// A Reliable protocol must bring all messages to node 3. Any other protocol must move at least one message: node 2
	// holds more than its own half, or node 3 holds any.
	hasSpread := func() bool { return held(2) > messages/2 || held(3) > 0 }
	if protocol.Info().Reliable {
		hasSpread = func() bool { return held(3) == messages }
	}
	require.True(t, n.ElapseUntil(hasSpread), "a subscriber lacks messages")

	n.Elapse(5 * time.Second)
	clear(n.Sent)
	n.Elapse(5 * time.Second)
	assert.Zero(t, n.Sent[gossip.Repair], "nodes go on repairing messages of topics")
	defaults := NewProtocol(t, protocol.Info(), "")
	if protocol.Info().Reliable && slices.Equal(protocol.Settings(), defaults.Settings()) {
		assert.Zero(t, n.sentUnasked(), "nodes go on sending messages that their receivers drop: see "+
			"Env.Declines and Behavior.Refused")
	}

	isActive := func(id gossip.NodeID) bool { return n.Node(id).Active() }
	isQuiet := func() bool { return !slices.ContainsFunc(n.IDs(), isActive) }
	if !protocol.Endless() {
		require.True(t, n.ElapseUntil(isQuiet), "nodes stay Active because of a peer that "+
			"does not subscribe: see Behavior.Refused")
	}

	assert.Equal(t, messages/2, held(1), "an origin that does not subscribe keeps only its own messages")
	assert.Zero(t, held(4)+held(5), "a node that does not subscribe stores no copy, and forwards none")
	assert.NotContains(t, n.Texts(4), "nobody")
}

// checkLateSubscriber checks that a new subscriber gets the older messages, and passes them on.
func checkLateSubscriber(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	const messages = 40 // enough that a reconciliation compares fingerprints
	n := newLine(t, protocol)
	n.Subscribe("a", 1, 3)
	for range messages {
		n.PublishTo("a", 1, "x")
	}
	n.Elapse(5 * time.Second)
	require.Empty(t, n.Texts(3))

	n.Subscribe("a", 2)
	require.True(t, n.ElapseUntil(func() bool { return n.Deliveries(3) == messages }),
		"older messages do not pass a node that has subscribed since")
}
