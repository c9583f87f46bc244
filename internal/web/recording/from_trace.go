package recording

import (
	"errors"
	"io"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/netmodel"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/web/form"
	"gossip/topology"
)

// The limits of a recording.
const (
	MaxNodes   = 20_000
	maxPackets = 500_000
	maxEdges   = form.MaxEdges

	maxMembersSize = 2_000_000 // the limit of Members.size; about 10 MB of JSON
)

// roundLength is the length of a round in a recording, in µs. In the simulator, the length of a round depends on the
// protocol. In recordings it is always the same, because the page compares two runs round by round.
const roundLength = 100_000

// noPeer is the index of the peer in a record that has none. A trace uses the ID 0 for that, and an index is the ID
// minus 1.
const noPeer = -1

// traceRecorder builds a recording from the records of a trace.
type traceRecorder struct {
	Recording
	traffic

	round          time.Duration // the length of a round in the trace; 0 if the run has no rounds
	graph          *topology.Graph
	meter          *traceMeter // nil without a membership
	held           HeldValues
	messageIndexes []int // element i is the index in Messages of message i+1 of the trace
}

// ReadTrace converts a trace to a recording.
func ReadTrace(in io.Reader) (*Recording, error) {
	reader, err := trace.NewReader(in)
	if err != nil {
		return nil, err
	}
	h := reader.Header()
	r, err := newTraceRecorder(h)
	if err != nil {
		return nil, err
	}

	if h.Judged != nil {
		judged, err := readJudged(reader, &r.Recording)
		// A judged run is refused rather than cut short, because its verdict needs the whole run.
		if _, ok := errors.AsType[fullError](err); ok {
			err = problem.Usagef("%v", err).WithHint("use fewer nodes, or run gossip replay with --plain")
		}
		return judged, err
	}

	if h.Membership != "" {
		protocol, err := catalog.NewProtocolOver(h.Membership, h.Protocol, h.Params)
		if err != nil {
			return nil, problem.AsUsage(err)
		}
		r.SetMembership(protocol)
		r.meter = newTraceMeter(protocol, r.graph)
	}
	if err := r.readSimulation(reader); err != nil {
		return nil, err
	}

	protocol, _ := catalog.LookupProtocol(h.Protocol) // a trace may have a protocol that this program lacks
	isProtocolIdle := len(r.Messages) == 0 && !protocol.Aggregates()
	if r.Members != nil && isProtocolIdle {
		r.Title = h.Membership
	}
	return &r.Recording, nil
}

// newTraceRecorder returns a recorder that has the graph and the audience of a trace, but no records yet.
func newTraceRecorder(h trace.Header) (*traceRecorder, error) {
	graph, spec, err := graphOf(h)
	if err != nil {
		return nil, err
	}

	r := &traceRecorder{traffic: newTraffic(h), round: time.Duration(h.RoundNS), held: make(HeldValues)}
	r.graph = graph
	r.Title = h.Protocol
	r.Protocol = h.Protocol
	if r.round > 0 {
		r.Round = roundLength
		r.lastLatency = 0 // replaces initialLatency, which is not a whole number of rounds
	}
	r.SetGraph(graph, spec)
	if h.Texts.Table == netmodel.WorldSource {
		r.PlaceInCities(h.Seed)
	}
	r.SetAudience(h.Byzantine, h.Subscribers)
	return r, nil
}

// readSimulation adds the records of a simulation. If they exceed a limit, the recording ends early, with a note.
func (r *traceRecorder) readSimulation(reader *trace.Reader) error {
	var lastAt time.Duration
	err := r.readRecords(reader, func(record *trace.ParsedRecord) error {
		lastAt = record.At
		if r.Members != nil {
			return r.addWithMembers(record)
		}
		r.add(record)
		return nil
	})

	end := lastAt
	full, isFull := errors.AsType[fullError](err)
	switch {
	case isFull:
		r.IsCut = true
		r.cutAt = lastAt
		r.AddNotes(full.note(lastAt, r.round))
	case err != nil:
		return err
	default:
		end = reader.End().At
	}

	r.End = r.time(end)
	r.keepInFlight()
	if r.Members != nil {
		r.Findings = r.meter.findings(end, r.round)
	}
	return nil
}

