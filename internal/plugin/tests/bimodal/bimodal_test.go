package bimodal_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

func startNode(t *testing.T, params string) *gossiptest.SingleNode {
	node := gossiptest.NewSingleNode(t, gossiptest.NewProtocol(t, row, "jitter=0 "+params), 2, 3, 4)
	node.Do(gossip.Event{Kind: gossip.Start})
	return node
}

// relay returns the first copy of a message of node 2.
func relay(at int64) gossip.Packet { return gossiptest.MessagePacket(gossip.Relay, "x", at, 2) }

// listing returns a packet that lists messages of node 2.
func listing(kind *gossip.PacketKind, times ...int64) gossip.Packet {
	var notices []gossip.Notice
	for _, at := range times {
		notices = append(notices, gossip.Notice{Key: gossip.Key{Origin: 2, Time: at}})
	}
	return gossip.Packet{Kind: kind, Control: &gossip.Control{Notices: notices}}
}

func expiredPacket(upTo time.Duration, count int64) gossip.Packet {
	body, _ := Expired.Parse(fmt.Appendf(nil, "2,%d,%d", upTo, count))
	return gossip.Packet{Kind: Expired, Control: &gossip.Control{Body: body}}
}

// timesIn returns the times of the messages that the packets of a kind carry or list.
func timesIn(sent []gossip.Action, kind *gossip.PacketKind) (times []int64) {
	for _, a := range sent {
		switch {
		case a.Packet.Kind != kind:
		case kind.Payload():
			times = append(times, a.Packet.Message.Time)
		default:
			for _, n := range a.Packet.Control.Notices {
				times = append(times, n.Time)
			}
		}
	}
	return times
}

func missedAndFlushes(node *gossip.Node) [2]float64 {
	values := node.Measurements()
	return [2]float64{values[missedMetric], values[flushesMetric]}
}

func TestOnlyTheOriginSendsUnasked(t *testing.T) {
	node := startNode(t, "fanout=2")
	assert.Equal(t, []gossip.NodeID{2, 3, 4}, gossiptest.Receivers(node.Publish("x"), gossip.Relay))
	assert.Empty(t, node.Receive(2, relay(1)))
	sent := node.FireWhenDue(0)
	assert.Len(t, gossiptest.Receivers(sent, Recent), 2)
	assert.Len(t, sent, 2)
	assert.Equal(t, []int64{5}, timesIn(node.Receive(3, listing(Recent, 1, 5)), Solicit))
}

func TestRetransmissionsAreBounded(t *testing.T) {
	node := startNode(t, "max_retransmissions=2 window=1s")
	for at := range int64(3) {
		node.Receive(2, relay(at+1))
	}
	request := func(times ...int64) []int64 {
		return timesIn(node.Receive(3, listing(Solicit, times...)), gossip.Relay)
	}
	assert.Equal(t, []int64{3, 2}, request(1, 2, 3, 9), "the newest first")
	assert.Empty(t, request(1))
	node.Elapse(time.Second)
	assert.Equal(t, []int64{1}, request(1), "in a later cycle, at the end of the window")
	node.Now++
	assert.Empty(t, request(1), "after the window")
	assert.Equal(t, 3.0, node.Measurements()[retransmissionsMetric])
}

func TestFullDigestsHaveTheNewestAndInTurnAllOthers(t *testing.T) {
	node := startNode(t, "max_ids=5")
	for at := range int64(12) {
		node.Receive(2, relay(at+1))
	}
	listed := make(map[int64]bool)
	for range 50 {
		times := timesIn(node.FireWhenDue(0), Recent)
		require.Len(t, times, 5)
		assert.IsIncreasing(t, times)
		assert.Equal(t, []int64{11, 12}, times[3:])
		for _, at := range times {
			listed[at] = true
		}
	}
	assert.Len(t, listed, 12)
}

func TestAPartitionLongerThanTheWindow(t *testing.T) {
	for away, want := range map[time.Duration][2][2]float64{
		time.Second:      {{0, 0}, {0, 0}},
		10 * time.Second: {{1, 1}, {3, 1}}, // each side has missed the messages of the other
	} {
		net := gossiptest.NewNetwork(t, row, "window=3s", 1, gossiptest.Line(1, 4))
		net.Publish(1, "before", 1)
		net.Elapse(2 * time.Second)
		net.SetLink(2, 3, false)
		for _, origin := range []gossip.NodeID{1, 1, 2, 4} {
			net.Publish(origin, "during", 1)
		}
		net.Elapse(away)
		net.SetLink(2, 3, true)
		for range 20 { // later messages must not hide the gap
			net.Publish(1, "after", 1)
			net.Elapse(500 * time.Millisecond)
		}
		for _, id := range net.IDs() {
			assert.Equal(t, want[(id-1)/2], missedAndFlushes(net.Node(id)), "node %d after %v", id, away)
		}
	}
}

