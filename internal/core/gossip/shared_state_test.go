package gossip

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/crdt"
)

// Package sim has the tests with many nodes. Here the test plays node 2.

// sharer returns node 1, and a function that gives it an event and returns its last packet of a kind.
func sharer(t *testing.T) (*Node, func(Event, *PacketKind) *StatePacket) {
	n, err := New(Config{ID: 1, Protocol: testProtocol(), Peers: &PeerList{2}, Rand: testRand()})
	require.NoError(t, err)
	return n, func(ev Event, wanted *PacketKind) (sent *StatePacket) {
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

func stateFromPeer(kind *PacketKind, p StatePacket) Event {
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

// limitedSharer is sharer for a node with a store limit and two peers. Its clock is the first argument.
func limitedSharer(t *testing.T, limit int64) (*Node, func(time.Duration, Event) []*StatePacket) {
	n, err := New(Config{ID: 1, Protocol: testProtocol(), Peers: &PeerList{2, 3}, Rand: testRand(),
		Limits: Limits{Store: limit}})
	require.NoError(t, err)
	return n, func(now time.Duration, ev Event) (sent []*StatePacket) {
		actions, err := n.Step(now, ev, nil)
		require.NoError(t, err)
		for _, a := range actions {
			if a.Kind == Send && a.Packet.Kind != Offer {
				sent = append(sent, a.Packet.Control.State)
			}
		}
		return sent
	}
}

var largeValue = strings.Repeat("x", 60_000)

// largeDelta returns a delta with one entry of node 2.
func largeDelta(version uint64, op crdt.Op, key string) crdt.Delta {
	e := &crdt.Entry{ID: crdt.ID{Owner: crdt.Owner{Node: 2}, Version: version}, Time: int64(version)}
	e.Write = crdt.Write{Op: op, Key: key}
	if op == crdt.Set {
		e.Value = largeValue
	}
	return crdt.Delta{Seen: []crdt.Seen{{ID: e.ID, After: version - 1}}, Entries: []*crdt.Entry{e}}
}

func TestEndlessPartsAreBounded(t *testing.T) {
	n, step := limitedSharer(t, 1<<20)
	numbers := map[NodeID]uint32{2: step(time.Second, Event{Kind: FetchState, Peer: 2})[0].Number}
	requests := step(3*time.Second, Event{Kind: FetchState, Peer: 3}) // the first is overdue
	numbers[3] = requests[len(requests)-1].Number
	for version := uint64(1); version < 200; version++ {
		for _, peer := range []NodeID{2, 3} {
			part := StatePacket{Number: numbers[peer], Next: numbers[peer], Hash: crdt.Hash{Versions: 1}}
			part.Delta = largeDelta(version, crdt.Set, fmt.Sprint(version))
			part.More = true
			ev := stateFromPeer(Delta, part)
			ev.Peer = peer
			step(3*time.Second, ev)
			require.LessOrEqual(t, n.PulledBytes(), int64(3<<20))
		}
	}
	assert.True(t, n.StateOverflows())
	assert.Zero(t, n.PulledBytes())
}

func TestThePeersStateIsBoundedUntilItShrinks(t *testing.T) {
	n, step := limitedSharer(t, 1<<20)
	now, version := time.Second, uint64(0)
	offer := func(op crdt.Op, key string) (wasPulled bool) {
		version++
		hash := crdt.Hash{Versions: version}
		requests := step(now, stateFromPeer(Offer, StatePacket{Hash: hash}))
		for _, r := range requests {
			reply := StatePacket{Number: r.Number, Hash: hash, Delta: largeDelta(version, op, key)}
			step(now, stateFromPeer(Delta, reply))
		}
		return len(requests) > 0
	}
	for !n.StateOverflows() {
		require.True(t, offer(crdt.Set, fmt.Sprint(version)))
		require.LessOrEqual(t, n.State().Bytes(), int64(3<<20))
	}
	assert.Greater(t, n.State().Bytes(), int64(2<<20), "the states of two full nodes fit")
	assert.False(t, offer(crdt.Delete, "1"), "it pauses")
	now += refusalPause
	sameOffer := stateFromPeer(Offer, StatePacket{Hash: crdt.Hash{Versions: version - 1}})
	assert.Empty(t, step(now, sameOffer), "nothing has changed")
	assert.True(t, offer(crdt.Delete, "1"))
	assert.Empty(t, n.State().Read("1").Kind)
	assert.False(t, n.StateOverflows())
}

// The peer's tombstones may have expired, which does not change its hash.
func TestARefusedStateIsTriedAgain(t *testing.T) {
	n, step := limitedSharer(t, 1)
	offer := StatePacket{Hash: crdt.Hash{Versions: 1}}
	reply := StatePacket{Number: step(time.Second, stateFromPeer(Offer, offer))[0].Number, Hash: offer.Hash}
	for version := range uint64(20) {
		reply.Append(largeDelta(version+1, crdt.Set, "k"))
	}
	step(time.Second, stateFromPeer(Delta, reply))
	require.True(t, n.StateOverflows())
	assert.Len(t, step(time.Second+refusalPause+maxSilence, stateFromPeer(Offer, offer)), 1)
}

func TestAFullNodeCanDeleteTheCountersOfOthers(t *testing.T) {
	n, _ := limitedSharer(t, 200_000)
	var counters crdt.Delta
	for version := range uint64(2000) {
		counters.Append(largeDelta(version+1, crdt.Add, fmt.Sprint(version)))
	}
	n.RestoreState(time.Second, counters)
	remove := func(key string) error {
		_, err := n.Step(time.Second, Event{Kind: Write, Write: &crdt.Write{Op: crdt.Delete, Key: key}}, nil)
		return err
	}
	assert.NoError(t, remove("7"))
	assert.ErrorIs(t, remove("no such key"), ErrFull)
}

func TestOnlyTheOldestSnapshotKeepsManyReplacedEntries(t *testing.T) {
	n, step := limitedSharer(t, 2<<20)
	overwrite := func() {
		for i := range 10 {
			w := crdt.Write{Op: crdt.Set, Key: fmt.Sprint(i), Value: largeValue}
			step(time.Second, Event{Kind: Write, Write: &w})
		}
	}
	overwrite()
	for _, peer := range []NodeID{3, 2} {
		ev := stateFromPeer(Pull, StatePacket{Window: 1})
		ev.Peer = peer
		assert.Len(t, step(time.Second, ev), 1)
	}
	overwrite()
	assert.Len(t, n.sharedState().transfers, 2)
	overwrite()
	require.Len(t, n.sharedState().transfers, 1)
	assert.Equal(t, NodeID(3), n.sharedState().transfers[0].peer)
	step(time.Hour, Event{Kind: TimerFired, Timer: timerStateCycle})
	assert.Empty(t, n.sharedState().transfers, "the peer has stopped asking")
}

func TestAVolatilePeerConfirmsNothing(t *testing.T) {
	n, step := sharer(t)
	offer := step(Event{Kind: Write, Write: &crdt.Write{Op: crdt.Set, Key: "k"}}, Offer)
	step(Event{Kind: Leave}, Pull)
	reply := StatePacket{Hash: offer.Hash, Digest: n.State().DigestOf(1), Volatile: true}
	step(stateFromPeer(Offer, reply), Pull)
	assert.False(t, n.Confirmed(1) || n.HandedOn())
	reply.Volatile = false
	step(stateFromPeer(Offer, reply), Pull)
	assert.True(t, n.Confirmed(1) && n.HandedOn())
}
