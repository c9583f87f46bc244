package recording

import (
	"slices"
	"strconv"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/trace"
)

// judgedRun has the additional data in the recording of a user's program. Such a recording follows one value, which
// is its only message.
type judgedRun struct {
	Program string        `json:"program"`
	Verdict string        `json:"verdict"`
	Omitted string        `json:"omitted"` // a description of the packets that the trace lacks; "" if there are none
	Missing []missingNode `json:"missing"`
	Faults  []faultSpan   `json:"faults"`

	Nodes   []string `json:"nodes"`   // the program's name for each node, by index
	Sources []source `json:"sources"` // the source of each delivery
	Drops   []Drop   `json:"drops"`   // the lost packets, ascending by time
	Causes  []string `json:"causes"`  // the faults that dropped packets

	InFlight []int `json:"in_flight"` // the packets that were in flight at the end; their End is their Start

	// Types has the program's name for the type of each packet. The names are empty in a trace from the old version
	// e8844d3 of gossip, which did not write them.
	Types []string `json:"types"`
	Acks  []ack    `json:"acks"`

	// Values lists the values that the page can ask for. They are strings, because as numbers they could lose digits.
	Values []string `json:"values,omitempty"`
}

// ack is a trace.Ack with the node indexes and the times of a recording.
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
	Paused []int  `json:"paused"` // the nodes that the fault suspends
}

// source says where a delivery came from.
type source struct {
	Parent int `json:"parent"` // the index of the sender's own delivery; -1 if there is none
	Packet int `json:"packet"` // the index of the packet with the first copy; -1 if there is none

	// Unknown says that the sender is not known. The value then arrived between After and the time of the delivery,
	// and Service is the service whose reply named the value, if any.
	Unknown bool   `json:"unknown"`
	After   int64  `json:"after"`
	Service string `json:"service,omitempty"`
}

// Drop is the loss of a packet.
type Drop struct {
	Packet int   `json:"packet"`
	At     int64 `json:"at"`
	Cause  int   `json:"cause"` // an index in Causes
}

// UnknownHop is the hop count of a delivery whose path includes an unknown sender.
const UnknownHop = -1

// onlyMessage is the index in Recording.Messages of the value that a judged run follows.
const onlyMessage = 0

// judgedRecorder adds the records of a judged run to a recording. These records carry the IDs of their packets, so
// unlike traceRecorder, it never has to identify a packet by its link.
type judgedRecorder struct {
	*Recording
	inFlight map[int]sentPacket // the packets in flight, by their ID in the trace
	arrived  map[int]sentPacket // the packets that have arrived, by their ID in the trace
	holding  map[int]int        // the index of the delivery at each node that has the value
	causes   map[string]int     // the index of each cause in Judged.Causes
}

type sentPacket struct {
	index  int // the index in Recording.Packets
	parent int // the index of the sender's own delivery; -1 if there is none
}

// readJudged adds a judged run to a recording whose graph is already set.
func readJudged(reader *trace.Reader, recording *Recording) (*Recording, error) {
	r := newJudgedRecorder(recording, reader.Header())
	if err := r.readRecords(reader, r.add); err != nil {
		return nil, err
	}

	r.End = reader.End().At.Microseconds()

	// If a node got the value but its final read lacks it, the trace does not show when the node discarded the value.
	// So the recording is extended to the final reads, and the node keeps the value until then.
	if slices.ContainsFunc(r.Judged.Missing, r.holdsValue) {
		r.End = max(r.End, reader.Header().Judged.End.Microseconds())
	}
	return recording, r.finish()
}

func newJudgedRecorder(r *Recording, h trace.Header) *judgedRecorder {
	j := h.Judged
	r.Title = "value " + strconv.FormatInt(j.Value, 10)
	r.Judged = newJudgedRun(j)
	r.addJudgedPartitions(j)
	for _, id := range r.IDs {
		r.Judged.Nodes = append(r.Judged.Nodes, text.Printable(j.Names.Name(id)))
	}

	return &judgedRecorder{
		Recording: r,
		inFlight:  make(map[int]sentPacket),
		arrived:   make(map[int]sentPacket),
		holding:   make(map[int]int),
		causes:    make(map[string]int),
	}
}

