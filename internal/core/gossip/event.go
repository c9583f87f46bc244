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
	LinkDrained                       // packets to or from Event.Peer were dropped; the link carries again
	TimerFired                        // Event.Timer, which a SetTimer action set, is due
	Leave                             // the node will end: its peers must get its messages, see Node.Leaving
	ExchangeWith                      // the driver paired the node with Event.Peer, see Protocol.Pairing
	CatchUp                           // fetch lost messages from Event.Peer, with any protocol
	Write                             // a client made Event.Write to the shared state
	FetchState                        // get the shared state from Event.Peer, see Node.HasFetchedState
	AddInput                          // a client changed the node's value for aggregation by Event.Amount
	Subscribe                         // a client subscribed the node to Event.Topic
	Unsubscribe                       // a client ended the subscription to Event.Topic
	Preview                           // Event.Packet has arrived, but Receive is delayed; see Node.Previews
	SetConduct                        // a fault gives the node Event.Conduct; it may come before Join and Start

	// Only with a membership:
	Join       // enter the network through the contacts; it comes before all other events
	Quit       // announce the departure, after the Leave is done
	ShutDown   // Quit for a node that may start again, and so keeps its tokens
	LinkClosed // the link to Event.Peer was not needed any more, and has ended in good order
	Evict      // Event.Peer has ended for good, so its tokens are released; only if Node.KeepsTokens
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
	Amount   float64 // AddInput; SetConduct: the claim of a node that lies, see Liar
}

// ActionKind says what a driver has to do.
type ActionKind uint8

const (
	Send         ActionKind = iota + 1 // put Action.Packet on the link to Action.Peer, if it is up
	Deliver                            // Action.Packet brought a new message: inform whoever waits for it
	SetTimer                           // from Action.At on, call Step with TimerFired and Action.Timer
	Conflict                           // Action.Peer sent another text for a key; that of Action.Packet stays
	Replace                            // the same, and that text has replaced the stored one
	DropTimer                          // Action.Timer is not needed any more: a driver need not wake for it
	NewPeers                           // the membership has changed Node.Peers
	Notify                             // the node now thinks that Action.Peer has Action.State
	StateChanged                       // Action.Packet.Control.State was merged; Action.Peer is as in Deliver
	StateExpired                       // Action.Packet.Control.State removes tombstones; only a journal needs it
	Reject                             // Action.Peer sent Action.Packet, whose message is not authentic
)

// Action is one thing that the driver has to do. The order in which Step returns actions counts.
type Action struct {
	Kind   ActionKind
	Timer  Timer
	State  MemberState   // Notify
	Cause  Cause         // Notify
	Peer   NodeID        // Send: the receiver; Deliver: the sender, 0 if a client published it here
	At     time.Duration // SetTimer: since the Unix epoch
	Packet Packet
}
