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
	packets int // the number of waiting packets

	// lastDone is when the last waiting packet is done. It is in ns since 1970, and not since the start, because the
	// clock of the run is set back after the settle time.
	lastDone int64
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
		return false // datagrams have no processing delay, and do not wait for other packets
	}

	p := &s.processing
	waiting, isLinkBusy := p.busy[linkOf(e)]
	takesTime := uplink.IsProcessed(packet.Kind)
	if !takesTime && !isLinkBusy {
		return false
	}

	done := int64(s.epoch) + s.now // in ns since 1970, like lastDone
	if takesTime {
		done += p.delay.Draw(s.networkRandom.Uint64())
	}
	if !s.links.Datagrams { // the packets of a link keep their order
		done = max(done, waiting.lastDone)
		p.busy[linkOf(e)] = busyLink{packets: waiting.packets + 1, lastDone: done}
	}

	index := p.store(e)
	s.queue.push(event{at: done - int64(s.epoch), from: fromProcessing, to: e.to, index: index})
	if s.nodes[e.to].Previews(packet.Kind) {
		s.step(e.to, gossip.Event{Kind: gossip.Preview, Peer: gossip.NodeID(e.from + 1), Packet: packet})
	}
	return true
}

// finishProcessing passes a processed packet to its receiver. If the link has broken meanwhile, a packet with a message
// is still delivered, because it has already arrived. Any other packet belongs to the exchange on that link, and is
// lost with the link.
func (s *simulation) finishProcessing(index int32) {
	p, f := &s.processing, &s.faults
	e := p.arrivals[index]
	if f.isPaused(e.to) && !f.silent(e.to) { // the receiver may still resume
		f.waiting = append(f.waiting, func() { s.finishProcessing(index) })
		return
	}

	p.free = append(p.free, index)
	if waiting := p.busy[linkOf(&e)]; waiting.packets > 1 {
		waiting.packets--
		p.busy[linkOf(&e)] = waiting
	} else {
		delete(p.busy, linkOf(&e))
	}

	packet := s.packets.packet(e.index)
	isLost := false
	if s.hasFaults() {
		receiverHasEnded := f.silent(e.to) || f.hasCrashedSince(e.to, e.breakCount)
		isLost = receiverHasEnded || (!packet.Kind.Payload() && f.hasBrokenSince(e.from, e.to, e.breakCount))
	}
	if isLost {
		s.lose(e.from, e.to, packet)
	} else {
		s.receive(e.from, e.to, packet)
	}
	s.packets.release(e.index)
}