// newJudgedRun converts the header of a judged run. Its lists are empty rather than nil, so that they are arrays in
// JSON.
func newJudgedRun(j *trace.Judged) *judgedRun {
	run := &judgedRun{
		Program:  text.Printable(j.Program),
		Verdict:  text.Printable(j.Verdict),
		Omitted:  j.Omitted.Describe(text.Thousands),
		Missing:  []missingNode{},
		Faults:   []faultSpan{},
		Drops:    []Drop{},
		Causes:   []string{},
		InFlight: []int{},
		Types:    []string{},
		Acks:     []ack{},
	}

	for _, m := range j.Missing {
		run.Missing = append(run.Missing, missingNode{Node: m.Node - 1, Kind: m.Kind, Reason: text.Printable(m.Text)})
	}

	for _, f := range j.Faults {
		span := faultSpan{
			Text:   text.Printable(f.Text),
			From:   f.From.Microseconds(),
			Until:  f.Until.Microseconds(),
			Paused: []int{},
		}
		for _, id := range f.Paused {
			span.Paused = append(span.Paused, id-1)
		}
		run.Faults = append(run.Faults, span)
	}

	for _, a := range j.Acks {
		run.Acks = append(run.Acks, ack{
			From:  a.From - 1,
			To:    a.To - 1,
			Start: a.Sent.Microseconds(),
			End:   a.Ended.Microseconds(),
			Type:  text.Printable(a.Type),
			Body:  text.Printable(a.Body),
			Cause: text.Printable(a.Cause),
		})
	}
	return run
}

// holdsValue reports whether the trace ends with the value at a node, although the node's final read lacks it.
func (r *judgedRecorder) holdsValue(m missingNode) bool {
	_, isHeld := r.holding[m.Node]
	return isHeld
}

func (r *judgedRecorder) add(record *trace.ParsedRecord) error {
	at := record.At.Microseconds()
	node, peer := int(record.Node)-1, int(record.Peer)-1

	switch record.Kind {
	case trace.Sent:
		parent, isHeld := r.holding[node]
		if !isHeld {
			parent = -1
		}
		// The end and the kind are provisional; endPacket and deliver correct them.
		index := r.Packets.Add(node, peer, at, at, Control, onlyMessage)
		r.inFlight[record.PacketID] = sentPacket{index: index, parent: parent}
		r.Judged.Types = append(r.Judged.Types, text.Printable(record.Type))
	case trace.Received, trace.Lost:
		r.endPacket(record)
	case trace.Delivered:
		r.deliver(record)
	case trace.Crashed, trace.Restarted:
		delete(r.holding, node)
		r.Changes.Add(node, noPeer, at, record.Kind == trace.Restarted)
		r.Changes.OneWay = append(r.Changes.OneWay, false)
	case trace.LinkWentDown, trace.LinkWentUp:
		r.Changes.Add(node, peer, at, record.Kind == trace.LinkWentUp)
		r.Changes.OneWay = append(r.Changes.OneWay, record.OneWay)
	}
	return nil
}

// endPacket records the arrival or the loss of a packet. If the receiver already has the value, the packet is a
// duplicate. Otherwise it keeps the kind Control for now, and deliver marks it as the first copy if a delivery
// follows. If none follows, the packet has named the value without delivering it.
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
		r.causes[record.Cause] = cause
		r.Judged.Causes = append(r.Judged.Causes, text.Printable(record.Cause))
	}
	r.Packets.Kind[packet.index] = Lost
	r.Judged.Drops = append(r.Judged.Drops, Drop{Packet: packet.index, At: at, Cause: cause})
}

func (r *judgedRecorder) deliver(record *trace.ParsedRecord) {
	at := record.At.Microseconds()
	node, peer := int(record.Node)-1, int(record.Peer)-1

	from := source{
		Parent:  -1,
		Packet:  -1,
		Unknown: record.SenderUnknown,
		After:   record.After.Microseconds(),
		Service: text.Printable(record.Service),
	}
	if packet, hasArrived := r.arrived[record.PacketID]; hasArrived {
		r.Packets.Kind[packet.index] = FirstCopy
		from.Packet = packet.index
		from.Parent = packet.parent
	}

	hop := record.Hop
	isOrigin := peer == noPeer && !record.SenderUnknown
	if isOrigin {
		r.Messages = []Message{{Text: r.Title, Origin: node, At: at}}
	} else if hop == 0 { // away from the origin, a trace uses 0 for an unknown hop count
		hop = UnknownHop
	}

	r.holding[node] = len(r.Deliveries.Node) // the index of the delivery that is added next
	r.Deliveries.Add(node, peer, at, hop, onlyMessage)
	r.Judged.Sources = append(r.Judged.Sources, from)
}

// finish checks that the value has an origin, and lists the packets that neither arrived nor were lost.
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
