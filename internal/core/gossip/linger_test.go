package gossip_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/plugin/membership/view"
	"gossip/internal/plugin/protocol/dedup"
	"gossip/internal/plugin/protocol/flood"
	"gossip/internal/test/gossiptest"
)

const testLinger = 50 * time.Millisecond

// busyNode returns a node with the peers 2 and 3, which has relayed a message a millisecond ago.
func busyNode(t *testing.T, row gossip.ProtocolInfo) *gossiptest.SingleNode {
	node := newNode(t, row, "linger=50ms", 2, 3)
	require.Equal(t, []string{"m1 to 3"}, relayed(node.Receive(2, relayOf(2, 1))), "a silent node sends at once")
	node.Now += time.Millisecond
	return node
}

func relayOf(from gossip.NodeID, ns int64) gossip.Packet {
	p := repair(from, ns)
	p.Kind = gossip.Relay
	return p
}

func relayed(actions []gossip.Action) (relays []string) {
	for _, a := range actions {
		if a.Packet.Kind == gossip.Relay {
			relays = append(relays, fmt.Sprint(a.Packet.Message.Text, " to ", a.Peer))
		}
	}
	return relays
}

func lingerFor(node *gossiptest.SingleNode, span time.Duration) []string {
	node.Now += span
	return relayed(node.Do(gossip.Event{Kind: gossip.TimerFired, Timer: gossip.TimerLinger}))
}

func TestPacketsOfABusyNodeLeaveTogether(t *testing.T) {
	node := busyNode(t, gossiptest.Row(dedup.Protocol))
	assert.Empty(t, node.Receive(2, relayOf(2, 2)))
	assert.Equal(t, []time.Duration{node.Now + testLinger}, node.SetTimes)
	assert.True(t, node.Active() && node.Pushes())
	assert.Empty(t, lingerFor(node, testLinger-1))
	assert.Empty(t, node.Receive(3, relayOf(3, 3)))
	assert.Equal(t, []string{"m2 to 3", "m3 to 2"}, lingerFor(node, 1))
	assert.False(t, node.Active() || node.Pushes())

	assert.Equal(t, []string{"m4 to 3"}, relayed(node.Receive(2, relayOf(2, 4))), "it came at the same instant")
	node.Now += testLinger
	assert.Equal(t, []string{"m5 to 3"}, relayed(node.Receive(2, relayOf(2, 5))), "the node was silent again")
}

func TestARelayToAPeerThatHasItDoesNotLeave(t *testing.T) {
	for name, test := range map[string]struct {
		row  gossip.ProtocolInfo
		text string // of the copy from 3
		want []string
	}{
		"dedup":                  {gossiptest.Row(dedup.Protocol), "m2", nil},
		"flood promises paths":   {flood.Flood, "m2", []string{"m2 to 3", "m2 to 2"}},
		"the peer has a forgery": {gossiptest.Row(dedup.Protocol), "z", []string{"m2 to 3"}},
	} {
		t.Run(name, func(t *testing.T) {
			node := busyNode(t, test.row)
			node.Receive(2, relayOf(2, 2))
			again := relayOf(3, 2)
			again.Message.Text = test.text
			node.Receive(3, again)
			assert.Equal(t, test.want, lingerFor(node, testLinger))
		})
	}
}

func TestOnlyTheFirstMessageOfAClientLeavesAtOnce(t *testing.T) {
	node := busyNode(t, gossiptest.Row(dedup.Protocol))
	node.Receive(2, relayOf(2, 2))
	assert.Equal(t, []string{"m2 to 3", "a to 2", "a to 3"}, relayed(node.Publish("a")))
	node.Now += time.Millisecond
	assert.Empty(t, relayed(node.Publish("b")))
	assert.Empty(t, lingerFor(node, testLinger-time.Millisecond), "that was the timer of m2")
	assert.Equal(t, []string{"b to 2", "b to 3"}, lingerFor(node, time.Millisecond))
}

func TestAFullBatchLeavesEarly(t *testing.T) {
	node := busyNode(t, gossiptest.Row(dedup.Protocol))
	for i := range int64(2*gossip.MaxBatchPackets - 1) {
		require.Empty(t, node.Receive(2, relayOf(2, 2+i)))
	}
	assert.Len(t, node.Receive(2, relayOf(2, 9999)), 2*gossip.MaxBatchPackets)

	node.Now += time.Millisecond
	large := relayOf(2, 10000)
	large.Message.Text = strings.Repeat("x", 2*gossip.MaxBatchBytes)
	assert.Len(t, node.Receive(2, large), 1)
}

// TestALeaveDoesNotLinger: a real node has 2 s to hand on its messages, which takes several round trips.
func TestALeaveDoesNotLinger(t *testing.T) {
	node := busyNode(t, gossiptest.Row(dedup.Protocol))
	node.Receive(2, relayOf(2, 2))
	sent := node.Do(gossip.Event{Kind: gossip.Leave})
	assert.Equal(t, []string{"m2 to 3"}, relayed(sent))
	assert.Equal(t, []gossip.NodeID{2, 3}, asked(sent))

	assert.Len(t, busyNode(t, gossiptest.Row(dedup.Protocol)).Receive(2, syncPacket(gossip.SyncPacket{Push: true})), 1)
	assert.Empty(t, busyNode(t, gossiptest.Row(dedup.Protocol)).Receive(2, syncPacket(gossip.SyncPacket{Pull: true})))
}

func TestAMembershipDoesNotLinger(t *testing.T) {
	protocol := gossiptest.NewProtocolOver(t, swim.Membership, flood.Flood, "linger=1s")
	node := gossiptest.NewSingleNode(t, protocol, 2)
	node.Do(gossip.Event{Kind: gossip.Join})
	ping := gossip.Packet{Kind: view.Ping, Control: &gossip.Control{Members: &gossip.MemberPacket{}}}
	for range 3 {
		node.Now += time.Millisecond
		sent := node.Receive(2, ping)
		require.NotEmpty(t, sent)
		assert.Equal(t, view.Ack, sent[len(sent)-1].Packet.Kind)
	}
}
