package gossip_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/protocol/dedup"
	"gossip/internal/plugin/protocol/epidemic"
	"gossip/internal/plugin/protocol/flood"
	"gossip/internal/plugin/protocol/plumtree"
	"gossip/internal/plugin/protocol/rumor"
	"gossip/internal/test/gossiptest"
)

func topicPacket(topic, text string, ns int64, origin gossip.NodeID) gossip.Packet {
	p := gossiptest.MessagePacket(gossip.Relay, text, ns, origin)
	p.Message.Topic = topic
	return p
}

func TestCheckTopic(t *testing.T) {
	for topic, wrong := range map[string]string{
		"/eth2/4a26c58b/beacon_block/ssz-snappy.v1":  "",
		strings.Repeat("x", gossip.MaxTopicLength):   "",
		strings.Repeat("x", gossip.MaxTopicLength+1): "has 129 bytes",
		"": "is empty", "a b": "contains ' '", "a,b": "contains ','", "\x1b": `contains '\x1b'`, "é": "contains 'é'",
	} {
		if err := gossip.CheckTopic(topic); wrong == "" {
			assert.NoError(t, err)
		} else {
			assert.ErrorContains(t, err, wrong)
		}
	}
}

func TestSubscriptionsAreASortedSetWithALimit(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(rumor.Protocol), "", 1, gossiptest.Line(1, 2))
	node := net.Node(1)
	for _, topic := range []string{"b", "c", "a", "b"} {
		net.Subscribe(topic, 1)
	}
	before := node.Topics()
	net.Unsubscribe("b", 1)
	net.Unsubscribe("never", 1, 2)
	assert.Equal(t, []string{"a", "b", "c"}, before, "a list never changes")
	assert.Equal(t, []string{"a", "c"}, node.Topics())
	assert.True(t, node.Subscribes("") && node.Subscribes("a") && !node.Subscribes("b"))
	for i := range gossip.MaxTopics - 2 {
		net.Subscribe(fmt.Sprint(i), 1)
	}
	for topic, wrong := range map[string]string{"more": "at most 1024 topics", "": "is empty"} {
		_, err := node.Step(net.Now, gossip.Event{Kind: gossip.Subscribe, Topic: topic}, nil)
		assert.ErrorContains(t, err, wrong)
	}
}

// Each node of a complete graph has other topics, and publishes to all topics. There are more scopes than views.
func TestAntiEntropyWithDifferentTopicsComesToRest(t *testing.T) {
	const nodes, messages = 6, 600
	topics := []string{"", "a", "b", "c"}
	for seed, mode := range []string{"push", "pull", "pushpull"} {
		var edges []gossiptest.Edge
		for a := range gossip.NodeID(nodes) {
			for b := range a {
				edges = append(edges, gossiptest.Edge{a + 1, b + 1})
			}
		}
		net := gossiptest.NewNetwork(t, epidemic.AntiEntropy, "mode="+mode, uint64(seed), edges)
		for _, id := range net.IDs() {
			for bit, topic := range topics[1:] {
				if (id-1)>>bit&1 == 1 {
					net.Subscribe(topic, id)
				}
			}
		}
		random, wanted := rand.New(rand.NewPCG(uint64(seed), 0)), make(map[gossip.NodeID][]string)
		for i := range messages {
			origin, topic := gossip.NodeID(1+random.IntN(nodes)), topics[random.IntN(len(topics))]
			net.PublishTo(topic, origin, fmt.Sprint(i))
			for _, id := range net.IDs() {
				if id == origin || net.Node(id).Subscribes(topic) {
					wanted[id] = append(wanted[id], fmt.Sprint(i))
				}
			}
			net.Elapse(time.Millisecond)
		}
		net.ElapseUntil(func() bool {
			return !slices.ContainsFunc(net.IDs(), func(id gossip.NodeID) bool {
				return net.Deliveries(id) < len(wanted[id])
			})
		})
		net.Elapse(time.Second)
		clear(net.Sent)
		net.Elapse(10 * time.Second)
		assert.Zero(t, net.Sent[gossip.Repair], mode)
		for _, id := range net.IDs() {
			assert.Equal(t, slices.Sorted(slices.Values(wanted[id])), slices.Sorted(slices.Values(net.Texts(id))),
				"%s, node %d", mode, id)
		}
	}
}

func TestOtherTopicsCostAReconciliationAtMostOneRoundTrip(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(dedup.Protocol), "", 1, gossiptest.Line(1, 2))
	net.Subscribe("a", 1)
	net.Subscribe("b", 2)
	for i := range 3000 {
		net.PublishTo([]string{"", "a", "b"}[i%3], gossip.NodeID(1+i%2), "x")
	}
	net.Settle(10_000)
	net.SetLink(1, 2, false)
	clear(net.Sent)
	net.SetLink(1, 2, true)
	net.Settle(100)
	assert.Equal(t, map[*gossip.PacketKind]int{gossip.Sync: 4}, net.Sent, "a request and a reply each way")
}

func TestAnOriginGetsItsMessagesBackWithoutSubscribing(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(dedup.Protocol), "", 1, gossiptest.Line(1, 2))
	net.Subscribe("a", 2)
	net.PublishTo("a", 1, "own")
	net.PublishTo("a", 2, "other")
	net.Elapse(time.Second)
	net.Crash(1)
	net.Restart(1)
	net.Elapse(time.Second)
	assert.Equal(t, []string{"own"}, net.Texts(1))
}

