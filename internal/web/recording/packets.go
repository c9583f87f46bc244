package recording

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// PacketKind says what a packet meant to its receiver. A part is a FirstCopy if it is among those that rebuilt its
// message, and Ignored if it is another one that arrived while the receiver lacked the message.
type PacketKind int

const (
	FirstCopy PacketKind = iota // the packet delivered a message
	Duplicate                   // the receiver already had the message, or the copy is still in flight at the end
	Lost                        // the packet never arrived
	Control                     // the packet carried no message
	Rejected                    // the signature of the message was invalid
	Ignored                     // the receiver lacked the message but did not accept it, for example from a former peer
)

// Packets are what nodes sent to each other. Each of the first six lists has one element for each packet.
type Packets struct {
	From    []int        `json:"from"`
	To      []int        `json:"to"`
	Start   []int64      `json:"start"`
	End     []int64      `json:"end"`
	Kind    []PacketKind `json:"kind"`
	Message []int        `json:"message"` // -1 if the packet has no message

	// The following lists are set only in the recording of a simulation.

	// Type has, for each packet, an index in Types, or -1 if the packet is a copy of a message. The list ends at the
	// last packet that has a type, so it can be shorter than the lists above.
	Type  []int        `json:"type,omitempty"`
	Types []packetType `json:"types,omitempty"`

	// Part has, for each packet, the index of its part, or -1. The list ends at the last part.
	Part []int `json:"part,omitempty"`

	// News has the indexes of the packets that announced a message that their receiver lacked.
	News []int `json:"news,omitempty"`
	// Requested has the indexes of the packets that carried a message that their receiver had requested.
	Requested []int `json:"requested,omitempty"`
	// UrgentMessages has the indexes of the urgent messages in Recording.Messages.
	UrgentMessages []int `json:"urgent_messages,omitempty"`
}

// packetType describes control packets or parts.
type packetType struct {
	Verb string `json:"verb"`
	Role string `json:"role"` // announcement, digest, request, feedback, value, other or part

	Needed int `json:"needed,omitempty"` // how many such parts rebuild a message
}

// Add appends a packet, and returns its index.
func (p *Packets) Add(from, to int, start, end int64, kind PacketKind, message int) int {
	p.From = append(p.From, from)
	p.To = append(p.To, to)
	p.Start = append(p.Start, start)
	p.End = append(p.End, end)
	p.Kind = append(p.Kind, kind)
	p.Message = append(p.Message, message)
	return len(p.Kind) - 1
}

// setType sets the type of control packet i, which is the last packet.
func (p *Packets) setType(i int, kind *gossip.PacketKind) {
	p.addType(i, packetType{Verb: kind.Label(), Role: roleOf(kind)})
}

func (p *Packets) addType(i int, described packetType) {
	if !slices.Contains(p.Types, described) {
		p.Types = append(p.Types, described)
	}

	for len(p.Type) < i { // fill in the copies of messages since the previous packet with a type
		p.Type = append(p.Type, -1)
	}
	p.Type = append(p.Type, slices.Index(p.Types, described))
}

func roleOf(kind *gossip.PacketKind) string {
	switch {
	case kind.Announces():
		return "announcement"
	case kind.Role == protocol.Digest:
		return "digest"
	case kind.Role == protocol.Request:
		return "request"
	case kind.Role == protocol.Feedback:
		return "feedback"
	case kind.Content == gossip.ValueContent || kind.Content == gossip.SumWeightContent:
		return "value"
	}
	return "other"
}