// graphOf regenerates the graph of a run from the header of its trace.
func graphOf(h trace.Header) (*topology.Graph, topology.Spec, error) {
	spec := topology.Spec{
		Kind:      h.Topology,
		N:         h.NumNodes,
		Values:    h.Values,
		Path:      h.Path,
		Seed:      h.Seed,
		File:      h.File,
		ZoneSizes: h.ZoneSizes,
	}
	if err := CheckSize(h.NumNodes); err != nil {
		return nil, spec, err
	}

	graph, err := topology.Generate(spec)
	if err == nil && graph.Len() != h.NumNodes {
		err = problem.Usagef("%s has changed since the run: it has %d nodes, but the run had %d",
			h.Path, graph.Len(), h.NumNodes)
	}
	return graph, spec, err
}

// readRecords passes each record of a trace to add. It stops with a fullError if the recording has too many packets.
func (r *Recording) readRecords(reader *trace.Reader, add func(*trace.ParsedRecord) error) error {
	for {
		record, err := reader.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}

		if err := add(record); err != nil {
			return err
		}
		if len(r.Packets.Kind) > maxPackets {
			return fullError{"packets"}
		}
	}
}

// time converts a time in the trace to µs of the recording.
func (r *traceRecorder) time(at time.Duration) int64 { return recordingTime(at, r.round) }

// recordingTime converts a time of a run to µs of its recording. round is 0 if the run has no rounds.
func recordingTime(at, round time.Duration) int64 {
	if round > 0 {
		return int64(at/round) * roundLength
	}
	return at.Microseconds()
}

// add adds a record of a simulation.
func (r *traceRecorder) add(record *trace.ParsedRecord) {
	at := r.time(record.At)
	node, peer := int(record.Node)-1, int(record.Peer)-1
	if record.Kind == trace.Delivered && peer == noPeer { // a delivery at the origin introduces a message
		r.addMessage(record, node, at)
	}
	message := r.messageOf(record.Message)
	r.audience.addRecord(record, at, message)

	switch record.Kind {
	case trace.Sent, trace.Doubled:
		r.send(keyOf(record, node, peer, message), at)
	case trace.Received:
		r.receive(keyOf(record, peer, node, message), at, record)
	case trace.Lost:
		r.lose(keyOf(record, node, peer, message), at)
	case trace.Delivered:
		r.deliver(node, message, record)
		r.Deliveries.Add(node, peer, at, record.Hop, message)
	case trace.KeyChanged:
		r.addKeyChange(record, node, peer, at)
	case trace.Crashed, trace.Restarted:
		delete(r.held, node)
		delete(r.delivered, node)
		r.dropCollected(node)
		r.Changes.Add(node, noPeer, at, record.Kind == trace.Restarted)
	case trace.Absent:
		r.Newcomers = append(r.Newcomers, node)
		r.Changes.Add(node, noPeer, at, false)
	case trace.Joined:
		r.Changes.Add(node, noPeer, at, true)
	case trace.LinkWentDown, trace.LinkWentUp:
		r.Changes.Add(node, peer, at, record.Kind == trace.LinkWentUp)
	}
}

func (r *traceRecorder) addMessage(record *trace.ParsedRecord, origin int, at int64) {
	index := len(r.Messages)
	r.Messages = append(r.Messages, Message{Text: record.Text, Origin: origin, At: at})
	r.messageIndexes = append(r.messageIndexes, index)
	if record.IsUrgent {
		r.Packets.UrgentMessages = append(r.Packets.UrgentMessages, index)
	}
}

// addKeyChange adds the new value of a key. If a peer sent that value, it came in the packet that arrived last, so that
// packet is marked as the first copy of the value.
func (r *traceRecorder) addKeyChange(record *trace.ParsedRecord, node, peer int, at int64) {
	label := text.KeyValue(record.Key, record.ValueKind, record.Text)
	message := r.AddValue(r.held, node, peer, at, record.Key, label)
	isNew := message >= 0
	isFromPeer := peer != noPeer
	if isNew && isFromPeer && r.lastArrived >= 0 {
		r.Packets.Kind[r.lastArrived] = FirstCopy
		r.Packets.Message[r.lastArrived] = message
	}
}

// messageOf returns the index in Messages of a message of the trace, or -1.
func (r *traceRecorder) messageOf(number int) int {
	if number < 1 || number > len(r.messageIndexes) {
		return -1
	}
	return r.messageIndexes[number-1]
}
