package gossip

import (
	"time"

	"gossip/internal/crdt"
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

	// Only with a membership:
	Join       // enter the network through the contacts; it comes before all other events
	Quit       // say goodbye, after the Leave is done
	LinkClosed // the link to Event.Peer was not needed any more, and has ended in good order
)

// Event is one thing that happened to a node. Only the fields that its kind needs are set.
type Event struct {
	Kind   EventKind
	Relays uint8 // Publish: the relay limit, 1 to MaxRelays
	Timer  Timer
	IsLate bool // Join: the network has run without this node, so contacts may be dead
	Peer   NodeID
	Packet *Packet // Receive: the node may change it, and does not keep it after the Step
	Text   string  // Publish: UTF-8, not empty
	Write  *crdt.Write
	Amount float64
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

// Timer says what a timer is for. Drivers only hand it back. Each SetTimer fires once; none has to be
// cancelled, since a node ignores a timer that it no longer needs.
type Timer uint8

const (
	timerSession     Timer = iota + 1 // a reply in a reconciliation is overdue, or a Poke is due
	timerCycle                        // the next cycle of rumor mongering or aggregation
	timerAntiEntropy                  // the next cycle of anti-entropy
	timerAnnounce                     // Plumtree sends its announcements
	timerGraft                        // Plumtree: an announced message is overdue
	timerForget                       // messages have become too old, see Limits.Retain
	timerLinger                       // packets have waited long enough, see linger.go
	timerShare                        // the next cycle of the shared state
	timerPull                         // a part of the shared state is overdue

	timerPeriod    // the next cycle of a membership; all timers from here on are its own
	timerProbe     // SWIM: the answer to a probe is overdue
	timerNack      // SWIM: the same for an indirect probe
	timerSuspicion // SWIM: a suspicion ends
	timerGossip    // SWIM: send news
	timerCheck     // SWIM: the next round of checks of direct reachability
)

// resettableTimer is a timer of which only the last setting counts. It holds the time when it is due, 0
// if it is not set.
type resettableTimer time.Duration

func (t *resettableTimer) set(n *Node, timer Timer, at time.Duration) {
	if time.Duration(*t) != at {
		*t = resettableTimer(at)
		a := n.addAction(SetTimer, 0)
		a.Timer, a.At = timer, at
	}
}

// advance sets the timer unless it is due earlier anyway.
func (t *resettableTimer) advance(n *Node, timer Timer, at time.Duration) {
	if *t == 0 || time.Duration(*t) > at {
		t.set(n, timer, at)
	}
}

func (t *resettableTimer) drop(n *Node, timer Timer) {
	*t = 0
	n.addAction(DropTimer, 0).Timer = timer
}

// due reports whether the timer is due. If so, it is no longer set.
func (t *resettableTimer) due(n *Node) bool {
	if *t == 0 || n.now() < time.Duration(*t) {
		return false
	}
	*t = 0
	return true
}
