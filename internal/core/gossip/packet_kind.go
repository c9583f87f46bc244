package gossip

import (
	"cmp"
	"strings"

	"gossip/protocol"
)

// PacketKind describes one kind of packet to the core and the drivers. Package declare creates a PacketKind for each
// protocol.Kind. Kinds are compared by address, and never change.
type PacketKind struct {
	Name    string  // the name in traces, such as "announce"
	Verb    string  // the name on the wire, such as "/IHAVE"
	Content Content // what the packet carries
	Role    protocol.Role
	Term    string // the name for users, see Label; "" means the verb

	// Declared is the declaration that this kind was made from. It is nil for the kinds of the core and of built-in
	// memberships, and for Extension.InnerKinds.
	Declared *protocol.Kind

	// Parse decodes a body from the network, and does not keep the slice. It is required with BodyContent. It is
	// optional with MembersContent, where the body follows the list of members, and with PartContent.
	Parse func(text []byte) (body any, err error)

	// Encode replaces EncodeBody for the kinds of users' memberships, and is nil for all others. It panics if it fails.
	Encode func(b []byte, body any) []byte

	// IsBody reports whether a value has the type of Declared.Body.
	IsBody func(any) bool

	// AppendIDs appends the nodes that a body names to ids, in no fixed order and with repetitions. A real node sends
	// their addresses with the packet. It is set only for the kinds of users' memberships whose body can have a NodeID.
	AppendIDs func(ids []NodeID, body any) []NodeID

	// Code computes the pieces of a kind with PartContent. Only the wire needs it.
	Code Code

	// Phase says when the packet arrives in a synchronous round. Most kinds leave it at zero.
	Phase RoundPhase
	// CarriesMass says that Packet.SumWeight has left the sender, and is part of the total of an aggregation.
	CarriesMass bool
	// CarriesModel says that the body is a ModelBody. Byzantine nodes withhold or corrupt it.
	CarriesModel bool
	// Urgent gives the packet the priority Immediate. Such a packet does not wait for a batch (see lingering), and
	// overtakes all packets in the upload queue of its sender. The priority named Urgent is a different, lower one,
	// which urgent messages have.
	Urgent bool
}

// Content says which fields of a Packet a kind uses. Package wire has an encoding for each.
type Content uint8

// The contents. The first five and PartContent are for protocols.
const (
	SignalContent    Content = iota // no field, except that a Poke uses Number
	NoticesContent                  // Control.Notices: message keys, each with a number
	BodyContent                     // Control.Body: a type of the protocol
	SumWeightContent                // SumWeight, for aggregation
	ValueContent                    // SumWeight.Sum and Number, for aggregation
	MembersContent                  // Control.Members; the content of all packets of memberships, and of no others
	MessageContent                  // Message, Path and Relays
	PartContent                     // like MessageContent, with Number; Control.Body if the kind has a body
	SyncContent                     // Control.Sync
	StateContent                    // Control.State
)

// SizedBody is a body that can tell the length of its text faster than AppendText writes it. The simulator needs
// the length of every packet.
type SizedBody interface {
	WireSize() int
}

// RoundPhase is the step of a synchronous round in which a packet arrives. See settings.Rounds.
type RoundPhase uint8

// The phases.
const (
	ControlPhase  RoundPhase = iota // after all timers, before any message
	ExchangePhase                   // at once, before the timer of the next node fires
	MessagePhase                    // together with the messages
	FeedbackPhase                   // after the messages, if the packet answers a message
)

// The kinds that every node has, whatever its protocol is. Protocols send a Relay with Env.Relay. The other kinds are
// for reconciliation and for the shared state, and the node handles them itself.
var (
	// Relay carries a message that spreads.
	Relay = &PacketKind{Name: "relay", Verb: "/RELAY", Content: MessageContent, Phase: MessagePhase}
	// Repair carries a message that a reconciliation found missing at the receiver.
	Repair = &PacketKind{Name: "repair", Verb: "/REPAIR", Content: MessageContent, Phase: MessagePhase}
	// Sync is one step of a reconciliation.
	Sync = &PacketKind{Name: "sync", Verb: "/SYNC", Content: SyncContent, Role: protocol.Digest}
	// Poke asks the receiver to reconcile with the sender, which may have new messages.
	Poke = &PacketKind{Name: "poke", Verb: "/POKE", Term: "request to sync", Content: SignalContent}
	// Offer carries the hash of the sender's shared state.
	Offer = &PacketKind{Name: "offer", Verb: "/OFFER", Content: StateContent, Role: protocol.Digest}
	// Pull carries the digest of the sender's shared state. The reply is a Delta.
	Pull = &PacketKind{Name: "pull", Verb: "/PULL", Content: StateContent, Role: protocol.Digest}
	// Delta carries entries of the shared state that the receiver lacks.
	Delta = &PacketKind{Name: "delta", Verb: "/DELTA", Content: StateContent, Phase: MessagePhase}
)

// CoreKinds returns the kinds that every node has.
func CoreKinds() []*PacketKind { return []*PacketKind{Relay, Repair, Sync, Poke, Offer, Pull, Delta} }

// String returns the name of the kind.
func (k *PacketKind) String() string { return k.Name }

// AppendBody appends the text of a body of this kind.
func (k *PacketKind) AppendBody(b []byte, body any) ([]byte, error) {
	if k.Encode != nil {
		return k.Encode(b, body), nil
	}
	return EncodeBody(b, body)
}

// Label returns the name by which users know the kind, such as "IHAVE".
func (k *PacketKind) Label() string { return cmp.Or(k.Term, strings.TrimPrefix(k.Verb, "/")) }

// Payload reports whether packets of this kind carry a message or a part of one. All others are control packets.
func (k *PacketKind) Payload() bool { return k.Content == MessageContent || k.Content == PartContent }

// CarriesPart reports whether packets of this kind carry a part of a message.
func (k *PacketKind) CarriesPart() bool { return k.Content == PartContent }

// Announces reports whether packets of this kind offer messages that their receiver can request.
func (k *PacketKind) Announces() bool { return k.Role == protocol.Announcement }

// OfMembership reports whether packets of this kind belong to a membership.
func (k *PacketKind) OfMembership() bool { return k.Content == MembersContent }

// Aggregates reports whether packets of this kind belong to an aggregation.
func (k *PacketKind) Aggregates() bool {
	return k.Content == SumWeightContent || k.Content == ValueContent
}