func TestANodeThatUnsubscribesKeepsItsMessagesAndForwardsNone(t *testing.T) {
	net := gossiptest.NewNetwork(t, flood.Flood, "", 1, gossiptest.Line(1, 3))
	net.Subscribe("a", 2)
	key := net.PublishTo("a", 1, "old")
	net.Elapse(time.Second)
	net.Unsubscribe("a", 2)
	net.Crash(1)
	net.Subscribe("a", 3)
	net.Receive(2, 9, topicPacket("a", "new", key.Time+1, 9))
	net.Elapse(time.Second)
	assert.Equal(t, []string{"old"}, net.Texts(2))
	assert.Empty(t, net.Texts(3))

	net.Subscribe("a", 2)
	net.Elapse(time.Second)
	assert.Equal(t, []string{"old"}, net.Texts(3))
}

func TestALeavingNodeHandsEachMessageToASubscriber(t *testing.T) {
	for name, c := range map[string]struct {
		ofNode3  string
		handedOn bool
		repairs  int
	}{"both topics have a subscriber": {"b", true, 2}, "one has none": {"c", false, 1}} {
		net := gossiptest.NewNetwork(t, gossiptest.Row(rumor.Protocol), "", 1, gossiptest.Line(1, 3))
		net.Subscribe("a", 2)
		net.Receive(2, 9, topicPacket("a", "kept", 7, 9))
		net.Unsubscribe("a", 2)
		net.PublishTo("b", 2, "own")
		net.Subscribe("a", 1)
		net.Subscribe(c.ofNode3, 3)
		net.Step(2, gossip.Event{Kind: gossip.Leave})
		net.Settle(100)
		assert.False(t, net.Node(2).Leaving(), name)
		assert.Equal(t, c.handedOn, net.Node(2).HandedOn(), name)
		assert.Equal(t, c.repairs, net.Sent[gossip.Repair], name)
		assert.Equal(t, []string{"kept"}, net.Texts(1), name)
	}
}

func TestALeavingNodeWaitsForAPeerThatMaySubscribe(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(dedup.Protocol), "", 1, gossiptest.Line(1, 3))
	net.Subscribe("a", 3)
	net.SetLink(2, 3, false)
	net.PublishTo("a", 2, "x")
	net.Step(2, gossip.Event{Kind: gossip.Leave})
	net.Step(2, gossip.Event{Kind: gossip.LinkDown, Peer: 3})
	net.Settle(100)
	assert.True(t, net.Node(2).Leaving())
	net.SetLink(2, 3, true)
	net.Settle(100)
	assert.True(t, net.Node(2).HandedOn() && !net.Node(2).Leaving())
}

func TestOnlyASubscriberKeepsASpare(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(dedup.Protocol), "", 1, gossiptest.Line(1, 2))
	spare := topicPacket("a", "acknowledged", 7, 1)
	kept, _ := net.Node(2).KeepSpare(spare)
	assert.False(t, kept)
	net.Subscribe("a", 2)
	kept, _ = net.Node(2).KeepSpare(spare)
	assert.True(t, kept)
	net.Unsubscribe("a", 2)
	assert.Equal(t, []string{"acknowledged"}, net.Texts(2))
	assert.Empty(t, slices.Collect(net.Node(2).Spares()))
}

func TestAFullNodePassesOnOnlyItsTopics(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(dedup.Protocol), "", 1, gossiptest.Line(1, 3))
	net.RestartWithLimits(gossip.Limits{Store: 1}, 2)
	net.Subscribe("a", 2, 3)
	net.Subscribe("b", 3)
	net.PublishTo("a", 1, "a")
	net.PublishTo("b", 1, "b")
	net.Elapse(time.Second)
	assert.Equal(t, []string{"a"}, net.Texts(3))
}

func TestTwoTopicsWithOneKeyConflict(t *testing.T) {
	net := gossiptest.NewNetwork(t, epidemic.AntiEntropy, "", 1, gossiptest.Line(1, 2))
	net.Subscribe("a", 1, 2)
	net.Subscribe("bb", 1, 2)
	net.Receive(1, 9, topicPacket("bb", "x", 7, 9))
	net.Receive(2, 9, topicPacket("a", "x", 7, 9))
	net.Elapse(5 * time.Second)
	assert.Equal(t, "a", net.Node(1).Store().At(0).Message.Topic)
	clear(net.Sent)
	net.Elapse(5 * time.Second)
	assert.Zero(t, net.Sent[gossip.Repair])
}

func TestMessagesWithTopicsAreForgotten(t *testing.T) {
	net := gossiptest.NewNetwork(t, epidemic.AntiEntropy, "max_interval=0", 1, gossiptest.Line(1, 2))
	net.RestartWithLimits(gossip.Limits{Retain: time.Second}, 1, 2)
	net.Subscribe("a", 2)
	for i := range 300 {
		net.PublishTo([]string{"a", "b"}[i%2], 1, "x")
		net.Elapse(10 * time.Millisecond)
	}
	net.Elapse(2 * time.Second)
	assert.Equal(t, 150, net.Deliveries(2))
	assert.Zero(t, net.Node(1).Store().Bytes()+net.Node(2).Store().Bytes())
}

func TestAnAnnouncedMessageOfAnotherTopicIsRequestedOnce(t *testing.T) {
	net := gossiptest.NewNetwork(t, gossiptest.Row(plumtree.Protocol), "", 1, gossiptest.Triangle())
	net.Publish(1, "this prunes the link from 2 to 3", 1)
	net.Elapse(time.Second)
	clear(net.Sent)
	net.PublishTo("a", 2, "x")
	net.Elapse(time.Minute)
	assert.Equal(t, 1, net.Sent[gossiptest.KindOf(net.Protocol().Info(), plumtree.Graft)])
	assert.Equal(t, 2, net.Sent[gossip.Relay])
}
