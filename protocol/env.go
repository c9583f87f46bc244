package protocol

import (
	"math/rand/v2"
	"time"

	"gossip/internal/base/private"
)

// Env is a node as its protocol sees it. It is valid only during the call that received it.
//
// The node numbers its messages from 0, in the order of their delivery. Such a position, i, never changes, but means
// nothing to other nodes: packets name a message by its [Key]. Methods that take a position panic unless Has is true.
type Env interface {
	// ID returns the ID of the node.
	ID() NodeID
	// Now returns the time of the current event, since the Unix epoch.
	Now() time.Duration
	// Rand returns the only source of randomness that a protocol may use.
	Rand() *rand.Rand

	// Peers returns the current peers, including those whose links are down. They may change between two events.
	Peers() Peers
	// Contacts returns count different random peers, or all if there are no more; see also ContactParam. With
	// --connection-limit it omits those that refuse. The list is valid until the next call, or the end of the event.
	Contacts(count int) []NodeID
	// Dialed reports whether this node opened the link to a peer. That is true at exactly one end of each link.
	Dialed(peer NodeID) bool
	// Topics returns the subscriptions of the node, ascending. The list never changes, so a packet may contain it.
	Topics() []string

	// Stored returns the range of the positions. end is the number of deliveries so far, and first is 0 unless the node
	// has removed old messages, which can also leave gaps.
	Stored() (first, end int)
	// Has reports whether there is a message at a position.
	Has(i int) bool
	// Find returns the position of a message, and whether the node has it.
	Find(key Key) (i int, found bool)
	// Message returns a stored message.
	Message(i int) Message
	// DeliveredAt returns when its first copy arrived, as Now does.
	DeliveredAt(i int) time.Duration
	// Sender returns the node that sent the first copy; 0 if the message was published here.
	Sender(i int) NodeID
	// Hops returns the number of links that the first copy crossed.
	Hops(i int) int
	// Declines reports whether it is useless to request a message, because it is too old, the store is full, or a copy
	// has shown that the node does not subscribe to its topic.
	Declines(key Key) bool

	// Relay sends a copy of a stored message to a peer. Like all packets, it is dropped if their link is down.
	Relay(to NodeID, i int)
	// Flood relays a message to all peers except one. With 0 it skips none.
	Flood(except NodeID, i int)
	// Send sends a packet to a peer. Its notices and body must never change afterwards, because simulated nodes share
	// them. It panics if the kind is not among the protocol's Kinds, or declares another content.
	Send(to NodeID, p Packet)
	// SendNotice is Send for a packet with one notice, and needs less memory.
	SendNotice(to NodeID, kind *Kind, notice Notice)
	// PullFrom fetches all messages that the node lacks from a peer, and retries until that succeeds. They arrive
	// through Behavior.Repaired.
	PullFrom(peer NodeID)

	// SetTimer makes a timer fire once, at a time such as e.Now()+delay. Earlier settings of the timer still fire;
	// an Alarm replaces them.
	SetTimer(t Timer, at time.Duration)
	// DropTimer says that the settings of a timer are no longer needed. They may still fire.
	DropTimer(t Timer)

	private.Sealed
}

// Oracle is the Env of a Measurer. It also knows what no node can know.
type Oracle interface {
	Env

	// IsByzantine reports whether a fault makes a node drop, corrupt or lie.
	IsByzantine(id NodeID) bool
}

// NodeID identifies a node: 1 and up. 0 means no node.
type NodeID uint32

// Peers is a list of nodes. It is not a slice, because those of a large complete graph would not fit into memory.
type Peers interface {
	Len() int
	At(k int) NodeID // for k from 0 to Len()-1
}
