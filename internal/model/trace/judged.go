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
// a protocol in the catalog may have the same name.
const judgedProtocol = "external"

// Judged is the part of a header that describes a run of a user's program. The trace of such a run follows a single
// value through the network, and treats this value as message 1. All texts are for display only, and may contain any
// character.
type Judged struct {
	Program string        `json:"program"` // the command line of the program
	Value   int64         `json:"value"`
	Verdict string        `json:"verdict"`
	End     time.Duration `json:"end_ns"` // when the final reads were complete

	Names   nodename.InProgram `json:"names,omitempty"`
	Missing []MissingValue     `json:"missing,omitempty"` // the nodes that lack the value, ascending by node
	Faults  []FaultSpan        `json:"faults,omitempty"`  // the faults during the trace, except crashes
	Omitted OmittedPackets     `json:"omitted,omitzero"`
	Acks    []Ack              `json:"acks,omitempty"` // ascending by Sent
}

// Ack is a packet that acknowledges the value without containing it. Acks are in the header, because a packet in the
// records would count as a copy of the value.
type Ack struct {
	From  int           `json:"from"`
	To    int           `json:"to"`
	Sent  time.Duration `json:"sent_ns"`
	Ended time.Duration `json:"ended_ns"` // when the packet arrived or was dropped
	Type  string        `json:"type"`
	Body  string        `json:"body"`            // the beginning of the body
	Cause string        `json:"cause,omitempty"` // the fault that dropped the packet
}

// MissingValue says why the final read of a node lacks the value.
type MissingValue struct {
	Node int    `json:"node"`
	Kind string `json:"kind"`
	Text string `json:"text"`
}

// FaultSpan is a fault with the time during which it was in force.
type FaultSpan struct {
	Text   string        `json:"text"` // the fault, with the nodes that were drawn for it, and without times
	From   time.Duration `json:"from_ns"`
	Until  time.Duration `json:"until_ns"`
	Paused []int         `json:"paused,omitempty"` // the paused nodes, if the fault is a pause
}

// OmittedPackets counts the packets that named the value and are not in the trace.
type OmittedPackets struct {
	// Later counts the packets that were sent after the last event that explains the outcome.
	Later int `json:"later,omitempty"`
	// Duplicates counts the duplicates that were left out to keep the trace within its limit of packets.
	Duplicates int `json:"duplicates,omitempty"`
	// Others counts the packets that were left out because the trace exceeded its limit even without duplicates.
	Others int `json:"others,omitempty"`
}

// Describe says which packets are left out, or returns "" if none are. It formats the counts with format.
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

// NewJudgedHeader returns the header for a run of a user's program. spec describes the graph, and has the seed of the
// run.
func NewJudgedHeader(judged Judged, graph *topology.Graph, spec topology.Spec, network link.Settings) Header {
	h := NewHeader(graph, spec, network)
	h.Seed = spec.Seed
	h.Protocol = judgedProtocol
	h.Latency = network.Latency.String()
	h.Messages = 1
	h.Judged = &judged
	return h
}

func (h Header) checkJudged() error {
	if h.Synchronous || h.Membership != "" || h.Messages != 1 {
		return errors.New("a judged run must have one message, no rounds and no membership")
	}
	if names := len(h.Judged.Names); names > 0 && names != h.NumNodes {
		return fmt.Errorf("the program has %d names for %d nodes", names, h.NumNodes)
	}

	var nodes []int // all node IDs that the header mentions
	for i, missing := range h.Judged.Missing {
		if i > 0 && missing.Node <= h.Judged.Missing[i-1].Node {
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
	isDeliveryFromPeer := r.Kind == Delivered && r.Peer != 0
	needsPacketID := r.Kind.hasPacket() || isDeliveryFromPeer

	switch {
	case r.Kind.hasPeer() && r.Peer == 0:
		return errors.New("the peer is missing or 0")
	case r.SenderUnknown && r.Peer != 0:
		return errors.New("a delivery with an unknown sender cannot have a peer")
	case needsPacketID && r.PacketID < 1:
		return errors.New("packet_id is missing or not positive")
	}
	return nil
}

// maxTypeOrCause is the most characters that a record shows of the type of a packet, and of the cause of its loss.
const maxTypeOrCause = 250

// WriteJudged writes a record of a judged run. Fields that are zero are left out.
func (h *Hasher) WriteJudged(r *ParsedRecord) {
	b := append(h.pending, `{"t":`...)
	b = strconv.AppendInt(b, int64(r.At), 10)
	b = appendWord(b, "event", r.Kind.String())
	b = appendField(b, "node", int64(r.Node))
	if r.Peer != 0 {
		b = appendField(b, "peer", int64(r.Peer))
	}

	switch {
	case r.Kind.hasPacket():
		b = appendWord(b, "packet", gossip.Relay.String())
		b = append(b, `,"message":1`...)
	case r.Kind == Delivered:
		b = appendJudgedDelivery(b, r)
	case r.OneWay:
		b = append(b, `,"one_way":true`...)
	}

	if r.PacketID != 0 {
		b = appendField(b, "packet_id", int64(r.PacketID))
	}
	if r.Type != "" {
		b = append(b, `,"type":`...)
		b = appendASCII(b, r.Type, maxTypeOrCause)
	}
	if r.Cause != "" {
		b = append(b, `,"cause":`...)
		b = appendASCII(b, r.Cause, maxTypeOrCause)
	}

	h.pending = append(b, "}\n"...)
	h.finishRecord(r.At)
}

func appendJudgedDelivery(b []byte, r *ParsedRecord) []byte {
	b = append(b, `,"message":1`...)
	if r.Text != "" {
		b = append(b, `,"text":`...)
		b = appendExcerpt(b, r.Text)
	}

	// Hop 0 is written only for the origin. For any other node, 0 means that the hop is not known.
	isAtOrigin := r.Peer == 0 && !r.SenderUnknown
	if r.Hop > 0 || isAtOrigin {
		b = appendField(b, "hop", int64(r.Hop))
	}
	if len(r.Path) > 0 {
		b = appendIDs(b, "path", r.Path)
	}

	if r.SenderUnknown {
		b = append(b, `,"sender_unknown":true`...)
		b = appendField(b, "after", int64(r.After))
	}
	if r.Service != "" {
		b = append(b, `,"service":`...)
		b = appendExcerpt(b, r.Service)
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
