package protocol

import (
	"math/rand/v2"
	"time"

	"gossip/internal/base/private"
)

// Env is a node as its protocol sees it. It is valid only during the call that received it.
//
// The node numbers its messages from 0, in the order of their delivery. This number is the position of a message, and
// is called i. A position never changes, but means nothing to other nodes: packets name a message by its [Key]. Methods
// that take a position panic unless Has is true for it.
type Env interface {
	// ID returns the ID of the node.
	ID() NodeID
	// Now returns the time of the current event, since the Unix epoch.
	Now() time.Duration
	// Rand returns the only source of randomness that a protocol may use. Its numbers follow from the seed of the
	// run or the network, so they are not secret.
	Rand() *rand.Rand

	// Peers returns the current peers, including those whose links are down. The peers may change between two events.
	Peers() Peers
	// Contacts returns count different random peers, or all peers if the node has at most count; see also ContactParam.
	// All peers come in the order of Peers, so shuffle them if you may stop before the last one.
	//
	// With --connection-limit, it omits the peers that refuse the contact. The list is valid until the next call of
	// Contacts, or until the end of the event.
	Contacts(count int) []NodeID
	// Dialed reports whether this node opened the link to a peer. That is true at exactly one end of each link.
	Dialed(peer NodeID) bool
	// Topics returns the subscriptions of the node, in ascending order. A returned list is never modified, so a packet
	// may contain it.
	Topics() []string

	// Stored returns the range of positions, from first (inclusive) to end (exclusive). end is the number of deliveries
	// so far. first is 0 unless the node has removed old messages. Such removals can also leave gaps in the range.
	Stored() (first, end int)
	// Has reports whether there is a message at a position.
	Has(i int) bool
	// Find returns the position of a message, and whether the node has it.
	Find(key Key) (i int, found bool)
	// Message returns a stored message.
	Message(i int) Message
	// DeliveredAt returns when the first copy of a message arrived, since the Unix epoch.
	DeliveredAt(i int) time.Duration
	// Sender returns the node that sent the first copy of a message; 0 if the message was published at this node.
	Sender(i int) NodeID
	// Hops returns the number of links that the first copy of a message crossed.
	Hops(i int) int
	// Declines reports whether it is useless to request a message. This is so if the message is too old, if the store
	// is full, or if an earlier copy has shown that the node does not subscribe to the message's topic.
	Declines(key Key) bool

	// Relay sends a copy of a stored message to a peer. Like all packets, the copy is dropped if the link is down.
	Relay(to NodeID, i int)
	// Flood forwards a message to all peers other than the peer except. Pass 0 as except to send it to all peers.
	Flood(except NodeID, i int)
	// Send sends a packet to a peer. The packet's notices and body must never change afterwards, because simulated
	// nodes share them. Send panics if the kind is not among the protocol's Kinds, or if the packet has other content
	// than its kind declares.
	Send(to NodeID, p Packet)
	// SendNotice is like Send for a packet with one notice, but needs less memory.
	SendNotice(to NodeID, kind *Kind, notice Notice)
	// PullFrom fetches from a peer all messages that this node lacks, and retries until that succeeds. The messages
	// arrive through Behavior.Repaired.
	PullFrom(peer NodeID)

	// Cut returns a part of a stored message, for Send. The index is 0 to 255, and any needed different parts rebuild
	// the message. With needed 1, each part is a whole copy, so a protocol can send copies in packets of its own Kinds.
	Cut(i, index, needed int) Part
	// Deliver rebuilds and stores the message of the last part, if enough of the parts belong to it. It skips repeated
	// parts, and those of other messages or texts, so call it with all parts of a message whenever one arrives. It
	// returns the position of the message, or -1 if the node still lacks it, and whether this call has stored it.
	//
	// The message gets the path of the last part. Deliver calls no method of the Behavior, not even Delivered.
	// If the node has stored another text, nodes settle the conflict with whole copies; see Protocol.KeepsFirstText.
	Deliver(parts ...Part) (i int, isNew bool)

	// SetTimer makes a timer fire once, at a time such as e.Now()+delay. It does not cancel earlier settings of the
	// same timer. If only the last setting should count, use an Alarm.
	SetTimer(t Timer, at time.Duration)
	// DropTimer says that the protocol no longer needs a timer that it has set. This is only a hint: the timer may
	// still fire.
	DropTimer(t Timer)

	private.Sealed
}

// Oracle is the Env that a Measurer or an Observer gets. It also knows facts that no real node could know.
type Oracle interface {
	Env

	// IsByzantine reports whether a fault makes a node drop, corrupt or lie.
	IsByzantine(id NodeID) bool
}

// NodeID identifies a node. IDs start at 1, and 0 means no node.
type NodeID uint32

// Peers is a list of nodes. It is not a slice, because in a large complete graph the slices of all nodes would not fit
// into memory.
type Peers interface {
	Len() int
	At(k int) NodeID // k ranges from 0 to Len()-1
}
