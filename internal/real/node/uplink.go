package node

import (
	"math"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/uplink"
)

// uploader limits the upload rate of a node, with the same model as the simulator. The bytes of a packet wait in the
// outbox of their link, and the uplink decides when they may leave. Node.mu guards the uploader.
type uploader struct {
	uplink.Queue[upload]
	alarm       *time.Timer   // calls finishUploads when the next packet has left
	lastFlow    uint64        // the last flow ID that was given to a link
	relays      int           // the number of waiting packets that carry a message
	unheld      int           // the number of waiting packets whose bytes are not held in an outbox
	checkedAt   time.Duration // when popUploads last ran
	announcedAt time.Duration // when announceUploads last wrote to the links
}

// upload is a packet, or a batch of packets, in the uplink.
type upload struct {
	to     gossip.NodeID
	link   *link  // nil for a datagram
	part   int64  // the part number in the outbox; noPart if the packet is lost, is Immediate, or is a datagram
	write  func() // sends the datagram; nil if the datagram is lost, or the packet uses a link
	relays int    // the number of packets in the upload that carry a message

	priority gossip.Priority
	delay    time.Duration // the delay that TCP adds; see drawFate
	line     []byte        // the line of an Immediate packet; nil for other packets, and if the packet is lost
}

const (
	// noPart is the part number of an upload whose bytes are not held in an outbox.
	noPart = -1
	// maxUnheld bounds the number of packets to which no outbox limit applies. Further packets are dropped, as a full
	// socket buffer would drop them.
	maxUnheld = 1 << 14
	// datagramFlows plus the ID of a node is the flow ID of the datagrams to that node. A flow is one of the queues
	// that share the uplink. Each link has its own flow, with an ID far below datagramFlows.
	datagramFlows = 1 << 63

	// While packets wait, the node checks the uplink every uploadTick. A gap of more than maxUploadGap between two
	// checks means that the process was suspended. Nothing is uploaded during a suspension.
	uploadTick   = 50 * time.Millisecond
	maxUploadGap = 5 * uploadTick

	// noFlowLimit tells the uplink that only the total rate is limited, not that of each flow.
	noFlowLimit = 0
)

// flow returns the link's flow ID in the uplink. It assigns the ID on the first call.
func (l *link) flow(u *uploader) uint64 {
	if l.flowID == 0 {
		u.lastFlow++
		l.flowID = u.lastFlow
	}
	return l.flowID
}

// limitsUpload reports whether packets to a peer go through the uplink. A stopping node sends without a limit.
func (d *driver) limitsUpload(p *peer) bool { return p.Upload > 0 && !d.draining }

// addUpload puts a packet of size bytes into the uplink, and sets the uplink's rate, in bytes per second.
func (d *driver) addUpload(flow uint64, rate int64, size int, packet upload) {
	u := &d.uplink
	if packet.part == noPart && u.unheld >= maxUnheld {
		return
	}

	d.popUploads()
	u.SetRates(d.clock.now, rate, noFlowLimit)
	u.AddWith(packet.priority, d.clock.now, flow, size, packet)
	u.count(packet, 1)
	d.finishUploads()
}

// count updates the counters of waiting packets. change is 1 if the packet enters the uplink, and -1 if it leaves.
func (u *uploader) count(packet upload, change int) {
	u.relays += change * packet.relays
	if packet.part == noPart {
		u.unheld += change
	}
}

// finishUploads passes on the packets that have left the uplink, and sets the alarm for the next packet.
func (d *driver) finishUploads() {
	d.popUploads()
	if at, hasPackets := d.uplink.Next(); hasPackets {
		d.uplink.alarm.Reset(min(at-d.clock.now, uploadTick))
		d.announceUploads()
	}
}

// uploadingLine tells a peer that a packet for it is on its way.
const uploadingLine = `{"uploading":true}`

// announceUploads sends uploadingLine on each link whose packets wait in the uplink. With a membership, the peer might
// otherwise close the link as idle. On a real slow link the peer would see bytes arrive, but here a packet is written
// only when all of it is uploaded.
func (d *driver) announceUploads() {
	if d.overlay == nil || d.clock.now-d.uplink.announcedAt < idleTime/4 {
		return
	}

	d.uplink.announcedAt = d.clock.now
	for _, l := range d.overlay.links {
		if l.out.uploading+l.out.priority.uploading > 0 {
			l.out.overtake([]byte(uploadingLine+"\n"), d.cfg.OutboxLimit)
		}
	}
}

// popUploads starts the latency of the packets that have left the uplink. The latency counts from the time at which
// each packet left, so a late alarm does not slow down the upload.
func (d *driver) popUploads() {
	now := d.clock.now
	wasSuspended := now-d.uplink.checkedAt > maxUploadGap
	if wasSuspended {
		suspendedAt := d.uplink.checkedAt + uploadTick
		d.popUploadsUntil(suspendedAt)
		d.uplink.Skip(suspendedAt, now)
	}
	d.uplink.checkedAt = now
	d.popUploadsUntil(now)
}

func (d *driver) popUploadsUntil(end time.Duration) {
	now := d.clock.now
	for {
		packet, leftAt, ok := d.uplink.Pop(end)
		if !ok {
			return
		}
		d.uplink.count(packet, -1)

		latency := d.drawLatency(d.peerOrPlaceholder(packet.to))
		arrivesAt := leftAt + packet.delay + latency
		switch {
		case packet.write != nil:
			d.datagrams.add(packet.to, now, arrivesAt, packet.write)
		case packet.line != nil:
			packet.link.out.holdImmediate(packet.line, now, arrivesAt)
		case packet.part != noPart:
			packet.link.sentAt = arrivesAt
			out := packet.link.out
			isUrgent := packet.priority == gossip.Urgent
			dueAt := out.arrival(isUrgent, arrivesAt)
			out.ofClass(isUrgent).uploaded(packet.part, now, dueAt)
		}
	}
}

// stopUpload removes the packets of an ended or cut link from the uplink, so that the other links get its bandwidth.
func (d *driver) stopUpload(l *link) {
	if l.flowID == 0 {
		return
	}

	d.popUploads()
	dropped := d.uplink.DropFlows(d.clock.now, func(flow uint64) bool { return flow == l.flowID })
	for _, packet := range dropped {
		d.uplink.count(packet, -1)
	}
	d.finishUploads()
}

// followUploadRate applies the upload rate in a new list of peers to the packets that are already waiting. If the list
// sets no rate, the packets leave at once.
func (d *driver) followUploadRate(peers []wire.Peer) {
	if _, hasPackets := d.uplink.Next(); !hasPackets {
		return
	}

	rate := int64(math.MaxInt64)
	if i := slices.IndexFunc(peers, func(p wire.Peer) bool { return p.Upload > 0 }); i >= 0 {
		rate = peers[i].Upload
	}

	d.popUploads()
	d.uplink.SetRates(d.clock.now, rate, noFlowLimit)
	d.finishUploads()
}
