package protocol

// Kind declares a kind of packet, which carries notices, a body, or nothing. Kinds are compared by address, so declare
// each as a variable:
//
//	var count = &protocol.Kind{Name: "count", Body: 0}
type Kind struct {
	// Name is for traces. The node itself uses relay, repair, sync, poke, offer, pull and delta.
	Name string

	// Notices says that the packet lists messages. The node moves the notices of urgent messages to a packet of their
	// own, so a list may arrive in two parts.
	Notices bool

	// Body, unless nil, is any value of the type that the packet carries. It travels as JSON, so all its fields must be
	// exported, and none may be an interface. It should stay below 1 MiB.
	//
	// A type that implements encoding.TextAppender and encoding.TextUnmarshaler travels as that text instead, which
	// must be one line of UTF-8. If the type has a method "Validate() error", real nodes refuse a body that fails it.
	Body any

	// Role is optional.
	Role Role

	// Urgent says that the packet overtakes all that wait for the upload of its sender.
	Urgent bool

	// Verb begins the packet's line on the wire, whose bytes the metrics count. The default is "/X" and the name in
	// capitals, as in "/XCOUNT:17". No verb of gossip itself will begin with "/X".
	Verb string

	// Label is for the legend of the web UI. The default is the Verb if that is set, or else the name in capitals.
	Label string
}

// Role says what a kind of packet is for. The web UI draws announcements, requests and digests with their own shapes.
type Role uint8

// The roles.
const (
	// Announcement offers messages that the receiver can request. A run does not end while one is in flight, and a node
	// with the fault drop withholds it.
	Announcement Role = iota + 1
	// Request asks the receiver for messages.
	Request
	// Digest summarizes what the sender has, so that the receiver can find the differences.
	Digest
	// Feedback answers a copy of a message. With --synchronous it arrives in the same round. A busy real node merges
	// the notices of several such packets.
	Feedback
)

// Packet is a control packet. It has only the content that its Kind declares.
type Packet struct {
	Kind    *Kind
	Notices []Notice
	Body    any // of the same type as Kind.Body
}

// Notice says something about one message.
type Notice struct {
	Key
	Value uint32 // the protocol defines its meaning
}
