package node

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// changeConditions changes the conditions of a peer as a request does.
func changeConditions(t *testing.T, d *driver, id int, c wire.Conditions) {
	t.Helper()
	require.True(t, new(Node).addPeer(d, wire.Peer{ID: id, Conditions: c}))
}

func lagOf(lag time.Duration) wire.Conditions {
	return wire.Conditions{RecentConditions: wire.RecentConditions{Lag: lag}}
}

func TestHeldPacketsArriveNoLaterThanANewOne(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		before, after wire.Conditions
		oldAt, newAt  time.Duration // the conditions change at 1s, and the new packet is sent then
	}{
		"a lag ends":          {lagOf(time.Hour), wire.Conditions{}, time.Second, time.Second},
		"a shorter lag stays": {lagOf(time.Hour), lagOf(5 * ms), 1005 * ms, 1005 * ms},
		"a latency ends":      {wire.Conditions{Latency: "1m..2m"}, wire.Conditions{}, time.Second, time.Second},
		"a latency is lowered": {wire.Conditions{Latency: "1m"}, wire.Conditions{Latency: "20ms"},
			1020 * ms, 1020 * ms},
		"the old one is nearer": {wire.Conditions{Latency: "1100ms"}, wire.Conditions{Latency: "500ms"},
			1100 * ms, 1500 * ms},
		"a latency is raised": {wire.Conditions{Latency: "2s"}, wire.Conditions{Latency: "3s"}, 2000 * ms, 4000 * ms},
	} {
		t.Run(name, func(t *testing.T) {
			d, put, taken := carried(t)
			changeConditions(t, d, 1, c.before)
			put(0, "a")
			put(0, "b")
			d.clock.now = time.Second
			changeConditions(t, d, 1, c.after)
			put(time.Second, "c")

			if c.oldAt > time.Second {
				assert.Empty(t, taken(c.oldAt-1))
			}
			first := taken(c.oldAt)
			assert.True(t, strings.HasPrefix(first, "ab"), "%q", first)
			assert.Equal(t, "abc", first+taken(c.newAt))
		})
	}
}

func TestAShorterLatencyReleasesEveryClassOnItsLinkOnly(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{Latency: "1h"})
	send := func(peer int, priority gossip.Priority, size int) {
		u.line = []byte(strings.Repeat("x", size))
		require.True(t, u.carry(u.peers[peer], &gossip.Packet{Kind: gossip.Relay}, priority, u.cfg.OutboxLimit))
	}
	send(0, gossip.Ordinary, 1)
	send(0, gossip.Immediate, 2)
	send(0, gossip.Urgent, 4)
	send(1, gossip.Ordinary, 8)
	u.takenAt(100 * ms)
	send(0, gossip.Ordinary, 100)

	changeConditions(t, u.driver, 1, wire.Conditions{Upload: 1000})
	assert.Equal(t, []int{1 + 2, 0, 0}, u.takenAt(100*ms))
	assert.Equal(t, 4, u.peers[0].link.out.priority.backlog())
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(200*ms-1), "the upload limit is still in force")
	assert.Equal(t, []int{100, 0, 0}, u.takenAt(200*ms))
}

func TestAHandshakeInTheUplinkLosesItsOldRoundTrip(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{Latency: "1h"})
	for _, priority := range []gossip.Priority{gossip.Ordinary, gossip.Ordinary, gossip.Immediate} {
		handshake := transmission{lines: make([]byte, 10), size: 10, priority: priority, delay: 2 * time.Hour}
		require.True(t, u.transmit(u.peers[0], handshake, u.cfg.OutboxLimit))
	}
	changeConditions(t, u.driver, 1, wire.Conditions{Upload: 1000})
	assert.Equal(t, []int{30, 0, 0}, u.takenAt(30*ms))
}

func TestAShorterLatencyReleasesEachDatagramOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		d, _ := threePeers(t, "dedup")
		d.overlay, d.peers, d.clock.now = new(overlay), nil, 0
		slow := wire.Conditions{Latency: "1h"}
		d.setConditions([]wire.Peer{{ID: 1, Conditions: slow}, {ID: 2, Conditions: slow}})
		var written [3]atomic.Int32 // by receiver
		for range 10 {
			d.datagrams.add(1, 0, time.Hour, func() { written[1].Add(1) })
			d.datagrams.add(2, 0, time.Hour, func() { written[2].Add(1) })
		}
		writtenAfter := func(wait time.Duration) []int32 {
			time.Sleep(wait)
			synctest.Wait()
			return []int32{written[1].Load(), written[2].Load()}
		}

		d.setConditions([]wire.Peer{{ID: 1, Conditions: wire.Conditions{Latency: "10ms"}}, {ID: 2, Conditions: slow}})
		assert.Equal(t, []int32{0, 0}, writtenAfter(10*ms-1))
		assert.Equal(t, []int32{10, 0}, writtenAfter(1))
		d.setConditions([]wire.Peer{{ID: 2, Conditions: slow}}) // the clock of the node has not seen them leave
		assert.Equal(t, []int32{10, 10}, writtenAfter(time.Hour))
	})
}

func TestAShorterProcessingDelayAppliesToWaitingPackets(t *testing.T) {
	t.Parallel()
	d, links := threePeers(t, "dedup")
	d.alarm, d.processing.alarm = time.NewTimer(time.Hour), time.NewTimer(time.Hour)
	start := d.clock.now
	relay := func(from int, text string) {
		line := fmt.Sprintf(`/RELAY:1|["%s_%d",[%d]]`, text, start+time.Duration(len(d.processing.waiting)), from)
		require.NoError(t, d.handleLine(links[from-1], []byte(line)))
	}
	storedAt := func(at time.Duration) int {
		d.clock.now = start + at
		d.finishProcessing()
		return d.core.Store().Len()
	}
	changeConditions(t, d, 1, wire.Conditions{Processing: "1h"})
	changeConditions(t, d, 2, wire.Conditions{Processing: "1m"})
	relay(1, "old")
	relay(2, "other")

	changeConditions(t, d, 1, wire.Conditions{Processing: "10ms"})
	relay(1, "new")
	assert.Equal(t, 0, storedAt(10*ms-1))
	assert.Equal(t, 2, storedAt(10*ms))
	assert.Equal(t, 3, storedAt(time.Minute))
}
