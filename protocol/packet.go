package protocol

// Kind declares a kind of packet, which carries notices, a body, a part of a message, or nothing. Kinds are compared by
// address, so declare each as a variable:
//
//	var count = &protocol.Kind{Name: "count", Body: 0}
type Kind struct {
	// Name identifies the kind in traces. The names relay, repair, sync, poke, offer, pull and delta are reserved for
	// the node itself.
	Name string

	// Notices says that the packet carries a list of notices about messages. The node moves the notices of urgent
	// messages to a separate packet, so a list may arrive in two parts.
	Notices bool

	// Body, unless nil, says that the packet carries a value of the same type as Body. Only the type matters here, so
	// any value of it will do. A body travels as JSON, so all its fields must be exported, and none may be an
	// interface. Its encoding should stay below 1 MiB.
	//
	// A type that implements encoding.TextAppender and encoding.TextUnmarshaler travels as that text instead, which
	// must be one line of UTF-8. If the type has a method "Validate() error", real nodes refuse a body for which that
	// method returns an error.
	//
	// A simulation encodes the JSON body of each packet to count its bytes, so Notices are faster.
	//
	// The fault corrupt never changes a body, and the fault drop withholds it only if the Role is Announcement.
	Body any

	// Part says that the packet carries a [Part] of a message, besides its Body if it has one. Such a packet counts as
	// payload, as a copy does, and has neither Notices nor a Role.
	Part bool

	// Role says what the packet is for. It is optional.
	Role Role

	// Urgent says that the packet overtakes the other packets in the upload queue of its sender.
	Urgent bool

	// Verb begins the packet's line on the wire, and so counts toward the bytes in the metrics. The default is "/X"
	// followed by the name in capitals, as in "/XCOUNT:17". No verb of gossip itself will ever begin with "/X".
	Verb string

	// Label is for the legend of the web UI. The default is the Verb if that is set, or else the name in capitals.
	Label string
}

// Role says what a kind of packet is for. The web UI draws announcements, requests and digests with their own shapes.
// Roles also matter for "When a run ends" in the package's documentation.
type Role uint8

// The roles.
const (
	// Announcement offers messages that the receiver can request. A node with the fault drop withholds it.
	Announcement Role = iota + 1
	// Request asks the receiver for messages.
	Request
	// Digest summarizes what the sender has, so that the receiver can find the differences.
	Digest
	// Feedback answers a copy of a message. With --synchronous, it arrives in the same round as the copy. A busy real
	// node merges the notices of several Feedback packets.
	Feedback
)

// Packet is a packet of the protocol. It has only the content that its Kind declares.
type Packet struct {
	Kind    *Kind
	Notices []Notice
	Body    any // a value of the same type as Kind.Body
	Part    Part
}

// Notice says something about one message.
type Notice struct {
	Key
	Value uint32 // the protocol defines its meaning
}
