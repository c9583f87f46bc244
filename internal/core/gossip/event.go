package gossip

import (
	"time"

	"gossip/internal/core/crdt"
)

// EventKind says what happened to a node.
type EventKind uint8

const (
	Start        EventKind = iota + 1 // the first event of a node
	Publish                           // a client published Event.Text with the relay limit Event.Relays
	Receive                           // Event.Packet arrived from Event.Peer
	LinkUp                            // the link to Event.Peer came up
	LinkDown                          // the link to Event.Peer went down
	LinkDrained                       // packets to or from Event.Peer were dropped, and the link works again
	TimerFired                        // Event.Timer, which a SetTimer action set, is due
	Leave                             // the node is about to stop and hands its messages to peers, see Node.Leaving
	ExchangeWith                      // the driver paired the node with Event.Peer, see Protocol.Pairing
	CatchUp                           // fetch lost messages from Event.Peer; this works with every protocol
	Write                             // a client asked for Event.Write, a change of the shared state
	FetchState                        // get the shared state from Event.Peer, see Node.HasFetchedState
	AddInput                          // a client changed the node's value for aggregation by Event.Amount
	Subscribe                         // a client subscribed the node to Event.Topic
	Unsubscribe                       // a client ended the subscription to Event.Topic
	Preview                           // Event.Packet has arrived, but Receive is delayed; see Node.Previews
	SetConduct                        // a fault gives the node Event.Conduct; it may come before Join and Start

	// Only with a membership:
	Join       // enter the network through the contacts; it comes before all other events
	Quit       // announce the departure, after the Leave is done
	ShutDown   // like Quit, but the node may start again, and so keeps its tokens
	LinkClosed // the link to Event.Peer was idle, and was closed gracefully
	Evict      // Event.Peer is permanently gone, so its tokens are released; only if Node.KeepsTokens
)

// Event is one thing that happened to a node. Only the fields that its kind needs are set.
type Event struct {
	Kind     EventKind
	Relays   uint8 // Publish: the relay limit, 1 to MaxRelays
	Timer    Timer
	Conduct  Conduct
	IsLate   bool // Join: the network has run without this node, so contacts may be dead
	IsUrgent bool // Publish: see Message.IsUrgent
	AreEmpty bool // LinkUp: neither end has a message, so the node need not reconcile
	Peer     NodeID
	Packet   *Packet // Receive and Preview: the node may change it, and does not keep it after the Step
	Text     string  // Publish: UTF-8, not empty
	Topic    string  // Publish: may be empty; Subscribe and Unsubscribe: one or more, separated by spaces
	Write    *crdt.Write
	Amount   float64 // AddInput: the change of the value; SetConduct: the value that a Liar claims
}

// ActionKind says what a driver has to do.
type ActionKind uint8

const (
	Send         ActionKind = iota + 1 // put Action.Packet on the link to Action.Peer, if it is up
	Deliver                            // Action.Packet brought a new message: inform whoever waits for it
	SetTimer                           // from Action.At on, call Step with TimerFired and Action.Timer
	Conflict                           // Action.Peer sent a conflicting text, which lost; Action.Packet has the winner
	Replace                            // Action.Peer sent a conflicting text, which has replaced the stored text
	DropTimer                          // Action.Timer is not needed any more: a driver need not wake for it
	NewPeers                           // the membership has changed Node.Peers
	Notify                             // the node now considers Action.Peer to be in Action.State
	StateChanged                       // Action.Packet.Control.State was merged; Action.Peer is as in Deliver
	StateExpired                       // Action.Packet.Control.State lists expired tombstones; only a journal needs it
	Reject                             // Action.Peer sent Action.Packet, whose message is not authentic
)

// Action is one thing that the driver has to do. The driver must carry out actions in the order that Step returns them.
type Action struct {
	Kind   ActionKind
	Timer  Timer
	State  MemberState   // Notify: the new state of the member
	Cause  Cause         // Notify: the reason for the new state
	Peer   NodeID        // Send: the receiver; Deliver: the sender, 0 if a client published it here
	At     time.Duration // SetTimer: when the timer is due, since the Unix epoch
	Packet Packet
}
