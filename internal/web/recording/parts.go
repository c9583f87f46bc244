package recording

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// partName tells the parts of one message apart. It is zero for a packet without a part.
type partName struct{ index, needed int }

// collector is a node that collects the parts of a message.
type collector struct{ node, message int }

// arrivedPart is a part that has arrived at a node that lacks its message.
type arrivedPart struct {
	partName
	packet    int // the index in Packets
	from, hop int
	isChanged bool
}

// collect remembers a part until its receiver delivers the message.
func (r *traceRecorder) collect(key packetKey, packet int, record *trace.ParsedRecord) {
	at := collector{node: key.to, message: key.message}
	r.collected[at] = append(r.collected[at],
		arrivedPart{partName: key.part, packet: packet, from: key.from, hop: record.Hop, isChanged: record.IsChanged})
}

// dropCollected forgets the parts of a node that has crashed.
func (r *traceRecorder) dropCollected(node int) {
	for at := range r.collected {
		if at.node == node {
			delete(r.collected, at)
		}
	}
}

// isLastArrivalACopyFor reports whether the packet that arrived last has brought a collector its whole message.
func (r *traceRecorder) isLastArrivalACopyFor(at collector) bool {
	i, p := r.lastArrived, &r.Packets
	if i < 0 {
		return false
	}
	isPart := i < len(p.Part) && p.Part[i] >= 0
	return !isPart && p.To[i] == at.node && p.Message[i] == at.message && p.Kind[i] == Ignored
}

// rebuild marks the parts that have led to the next delivery, and reports whether there are any. A trace names only
// the sender and the path of the last part, so the others are taken to be the earliest different parts that fit it.
func (r *traceRecorder) rebuild(at collector, delivery *trace.ParsedRecord) bool {
	parts := r.collected[at]
	last := lastPartOf(delivery, parts)
	if last < 0 {
		return false
	}

	needed := parts[last].needed
	isUsed := make(map[int]bool) // by index
	for _, p := range slices.Concat(parts[last:last+1], parts) {
		fits := p.needed == needed && p.isChanged == delivery.IsChanged
		if fits && !isUsed[p.index] && len(isUsed) < needed {
			isUsed[p.index] = true
			r.Packets.Kind[p.packet] = FirstCopy
		}
	}

	route := Route{Parts: needed}
	for _, id := range delivery.Path {
		route.Path = append(route.Path, int(id)-1)
	}
	r.Deliveries.SetRouteOfNext(route)
	return true
}

// lastPartOf returns the position of the latest part that came the way of a delivery, or -1.
func lastPartOf(delivery *trace.ParsedRecord, parts []arrivedPart) int {
	for i, p := range slices.Backward(parts) {
		if p.from == int(delivery.Peer)-1 && p.hop == delivery.Hop && p.isChanged == delivery.IsChanged {
			return i
		}
	}
	return -1
}

// setPart sets the type and the index of packet i, which is the last packet and carries a part.
func (p *Packets) setPart(i int, kind *gossip.PacketKind, part partName) {
	p.addType(i, packetType{Verb: kind.Label(), Role: "part", Needed: part.needed})
	for len(p.Part) < i { // fill in the packets since the previous part
		p.Part = append(p.Part, -1)
	}
	p.Part = append(p.Part, part.index)
}
