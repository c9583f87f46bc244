package node

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// uploadingNode is a driver with three peers, whose clock the test sets. It uploads a byte in a millisecond.
type uploadingNode struct {
	*driver
	t *testing.T
}

func newUploadingNode(t *testing.T, c wire.Conditions) uploadingNode {
	d, _ := threePeers(t, "dedup")
	d.clock.now, d.alarm, d.uplink.alarm = 0, time.NewTimer(time.Hour), time.NewTimer(time.Hour)
	c.Upload = 1000
	for _, p := range d.peers {
		p.ID = int(p.id)
		p.setConditions(c)
	}
	return uploadingNode{d, t}
}

func (u uploadingNode) put(peer int, kind *gossip.PacketKind, size int) {
	u.line = []byte(strings.Repeat("x", size))
	packet := gossip.Packet{Kind: kind, Message: new(gossip.Message)}
	require.True(u.t, u.carry(u.peers[peer], &gossip.Packet{Kind: kind}, packet.Priority(), u.cfg.OutboxLimit))
}

// takenAt returns how many bytes the writer of each link gets at a time.
func (u uploadingNode) takenAt(at time.Duration) (sizes []int) {
	for u.clock.now < at {
		u.clock.now = min(u.clock.now+uploadTick, at)
		u.finishUploads()
	}
	u.finishUploads()
	for _, p := range u.peers {
		p.link.out.release(at)
		size := len(p.link.out.next(0))
		p.link.out.next(size)
		sizes = append(sizes, size)
	}
	return sizes
}

// assertArrival checks that the writers get the given numbers of bytes at a time, and nothing a nanosecond earlier.
func (u uploadingNode) assertArrival(at time.Duration, sizes []int) {
	u.t.Helper()
	assert.Equal(u.t, []int{0, 0, 0}, u.takenAt(at-time.Nanosecond), "just before %v", at)
	assert.Equal(u.t, sizes, u.takenAt(at), "at %v", at)
}

func TestBusyLinksShareTheUpload(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{Latency: "15ms"})
	u.put(0, gossip.Relay, 100)
	u.put(1, gossip.Relay, 200)
	u.put(2, gossip.Offer, 10)
	assert.Equal(t, 2, u.status().Uploading)

	const (
		latency    = 15 * ms
		firstLeft  = 3 * 10 * ms         // three links upload 10 bytes each
		secondLeft = firstLeft + 2*90*ms // two links upload 90 more bytes each
		thirdLeft  = secondLeft + 100*ms // the last link uploads its other 100 bytes alone
	)
	u.assertArrival(firstLeft+latency, []int{0, 0, 10})
	u.assertArrival(secondLeft+latency, []int{100, 0, 0})
	u.assertArrival(thirdLeft+latency, []int{0, 200, 0})
	assert.Zero(t, u.status().Uploading)
}

func TestACutLinkGivesUpItsShare(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{})
	u.put(0, gossip.Relay, 100)
	u.put(1, gossip.Relay, 100)
	u.takenAt(40 * ms)
	require.True(t, new(Node).addPeer(u.driver, wire.Peer{ID: 2, Conditions: wire.Conditions{Loss: 1}}))

	// The first link has uploaded 20 bytes in the shared 40 ms, and uploads the other 80 alone.
	u.assertArrival(40*ms+80*ms, []int{100, 0, 0})
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(time.Second))
}

func TestWaitingPacketsFollowANewRate(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{})
	u.put(0, gossip.Relay, 1000)
	u.takenAt(500 * ms)
	u.put(1, gossip.Relay, 1000)
	u.followUploadRate([]wire.Peer{{Conditions: wire.Conditions{Upload: 5000}}})

	// The first packet has 500 bytes left. At half of 5 bytes in a millisecond, they take 200 ms.
	assert.Equal(t, []int{1000, 0, 0}, u.takenAt(700*ms))
	u.followUploadRate(nil)
	assert.Equal(t, []int{0, 1000, 0}, u.takenAt(700*ms), "without a limit it leaves at once")
}

func TestClientsWaitForTheUpload(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{})
	for peer := range u.peers {
		u.put(peer, gossip.Relay, highWater+1)
	}
	assert.Len(t, u.congested(false), 3)
	u.leave(true)
	assert.Equal(t, []int{highWater + 1, highWater + 1, highWater + 1}, u.takenAt(0), "a stop sends at once")
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(10*time.Minute))
}

func TestAPausedNodeUploadsNothing(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{})
	u.put(0, gossip.Relay, 1000)
	u.takenAt(350 * ms)
	u.clock.now = 10 * time.Second
	u.finishUploads()

	// The pause counts from the tick after the last check, at 400 ms. So 600 bytes are left.
	u.assertArrival(10*time.Second+600*ms, []int{1000, 0, 0})
}

func TestTheLatencyIsThatOfWhenAPacketLeaves(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{Latency: "10ms"})
	u.put(0, gossip.Relay, 100)
	u.peers[0].setConditions(wire.Conditions{Latency: "200ms", Upload: 1000})

	const upload, newLatency = 100 * ms, 200 * ms
	u.assertArrival(upload+newLatency, []int{100, 0, 0})
}

func TestALinkWithAnUploadDoesNotLookIdle(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{})
	u.overlay = &overlay{links: []*link{u.peers[0].link, u.peers[1].link}}
	u.put(0, gossip.Relay, 5000)
	assert.Equal(t, []int{4 * len(uploadingLine+"\n"), 0, 0}, u.takenAt(idleTime))
	assert.NoError(t, u.handleLine(u.peers[1].link, []byte(uploadingLine)))
}

func TestAnUrgentPacketOvertakesThoseThatWaitForTheUpload(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{Latency: "15ms"})
	u.put(0, gossip.Relay, 100)
	u.put(0, gossip.Relay, 200)
	u.put(0, &gossip.PacketKind{Urgent: true}, 10)

	const (
		latency    = 15 * ms
		urgentLeft = 100*ms + 10*ms // it waits only for the packet whose upload has begun
		lastLeft   = urgentLeft + 200*ms
	)
	assert.Equal(t, []int{100, 0, 0}, u.takenAt(urgentLeft+latency-time.Nanosecond))
	assert.Equal(t, []int{10, 0, 0}, u.takenAt(urgentLeft+latency))
	u.assertArrival(lastLeft+latency, []int{200, 0, 0})
}
