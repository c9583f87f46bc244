package recording

import (
	"errors"
	"io"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/web/form"
	"gossip/topology"
)

const (
	MaxNodes   = 20_000
	maxPackets = 500_000
	maxEdges   = form.MaxEdges

	maxMembersSize = 2_000_000 // about 10 MB of JSON
)

// roundLength is in µs. Protocols differ in the length of their rounds, but two of them are compared by
// rounds.
const roundLength = 100_000

// traceRecorder makes a recording of the records of a trace.
type traceRecorder struct {
	Recording
	traffic
	round time.Duration // as long as the trace says; 0 if there are none
	held  HeldValues
	texts []int // texts[i] is the index in Messages of message i+1 of the trace
}

// ReadTrace records what a trace tells.
func ReadTrace(in io.Reader) (*Recording, error) {
	reader, err := trace.NewReader(in)
	if err != nil {
		return nil, err
	}
	h := reader.Header()
	graph, spec, err := graphOf(h)
	if err != nil {
		return nil, err
	}
	r := traceRecorder{round: time.Duration(h.RoundNS), traffic: newTraffic(h)}
	r.held = make(HeldValues)
	r.Title, r.Protocol = h.Protocol, h.Protocol
	if r.round > 0 {
		r.Round, r.flight = roundLength, 0
	}
	r.SetGraph(graph, spec)
	r.SetAudience(h.Byzantine, h.Subscribers)
	if h.Judged != nil {
		judged, err := readJudged(reader, &r.Recording)
		if _, ok := errors.AsType[fullError](err); ok { // the verdict needs the whole run
			err = problem.Usagef("%v", err).WithHint("use fewer nodes, or run gossip replay with --plain")
		}
		return judged, err
	}
	add := func(record *trace.ParsedRecord) error {
		r.add(record)
		return nil
	}
	if h.Membership != "" {
		protocol, err := catalog.NewProtocolOver(h.Membership, h.Protocol, h.Params)
		if err != nil {
			return nil, problem.AsUsage(err)
		}
		if r.SetMembership(protocol); r.Members != nil {
			add = r.addWithMembers
		}
	}
	var last time.Duration
	err = r.readRecords(reader, func(record *trace.ParsedRecord) error {
		last = record.At
		return add(record)
	})
	if full, ok := errors.AsType[fullError](err); ok {
		r.End, r.IsCut = r.time(last), true
		r.AddNotes(full.note(last, r.round))
	} else if err == nil {
		r.End = r.time(reader.End().At)
	} else {
		return nil, err
	}
	r.keepInFlight()
	if r.Members != nil && len(r.Messages) == 0 { // the protocol has nothing to do
		r.Title = h.Membership
	}
	return &r.Recording, nil
}

// graphOf generates the graph of a trace again.
func graphOf(h trace.Header) (*topology.Graph, topology.Spec, error) {
	spec := topology.Spec{Kind: h.Topology, N: h.NumNodes, Values: h.Values, Path: h.Path, Seed: h.Seed,
		File: h.File, ZoneSizes: h.ZoneSizes}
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

// readRecords passes each record to add, which adds it to the recording.
func (r *Recording) readRecords(reader *trace.Reader, add func(*trace.ParsedRecord) error) error {
	for {
		record, err := reader.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = add(record)
		}
		if err != nil {
			return err
		}
		if len(r.Packets.Kind) > maxPackets {
			return fullError{"packets"}
		}
	}
}

// time returns µs.
func (r *traceRecorder) time(at time.Duration) int64 { return recordingTime(at, r.round) }

// recordingTime converts a time of a run to µs of its recording. round is 0 if the run has no rounds.
func recordingTime(at, round time.Duration) int64 {
	if round > 0 {
		return int64(at/round) * roundLength
	}
	return at.Microseconds()
}

func (r *traceRecorder) add(record *trace.ParsedRecord) {
	at, node, peer := r.time(record.At), int(record.Node)-1, int(record.Peer)-1
	if record.Kind == trace.Delivered && peer < 0 {
		if record.IsUrgent {
			r.Packets.UrgentMessages = append(r.Packets.UrgentMessages, len(r.Messages))
		}
		r.texts = append(r.texts, len(r.Messages))
		r.Messages = append(r.Messages, Message{record.Text, node, at, ""})
	}
	message := r.messageOf(record.Message)
	r.addRecord(record, at, message)
	switch record.Kind {
	case trace.Sent, trace.Doubled:
		r.send(journey{node, peer, message, record.Packet}, at)
	case trace.Received:
		r.receive(journey{peer, node, message, record.Packet}, at, record)
	case trace.Lost:
		r.lose(journey{node, peer, message, record.Packet}, at)
	case trace.Delivered:
		r.deliver(node, peer, message)
		r.Deliveries.Add(node, peer, at, record.Hop, message)
	case trace.KeyChanged:
		label := text.KeyValue(record.Key, record.ValueKind, record.Text)
		message = r.AddValue(r.held, node, peer, at, record.Key, label)
		if message >= 0 && peer >= 0 && r.arrived >= 0 {
			r.Packets.Kind[r.arrived], r.Packets.Message[r.arrived] = FirstCopy, message
		}
	case trace.Crashed, trace.Restarted:
		delete(r.held, node)
		delete(r.delivered, node)
		r.Changes.Add(node, -1, at, record.Kind == trace.Restarted)
	case trace.LinkWentDown, trace.LinkWentUp:
		r.Changes.Add(node, peer, at, record.Kind == trace.LinkWentUp)
	}
}

// messageOf returns the index in Messages of a message of the trace, or -1.
func (r *traceRecorder) messageOf(number int) int {
	if number < 1 || number > len(r.texts) {
		return -1
	}
	return r.texts[number-1]
}
