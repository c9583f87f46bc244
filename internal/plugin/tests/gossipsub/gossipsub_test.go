package gossipsub_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

func TestAFirstCopyGoesToTheMeshExceptSenderAndOrigin(t *testing.T) {
	node := startedNode(t, "", 21, ids(2, 6)...)
	m := node.newMessage(3, "x")
	assert.Equal(t, []gossip.NodeID{4, 5, 6}, to(node.relayedBy(2, m), gossip.Relay))
	assert.Empty(t, node.relayedBy(4, m))
}

func TestAMessageIsAnnouncedAtThreeHeartbeatsAndServedForFive(t *testing.T) {
	node := startedNode(t, "", 21, ids(2, 6)...)
	m := node.newMessage(30, "x")
	node.relayedBy(2, m)
	for beat, announcements := range []int{6, 6, 6, 0, 0} {
		assert.Len(t, node.notices(gossip.NodeID(10+beat), IWant, m.Key), 1)
		receivers := to(node.beat(), IHave)
		assert.Len(t, receivers, announcements)
		for _, peer := range receivers {
			assert.NotContains(t, node.mesh(""), peer)
		}
	}
	assert.Empty(t, node.notices(20, IWant, m.Key))
}

func TestTheGossipFactorCountsThePeersOutsideTheMesh(t *testing.T) {
	node := startedNode(t, "", 49, ids(2, 6)...)
	node.Publish("x")
	assert.Len(t, to(node.beat(), IHave), 10, "a quarter of 43, rounded down")
}

func TestEveryAnnouncerIsAskedAndServesThreeTimes(t *testing.T) {
	node := startedNode(t, "", 21, ids(2, 6)...)
	m := node.newMessage(30, "x")
	assert.Equal(t, []gossip.NodeID{8}, to(node.notices(8, IHave, m.Key), IWant))
	assert.Equal(t, []gossip.NodeID{9}, to(node.notices(9, IHave, m.Key), IWant))
	node.relayedBy(8, m)
	assert.Empty(t, node.notices(10, IHave, m.Key))
	assert.Len(t, node.notices(11, IWant, m.Key, m.Key, m.Key, m.Key), 3)
	assert.Len(t, node.notices(12, IWant, m.Key), 1)
}

func TestAnnouncementsAndRequestsAreLimited(t *testing.T) {
	node := startedNode(t, "max_ihave_length=2", 21, ids(2, 6)...)
	var keys []gossip.Key
	for range 3 {
		node.Publish("x")
		keys = append(keys, node.newMessage(30, "x").Key)
	}
	assert.Len(t, node.notices(8, IHave, keys...)[0].Packet.Control.Notices, 2)
	assert.Empty(t, node.notices(8, IHave, keys...))
	assert.Len(t, node.beat()[0].Packet.Control.Notices, 2)
	assert.Len(t, node.notices(8, IHave, keys...), 1)
}

var largeText = strings.Repeat("x", 1024)

func TestOnlyALargeMessageCausesIDontWant(t *testing.T) {
	node := startedNode(t, "", 21, ids(2, 6)...)
	assert.Empty(t, to(node.relayedBy(2, node.newMessage(30, largeText[1:])), IDontWant))
	sent := node.relayedBy(2, node.newMessage(30, largeText))
	assert.Equal(t, ids(3, 6), to(sent[:4], IDontWant), "ahead of the copies")

	node = startedNode(t, "idontwant=false", 21, ids(2, 6)...)
	assert.Empty(t, to(node.relayedBy(2, node.newMessage(30, largeText)), IDontWant))
}

func TestIDontWantHoldsForThreeHeartbeats(t *testing.T) {
	node := startedNode(t, "", 21, ids(2, 6)...)
	early, late := node.newMessage(30, "x"), node.newMessage(30, "x")
	node.notices(3, IDontWant, early.Key, late.Key)
	node.beat()
	node.beat()
	assert.Equal(t, ids(4, 6), to(node.relayedBy(2, early), gossip.Relay))
	node.beat()
	assert.Equal(t, ids(3, 6), to(node.relayedBy(2, late), gossip.Relay))
}

func TestIDontWantLeavesBeforeTheValidation(t *testing.T) {
	node := startedNode(t, "", 21, ids(2, 6)...)
	m := node.newMessage(30, largeText)
	preview := func(from gossip.NodeID) []gossip.Action {
		return node.Do(gossip.Event{Kind: gossip.Preview, Peer: from, Packet: new(relay(from, m))})
	}
	assert.Equal(t, ids(3, 6), to(preview(2), IDontWant))
	assert.Empty(t, preview(3))
	assert.Empty(t, node.notices(9, IHave, m.Key), "it is here already")
	node.notices(4, IDontWant, m.Key)
	sent := node.relayedBy(2, m)
	assert.Len(t, sent, 3)
	assert.Equal(t, []gossip.NodeID{3, 5, 6}, to(sent, gossip.Relay))
	assert.Empty(t, preview(5))
}

