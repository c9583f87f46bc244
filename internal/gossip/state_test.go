package gossip

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/crdt"
)

// Package sim has the tests with many nodes. Here the test plays node 2.

// sharer returns node 1, and a function that gives it an event and returns its last packet of a kind.
func sharer(t *testing.T) (*Node, func(Event, PacketKind) *StatePacket) {
	n, err := New(Config{ID: 1, Peers: &PeerList{2}, Rand: rand.New(rand.NewPCG(1, 1))})
	require.NoError(t, err)
	return n, func(ev Event, wanted PacketKind) (sent *StatePacket) {
		actions, err := n.Step(time.Second, ev, nil)
		require.NoError(t, err)
		for _, a := range actions {
			if a.Kind == Send && a.Packet.Kind == wanted {
				sent = a.Packet.Control.State
			}
		}
		return sent
	}
}

func stateFromPeer(kind PacketKind, p StatePacket) Event {
	return Event{Kind: Receive, Peer: 2, Packet: &Packet{Kind: kind, Control: &Control{State: &p}}}
}

// Without standing links nobody tells the node that its peer has restarted.
func TestPartsOfTwoLivesAreNotMerged(t *testing.T) {
	n, step := sharer(t)
	first := crdt.Owner{Node: 2, Born: 1}
	pull := step(Event{Kind: FetchState, Peer: 2}, Pull)
	part := crdt.Delta{Seen: []crdt.Seen{{ID: crdt.ID{Owner: first, Version: 5}}}, More: true}
	pull = step(stateFromPeer(Delta, StatePacket{Number: pull.Number, From: first, Delta: part}), Pull)
	step(stateFromPeer(Delta, StatePacket{Number: pull.Number, From: crdt.Owner{Node: 2, Born: 2}}), Pull)
	assert.False(t, n.HasState())
}

func TestALeavingNodeWaitsUntilAPeerHasItsState(t *testing.T) {
	n, step := sharer(t)
	offer := step(Event{Kind: Write, Write: &crdt.Write{Op: crdt.Set, Key: "k"}}, Offer)
	pull := step(Event{Kind: Leave}, Pull)
	require.NotNil(t, pull, "it asks at once")
	assert.NotNil(t, step(stateFromPeer(Delta, StatePacket{Number: pull.Number}), Offer), "the peer is empty")
	assert.False(t, n.HandedOn())
	step(stateFromPeer(Offer, StatePacket{Hash: offer.Hash}), Pull)
	assert.True(t, n.HandedOn())
}
