package gossipsub_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

func TestAHeartbeatFillsAMeshOnlyBelowTheLowerBound(t *testing.T) {
	for size, grafts := range map[gossip.NodeID]int{0: 6, 4: 2, 5: 0} {
		node := newNode(t, "d_out=0", 21)
		node.Do(gossip.Event{Kind: gossip.Start})
		node.graftedBy("", ids(2, 1+size)...)
		assert.Len(t, to(node.beat(), Graft), grafts, "with %d peers", size)
	}
}

func TestAFullMeshAcceptsOnlyOutboundPeersAndShrinksToD(t *testing.T) {
	node := startedNode(t, "", 30, ids(2, 12)...)
	assert.Empty(t, node.graftedBy("", 13), "the twelfth peer")
	assert.Equal(t, []gossip.NodeID{15}, to(node.graftedBy("", 15, 16), Prune))
	require.Len(t, node.mesh(""), 13)
	assert.Len(t, to(node.beat(), Prune), 7)
	assert.Len(t, node.mesh(""), 6)
}

func TestAReducedMeshKeepsOutboundPeersAndTheBestScores(t *testing.T) {
	node := startedNode(t, "scoring=true", 40, 2, 4, 3, 5, 7, 9, 11, 13, 15, 17, 19)
	node.graftedBy("", 21)
	for _, peer := range []gossip.NodeID{15, 17, 19, 21} {
		node.relayedBy(peer, node.newMessage(40, "x"))
	}
	node.beat()
	assert.ElementsMatch(t, []gossip.NodeID{2, 4, 15, 17, 19, 21}, node.mesh(""))
}

func TestAHeartbeatAddsOutboundPeers(t *testing.T) {
	node := newNode(t, "", 21)
	node.Do(gossip.Event{Kind: gossip.Start})
	node.graftedBy("", 3, 5, 7, 9, 11)
	grafted := to(node.beat(), Graft)
	require.Len(t, grafted, 2)
	assert.Zero(t, grafted[0]%2+grafted[1]%2)
}

func TestBothEndsBackOffAfterAPrune(t *testing.T) {
	node := startedNode(t, "", 3, 2, 3)
	node.body(2, Prune, "20000")
	assert.Empty(t, node.Elapse(28*second), "the backoff lasts until the clean-up of heartbeat 30")
	assert.Equal(t, []gossip.NodeID{2}, to(node.Elapse(2*second), Graft))

	node.body(3, Prune, "20000")
	refusal := node.graftedBy("", 3)
	require.Equal(t, []gossip.NodeID{3}, to(refusal, Prune))
	assert.Equal(t, "60000", gossiptest.BodyText(refusal[0].Packet.Control.Body))
	assert.Empty(t, node.Elapse(time.Minute), "an early graft starts a new backoff")
}

func TestAPeerWithoutALinkIsNotInTheMesh(t *testing.T) {
	node := startedNode(t, "", 3, 2, 3)
	node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 2})
	assert.Empty(t, node.beat())
	assert.Equal(t, []gossip.NodeID{3}, to(node.Publish("x"), gossip.Relay))
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})
	assert.Equal(t, []gossip.NodeID{2}, to(node.beat(), Graft))
}

func TestAMessageBeforeTheFirstHeartbeatBuildsTheMesh(t *testing.T) {
	node := newNode(t, "", 21)
	node.Do(gossip.Event{Kind: gossip.Start})
	sent := node.Publish("x")
	assert.Len(t, to(sent, gossip.Relay), 6)
	assert.Equal(t, to(sent, Graft), to(sent, gossip.Relay))
}

func (n *testNode) subscribers(topic string, peers ...gossip.NodeID) {
	for _, peer := range peers {
		n.body(peer, Topics, fmt.Sprintf("1 %d %s", n.state("version").Int(), topic))
	}
}

func publishIn(topic string) gossip.Event {
	return gossip.Event{Kind: gossip.Publish, Text: "x", Topic: topic, Relays: 1}
}

func TestAnOriginThatDoesNotSubscribeUsesFixedPeers(t *testing.T) {
	node := startedNode(t, "", 40)
	node.subscribers("t", ids(20, 40)...)
	sent := node.Do(publishIn("t"))
	fanout := to(sent, gossip.Relay)
	require.Len(t, sent, 6, "no graft")
	assert.GreaterOrEqual(t, slices.Min(fanout), gossip.NodeID(20))
	node.Elapse(59 * second)
	assert.Equal(t, fanout, to(node.Do(publishIn("t")), gossip.Relay))
	node.Elapse(62 * second)
	next := to(node.Do(publishIn("t")), gossip.Relay)
	assert.NotEqual(t, fanout, next)
	assert.Equal(t, next, to(node.Do(gossip.Event{Kind: gossip.Subscribe, Topic: "t"}), Graft))
}

