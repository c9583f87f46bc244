package trace

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"

	"gossip/internal/core/gossip"
	"gossip/internal/files/nodename"
	"gossip/internal/model/link"
	"gossip/topology"
)

// judgedProtocol is the protocol in the header of a judged run. The name of the program is not used, because
// it may be that of a protocol in the catalog.
const judgedProtocol = "external"

// Judged is the part of a header that describes a run of a user's program. Such a trace follows one value, as
// message 1. All texts are for display only, and may contain any character.
type Judged struct {
	Program string        `json:"program"` // its command line
	Value   int64         `json:"value"`
	Verdict string        `json:"verdict"`
	End     time.Duration `json:"end_ns"` // when the final reads were complete

	Names   nodename.InProgram `json:"names,omitempty"`
	Missing []MissingValue     `json:"missing,omitempty"` // ascending by node
	Faults  []FaultSpan        `json:"faults,omitempty"`  // those during the trace, except crashes
	Omitted OmittedPackets     `json:"omitted,omitzero"`
	Acks    []Ack              `json:"acks,omitempty"` // ascending by Sent
}

// Ack is an acknowledgement that does not name the value. It is no record, because each packet there counts as a copy.
type Ack struct {
	From  int           `json:"from"`
	To    int           `json:"to"`
	Sent  time.Duration `json:"sent_ns"`
	Ended time.Duration `json:"ended_ns"` // when it arrived or was dropped
	Type  string        `json:"type"`
	Body  string        `json:"body"`            // its beginning
	Cause string        `json:"cause,omitempty"` // the fault that dropped it
}

// MissingValue says why the final read of a node lacks the value.
type MissingValue struct {
	Node int    `json:"node"`
	Kind string `json:"kind"`
	Text string `json:"text"`
}

// FaultSpan is a fault with the time during which it was in force.
type FaultSpan struct {
	Text   string        `json:"text"` // with the nodes that were drawn, and without times
	From   time.Duration `json:"from_ns"`
	Until  time.Duration `json:"until_ns"`
	Paused []int         `json:"paused,omitempty"` // the nodes of a pause
}

// OmittedPackets counts the packets that named the value and are not in the trace.
type OmittedPackets struct {
	Later      int `json:"later,omitempty"`      // sent after the last event that explains the outcome
	Duplicates int `json:"duplicates,omitempty"` // over the limit of packets
	Others     int `json:"others,omitempty"`     // over that limit even without any duplicate
}

// Describe says which packets are left out, or returns "". It writes the counts with format.
func (o OmittedPackets) Describe(format func(int) string) string {
	var parts []string
	add := func(count int, one, several, why string) {
		if count == 1 {
			parts = append(parts, "1 "+one+" "+why)
		} else if count > 1 {
			parts = append(parts, format(count)+" "+several+" "+why)
		}
	}
	add(o.Later, "later packet", "later packets", "that changed nothing")
	add(o.Duplicates, "duplicate", "duplicates", "over the limit of packets")
	add(o.Others, "lost or ineffective packet", "lost or ineffective packets", "over the limit")
	return strings.Join(parts, "; ")
}

// NewJudgedHeader describes a run of a user's program. The spec is that of the graph, with the seed of the run.
func NewJudgedHeader(judged Judged, graph *topology.Graph, spec topology.Spec, network link.Settings) Header {
	h := NewHeader(graph, spec, network)
	h.Seed, h.Protocol, h.Latency = spec.Seed, judgedProtocol, network.Latency.String()
	h.Messages, h.Judged = 1, &judged
	return h
}

func (h Header) checkJudged() error {
	if h.Synchronous || h.Membership != "" || h.Messages != 1 {
		return errors.New("a judged run must have one message, no rounds and no membership")
	}
	if names := len(h.Judged.Names); names > 0 && names != h.NumNodes {
		return fmt.Errorf("the program has %d names for %d nodes", names, h.NumNodes)
	}
	var nodes []int
	for i, missing := range h.Judged.Missing {
		if i > 0 && missing.Node <= nodes[i-1] {
			return errors.New("the nodes that lack the value must be in ascending order")
		}
		nodes = append(nodes, missing.Node)
	}
	for _, span := range h.Judged.Faults {
		nodes = append(nodes, span.Paused...)
	}
	for _, ack := range h.Judged.Acks {
		nodes = append(nodes, ack.From, ack.To)
	}
	if i := slices.IndexFunc(nodes, func(id int) bool { return id < 1 || id > h.NumNodes }); i >= 0 {
		return fmt.Errorf("unknown node %d: node IDs range from 1 to %d", nodes[i], h.NumNodes)
	}
	return nil
}

func (r *ParsedRecord) checkJudged() error {
	switch {
	case r.Kind.hasPeer() && r.Peer == 0:
		return errors.New("the peer is missing or 0")
	case r.SenderUnknown && r.Peer != 0:
		return errors.New("a delivery with an unknown sender cannot have a peer")
	case (r.Kind.hasPacket() || r.Kind == Delivered && r.Peer != 0) && r.PacketID < 1:
		return errors.New("packet_id is missing or not positive")
	}
	return nil
}

// maxCause limits the characters of the type of a packet, and of the cause of its loss.
const maxCause = 250

// WriteJudged writes a record of a judged run. Fields that are zero are left out.
func (h *Hasher) WriteJudged(r *ParsedRecord) {
	b := strconv.AppendInt(append(h.pending, `{"t":`...), int64(r.At), 10)
	b = append(append(append(b, `,"event":"`...), r.Kind.String()...), '"')
	b = appendField(b, "node", int64(r.Node))
	if r.Peer != 0 {
		b = appendField(b, "peer", int64(r.Peer))
	}
	switch {
	case r.Kind.hasPacket():
		b = append(append(append(b, `,"packet":"`...), gossip.Relay.String()...), `","message":1`...)
	case r.Kind == Delivered:
		b = appendJudgedDelivery(b, r)
	case r.OneWay:
		b = append(b, `,"one_way":true`...)
	}
	if r.PacketID != 0 {
		b = appendField(b, "packet_id", int64(r.PacketID))
	}
	if r.Type != "" {
		b = appendASCII(append(b, `,"type":`...), r.Type, maxCause)
	}
	if r.Cause != "" {
		b = appendASCII(append(b, `,"cause":`...), r.Cause, maxCause)
	}
	h.pending = append(b, "}\n"...)
	h.count(r.At)
}

func appendJudgedDelivery(b []byte, r *ParsedRecord) []byte {
	b = append(b, `,"message":1`...)
	if r.Text != "" {
		b = appendExcerpt(append(b, `,"text":`...), r.Text)
	}
	if r.Hop > 0 || r.Peer == 0 && !r.SenderUnknown {
		b = appendField(b, "hop", int64(r.Hop))
	}
	if len(r.Path) > 0 {
		b = appendIDs(b, "path", r.Path)
	}
	if r.SenderUnknown {
		b = appendField(append(b, `,"sender_unknown":true`...), "after", int64(r.After))
	}
	if r.Service != "" {
		b = appendExcerpt(append(b, `,"service":`...), r.Service)
	}
	return b
}

// escapeNonASCII returns the same JSON in ASCII, which is safe to print on a terminal.
func escapeNonASCII(line []byte) (escaped []byte) {
	for _, r := range string(line) {
		if r <= '~' {
			escaped = append(escaped, byte(r))
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			escaped = fmt.Appendf(escaped, `\u%04x`, unit)
		}
	}
	return escaped
}
