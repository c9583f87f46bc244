package gossip

// PacketKind says what a packet is.
type PacketKind uint8

// The kinds of packets. Repair, Sync and Poke are for reconciliation, which all protocols share.
const (
	Relay    PacketKind = iota + 1 // a message that spreads
	Repair                         // a message that a reconciliation found missing at the receiver
	Sync                           // one step of a reconciliation
	Poke                           // the receiver should reconcile with the sender, which may have news
	Request                        // rumor mongering: the receiver should send its hot rumors
	Feedback                       // rumor mongering: whether the relays of these messages were needed
	IHave                          // Plumtree: the sender has these messages
	Graft                          // Plumtree: send these messages now, and later ones as they come
	Prune                          // Plumtree: announce instead of sending from now on
	Push                           // push-sum: half of the sender's sum and weight
	Exchange                       // averaging: the sender's value; a Correct with the same Number replies
	Correct                        // averaging: what the receiver has to add to its value
	Offer                          // shared state: the sender's hash
	Pull                           // shared state: the sender's digest; a Delta replies
	Delta                          // shared state: entries that the receiver lacks

	// Of memberships; List and Number are those of the MemberPacket.
	Shuffle     // some members, the first of which wants others back; Number: hops still to walk
	Shuffled    // the answer; HyParView: Number is the quick cycles that the sender has left
	Neighbor    // the sender wants to be a peer; Number: the priority
	Accept      // the receiver is a peer of the sender; HyParView: List may have the sender's root
	Disconnect  // it is not
	ForwardJoin // HyParView: the first of List has joined; Number: hops still to walk
	Goodbye     // the sender leaves the network
	Ping        // an Ack with the same Number replies; with SWIM all from here on have news in List
	Ack         // the member lives
	PingFor     // SWIM: probe the first of List, and pass the Ack on; others: keep List in reserve
	Nack        // SWIM: it got no Ack so far
	News        // SWIM: nothing else; others: the one in List has left, and Number is the hops still to go
	Digest      // SWIM: Number is a hash of the sender's list; a MemberList replies
	MemberList  // SWIM: all members if the lists differ; Number: 1 if the receiver should send its own
)

// packetKinds is the table of everything that nodes send each other.
var packetKinds = [...]struct {
	name    string // in traces
	verb    string // on the wire
	carries Content
}{
	Relay:    {"relay", "/RELAY", MessageContent},
	Repair:   {"repair", "/REPAIR", MessageContent},
	Sync:     {"sync", "/SYNC", SyncContent},
	Poke:     {"poke", "/POKE", SignalContent},
	Request:  {"request", "/REQUEST", SignalContent},
	Feedback: {"feedback", "/FEEDBACK", NoticesContent},
	IHave:    {"announce", "/IHAVE", NoticesContent},
	Graft:    {"graft", "/GRAFT", NoticesContent},
	Prune:    {"prune", "/PRUNE", SignalContent},
	Push:     {"push", "/PUSH", SumWeightContent},
	Exchange: {"exchange", "/EXCHANGE", ValueContent},
	Correct:  {"correction", "/CORRECT", ValueContent},
	Offer:    {"offer", "/OFFER", StateContent},
	Pull:     {"pull", "/PULL", StateContent},
	Delta:    {"delta", "/DELTA", StateContent},

	Shuffle:     {"shuffle", "/SHUFFLE", MembersContent},
	Shuffled:    {"shuffled", "/SHUFFLED", MembersContent},
	Neighbor:    {"neighbor", "/NEIGHBOR", MembersContent},
	Accept:      {"accept", "/ACCEPT", MembersContent},
	Disconnect:  {"disconnect", "/DISCONNECT", MembersContent},
	ForwardJoin: {"forward-join", "/FORWARDJOIN", MembersContent},
	Goodbye:     {"goodbye", "/GOODBYE", MembersContent},
	Ping:        {"ping", "/PING", MembersContent},
	Ack:         {"ack", "/ACK", MembersContent},
	PingFor:     {"ping-for", "/PINGFOR", MembersContent},
	Nack:        {"nack", "/NACK", MembersContent},
	News:        {"news", "/NEWS", MembersContent},
	Digest:      {"digest", "/DIGEST", MembersContent},
	MemberList:  {"list", "/LIST", MembersContent},
}

// Content says which fields of a packet its kind uses.
type Content uint8

// What packets carry.
const (
	SignalContent    Content = iota // Number, which is Dropped or 0
	MessageContent                  // Message, Path, Relays
	SyncContent                     // Control.Sync
	NoticesContent                  // Control.Notices
	SumWeightContent                // SumWeight
	ValueContent                    // SumWeight.Sum, Number
	MembersContent                  // Control.Members
	StateContent                    // Control.State
)

// PacketKinds returns all kinds.
func PacketKinds() []PacketKind {
	all := make([]PacketKind, len(packetKinds)-1)
	for i := range all {
		all[i] = PacketKind(i + 1)
	}
	return all
}

// PacketKindOf returns the kind with the given verb, 0 if there is none.
func PacketKindOf(verb []byte) PacketKind {
	for kind := Relay; int(kind) < len(packetKinds); kind++ {
		if packetKinds[kind].verb == string(verb) {
			return kind
		}
	}
	return 0
}

// String returns what the kind is called in traces.
func (k PacketKind) String() string { return packetKinds[k].name }

// Verb returns what the kind is called on the wire.
func (k PacketKind) Verb() string { return packetKinds[k].verb }

// Carries returns what packets of this kind carry.
func (k PacketKind) Carries() Content { return packetKinds[k].carries }

// Payload reports whether packets of this kind carry a message. All others are control packets.
func (k PacketKind) Payload() bool { return k.Carries() == MessageContent }

// OfMembership reports whether packets of this kind belong to a membership.
func (k PacketKind) OfMembership() bool { return k.Carries() == MembersContent }

// Aggregates reports whether packets of this kind belong to an aggregation.
func (k PacketKind) Aggregates() bool {
	return k.Carries() == SumWeightContent || k.Carries() == ValueContent
}

// Packet is what a node sends over a link at once. Content says which fields a kind uses. New content goes
// into Control.
type Packet struct {
	Kind      PacketKind
	Relays    uint8  // relay limit, 1 to MaxRelays
	Number    uint16 // the same in an Exchange and its Correct; in a Poke: Dropped or 0
	Message   *Message
	Path      *Path // from the origin to the sender; in a Deliver action to this node
	Control   *Control
	SumWeight SumWeight
}

// Set copies a packet that was written only a moment ago. It copies each field by itself: a processor
// has to wait if it reads in one piece what it has just written in smaller ones.
func (p *Packet) Set(q *Packet) {
	p.Kind, p.Relays, p.Number = q.Kind, q.Relays, q.Number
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
	Sync    SyncPacket
	Members *MemberPacket
	State   *StatePacket
}

// Notice says something about one message.
type Notice struct {
	Key
	// IHave, Graft: hops from the origin to the node that announced the message.
	// Feedback: 1 if the relay was needed, else 0.
	Value uint32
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