func TestScoresFollowTheDeliveries(t *testing.T) {
	node := startedNode(t, "scoring=true d=3 d_low=1 d_out=0 mesh_message_deliveries_activation=1500ms", 4, 2, 3, 4)
	node.Now = time.Duration(node.state("scores.decayedAt").Int()) + second // the first decay; the next one activates P3
	m := node.newMessage(30, "x")
	node.relayedBy(2, m)
	node.Now += 500 * time.Millisecond
	node.relayedBy(3, m)
	node.relayedBy(3, m) // counts once
	node.Now++
	node.relayedBy(4, m) // too late
	assert.Equal(t, [][]float64{{1, 1, 0}, {0, 1, 0}, {0, 0, 0}},
		[][]float64{node.counters(2), node.counters(3), node.counters(4)})

	node.Now += 1100 * time.Millisecond
	assert.ElementsMatch(t, []gossip.NodeID{3, 4}, to(node.Fire(timerHeartbeat), Prune))
	assert.InDeltaSlice(t, []float64{0.9, 0.9, 0}, node.counters(2), 1e-12)
	assert.InDeltaSlice(t, []float64{0, 0.9, 0.1 * 0.1}, node.counters(3), 1e-12)
	assert.Equal(t, []float64{0, 0, 1}, node.counters(4))
	node.beat()
	assert.InDeltaSlice(t, []float64{0, 0, 0.99}, node.counters(4), 1e-12)
}

func TestAPeerWithANegativeScoreStaysOutAfterItsBackoff(t *testing.T) {
	node := startedNode(t, "scoring=true", 2, 2)
	assert.Len(t, to(node.Elapse(12*second), Prune), 1)
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})
	assert.Empty(t, node.Elapse(2*time.Minute))
	assert.Len(t, to(node.graftedBy("", 2), Prune), 1)
	assert.Len(t, to(node.Elapse(345*second), Graft), 1, "0.99^459 is below 0.01")
}

func TestAPeerThatDeliversNothingStaysOutWhileItsLinkLasts(t *testing.T) {
	node := startedNode(t, "scoring=true", 2, 2)
	assert.Empty(t, to(node.Elapse(time.Hour), Graft))
	assert.Equal(t, []float64{0, 0, 0}, node.counters(2), "only P3 keeps it out")
}

func TestANewLinkIsGraftedAtTheNextHeartbeat(t *testing.T) {
	node := startedNode(t, "", 3, 2, 3)
	node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 2})
	assert.False(t, node.IsGrafting())
	assert.Empty(t, node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2}))
	assert.True(t, node.IsGrafting())
	assert.Equal(t, []gossip.NodeID{2}, to(node.beat(), Graft))
	assert.False(t, node.IsGrafting())
}

func TestCountersStopAtTheirCaps(t *testing.T) {
	node := startedNode(t, "scoring=true", 2, 2)
	for range 12 {
		node.relayedBy(2, node.newMessage(30, "x"))
	}
	assert.Equal(t, []float64{10, 10, 0}, node.counters(2))
}

func TestBodiesRoundTripAndBadOnesAreRefused(t *testing.T) {
	for kind, c := range map[*gossip.PacketKind]struct{ good, bad []string }{
		Graft: {[]string{"", "/eth2/blocks"}, []string{"two words", strings.Repeat("x", 129)}},
		Prune: {[]string{"60000", "0 t"}, []string{"", "t", "-1", "3600001", "1 a b"}},
		Topics: {[]string{"0 7", "5 0 a b"},
			[]string{"", "1", "-1 0", "1 x", "1 0 b a", "1 0 a a", "1 0 ", "1 0" + strings.Repeat(" a", 2000)}},
	} {
		for _, text := range c.good {
			body, err := kind.Parse([]byte(text))
			require.NoError(t, err)
			assert.Equal(t, text, gossiptest.BodyText(body))
		}
		for _, text := range c.bad {
			_, err := kind.Parse([]byte(text))
			assert.Error(t, err, "%s %q", kind, text)
		}
	}
}

// TestScripts compares what happens in a scenario with the transcript in testdata.
func TestScripts(t *testing.T) {
	t.Run("gossipsub, mesh and gossip", func(t *testing.T) {
		net := gossiptest.NewScript(t, row, "d=1 d_high=3 d_out=0 idontwant_message_threshold=10",
			gossiptest.Triangle())
		net.Elapse(2 * second)
		net.Note("the mesh is built")
		net.Publish(1, "a large message", 1)
		net.Elapse(4 * second)
		net.Note("what 1 sends to 2 is slow")
		net.Hold(1, 2)
		net.Publish(1, "requested", 1)
		net.Elapse(2 * second)
		net.Release()
		net.Elapse(second / 10)
		net.CheckTranscript()
	})
}
