package recording

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/protocol"
)

// initialLatency is the value of traffic.lastLatency before the first packet arrives, in µs.
const initialLatency = 10_000

// traffic is what a traceRecorder remembers in order to tell what each packet meant to its receiver.
type traffic struct {
	isSigned bool
	inFlight map[packetKey][]int // the indexes of the packets in flight, oldest first

	lastArrived int // the index of the packet that arrived last, or -1
	// lastLatency is the latency of the packet that arrived last. A packet that never arrives has no latency of its
	// own, so the page shows it in flight for this long.
	lastLatency int64

	delivered map[int]map[int]bool        // the messages that each node has got since its last start
	collected map[collector][]arrivedPart // the parts of the messages that nodes lack, in the order of their arrival

	// requested has the copies of messages that were requested but not sent yet. The kind in its keys is nil.
	requested map[packetKey]bool
}

// packetKey is all that a trace tells about a packet. Packets with the same key are assumed to arrive in order.
type packetKey struct {
	from, to, message int
	kind              *gossip.PacketKind
	part              partName
}

// keyOf returns the key of the packet in a record.
func keyOf(record *trace.ParsedRecord, from, to, message int) packetKey {
	part := partName{index: record.Part, needed: record.Needed}
	return packetKey{from: from, to: to, message: message, kind: record.Packet, part: part}
}

func newTraffic(h trace.Header) traffic {
	return traffic{
		isSigned:    h.Signed,
		inFlight:    make(map[packetKey][]int),
		lastArrived: -1,
		lastLatency: initialLatency,
		delivered:   make(map[int]map[int]bool),
		collected:   make(map[collector][]arrivedPart),
		requested:   make(map[packetKey]bool),
	}
}

// send adds a packet, with a provisional end. A copy of a message counts as a duplicate until it arrives.
func (r *traceRecorder) send(key packetKey, at int64) {
	i := r.Packets.Add(key.from, key.to, at, at+r.lastLatency, Duplicate, key.message)
	r.inFlight[key] = append(r.inFlight[key], i)

	if !key.kind.Payload() {
		r.Packets.Kind[i] = Control
		r.Packets.setType(i, key.kind)
		return
	}

	reply := packetKey{from: key.from, to: key.to, message: key.message}
	if r.requested[reply] {
		r.Packets.Requested = append(r.Packets.Requested, i)
	}

	if key.kind.CarriesPart() { // the request stays open, because its reply may have more parts
		r.Packets.setPart(i, key.kind, key.part)
		return
	}
	delete(r.requested, reply)
}

// receive records the arrival of a packet, and what the packet means to its receiver.
func (r *traceRecorder) receive(key packetKey, at int64, record *trace.ParsedRecord) {
	i := r.takeOldest(key)
	r.lastArrived = i
	if i < 0 { // the packet was sent before the run began, so it is not in the recording
		return
	}
	r.lastLatency = at - r.Packets.Start[i]
	r.Packets.End[i] = at

	// number is the number of a message in the trace.
	receiverLacks := func(number int) bool { return !r.delivered[key.to][r.messageOf(number)] }
	switch {
	case key.kind.Payload() && r.isSigned && record.IsChanged:
		r.Packets.Kind[i] = Rejected
	case key.kind.Payload() && receiverLacks(record.Message):
		r.Packets.Kind[i] = Ignored // if a delivery follows, deliver changes this to FirstCopy
		if key.kind.CarriesPart() {
			r.collect(key, i, record)
		}
	case key.kind.Announces() && slices.ContainsFunc(record.Messages, receiverLacks):
		r.Packets.News = append(r.Packets.News, i)
	case key.kind.Role == protocol.Request:
		for _, number := range record.Messages {
			reply := packetKey{from: key.to, to: key.from, message: r.messageOf(number)}
			r.requested[reply] = true
		}
	}
}

// lose marks a packet with the key as lost. A packet is lost either when it is sent or when it would arrive. If the
// newest packet was sent at this very time, lose marks that packet. Otherwise it marks the oldest packet.
func (r *traceRecorder) lose(key packetKey, at int64) {
	packets := r.inFlight[key]
	if len(packets) == 0 {
		return
	}

	last := len(packets) - 1
	if newest := packets[last]; r.Packets.Start[newest] == at {
		r.Packets.Kind[newest] = Lost
		r.inFlight[key] = packets[:last]
		return
	}

	oldest := r.takeOldest(key)
	r.Packets.Kind[oldest] = Lost
}

// deliver notes that a node has a message: from a client, from its parts, or from the packet that arrived last.
func (r *traceRecorder) deliver(node, message int, record *trace.ParsedRecord) {
	at := collector{node: node, message: message}
	isRebuilt := false
	if !r.isLastArrivalACopyFor(at) {
		isRebuilt = r.rebuild(at, record)
	}
	delete(r.collected, at)

	isFromPeer := record.Peer != 0
	if isFromPeer && !isRebuilt && r.lastArrived >= 0 {
		r.Packets.Kind[r.lastArrived] = FirstCopy
	}

	if r.delivered[node] == nil {
		r.delivered[node] = make(map[int]bool)
	}
	r.delivered[node][message] = true
}

// takeOldest removes the oldest packet with a key from the packets in flight. It returns the index of that packet, or
// -1 if there is none.
func (r *traceRecorder) takeOldest(key packetKey) int {
	packets := r.inFlight[key]
	if len(packets) == 0 {
		return -1
	}
	r.inFlight[key] = packets[1:]
	return packets[0]
}

// keepInFlight makes the packets that are still in flight at the end of the recording arrive after that end. Copies of
// messages among them still have the kind Duplicate from send, so the page would otherwise count them as duplicates.
func (r *traceRecorder) keepInFlight() {
	for _, packets := range r.inFlight {
		for _, i := range packets {
			r.Packets.End[i] = max(r.Packets.End[i], r.End+1)
		}
	}
}
