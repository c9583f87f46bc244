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
// Uplinks count time from 1970, and not from the start, because the clock of the run is set back after the settle time.
type uplinks struct {
	sim           *simulation
	busy          []*nodeUplink // the uplink of each node; nil while the node has nothing to send
	idle          []*nodeUplink // the unused uplinks, kept for reuse
	waitingCopies int           // the number of copies of messages in all uplinks

	// defaultRate is the upload rate of the nodes without an upload limit. It is normally 0, which means that they
	// have no uplink. But urgent packets can overtake others only inside an uplink. So if a run has urgent messages and
	// links of limited bandwidth, these nodes get an uplink with an unlimited rate.
	defaultRate int64
}

type nodeUplink struct {
	uplink.Queue[departure]
	wakeAt   time.Duration // the time of the next event that wakes the uplink; 0 if there is none
	pausedAt time.Duration // when the node was paused; 0 if it is not paused
}

// departure is a packet in an uplink.
type departure struct {
	to         uint32
	index      int32 // the place of the packet in the pool, or noPacket
	breakCount uint32
	stream     stream
}

// noPacket is the index of a departure whose packet is lost, but still takes its share of the upload.
const noPacket = -1

// datagramFlow is the bit that marks a flow of datagrams. An uplink has one flow of packets for each receiver, and the
// number of that flow is the receiver's index. The datagrams for a receiver form a second flow, whose number also has
// this bit. So datagrams do not wait for the other packets.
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

	// If the network duplicates the packet, carry is called again. That copy must not use up the sender's upload.
	u.sim.links.size = 0
}

// enqueue adds the packet that links.setPacket has described to the uplink of its sender.
func (u *uplinks) enqueue(from, to uint32, index int32) {
	s := u.sim
	up := u.busy[from]
	if up == nil {
		up = u.takeIdle()
		up.SetRates(u.now(), u.rateOf(from), s.links.Bandwidth)
		u.busy[from] = up
	}

	flow := uint64(to)
	if s.links.datagram {
		flow |= datagramFlow
	}
	packet := departure{to: to, index: index, breakCount: s.faults.breakCount, stream: s.links.stream}
	up.AddWith(s.links.priority, u.now(), flow, s.links.size, packet)
	u.schedule(from)
}

// takeIdle returns an unused uplink.
func (u *uplinks) takeIdle() *nodeUplink {
	last := len(u.idle) - 1
	if last < 0 {
		return new(nodeUplink)
	}
	up := u.idle[last]
	u.idle = u.idle[:last]
	return up
}

// schedule makes sure that an event wakes the uplink of a node no later than when its next packet leaves. If the uplink
// is empty, schedule releases it.
func (u *uplinks) schedule(from uint32) {
	up := u.busy[from]
	at, hasPacket := up.Next()
	switch {
	case !hasPacket:
		up.wakeAt, up.pausedAt = 0, 0
		u.busy[from] = nil
		u.idle = append(u.idle, up)
	case up.pausedAt > 0: // followPauses schedules the uplink when its node resumes
	case up.wakeAt == 0 || at < up.wakeAt:
		up.wakeAt = at
		u.sim.queue.push(event{at: int64(at - u.sim.epoch), from: fromUplink, to: from})
	}
}

// wake passes the packets that have left the uplink of a node to their links.
func (u *uplinks) wake(from uint32) {
	s := u.sim
	up := u.busy[from]
	if up == nil || up.wakeAt != u.now() {
		return // the event is out of date: the uplink was rescheduled, paused or released
	}

	up.wakeAt = 0
	for {
		d, _, ok := up.Pop(u.now())
		if !ok {
			break
		}
		if d.index == noPacket {
			continue
		}

		if s.faults.watch.IsWaiting() {
			s.faults.watch.Delay(int(from), int(d.to))
		}

		packet := u.take(d)
		s.links.setPacket(packet, 0, s.members.on) // the size does not matter after the uplink
		s.links.isFromUplink = true
		s.links.stream = d.stream
		arrives := s.links.arrivalTime(from, d.to, s.now)
		s.queue.push(event{at: arrives, from: from, to: d.to, index: d.index, breakCount: d.breakCount})
	}
	u.schedule(from)
}

// take notes that a packet has left its uplink, and returns the packet.
func (u *uplinks) take(d departure) *gossip.Packet {
	p := u.sim.packets.packet(d.index)
	if p.Kind.Payload() {
		u.waitingCopies--
	}
	return p
}

// drop discards the waiting packets of the links that b breaks. The other links then share the upload that is freed.
func (u *uplinks) drop(b *linkBreak) {
	for i, up := range u.busy {
		if up == nil {
			continue
		}
		from := uint32(i)
		u.dropFlows(from, func(flow uint64) bool {
			to := uint32(flow) // without the bit datagramFlow
			return b.breaks(from, to)
		})
	}
}

func (u *uplinks) dropFlows(from uint32, hasEnded func(flow uint64) bool) {
	up := u.busy[from]
	at := cmp.Or(up.pausedAt, u.now()) // the time of a paused uplink stands still
	for _, d := range up.DropFlows(at, hasEnded) {
		if d.index != noPacket {
			packet := u.take(d)
			u.sim.lose(from, d.to, packet)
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
		isPaused := u.sim.faults.isPaused(from)
		switch {
		case u.sim.faults.silent(from): // the node is dead, or will never resume
			u.dropFlows(from, func(uint64) bool { return true })
		case isPaused && up.pausedAt == 0:
			up.pausedAt = u.now()
			up.wakeAt = 0
		case !isPaused && up.pausedAt > 0:
			up.Skip(up.pausedAt, u.now())
			up.pausedAt = 0
			u.schedule(from)
		}
	}
}