func TestFloodPublishReachesAllSubscribers(t *testing.T) {
	node := startedNode(t, "flood_publish=true", 40)
	node.subscribers("t", ids(20, 40)...)
	assert.Equal(t, ids(20, 40), to(node.Do(publishIn("t")), gossip.Relay))
	assert.Len(t, to(node.relayedBy(2, node.newMessage(41, "x")), gossip.Relay),
		len(slices.DeleteFunc(slices.Clone(node.mesh("")), func(id gossip.NodeID) bool { return id == 2 })))
}

func TestUnsubscribingPrunesWithAShortBackoff(t *testing.T) {
	node := startedNode(t, "", 3, 2, 3)
	node.subscribers("t", 2)
	assert.Equal(t, []gossip.NodeID{2}, to(node.Do(gossip.Event{Kind: gossip.Subscribe, Topic: "t"}), Graft))
	sent := node.Do(gossip.Event{Kind: gossip.Unsubscribe, Topic: "t"})
	assert.Equal(t, []gossip.NodeID{2, 3}, to(sent, Topics))
	assert.Equal(t, "10000 t", gossiptest.BodyText(sent[len(sent)-1].Packet.Control.Body))
	assert.Empty(t, to(node.Do(gossip.Event{Kind: gossip.Subscribe, Topic: "t"}), Graft))
	assert.Equal(t, []gossip.NodeID{2}, to(node.Elapse(15*second), Graft))
}

func TestAChangeOfManyTopicsSendsOneList(t *testing.T) {
	node := startedNode(t, "", 3, 2, 3)
	node.subscribers("b", 2)
	sent := node.Do(gossip.Event{Kind: gossip.Subscribe, Topic: "c a b"})
	assert.Equal(t, []gossip.NodeID{2, 3}, to(sent, Topics))
	assert.Regexp(t, `^\d+ \d+ a b c$`, gossiptest.BodyText(sent[0].Packet.Control.Body))
	assert.Equal(t, []gossip.NodeID{2}, to(sent, Graft))

	sent = node.Do(gossip.Event{Kind: gossip.Unsubscribe, Topic: "a b x"})
	assert.Equal(t, []gossip.NodeID{2, 3}, to(sent, Topics))
	assert.Regexp(t, `^\d+ \d+ c$`, gossiptest.BodyText(sent[0].Packet.Control.Body))
	assert.Equal(t, []gossip.NodeID{2}, to(sent, Prune))
}

func TestTopicsAreRepeatedUntilThePeerConfirmsThem(t *testing.T) {
	node := newNode(t, "", 3, "t")
	assert.Equal(t, []gossip.NodeID{2, 3}, to(node.Do(gossip.Event{Kind: gossip.Start}), Topics))
	assert.Empty(t, node.body(2, Topics, fmt.Sprint("0 ", node.state("version").Int())))
	assert.Equal(t, []gossip.NodeID{3}, to(node.beat(), Topics))
	assert.Equal(t, []gossip.NodeID{2}, to(node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2}), Topics))
}

func TestOnlyTheLatestListOfTopicsCounts(t *testing.T) {
	node := newNode(t, "", 2, "t")
	node.Do(gossip.Event{Kind: gossip.Start})
	node.subscribers("t", 2)
	node.beat()
	require.Len(t, node.mesh("t"), 1)
	node.body(2, Topics, "2 0")
	node.subscribers("t", 2) // version 1 again
	node.beat()
	assert.Empty(t, node.mesh("t"))
}

func TestAGraftForAnotherTopicIsAnsweredWithTheList(t *testing.T) {
	sent := startedNode(t, "", 2).graftedBy("t", 2)
	require.Len(t, sent, 1)
	assert.Regexp(t, `^[1-9]\d* 0$`, gossiptest.BodyText(sent[0].Packet.Control.Body), "a version, and no topics")
}

func TestUnusedStateIsDropped(t *testing.T) {
	node := startedNode(t, "scoring=true", 3, 2, 3)
	node.Do(publishIn("t"))
	node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 9})
	node.relayedBy(9, node.newMessage(8, "x"))
	node.Elapse(2 * time.Minute)
	assert.Equal(t, 1, node.state("meshes").Len())
	for _, path := range []string{"peers", "scores.byPeer"} {
		assert.False(t, node.state(path).MapIndex(reflect.ValueOf(gossip.NodeID(9))).IsValid(), path)
	}
	assert.False(t, node.Active())
}

func TestMetrics(t *testing.T) {
	node := startedNode(t, "", 21, ids(2, 6)...)
	node.Publish("x")
	node.notices(9, IHave, node.newMessage(30, "y").Key)
	node.Elapse(10 * second)
	assert.Equal(t, map[string]float64{
		"gossipsub_mesh": 5, "gossipsub_byzantine_peers": 1, "gossipsub_byzantine_fraction": 0.2,
		"gossipsub_announced": 18, "gossipsub_requested": 1,
	}, node.Measurements())
}
