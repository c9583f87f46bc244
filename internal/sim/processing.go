package sim

import (
	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/uplink"
)

// processing holds the packets that have arrived, until their receivers have processed them.
type processing struct {
	on       bool
	delay    link.Sampler
	arrivals []event            // an event of fromProcessing has its index here
	free     []int32            // unused indexes
	busy     map[int64]busyLink // by linkOf
}

// busyLink is a link of which packets wait.
type busyLink struct {
	packets  int
	lastDone int64 // ns since 1970, because the clock is set back after the warm-up
}

func (p *processing) prepare(delay link.Latency) {
	*p = processing{on: delay != link.Latency{}, delay: delay.Sampler(), arrivals: p.arrivals[:0], free: p.free[:0]}
	if p.on {
		p.busy = make(map[int64]busyLink)
	}
}

func linkOf(e *event) int64 { return int64(e.from)<<32 | int64(e.to) }

// startProcessing holds a packet back for its delay, and behind the earlier packets of its link. It reports
// false if the node can have it now.
func (s *simulation) startProcessing(e *event, packet *gossip.Packet) bool {
	p, now := &s.processing, int64(s.epoch)+s.now
	if s.members.on && packet.Datagram() {
		return false
	}
	link, isBehind := p.busy[linkOf(e)]
	done := now
	if uplink.IsProcessed(packet.Kind) {
		done += p.delay.Draw(s.networkRandom.Uint64())
	} else if !isBehind {
		return false
	}
	if !s.links.Datagrams {
		done = max(done, link.lastDone)
		p.busy[linkOf(e)] = busyLink{link.packets + 1, done}
	}
	index := int32(len(p.arrivals))
	if last := len(p.free) - 1; last >= 0 {
		index, p.free = p.free[last], p.free[:last]
	} else {
		p.arrivals = append(p.arrivals, event{})
	}
	p.arrivals[index] = *e
	s.queue.push(event{at: done - int64(s.epoch), from: fromProcessing, to: e.to, index: index})
	if s.nodes[e.to].Previews(packet.Kind) {
		s.step(e.to, gossip.Event{Kind: gossip.Preview, Peer: gossip.NodeID(e.from + 1), Packet: packet})
	}
	return true
}

// finishProcessing passes a packet to its receiver. A message is delivered even if its link has broken,
// because it has arrived. Other packets belong to the exchange on that link, and are lost with it.
func (s *simulation) finishProcessing(index int32) {
	p, f := &s.processing, &s.faults
	e := p.arrivals[index]
	if f.isPaused(e.to) && !f.silent(e.to) {
		f.waiting = append(f.waiting, func() { s.finishProcessing(index) })
		return
	}
	p.free = append(p.free, index)
	if link := p.busy[linkOf(&e)]; link.packets > 1 {
		p.busy[linkOf(&e)] = busyLink{link.packets - 1, link.lastDone}
	} else {
		delete(p.busy, linkOf(&e))
	}
	packet := s.packets.packet(e.index)
	if f.dead != nil && (f.silent(e.to) || f.gone(e.to, e.breakCount) ||
		!packet.Kind.Payload() && f.lost(e.from, e.to, e.breakCount)) {
		s.lose(e.from, e.to, packet)
	} else {
		s.receive(e.from, e.to, packet)
	}
	s.packets.release(e.index)
}
