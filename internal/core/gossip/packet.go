package gossip

import (
	"encoding"
	"encoding/json"
)

// Packet is what a node sends over a link at once. The Content of its kind says which fields it uses.
//
// Packets can be compared with ==, and the simulator copies each one in flight. So all content that is large
// or rare is behind the pointer Control.
type Packet struct {
	Kind            *PacketKind
	Message         *Message
	Path            *Path // from the origin to the sender; in a Deliver action to this node
	Control         *Control
	SumWeight       SumWeight
	Relays          uint8    // relay limit, 1 to MaxRelays
	ControlPriority Priority // of a control packet; the node sets it, and drivers call Priority
	Number          uint16   // with ValueContent it matches a reply to its request; in a Poke it is Dropped or 0
}

// Set copies a packet that was written only a moment ago. It copies each field by itself: a processor
// has to wait if it reads in one piece what it has just written in smaller ones.
func (p *Packet) Set(q *Packet) {
	p.Kind, p.Relays, p.ControlPriority, p.Number = q.Kind, q.Relays, q.ControlPriority, q.Number
	p.Message, p.Path, p.Control = q.Message, q.Path, q.Control
	p.SumWeight.Sum, p.SumWeight.Weight = q.SumWeight.Sum, q.SumWeight.Weight
}

// Dropped is the Number of a Poke that follows dropped packets: the outbox of their link was full.
const Dropped = 1

// SumWeight is mass of an aggregation. It is a part of the packet itself, so that an exchange allocates
// nothing.
type SumWeight struct {
	Sum    float64 // of values
	Weight float64 // how much the sum counts in the mean; 0 or more
}

// Control is the content of a control packet. It never changes after it was sent.
type Control struct {
	Notices []Notice
	Body    any // see protocol.Kind.Body
	Sync    *SyncPacket
	Members *MemberPacket
	State   *StatePacket
}

// SyncPacket is one step of a reconciliation; see reconcile.go. The responder sends exactly one reply
// to each packet of the initiator.
type SyncPacket struct {
	Session uint32 // chosen by the initiator
	Reply   bool   // from the responder
	Push    bool   // the initiator sends messages that the responder lacks
	Pull    bool   // the initiator gets messages that it lacks
	Full    bool   // the sender has no room: it gets only the messages that it asks for
	Ranges  []Range
	Want    []Key // messages that the sender asks for

	Interest *Interest // of the sender; nil if it has no topics
}

// Bound is a position in the order of keys: just before the key that it names. The zero Bound lies
// before all keys.
type Bound = Key

// LastBound lies after all keys.
func LastBound() Bound { return Bound{Origin: MaxNodeID + 1, Time: 1<<63 - 1} }

// Range says which keys the sender has from one bound (inclusive) to another (exclusive): their number
// and fingerprint or, if List is set, the keys themselves.
type Range struct {
	From, To    Bound
	List        bool
	Count       int
	Fingerprint Fingerprint
	Keys        []Key    // ascending
	TextHashes  []uint32 // one for each key, or none
}

// EncodeBody appends the text of a body, see protocol.Kind.Body.
func EncodeBody(b []byte, body any) ([]byte, error) {
	if appender, hasText := body.(encoding.TextAppender); hasText {
		return appender.AppendText(b)
	}
	text, err := json.Marshal(body)
	return append(b, text...), err
}
