package explain

import (
	"time"

	"gossip/internal/judge/history"
)

// Spread is how one value spread, and why some nodes lack it. Nodes are numbered from 1, and times count from
// the first operation.
type Spread struct {
	Value  int64
	Origin int           // the node that got the value from a client
	At     time.Duration // when the client submitted the value

	// Arrivals lists how the nodes got the value, ascending by At. The submission at the origin is not listed.
	// A node that has restarted can have several arrivals.
	Arrivals []Arrival

	Packets []Packet // the packets between two nodes that name the value, ascending by SentAt
	Acks    []Packet // related acknowledgements that do not name the value, ascending by SentAt; see acksOf
	Missing []Reason // one reason for each node whose final read lacks the value, ascending by node

	DuplicatedAt time.Duration // when a read first returned the value twice; 0 if none did
}

// Arrival describes how a node first got the value after its latest start.
type Arrival struct {
	Node int

	// At is when the packet arrived. If the sender is unknown, the node got the value at some time between After
	// and At.
	At, After time.Duration

	From    int    // the sender; 0 if it is unknown
	Packet  int    // the index in Spread.Packets; -1 if the sender is unknown
	Hop     int    // the number of packets from the origin; 0 if a sender on the way is unknown
	Service string // if the sender is unknown: the service whose reply named the value, or ""
}

// Packet is a message from one node to another.
type Packet struct {
	From, To int
	SentAt   time.Duration
	EndedAt  time.Duration // when the packet arrived or was dropped; 0 if it was still in flight at the end

	// DroppedBy is the fault that dropped the packet, in the form in which a user writes it, such as
	// "partition 50% from 5s to 15s" or "loss 2%". It is "" if the packet was not dropped.
	DroppedBy string

	Type string // the type field of the body
	Body string // the beginning of the body; only set for an acknowledgement
}

// Reason says why the final read of a node lacks a value.
type Reason struct {
	Node int
	Kind ReasonKind
	Text string // a phrase that can follow the name of the node and a colon

	From  int           // the sender of the packet that Text mentions; 0 if there is none
	At    time.Duration // the time that Text mentions; 0 if there is none
	Fault string        // the fault that Text mentions, or ""

	// Holder is a node that has the value and exchanges messages with Node, or 0 if there is none. If several
	// nodes do, From is preferred.
	Holder int

	ack *history.Packet // the acknowledgement that Text quotes, or nil
}

// ReasonKind is a class of reasons. Its values are part of the JSON output and of traces.
type ReasonKind string

// The kinds of reasons. If several apply, Explainer.reason decides which one is given.
const (
	Crashed   ReasonKind = "crashed"    // the node had the value, and crashed
	NotKept   ReasonKind = "not-kept"   // the node received the value, and did not keep it
	Late      ReasonKind = "late"       // a copy was in flight during the final read
	Dropped   ReasonKind = "dropped"    // faults dropped all copies that were sent to the node
	NeverSent ReasonKind = "never-sent" // no packet to the node named the value
	Unknown   ReasonKind = "unknown"    // the value cannot be followed through the packets of this program
)
