package gossip

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// eachOnALine runs a test on the nodes 1-2-3, with each protocol that promises delivery.
func eachOnALine(t *testing.T, test func(t *testing.T, d *driver)) {
	for _, row := range Protocols() {
		if row.GuaranteesDelivery {
			t.Run(row.Name, func(t *testing.T) {
				test(t, newDriverOf(t, 1, row.Name, nil, [][2]NodeID{{1, 2}, {2, 3}}))
			})
		}
	}
}

// limit restarts nodes with limits.
func (d *driver) limit(limits Limits, ids ...NodeID) {
	d.limits = limits
	for _, id := range ids {
		d.crash(id)
		d.restart(id)
	}
	d.settle(1000)
}

func (d *driver) texts(id NodeID) (texts []string) {
	for _, r := range d.nodes[id].Store().From(0) {
		texts = append(texts, r.Message.Text)
	}
	return texts
}

// forge gives a node a relay from the last node of the path.
func (d *driver) forge(to NodeID, text string, at time.Duration, path ...NodeID) {
	p := Packet{Kind: Relay, Relays: 1, Message: &Message{Key{path[0], int64(at)}, text}, Path: NewPath(path)}
	d.step(to, Event{Kind: Receive, Peer: p.Path.Last(), Packet: &p})
}

func TestAFullNodeForwardsAndCatchesUp(t *testing.T) {
	eachOnALine(t, func(t *testing.T, d *driver) {
		const room = 4000 // three messages
		d.limit(Limits{Retain: time.Minute}, 1, 3)
		d.limit(Limits{Retain: time.Minute, Store: room}, 2)
		for _, letter := range []string{"a", "b"} {
			for range 3 {
				d.publish(1, strings.Repeat(letter, 900), 1)
			}
			d.elapse(25 * time.Second)
		}
		store := d.nodes[2].Store()
		assert.True(t, store.Full())
		assert.LessOrEqual(t, store.Bytes(), int64(room))
		assert.Equal(t, 3, store.Len())
		assert.Len(t, d.texts(3), 6)
		_, err := d.nodes[2].Step(d.now, Event{Kind: Publish, Text: strings.Repeat("c", 900), Relays: 1}, nil)
		assert.Equal(t, ErrFull, err)

		d.elapse(15 * time.Second) // the first three are forgotten
		assert.False(t, store.Full())
		assert.Equal(t, slices.Repeat([]string{strings.Repeat("b", 900)}, 3), d.texts(2))
	})
}

func TestAFullPeerGetsNothingAgainAndTakesNothingOver(t *testing.T) {
	eachOnALine(t, func(t *testing.T, d *driver) {
		d.limit(Limits{Store: 4000}, 2)
		for range 6 {
			d.publish(1, strings.Repeat("x", 900), 1)
		}
		d.elapse(10 * time.Second)
		clear(d.sent)
		d.step(1, Event{Kind: Leave})
		d.elapse(10 * time.Second)
		assert.Zero(t, d.sent[Repair])
		assert.False(t, d.nodes[1].HandedOn())
		d.publish(2, "a short text still fits", 1)
	})
}

func TestAPathThatWasNotKeptIsNotFreeTheNextTime(t *testing.T) {
	var paths PathAllocator
	paths.reuse()
	paths.New([]NodeID{1, 2})
	paths.takeBytes()
	paths.New([]NodeID{1, 2, 3, 4, 5})
	paths.New([]NodeID{1, 2, 3, 4, 5})
	assert.EqualValues(t, 3*pathBytes, paths.takeBytes())
}

func TestNothingCirclesAmongFullNodes(t *testing.T) {
	d := newDriver(t, 1, [][2]NodeID{{1, 2}, {2, 3}, {3, 1}})
	d.limit(Limits{Store: 1}, 1, 2, 3)
	d.forge(1, "x", d.now, 9)
	d.settle(4)

	var passed passedKeys
	for ns := range int64(2 * maxPassed) {
		require.False(t, passed.has(Key{1, ns + 1}))
		passed.add(Key{1, ns + 1})
	}
	assert.True(t, passed.has(Key{1, 1}))
	assert.Less(t, len(passed.later), maxPassed)
}

