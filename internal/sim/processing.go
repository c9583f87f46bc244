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
	arrivals []event            // the arrivals that wait; the index of a fromProcessing event refers to this slice
	free     []int32            // the unused indexes of arrivals
	busy     map[int64]busyLink // the links that have waiting packets, by linkOf
}

// busyLink is a link whose packets wait to be processed.
type busyLink struct {
	packets  int   // the number of waiting packets
	lastDone int64 // when the last packet is done; in ns since 1970, because the clock is set back after the warm-up
}

func (p *processing) prepare(delay link.Latency) {
	*p = processing{
		on:       delay != link.Latency{},
		delay:    delay.Sampler(),
		arrivals: p.arrivals[:0],
		free:     p.free[:0],
	}
	if p.on {
		p.busy = make(map[int64]busyLink)
	}
}

// linkOf returns a key for the direction of the link on which a packet has arrived.
func linkOf(e *event) int64 { return int64(e.from)<<32 | int64(e.to) }

// store keeps an arrival, and returns its index in p.arrivals.
func (p *processing) store(e *event) int32 {
	last := len(p.free) - 1
	if last < 0 {
		p.arrivals = append(p.arrivals, *e)
		return int32(len(p.arrivals) - 1)
	}

	index := p.free[last]
	p.free = p.free[:last]
	p.arrivals[index] = *e
	return index
}

// startProcessing holds a packet back for its processing delay, and until the earlier packets of its link are done.
// It reports whether it holds the packet. If not, the caller must pass the packet to the node now.
func (s *simulation) startProcessing(e *event, packet *gossip.Packet) bool {
	if s.members.on && packet.Datagram() {
		return false
	}

	p := &s.processing
	link, isBehind := p.busy[linkOf(e)]
	done := int64(s.epoch) + s.now
	if uplink.IsProcessed(packet.Kind) {
		done += p.delay.Draw(s.networkRandom.Uint64())
	} else if !isBehind {
		return false
	}
	if !s.links.Datagrams {
		done = max(done, link.lastDone)
		p.busy[linkOf(e)] = busyLink{packets: link.packets + 1, lastDone: done}
	}

	index := p.store(e)
	s.queue.push(event{at: done - int64(s.epoch), from: fromProcessing, to: e.to, index: index})
	if s.nodes[e.to].Previews(packet.Kind) {
		s.step(e.to, gossip.Event{Kind: gossip.Preview, Peer: gossip.NodeID(e.from + 1), Packet: packet})
	}
	return true
}

// finishProcessing passes a processed packet to its receiver. A message is delivered even if its link has broken,
// because it has already arrived. Other packets belong to the exchange on the link, and are lost if the link breaks.
func (s *simulation) finishProcessing(index int32) {
	p, f := &s.processing, &s.faults
	e := p.arrivals[index]
	if f.isPaused(e.to) && !f.silent(e.to) {
		f.waiting = append(f.waiting, func() { s.finishProcessing(index) })
		return
	}

	p.free = append(p.free, index)
	if link := p.busy[linkOf(&e)]; link.packets > 1 {
		link.packets--
		p.busy[linkOf(&e)] = link
	} else {
		delete(p.busy, linkOf(&e))
	}

	packet := s.packets.packet(e.index)
	isLost := false
	if f.dead != nil { // the run has faults
		receiverHasEnded := f.silent(e.to) || f.gone(e.to, e.breakCount)
		isLost = receiverHasEnded || (!packet.Kind.Payload() && f.lost(e.from, e.to, e.breakCount))
	}
	if isLost {
		s.lose(e.from, e.to, packet)
	} else {
		s.receive(e.from, e.to, packet)
	}
	s.packets.release(e.index)
}
