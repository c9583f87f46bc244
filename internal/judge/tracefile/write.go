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
	Spec    topology.Spec // resolved; Spec.Seed is the seed of the run
	Graph   *topology.Graph
	Names   nodename.InProgram
	Network link.Settings
	Faults  fault.Timeline // all changes as they were applied, with the ends that healed the network
	End     time.Duration  // when the final reads were complete
	Verdict string         // one line, such as "invalid: 41 of 48 values are lost"
}

// maxText is how many characters of a command line, a verdict, a reason or a fault the header has.
const maxText = 500

// Write writes the trace of a value. It fails only if out does.
func Write(out io.Writer, run Run, spread explain.Spread) error {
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
		Program: text.Excerpt(run.Program, maxText), Value: spread.Value,
		Verdict: text.Excerpt(run.Verdict, maxText), End: run.End,
		Faults: describeSpans(spans, run.Names), Omitted: omitted, Names: run.Names,
		Acks: chooseAcks(spread, last),
	}
	for _, reason := range spread.Missing {
		judged.Missing = append(judged.Missing, trace.MissingValue{
			Node: reason.Node, Kind: string(reason.Kind), Text: text.Excerpt(reason.Text, maxText)})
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

// event is a compact form of trace.ParsedRecord. At equal times, events are in the order of their packets, so that
// a packet arrives before those that it causes are sent.
type event struct {
	at         time.Duration
	kind       trace.RecordKind
	node, peer int
	packet     int              // the ID in the trace, from 1; 0 if there is none
	cause      string           // of a lost packet
	bodyType   string           // of a packet that is sent
	oneWay     bool             // of a link
	arrival    *explain.Arrival // of a delivery; nil at the origin
}

// spreadEvents lists the deliveries, and what happened to the chosen packets.
func spreadEvents(spread explain.Spread, chosen []int) []event {
	events := []event{
		{at: spread.At, kind: trace.Published, node: spread.Origin},
		{at: spread.At, kind: trace.Delivered, node: spread.Origin},
	}
	for position, i := range chosen {
		p, id := spread.Packets[i], position+1
		events = append(events, event{at: p.SentAt, kind: trace.Sent, node: p.From, peer: p.To, packet: id,
			bodyType: p.Type})
		end := event{at: p.EndedAt, kind: trace.Received, node: p.To, peer: p.From, packet: id}
		if p.DroppedBy != "" {
			end.kind, end.node, end.peer, end.cause = trace.Lost, p.From, p.To, p.DroppedBy
		}
		if p.EndedAt > 0 || p.DroppedBy != "" || p.SentAt == 0 && isFirstCopy(spread, i) {
			events = append(events, end)
		}
	}
	for i, a := range spread.Arrivals {
		delivery := event{at: a.At, kind: trace.Delivered, node: a.Node, arrival: &spread.Arrivals[i]}
		if position, found := slices.BinarySearch(chosen, a.Packet); found && a.From != 0 {
			delivery.peer, delivery.packet = a.From, position+1
		}
		events = append(events, delivery)
	}
	return events
}

func isFirstCopy(spread explain.Spread, packet int) bool {
	return slices.ContainsFunc(spread.Arrivals, func(a explain.Arrival) bool { return a.Packet == packet })
}

func writeEvents(writer *trace.Hasher, spread explain.Spread, events []event) {
	pathTo := make(map[int][]gossip.NodeID) // by node: how it last got the value; nil if that is unknown
	pathOf := make(map[int][]gossip.NodeID) // by packet: the path to its sender when it was sent
	for _, e := range events {
		record := trace.ParsedRecord{At: e.at, Kind: e.kind, Node: gossip.NodeID(e.node),
			Peer: gossip.NodeID(e.peer), PacketID: e.packet, Cause: e.cause, OneWay: e.oneWay, Type: e.bodyType}
		switch {
		case e.kind == trace.Sent:
			pathOf[e.packet] = pathTo[e.node]
		case e.kind != trace.Delivered:
		case e.arrival == nil:
			record.Text, record.Path = strconv.FormatInt(spread.Value, 10), []gossip.NodeID{record.Node}
		case e.peer == 0:
			record.SenderUnknown, record.After, record.Service = true, e.arrival.After, e.arrival.Service
		default:
			record.Hop = e.arrival.Hop
			if before := pathOf[e.packet]; record.Hop > 0 && len(before) == record.Hop {
				record.Path = append(slices.Clone(before), record.Node)
			}
		}
		if e.kind == trace.Delivered {
			pathTo[e.node] = record.Path
		}
		writer.WriteJudged(&record)
	}
}
