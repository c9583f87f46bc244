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

func TestBusyLinksShareTheUpload(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{Latency: "15ms"})
	u.put(0, gossip.Relay, 100)
	u.put(1, gossip.Relay, 200)
	u.put(2, gossip.Offer, 10)
	assert.Equal(t, 2, u.status().Uploading)
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(45*ms-1))
	assert.Equal(t, []int{0, 0, 10}, u.takenAt(45*ms))
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(225*ms-1))
	assert.Equal(t, []int{100, 0, 0}, u.takenAt(225*ms))
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(325*ms-1))
	assert.Equal(t, []int{0, 200, 0}, u.takenAt(325*ms))
	assert.Zero(t, u.status().Uploading)
}

func TestACutLinkGivesUpItsShare(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{})
	u.put(0, gossip.Relay, 100)
	u.put(1, gossip.Relay, 100)
	u.takenAt(40 * ms)
	require.True(t, new(Node).addPeer(u.driver, wire.Peer{ID: 2, Conditions: wire.Conditions{Loss: 1}}))
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(120*ms-1))
	assert.Equal(t, []int{100, 0, 0}, u.takenAt(120*ms))
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(time.Second))
}

func TestWaitingPacketsFollowANewRate(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{})
	u.put(0, gossip.Relay, 1000)
	u.takenAt(500 * ms)
	u.put(1, gossip.Relay, 1000)
	u.followUploadRate([]wire.Peer{{Conditions: wire.Conditions{Upload: 5000}}})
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
	u.clock.now = 10 * time.Second // the tick after the last one counts
	u.finishUploads()
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(10600*ms-1))
	assert.Equal(t, []int{1000, 0, 0}, u.takenAt(10600*ms))
}

func TestTheLatencyIsThatOfWhenAPacketLeaves(t *testing.T) {
	t.Parallel()
	u := newUploadingNode(t, wire.Conditions{Latency: "10ms"})
	u.put(0, gossip.Relay, 100)
	u.peers[0].setConditions(wire.Conditions{Latency: "200ms", Upload: 1000})
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(300*ms-1))
	assert.Equal(t, []int{100, 0, 0}, u.takenAt(300*ms))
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
	assert.Equal(t, []int{100, 0, 0}, u.takenAt(125*ms-1))
	assert.Equal(t, []int{10, 0, 0}, u.takenAt(125*ms))
	assert.Equal(t, []int{0, 0, 0}, u.takenAt(325*ms-1))
	assert.Equal(t, []int{200, 0, 0}, u.takenAt(325*ms))
}
