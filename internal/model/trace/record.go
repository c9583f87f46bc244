package trace

import (
	"fmt"
	"time"

	"gossip/internal/core/gossip"
)

// Observer gets everything that happens in a run, in order.
type Observer interface {
	Observe(Record)
}

// ObserverFunc adapts a function to the Observer interface.
type ObserverFunc func(Record)

// Observe implements Observer.
func (f ObserverFunc) Observe(r Record) { f(r) }

// RecordKind says what happened. The comment of each kind names the fields of Record that the kind uses.
type RecordKind uint8

const (
	Published      RecordKind = iota + 1 // a client passed a message to Node
	Sent                                 // Node put Packet on the link to Peer
	Lost                                 // Packet from Node to Peer got lost
	Received                             // Packet from Peer arrived at Node
	Delivered                            // Node got the message of Packet, or its last part, from Peer (0: a client)
	TimerFired                           // a timer of Node fired
	LinkWentUp                           // Node learned that the link to Peer is up
	LinkWentDown                         // Node learned that the link to Peer is down
	Crashed                              // Node crashed, or was shut down
	Restarted                            // Node started again, empty
	Doubled                              // Packet from Node to Peer will arrive twice
	ViewChanged                          // the membership of Node has chosen Peers
	MemberChanged                        // Node now thinks that Peer has State, because of Cause
	KeyChanged                           // Peer (0: a client) changed a key at Node to Value
	ConductChanged                       // a fault, or its end, has given Node a Conduct
	Replaced                             // Node replaced its text of a message with the text in Packet, from Peer
	Absent                               // Node is not there at the start, and has yet to join
	Joined                               // Node started for the first time, after it was absent
)

// Record is one event of a run. Only the fields that its RecordKind mentions are set.
type Record struct {
	At     time.Duration // since the start of the run
	Kind   RecordKind
	Node   gossip.NodeID
	Peer   gossip.NodeID
	Packet gossip.Packet
	Peers  gossip.Peers // valid only during Observe
	State  gossip.MemberState
	Cause  gossip.Cause
	Value  *KeyValue

	Conduct   gossip.Conduct
	IsChanged bool // the text of the message in Packet differs from the text that its origin published
}

// KeyValue is a key of the shared state, with the kind and an excerpt of its value; see crdt.Replica.Excerpt.
type KeyValue struct{ Key, Kind, Text string }

// eventNames has the name of each RecordKind in a trace.
var eventNames = [...]string{
	Published:      "published",
	Sent:           "sent",
	Lost:           "lost",
	Received:       "received",
	Doubled:        "doubled",
	Delivered:      "delivered",
	TimerFired:     "timer",
	LinkWentUp:     "link-up",
	LinkWentDown:   "link-down",
	Crashed:        "crashed",
	Restarted:      "restarted",
	ViewChanged:    "view",
	MemberChanged:  "member",
	KeyChanged:     "key",
	ConductChanged: "conduct",
	Replaced:       "replaced",
	Absent:         "absent",
	Joined:         "joined",
}

// String returns the name of the kind in a trace.
func (k RecordKind) String() string {
	if int(k) < len(eventNames) && eventNames[k] != "" {
		return eventNames[k]
	}
	return fmt.Sprintf("RecordKind(%d)", uint8(k))
}

func (k RecordKind) hasPeer() bool {
	return k.hasPacket() || k == LinkWentUp || k == LinkWentDown || k == MemberChanged
}

func (k RecordKind) hasPacket() bool {
	return k == Sent || k == Lost || k == Received || k == Doubled
}
