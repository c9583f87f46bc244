package recording

import (
	"slices"
	"strconv"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/trace"
)

// judgedRun has the additional data in the recording of a user's program. The only message is the value.
type judgedRun struct {
	Program string        `json:"program"`
	Verdict string        `json:"verdict"`
	Omitted string        `json:"omitted"` // which packets the trace lacks; "" if none
	Missing []missingNode `json:"missing"`
	Faults  []faultSpan   `json:"faults"`

	Nodes   []string `json:"nodes"`   // what the program calls them, by index
	Sources []source `json:"sources"` // by delivery
	Drops   []Drop   `json:"drops"`   // ascending by time
	Causes  []string `json:"causes"`  // the faults that dropped packets

	InFlight []int `json:"in_flight"` // the packets that were in flight at the end; their End is their Start

	Types  []string `json:"types"` // by packet: what the program calls it; "" in a trace of e8844d3
	Acks   []ack    `json:"acks"`
	Values []string `json:"values,omitempty"` // that the page can ask for; as numbers, they could lose digits
}

// ack is a trace.Ack.
type ack struct {
	From  int    `json:"from"`
	To    int    `json:"to"`
	Start int64  `json:"start"`
	End   int64  `json:"end"`
	Type  string `json:"type"`
	Body  string `json:"body"`
	Cause string `json:"cause,omitempty"`
}

// missingNode is a node whose final read lacks the value.
type missingNode struct {
	Node   int    `json:"node"`
	Kind   string `json:"kind"`
	Reason string `json:"reason"`
}

// faultSpan is a fault other than a crash.
type faultSpan struct {
	Text   string `json:"text"`
	From   int64  `json:"from"`
	Until  int64  `json:"until"`
	Paused []int  `json:"paused"`
}

// source says where a delivery came from.
type source struct {
	Parent  int    `json:"parent"`  // the delivery by which the sender had the value; -1 if there is none
	Packet  int    `json:"packet"`  // the first copy; -1 if there is none
	Unknown bool   `json:"unknown"` // the sender is unknown, and the value arrived later than After
	After   int64  `json:"after"`
	Service string `json:"service,omitempty"`
}

// Drop is the loss of a packet.
type Drop struct {
	Packet int   `json:"packet"`
	At     int64 `json:"at"`
	Cause  int   `json:"cause"` // an index in Causes
}

// UnknownHop is the hop count of a delivery with an unknown sender on its way.
const UnknownHop = -1

// judgedRecorder adds the records of a judged run to a recording. They name their packets, so it never has to
// match a packet by its link.
type judgedRecorder struct {
	*Recording
	inFlight map[int]sentPacket // by the ID in the trace
	arrived  map[int]sentPacket
	holding  map[int]int    // by node: the delivery by which it has the value
	causes   map[string]int // indexes in Judged.Causes
}

type sentPacket struct {
	index  int // in Packets
	parent int // see source
}

// readJudged adds a judged run to a recording that has its graph.
func readJudged(reader *trace.Reader, recording *Recording) (*Recording, error) {
	r := newJudgedRecorder(recording, reader.Header())
	if err := r.readRecords(reader, r.add); err != nil {
		return nil, err
	}
	r.End = reader.End().At.Microseconds()
	// Nothing shows when a node discarded the value, so the node keeps it until its final read.
	if slices.ContainsFunc(r.Judged.Missing, r.holdsValue) {
		r.End = max(r.End, reader.Header().Judged.End.Microseconds())
	}
	return recording, r.finish()
}

func newJudgedRecorder(r *Recording, h trace.Header) *judgedRecorder {
	j := h.Judged
	r.Title = "value " + strconv.FormatInt(j.Value, 10)
	r.Judged = &judgedRun{Program: text.Printable(j.Program), Verdict: text.Printable(j.Verdict),
		Omitted: j.Omitted.Describe(text.Thousands), Missing: []missingNode{}, Faults: []faultSpan{},
		Drops: []Drop{}, Causes: []string{}, InFlight: []int{}, Types: []string{}, Acks: []ack{}}
	for _, m := range j.Missing {
		r.Judged.Missing = append(r.Judged.Missing, missingNode{m.Node - 1, m.Kind, text.Printable(m.Text)})
	}
	for _, f := range j.Faults {
		span := faultSpan{text.Printable(f.Text), f.From.Microseconds(), f.Until.Microseconds(), []int{}}
		for _, id := range f.Paused {
			span.Paused = append(span.Paused, id-1)
		}
		r.Judged.Faults = append(r.Judged.Faults, span)
	}
	for _, a := range j.Acks {
		r.Judged.Acks = append(r.Judged.Acks, ack{a.From - 1, a.To - 1, a.Sent.Microseconds(), a.Ended.Microseconds(),
			text.Printable(a.Type), text.Printable(a.Body), text.Printable(a.Cause)})
	}
	r.addJudgedPartitions(j)
	for _, id := range r.IDs {
		r.Judged.Nodes = append(r.Judged.Nodes, text.Printable(j.Names.Name(id)))
	}
	return &judgedRecorder{Recording: r, inFlight: make(map[int]sentPacket), arrived: make(map[int]sentPacket),
		holding: make(map[int]int), causes: make(map[string]int)}
}

