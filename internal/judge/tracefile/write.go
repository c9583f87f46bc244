package tracefile

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/files/nodename"
	"gossip/internal/judge/explain"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/trace"
	"gossip/topology"
)

// Run describes the run in which a value spread.
type Run struct {
	Program string        // the command line, such as "python3 node.py"; it is only ever displayed
	Spec    topology.Spec // the resolved topology; Spec.Seed is the seed of the run
	Graph   *topology.Graph
	Names   nodename.InProgram
	Network link.Settings
	Faults  fault.Timeline // all changes that were applied, including those that healed the network
	End     time.Duration  // when the final reads were complete
	Verdict string         // one line, such as "invalid: 41 of 48 values are lost"
}

// maxText limits the characters of the command line, the verdict, and each reason and fault in the header.
const maxText = 500

// Write writes the trace of a value. It fails only if out does.
func Write(out io.Writer, run Run, spread explain.Spread) error {
	// The trace begins with the submission of the value. It ends with the last informative event, or later if a chosen
	// packet arrives or is lost after that event.
	last := lastInformative(spread, run)
	chosen, omitted := choosePackets(spread, last, maxPackets)
	for _, i := range chosen {
		last = max(last, spread.Packets[i].EndedAt)
	}

	spans := spansDuring(run, spread.At, last)
	events := slices.Concat(faultEvents(run, spans, spread.At, last), spreadEvents(spread, chosen))
	slices.SortStableFunc(events, func(a, b event) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.packet, b.packet))
	})

	judged := trace.Judged{
		Program: text.Excerpt(run.Program, maxText),
		Value:   spread.Value,
		Verdict: text.Excerpt(run.Verdict, maxText),
		End:     run.End,
		Faults:  describeSpans(spans, run.Names),
		Omitted: omitted,
		Names:   run.Names,
		Acks:    chooseAcks(spread, last),
	}
	for _, reason := range spread.Missing {
		judged.Missing = append(judged.Missing, trace.MissingValue{
			Node: reason.Node,
			Kind: string(reason.Kind),
			Text: text.Excerpt(reason.Text, maxText),
		})
	}

	header := trace.NewJudgedHeader(judged, run.Graph, run.Spec, run.Network)
	header.Faults = len(run.Faults)
	writer, err := trace.NewWriter(out, header)
	if err != nil {
		return err
	}

	writeEvents(writer, spread, events)
	if len(spread.Missing) > 0 {
		return writer.End(trace.Expired)
	}
	return writer.End(trace.Covered)
}

// event is a compact form of trace.ParsedRecord. Events with equal times are sorted by packet ID, so that a packet
// arrives before the packets that it causes are sent.
type event struct {
	at         time.Duration
	kind       trace.RecordKind
	node, peer int
	packet     int              // the ID of the packet in the trace, from 1; 0 if there is no packet
	cause      string           // the fault that dropped a lost packet
	bodyType   string           // the type of a sent packet
	oneWay     bool             // the change of a link applies only from node to peer
	arrival    *explain.Arrival // the arrival that a delivery represents; nil at the origin
}

// spreadEvents lists the deliveries, and what happened to the chosen packets. The argument chosen has ascending indexes
// in spread.Packets. The ID of a packet in the trace is its position in chosen plus 1.
func spreadEvents(spread explain.Spread, chosen []int) []event {
	events := []event{
		{at: spread.At, kind: trace.Published, node: spread.Origin},
		{at: spread.At, kind: trace.Delivered, node: spread.Origin},
	}

	for position, i := range chosen {
		p := spread.Packets[i]
		id := position + 1
		sent := event{at: p.SentAt, kind: trace.Sent, node: p.From, peer: p.To, packet: id, bodyType: p.Type}
		events = append(events, sent)

		// EndedAt is 0 while a packet is in flight, but also if it arrived at time 0, which only a delivery proves.
		arrivedAtZero := p.EndedAt == 0 && p.SentAt == 0 && hasDelivered(spread, i)
		switch {
		case p.DroppedBy != "":
			lost := event{at: p.EndedAt, kind: trace.Lost, node: p.From, peer: p.To, packet: id, cause: p.DroppedBy}
			events = append(events, lost)
		case p.EndedAt > 0 || arrivedAtZero:
			received := event{at: p.EndedAt, kind: trace.Received, node: p.To, peer: p.From, packet: id}
			events = append(events, received)
		}
	}

	for i, a := range spread.Arrivals {
		delivery := event{at: a.At, kind: trace.Delivered, node: a.Node, arrival: &spread.Arrivals[i]}
		if position, found := slices.BinarySearch(chosen, a.Packet); found && a.From != 0 {
			delivery.peer = a.From
			delivery.packet = position + 1
		}
		events = append(events, delivery)
	}
	return events
}

// hasDelivered reports whether the packet with the given index brought the value to its receiver.
func hasDelivered(spread explain.Spread, packet int) bool {
	return slices.ContainsFunc(spread.Arrivals, func(a explain.Arrival) bool { return a.Packet == packet })
}

// writeEvents writes a record for each event. It follows the packets to give each delivery its path from the origin.
func writeEvents(writer *trace.Hasher, spread explain.Spread, events []event) {
	pathTo := make(map[int][]gossip.NodeID) // by node: the path on which it last got the value; nil if unknown
	pathOf := make(map[int][]gossip.NodeID) // by packet: the path to its sender at the time of sending
	for _, e := range events {
		record := trace.ParsedRecord{
			At:       e.at,
			Kind:     e.kind,
			Node:     gossip.NodeID(e.node),
			Peer:     gossip.NodeID(e.peer),
			PacketID: e.packet,
			Cause:    e.cause,
			OneWay:   e.oneWay,
			Type:     e.bodyType,
		}

		switch e.kind {
		case trace.Sent:
			pathOf[e.packet] = pathTo[e.node]
		case trace.Delivered:
			describeDelivery(&record, e, spread.Value, pathOf[e.packet])
			pathTo[e.node] = record.Path
		}
		writer.WriteJudged(&record)
	}
}

// describeDelivery adds to the record of a delivery how the node got the value.
func describeDelivery(record *trace.ParsedRecord, e event, value int64, pathToSender []gossip.NodeID) {
	switch {
	case e.arrival == nil: // the node is the origin
		record.Text = strconv.FormatInt(value, 10)
		record.Path = []gossip.NodeID{record.Node}
	case e.peer == 0: // the event has no sender
		record.SenderUnknown = true
		record.After = e.arrival.After
		record.Service = e.arrival.Service
	default:
		record.Hop = e.arrival.Hop
		// The path to the sender is complete if it has one node for each hop.
		if record.Hop > 0 && len(pathToSender) == record.Hop {
			record.Path = append(slices.Clone(pathToSender), record.Node)
		}
	}
}
