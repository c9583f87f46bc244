package gossip

import (
	"encoding"
	"encoding/json"
)

// Packet is the unit that a node sends over a link. The Content of its kind says which fields it uses.
//
// Packets can be compared with ==, and the simulator copies each one in flight. So all content that is large
// or rare is behind the pointer Control.
type Packet struct {
	Kind            *PacketKind
	Message         *Message
	Path            *Path // the path from the origin to the sender; in a Deliver action, it ends at this node
	Control         *Control
	SumWeight       SumWeight
	Relays          uint8    // relay limit, 1 to MaxRelays
	ControlPriority Priority // the priority of a control packet, set by the node; drivers call Packet.Priority instead

	// Number matches a reply to its request in a packet with ValueContent. In a Poke, Number is Dropped or 0. With
	// PartContent it is a PartNumber, and in a whole copy it is 0.
	Number uint16
}

// Set copies q to p, field by field. That is faster than *p = *q if the fields of q were written only a moment ago:
// *p = *q reads q in wide loads, and a processor stalls if one load covers several recent, narrow stores.
func (p *Packet) Set(q *Packet) {
	p.Kind = q.Kind
	p.Relays = q.Relays
	p.ControlPriority = q.ControlPriority
	p.Number = q.Number
	p.Message = q.Message
	p.Path = q.Path
	p.Control = q.Control
	p.SumWeight.Sum = q.SumWeight.Sum
	p.SumWeight.Weight = q.SumWeight.Weight
}

// Dropped is a value for the Number of a Poke. It tells the receiver that the sender has dropped packets because the
// outbox was full.
const Dropped = 1

// SumWeight is an amount of mass in an aggregation, see MassHolder. It is stored in the Packet itself, so that an
// exchange allocates nothing.
type SumWeight struct {
	Sum    float64 // the sum of the values
	Weight float64 // how much the sum counts in the mean; 0 or more
}

// Control is the content of a control packet, which is any packet that carries no message. It never changes after it
// was sent.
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
	Session uint32 // the number of the session, chosen by the initiator
	Reply   bool   // the packet comes from the responder
	Push    bool   // the initiator sends messages that the responder lacks
	Pull    bool   // the initiator gets messages that it lacks
	Full    bool   // the sender's store is full, so the receiver must send only the messages in Want

	Ranges []Range
	Want   []Key // messages that the sender asks for

	Interest *Interest // the topics of the sender; nil if it has none
}

// Bound is a position in the order of keys: just before the key that it names. The zero Bound lies
// before all keys.
type Bound = Key

// LastBound returns the Bound that lies after all keys.
func LastBound() Bound { return Bound{Origin: MaxNodeID + 1, Time: (1 << 63) - 1} }

// Range describes the keys that the sender has between From (inclusive) and To (exclusive). If List is set, the range
// lists the Keys. Otherwise it gives only their Count and Fingerprint.
type Range struct {
	From, To    Bound
	List        bool
	Count       int
	Fingerprint Fingerprint
	Keys        []Key    // ascending
	TextHashes  []uint32 // either empty, or the hash of the text for each of the Keys
}

// EncodeBody appends the text of a body, see protocol.Kind.Body.
func EncodeBody(b []byte, body any) ([]byte, error) {
	if appender, hasText := body.(encoding.TextAppender); hasText {
		return appender.AppendText(b)
	}
	text, err := json.Marshal(body)
	return append(b, text...), err
}