// The driver fails if a node delivers a message twice.
func TestForgottenMessagesLeaveNothingAndStayAway(t *testing.T) {
	eachOnALine(t, func(t *testing.T, d *driver) {
		d.limit(Limits{Retain: time.Second}, 1, 2) // node 3 keeps all, and offers it
		for i := range 3 * chunkSize {
			d.publish(NodeID(1+i%3), "x", 1)
			d.elapse(5 * time.Millisecond)
		}
		d.forge(2, "it would stay for ever", d.now+time.Hour, 1)
		assert.Greater(t, d.nodes[2].Store().End(), chunkSize)
		assert.LessOrEqual(t, d.nodes[2].Store().Len(), 220, "those of 1.1 s")
		d.elapse(2 * time.Second)
		d.setLink(2, 3, false)
		d.setLink(2, 3, true)
		d.settle(10_000)
		for _, id := range []NodeID{1, 2} {
			store := d.nodes[id].Store()
			assert.Zero(t, store.Len())
			assert.Zero(t, store.Bytes())
			assert.Empty(t, store.more.index)
			assert.LessOrEqual(t, len(store.more.rest.list), 1)
		}
	})
}

func TestThePathAtTheLimitStillReachesAll(t *testing.T) {
	d := newDriver(t, 1, [][2]NodeID{{1, 2}})
	d.limit(Limits{Nodes: 2}, 1, 2)
	d.forge(1, "x", d.now, slices.Repeat([]NodeID{8, 9}, d.nodes[1].MaxPath(1)/2)...)
	d.settle(1)
	assert.Equal(t, []NodeID{8, 9, 1, 2}, d.nodes[2].Store().At(0).Arrivals[0].Path.AppendIDs(nil))
}

func TestAllKeepTheSameOfTwoTexts(t *testing.T) {
	for _, others := range []int{0, 100} { // keys are listed, or have fingerprints
		eachOnALine(t, func(t *testing.T, d *driver) {
			for range others {
				d.publish(2, "x", 1)
			}
			d.elapse(5 * time.Second)
			d.setLink(1, 2, false)
			d.forge(1, "one", 7, 9)
			d.forge(3, "two", 7, 9)
			d.elapse(10 * time.Second)
			d.setLink(1, 2, true)
			d.elapse(5 * time.Second)
			for _, id := range d.ids() {
				assert.Equal(t, []string{"one"}, d.texts(id)[others:])
				assert.Equal(t, d.nodes[1].store.sortedKeys().fingerprint(),
					d.nodes[id].store.sortedKeys().fingerprint())
			}
		})
	}
}

func TestASpareShowsOnlyIfItsOriginDies(t *testing.T) {
	eachOnALine(t, func(t *testing.T, d *driver) {
		d.publish(1, "arrives", 1)
		d.nodes[2].KeepSpare(d.nodes[1].packetFor(Relay, 0))
		require.Len(t, slices.Collect(d.nodes[2].Spares()), 1)
		assert.Empty(t, d.texts(2))
		d.elapse(5 * time.Second)
		assert.Empty(t, d.nodes[2].store.shared.limits.spares)

		d.publish(1, "does not", 1)
		d.nodes[2].KeepSpare(d.nodes[1].packetFor(Relay, 1))
		d.crash(1)
		d.elapse(5 * time.Second)
		assert.Equal(t, []string{"arrives", "does not"}, d.texts(3))
	})
}

// Peer 9 answers each request just in time, and never with a fingerprint that fits.
func TestASlowLiarLosesItsTurnAndThenItsSession(t *testing.T) {
	d := newDriverOf(t, 1, "dedup", nil, [][2]NodeID{{1, 2}})
	d.setLink(1, 2, false)
	d.publish(2, "missed", 1)
	d.step(1, Event{Kind: LinkUp, Peer: 9})
	sessions, began := d.nodes[1].sessions, d.now
	lie := SyncPacket{Session: sessions.lastNumber, Reply: true,
		Ranges: []Range{{To: LastBound(), Count: 99}}}
	d.setLink(1, 2, true)
	for range maxIdleReplies(1) + 1 {
		d.elapse(sessionTimeout * 9 / 10)
		d.step(1, Event{Kind: Receive, Peer: 9, Packet: &Packet{Kind: Sync, Control: &Control{Sync: lie}}})
	}
	require.Equal(t, []string{"missed"}, d.texts(1))
	assert.Less(t, d.nodes[1].Store().At(0).Arrivals[0].At-began, maxTurn+sessionTimeout)
	assert.Empty(t, sessions.active)
}
