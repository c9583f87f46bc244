package recording

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/protocol"
)

// traffic is what a traceRecorder remembers in order to tell what each packet meant to its receiver.
type traffic struct {
	isSigned  bool
	onTheWay  map[journey][]int    // the indexes of packets, in the order in which they were sent
	arrived   int                  // the last packet that arrived, or -1
	flight    int64                // how long it took; others that never arrive are shown for as long
	delivered map[int]map[int]bool // by node: the messages that it got since it started
	requested map[journey]bool     // copies that were requested and not sent yet; the keys have no kind
}

// journey tells packets apart that are under way at the same time.
type journey struct {
	from, to, message int
	kind              *gossip.PacketKind
}

func newTraffic(h trace.Header) traffic {
	return traffic{
		isSigned: h.Signed, onTheWay: make(map[journey][]int), arrived: -1, flight: 10_000,
		delivered: make(map[int]map[int]bool), requested: make(map[journey]bool),
	}
}

// send adds a packet. A copy of a message counts as a duplicate until it arrives.
func (r *traceRecorder) send(way journey, at int64) {
	i := r.Packets.Add(way.from, way.to, at, at+r.flight, Duplicate, way.message)
	r.onTheWay[way] = append(r.onTheWay[way], i)
	if !way.kind.Payload() {
		r.Packets.Kind[i] = Control
		r.Packets.setType(i, way.kind)
	} else if reply := (journey{way.from, way.to, way.message, nil}); r.requested[reply] {
		delete(r.requested, reply)
		r.Packets.Requested = append(r.Packets.Requested, i)
	}
}

// receive ends the flight of a packet. One that was sent before the run began is not in the recording.
func (r *traceRecorder) receive(way journey, at int64, record *trace.ParsedRecord) {
	i := r.land(way)
	if r.arrived = i; i < 0 {
		return
	}
	r.flight, r.Packets.End[i] = at-r.Packets.Start[i], at
	lacks := func(number int) bool { return !r.delivered[way.to][r.messageOf(number)] }
	switch kind := way.kind; {
	case kind.Payload() && r.isSigned && record.IsChanged:
		r.Packets.Kind[i] = Rejected
	case kind.Payload() && lacks(record.Message):
		r.Packets.Kind[i] = Ignored // unless a delivery follows
	case kind.Announces() && slices.ContainsFunc(record.Messages, lacks):
		r.Packets.News = append(r.Packets.News, i)
	case kind.Role == protocol.Request:
		for _, number := range record.Messages {
			r.requested[journey{way.to, way.from, r.messageOf(number), nil}] = true
		}
	}
}

// lose marks a packet as lost: the one that was just sent, or else the oldest one on this way.
func (r *traceRecorder) lose(way journey, at int64) {
	waiting := r.onTheWay[way]
	if last := len(waiting) - 1; last >= 0 && r.Packets.Start[waiting[last]] == at {
		r.Packets.Kind[waiting[last]], r.onTheWay[way] = Lost, waiting[:last]
	} else if i := r.land(way); i >= 0 {
		r.Packets.Kind[i] = Lost
	}
}

// deliver notes that a node has a message: from the packet that arrived last or, if peer is -1, from a client.
func (r *traceRecorder) deliver(node, peer, message int) {
	if peer >= 0 && r.arrived >= 0 {
		r.Packets.Kind[r.arrived] = FirstCopy
	}
	if r.delivered[node] == nil {
		r.delivered[node] = make(map[int]bool)
	}
	r.delivered[node][message] = true
}

// land returns the first of the packets on this way, or -1, and takes it off the way.
func (r *traceRecorder) land(way journey) int {
	waiting := r.onTheWay[way]
	if len(waiting) == 0 {
		return -1
	}
	r.onTheWay[way] = waiting[1:]
	return waiting[0]
}

// keepInFlight makes the packets that have not arrived by the end of the run land after it. The page would
// otherwise count them as duplicates.
func (r *traceRecorder) keepInFlight() {
	for _, packets := range r.onTheWay {
		for _, i := range packets {
			r.Packets.End[i] = max(r.Packets.End[i], r.End+1)
		}
	}
}
