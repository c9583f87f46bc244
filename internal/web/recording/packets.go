package recording

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// PacketKind says what a packet meant to its receiver.
type PacketKind int

const (
	FirstCopy PacketKind = iota
	Duplicate            // also a copy that is still in flight at the end
	Lost
	Control  // it carried no message
	Rejected // its signature was invalid
	Ignored  // the receiver lacked the message and did not take it, as from a former peer
)

// Packets are what nodes sent to each other.
type Packets struct {
	From    []int        `json:"from"`
	To      []int        `json:"to"`
	Start   []int64      `json:"start"`
	End     []int64      `json:"end"`
	Kind    []PacketKind `json:"kind"`
	Message []int        `json:"message"` // -1: none

	// Only the recording of a simulation has the following lists. Type is an index in Types, or -1 for a copy of a
	// message; it ends with the last control packet. The last three lists hold indexes.
	Type           []int        `json:"type,omitempty"`
	Types          []packetType `json:"types,omitempty"`
	News           []int        `json:"news,omitempty"`      // announcements of a message that the receiver lacked
	Requested      []int        `json:"requested,omitempty"` // copies that a request had named
	UrgentMessages []int        `json:"urgent_messages,omitempty"`
}

// packetType describes control packets.
type packetType struct {
	Verb string `json:"verb"`
	Role string `json:"role"` // announcement, digest, request, feedback or other
}

// Add returns the index of the new packet.
func (p *Packets) Add(from, to int, start, end int64, kind PacketKind, message int) int {
	p.From, p.To = append(p.From, from), append(p.To, to)
	p.Start, p.End = append(p.Start, start), append(p.End, end)
	p.Kind, p.Message = append(p.Kind, kind), append(p.Message, message)
	return len(p.Kind) - 1
}

// setType sets the type of control packet i, which is the last packet.
func (p *Packets) setType(i int, kind *gossip.PacketKind) {
	described := packetType{kind.Label(), roleOf(kind)}
	if !slices.Contains(p.Types, described) {
		p.Types = append(p.Types, described)
	}
	for len(p.Type) < i {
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
	}
	return "other"
}
