package sim

import (
	"cmp"
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/uplink"
)

// uplinks is the carrier for nodes with an upload limit. A packet waits in the uplink of its sender, and
// enters the queue of arrivals when its last byte has left.
//
// Uplinks count time from 1970, because the clock of the run is set back after the warm-up.
type uplinks struct {
	sim           *simulation
	busy          []*nodeUplink // by node; nil while it has nothing to send
	idle          []*nodeUplink // for reuse
	waitingCopies int           // copies of messages in all uplinks

	// defaultRate is that of the nodes without an upload limit. It is 0, so they have no uplink, unless packets
	// have to wait in one for the bandwidth: only there can urgent ones overtake.
	defaultRate int64
}

type nodeUplink struct {
	uplink.Queue[departure]
	wakeAt   time.Duration // the time of the event that looks at it next; 0 if there is none
	pausedAt time.Duration // 0 unless its node is paused
}

// departure is a packet in an uplink.
type departure struct {
	to         uint32
	index      int32 // its place in the pool, or noPacket
	breakCount uint32
	stream     stream
}

// noPacket stands for a packet that is lost, but takes its share of the upload.
const noPacket = -1

// datagramFlow marks the flow of the datagrams to a node, which do not wait for the packets on the link.
const datagramFlow = 1 << 32

func (u *uplinks) prepare(s *simulation) {
	*u = uplinks{sim: s, idle: u.idle, busy: u.busy[:0]}
	if s.cfg.Network.Bandwidth > 0 && s.cfg.HasUrgent() {
		u.defaultRate = math.MaxInt64
	}
	if s.cfg.Network.Uploads != nil || u.defaultRate > 0 {
		u.busy = resized(u.busy, s.n)
		clear(u.busy)
	}
}

// rateOf returns the upload of a node in bytes per second, or 0 if it has no uplink.
func (u *uplinks) rateOf(node uint32) int64 {
	return cmp.Or(u.sim.links.Uploads.Of(int(node)), u.defaultRate)
}

func (u *uplinks) now() time.Duration { return u.sim.clock() }

func (u *uplinks) carry(from, to uint32, p *gossip.Packet) {
	if p.Kind.Payload() {
		u.waitingCopies++
	}
	u.enqueue(from, to, u.sim.packets.put(p))
	u.sim.links.size = 0 // if a duplicate follows, the network has made it, and not the sender
}

// enqueue adds the packet that links.setPacket has described.
func (u *uplinks) enqueue(from, to uint32, index int32) {
	s, up := u.sim, u.busy[from]
	if up == nil {
		if last := len(u.idle) - 1; last >= 0 {
			up, u.idle = u.idle[last], u.idle[:last]
		} else {
			up = new(nodeUplink)
		}
		up.SetRates(u.now(), u.rateOf(from), s.links.Bandwidth)
		u.busy[from] = up
	}
	flow := uint64(to)
	if s.links.datagram {
		flow |= datagramFlow
	}
	packet := departure{to, index, s.faults.breakCount, s.links.stream}
	up.AddWith(s.links.priority, u.now(), flow, s.links.size, packet)
	u.schedule(from)
}

// schedule makes sure that an event comes when the next packet of a node leaves, or earlier.
func (u *uplinks) schedule(from uint32) {
	up := u.busy[from]
	switch at, waits := up.Next(); {
	case !waits:
		up.wakeAt, up.pausedAt, u.busy[from], u.idle = 0, 0, nil, append(u.idle, up)
	case up.pausedAt > 0:
	case up.wakeAt == 0 || at < up.wakeAt:
		up.wakeAt = at
		u.sim.queue.push(event{at: int64(at - u.sim.epoch), from: fromUplink, to: from})
	}
}

// wake passes the packets that have left the uplink of a node to their links.
func (u *uplinks) wake(from uint32) {
	s, up := u.sim, u.busy[from]
	if up == nil || up.wakeAt != u.now() {
		return // an earlier event has taken the place of this one
	}
	up.wakeAt = 0
	for d, _, ok := up.Pop(u.now()); ok; d, _, ok = up.Pop(u.now()) {
		if d.index == noPacket {
			continue
		}
		s.links.setPacket(u.take(d), 0, s.members.on)
		s.links.isSent, s.links.stream = true, d.stream
		s.queue.push(event{at: s.links.arrivalTime(from, d.to, s.now),
			from: from, to: d.to, index: d.index, breakCount: d.breakCount})
	}
	u.schedule(from)
}

// take returns a packet that no longer waits.
func (u *uplinks) take(d departure) *gossip.Packet {
	p := u.sim.packets.packet(d.index)
	if p.Kind.Payload() {
		u.waitingCopies--
	}
	return p
}

// drop loses the packets that wait for the links that break, so that the other links get their share.
func (u *uplinks) drop(b *linkBreak) {
	for i, up := range u.busy {
		if from := uint32(i); up != nil {
			u.dropFlows(from, func(flow uint64) bool { return b.breaks(from, uint32(flow)) })
		}
	}
}

func (u *uplinks) dropFlows(from uint32, hasEnded func(flow uint64) bool) {
	up := u.busy[from]
	for _, d := range up.DropFlows(cmp.Or(up.pausedAt, u.now()), hasEnded) {
		if d.index != noPacket {
			u.sim.lose(from, d.to, u.take(d))
			u.sim.packets.release(d.index)
		}
	}
	u.schedule(from)
}

// followPauses stops the uploads of paused nodes, and continues those of nodes that have resumed.
func (u *uplinks) followPauses() {
	for i, up := range u.busy {
		if up == nil {
			continue
		}
		from := uint32(i)
		switch isPaused := u.sim.faults.isPaused(from); {
		case u.sim.faults.silent(from):
			u.dropFlows(from, func(uint64) bool { return true })
		case isPaused && up.pausedAt == 0:
			up.pausedAt, up.wakeAt = u.now(), 0
		case !isPaused && up.pausedAt > 0:
			up.Skip(up.pausedAt, u.now())
			up.pausedAt = 0
			u.schedule(from)
		}
	}
}