func TestOneFlushCoversAllEarlierPurges(t *testing.T) {
	node := startNode(t, "")
	start := node.Now
	after := func(p gossip.Packet) [2]float64 {
		node.Receive(2, p)
		node.Elapse(time.Second)
		return missedAndFlushes(node.Node)
	}
	assert.Equal(t, [2]float64{1, 1}, after(expiredPacket(start-9, 1)))
	assert.Equal(t, [2]float64{2, 1}, after(expiredPacket(start-5, 2)))
	assert.Equal(t, [2]float64{3, 2}, after(expiredPacket(node.Now, 3)))
	assert.Equal(t, [2]float64{2, 2}, after(relay(int64(start-9))), "it arrives after all")
}

func TestACopyThatWaitedOnAnotherLinkNeedsNoFlush(t *testing.T) {
	node := startNode(t, "")
	node.Receive(3, expiredPacket(node.Now, 1))
	at := int64(node.Now)
	node.FireWhenDue(0)
	node.Receive(2, relay(at))
	node.Elapse(time.Second)
	assert.Zero(t, missedAndFlushes(node.Node))
}

func TestOtherTopicsAreNotMissed(t *testing.T) {
	net := gossiptest.NewNetwork(t, row, "window=1s", 1, gossiptest.Triangle())
	net.Subscribe("a", 2)
	net.PublishTo("a", 1, "x")
	net.Publish(1, "for all", 1)
	net.Elapse(5 * time.Second)
	assert.Zero(t, missedAndFlushes(net.Node(3)))
	net.Subscribe("a", 3)
	net.Elapse(5 * time.Second)
	assert.Equal(t, [2]float64{1, 1}, missedAndFlushes(net.Node(3)))
}

func TestForgottenMessagesAreNotMissed(t *testing.T) {
	for _, window := range []string{"500ms", "1m"} {
		net := gossiptest.NewNetwork(t, row, "window="+window, 1, gossiptest.Triangle())
		net.RestartWithLimits(gossip.Limits{Retain: time.Second}, 1, 2, 3)
		net.Publish(1, "for all", 1)
		net.Elapse(100 * time.Millisecond)
		net.SetLink(1, 3, false)
		net.SetLink(2, 3, false)
		net.Publish(1, "missed", 1)
		net.Elapse(3 * time.Second)
		net.SetLink(2, 3, true)
		net.Elapse(3 * time.Second)
		assert.Zero(t, missedAndFlushes(net.Node(2)), window)
		assert.Equal(t, [2]float64{1, 1}, missedAndFlushes(net.Node(3)), window)
	}
}

func TestMessagesOfAJournalAreNotMissed(t *testing.T) {
	node := gossiptest.NewSingleNode(t, gossiptest.NewProtocol(t, row, ""), 2)
	node.Restore(relay(7).Message, 1, gossip.Arrival{Path: gossip.NewPath([]gossip.NodeID{2, 1}), At: 8})
	node.Do(gossip.Event{Kind: gossip.Start})
	node.Receive(2, expiredPacket(7, 1))
	assert.Empty(t, timesIn(node.Elapse(time.Second), Recent))
	assert.Zero(t, missedAndFlushes(node.Node))
}

func TestParseTallies(t *testing.T) {
	const valid = "1,17,3 16777216,9223372036854775807,1,a/b"
	body, err := Expired.Parse([]byte(valid))
	require.NoError(t, err)
	assert.Equal(t, valid, gossiptest.BodyText(body))
	for _, text := range []string{
		"", "1,2", "0,1,1", "1,0,1", "1,1,0", "16777217,1,1", "1,1,9223372036854775807", "1,1,1,", "1,1,1,a,b",
		"1,1,1 ", "1,1,x", strings.Repeat("1,1,1 ", 4096) + "1,1,1",
	} {
		_, err := Expired.Parse([]byte(text))
		assert.Error(t, err, "%.40q", text)
	}
}