func (r *judgedRecorder) holdsValue(m missingNode) bool {
	_, isHeld := r.holding[m.Node]
	return isHeld
}

func (r *judgedRecorder) add(record *trace.ParsedRecord) error {
	at, node, peer := record.At.Microseconds(), int(record.Node)-1, int(record.Peer)-1
	switch record.Kind {
	case trace.Sent:
		parent, isHeld := r.holding[node]
		if !isHeld {
			parent = -1
		}
		r.inFlight[record.PacketID] = sentPacket{r.Packets.Add(node, peer, at, at, Control, 0), parent}
		r.Judged.Types = append(r.Judged.Types, text.Printable(record.Type))
	case trace.Received, trace.Lost:
		r.endPacket(record)
	case trace.Delivered:
		r.deliver(record)
	case trace.Crashed, trace.Restarted:
		delete(r.holding, node)
		r.Changes.Add(node, -1, at, record.Kind == trace.Restarted)
		r.Changes.OneWay = append(r.Changes.OneWay, false)
	case trace.LinkWentDown, trace.LinkWentUp:
		r.Changes.Add(node, peer, at, record.Kind == trace.LinkWentUp)
		r.Changes.OneWay = append(r.Changes.OneWay, record.OneWay)
	}
	return nil
}

// endPacket records an arrival or a loss. A packet that reaches a node without the value, and is not its first
// copy, stays a control packet: it named the value, and did not deliver it.
func (r *judgedRecorder) endPacket(record *trace.ParsedRecord) {
	packet, isInFlight := r.inFlight[record.PacketID]
	if !isInFlight {
		return
	}
	delete(r.inFlight, record.PacketID)
	at := record.At.Microseconds()
	r.Packets.End[packet.index] = at
	if record.Kind == trace.Received {
		r.arrived[record.PacketID] = packet
		if _, isHeld := r.holding[int(record.Node)-1]; isHeld {
			r.Packets.Kind[packet.index] = Duplicate
		}
		return
	}
	cause, isKnown := r.causes[record.Cause]
	if !isKnown {
		cause = len(r.Judged.Causes)
		r.causes[record.Cause], r.Judged.Causes = cause, append(r.Judged.Causes, text.Printable(record.Cause))
	}
	r.Packets.Kind[packet.index] = Lost
	r.Judged.Drops = append(r.Judged.Drops, Drop{packet.index, at, cause})
}

func (r *judgedRecorder) deliver(record *trace.ParsedRecord) {
	at, node, peer := record.At.Microseconds(), int(record.Node)-1, int(record.Peer)-1
	from := source{Parent: -1, Packet: -1, Unknown: record.SenderUnknown, After: record.After.Microseconds(),
		Service: text.Printable(record.Service)}
	if packet, hasArrived := r.arrived[record.PacketID]; hasArrived {
		r.Packets.Kind[packet.index], from.Packet, from.Parent = FirstCopy, packet.index, packet.parent
	}
	hop := record.Hop
	if peer < 0 && !record.SenderUnknown {
		r.Messages = []Message{{r.Title, node, at, ""}}
	} else if hop == 0 {
		hop = UnknownHop
	}
	r.holding[node] = len(r.Deliveries.Node)
	r.Deliveries.Add(node, peer, at, hop, 0)
	r.Judged.Sources = append(r.Judged.Sources, from)
}

// finish lists the packets that neither arrived nor were lost.
func (r *judgedRecorder) finish() error {
	if len(r.Messages) == 0 {
		return problem.Usagef("the trace has no delivery at the origin of its value").
			WithHint("create a valid trace with gossip judge --trace FILE")
	}
	for _, packet := range r.inFlight {
		r.Judged.InFlight = append(r.Judged.InFlight, packet.index)
	}
	slices.Sort(r.Judged.InFlight)
	return nil
}
