package wire

import (
	"encoding/json"
	"errors"
	"time"

	"gossip/internal/core/gossip"
)

// Identity is the reply to /OPEN.
type Identity struct {
	Node    int    `json:"node"`
	Name    string `json:"name"`
	Network string `json:"network"`
	StartID string `json:"run"` // identifies this start of the network; "" for a node started by hand
	PID     int    `json:"pid"`
	Version string `json:"version"`
}

// HelpReply is the reply to /HELP on a persistent connection.
type HelpReply struct {
	Verbs []VerbHelpEntry `json:"verbs"`
}

// VerbHelpEntry describes one verb in a HelpReply.
type VerbHelpEntry struct {
	Verb    string `json:"verb"`
	Example string `json:"example"` // a whole request
	Summary string `json:"summary"` // what the example does
}

// OpenRequest is the payload of /OPEN. A client leaves it empty. A node that opens a link fills it in; the comments on
// the fields call that node the peer.
type OpenRequest struct {
	Peer    int    `json:"peer,omitempty"`
	Network string `json:"network,omitempty"`
	StartID string `json:"run,omitempty"`

	// Addr and StartedNS distinguish two processes that have the same ID.
	Addr      string `json:"addr,omitempty"`       // where the peer listens
	StartedNS int64  `json:"started_ns,omitempty"` // when the peer started, in Unix ns

	Compress string `json:"compress,omitempty"` // Deflate if the peer wants to exchange frames
	Empty    bool   `json:"empty,omitempty"`    // the peer has never had a message
}

// LinkReply is the reply to the /OPEN of a peer.
type LinkReply struct {
	Identity
	Compress string `json:"compress,omitempty"` // the value from the request, if the node agrees to it
	Empty    bool   `json:"empty,omitempty"`    // neither the peer nor the node has ever had a message
}

// Peer is a peer of a node, with the address where it listens.
type Peer struct {
	ID     int     `json:"id"`
	Addr   string  `json:"addr"`             // host:port
	Weight float64 `json:"weight,omitempty"` // the weight of the link for peers=weighted; 0 means 1

	// Direction says which end of the link counts as having dialed the other in the modeled topology; "" if that is
	// not known. It does not decide which process opens the TCP connection.
	Direction Direction `json:"direction,omitempty"`

	// OnlyConditions tells a node with a membership not to use this peer as a contact, through which it would join.
	// The entry only provides the Conditions that apply if the node discovers the peer. A node without a membership
	// keeps its peers if all entries of a /REPLACE have this field.
	OnlyConditions bool `json:"only_conditions,omitempty"`

	Conditions
}

// Direction is the direction of a link, as one of its ends sees it.
type Direction string

// The directions of a link.
const (
	Outbound Direction = "outbound" // the node has dialed the peer
	Inbound  Direction = "inbound"  // the peer has dialed the node
)

// Valid reports whether the direction is Outbound, Inbound, or "" for unknown.
func (d Direction) Valid() bool { return d == "" || d == Outbound || d == Inbound }

// Conditions describe how a node delays or drops the packets that it sends to a peer, to emulate a bad network. The
// zero value has no effect.
type Conditions struct {
	Latency   string  `json:"latency,omitempty"`   // the delay of a packet, in the syntax of link.ParseLatency
	Loss      float64 `json:"loss,omitempty"`      // the probability that a packet is lost; 1 cuts the link
	Separated bool    `json:"separated,omitempty"` // the node and the peer have no link
	RecentConditions

	// ReturnLoss is the Loss of the opposite direction. The emulation of a membership's TCP handshakes needs it.
	ReturnLoss float64 `json:"return_loss,omitempty"`
	// Processing is how long the node takes to process a packet with data from the peer, in the syntax of Latency.
	Processing string `json:"processing,omitempty"`
	// Upload is the node's upload rate in bytes per second; 0 means unlimited. All peers whose Upload is not 0 share
	// this one rate, so their entries must have the same value.
	Upload int64 `json:"upload,omitempty"`

	// Conduct is how the node itself behaves toward its peers. The entries of all its peers must have the same value.
	Conduct gossip.Conduct `json:"conduct,omitempty"`
	// Byzantine says that the peer misbehaves. The node uses it for metrics, and to choose the peer that holds the
	// second copy of a new message. The protocol does not see it.
	Byzantine bool `json:"byzantine,omitempty"`
	// Liar says that the peer lies. The node uses it for metrics, and to recognize other liars if it lies itself.
	Liar bool `json:"liar,omitempty"`
	// Claim is the number that the node itself reports while it lies, in the syntax of fault.ParseValue; "" means the
	// node's input. The entries of all its peers must have the same value.
	Claim string `json:"claim,omitempty"`
}

// RecentConditions are the conditions that were added in later releases. A node of an earlier release would ignore
// them, so commands refuse to set them in a network that has such a node.
type RecentConditions struct {
	Duplicate    float64       `json:"duplicate,omitempty"`     // probability that a packet arrives twice
	DatagramLoss float64       `json:"datagram_loss,omitempty"` // additional probability that a datagram is lost
	Lag          time.Duration `json:"lag_ns,omitempty"`        // added to the latency, except in handshakes
}

// PeerStatus is a peer with the state of its link.
type PeerStatus struct {
	Peer
	Link string `json:"link"` // LinkUp or LinkDown
}

// States of a link.
const (
	LinkUp   = "up"
	LinkDown = "down"
)

// StoredMessage is one message in the reply to /MESSAGES.
type StoredMessage struct {
	ID         string  `json:"id"`
	Text       string  `json:"text"`
	Topic      string  `json:"topic,omitempty"`
	Origin     int     `json:"origin"`
	TimeNS     int64   `json:"time_ns"` // when the origin accepted the message, in Unix ns
	IsUrgent   bool    `json:"urgent,omitempty"`
	ReceivedNS int64   `json:"received_ns"` // the first arrival at this node, in Unix ns
	Unread     bool    `json:"unread"`      // the message was unread before this reply
	Relays     int     `json:"relays"`      // the relay limit
	Paths      [][]int `json:"paths"`       // in order of arrival
}

// MessagesReply is the reply to /MESSAGES.
type MessagesReply struct {
	Node     int             `json:"node"`
	Messages []StoredMessage `json:"messages"` // in order of delivery
}

// PostRequest is the payload of /POST, /PUBLISH and /URGENT.
type PostRequest struct {
	Text   string `json:"text"`
	Relays int    `json:"relays"`          // the relay limit, 1 to gossip.MaxRelays; 1 by default
	Topic  string `json:"topic,omitempty"` // only for /PUBLISH and /URGENT

	IsUrgent bool `json:"-"` // the verb is /URGENT
}

// PostReply is the reply to /NEW, /POST, /PUBLISH and /URGENT.
type PostReply struct {
	ID   string `json:"id"`
	Node int    `json:"node"`

	// Holders counts the nodes that are known to hold the message. With 2 or more, the message survives the death of
	// this node.
	Holders int `json:"holders"`
}

// ChangeReply is the reply to /CONNECT, /REMOVE and /REPLACE.
type ChangeReply struct {
	Node    int  `json:"node"`
	Changed bool `json:"changed"` // false if there was nothing to change
}

// ReadyRequest is the payload of /READY.
type ReadyRequest struct {
	TimeoutMS int64 `json:"timeout_ms"`
}

// ReadyReply is the reply to /READY.
type ReadyReply struct {
	Ready bool  `json:"ready"`
	Down  []int `json:"down"` // peers without a link, ascending
}

// OptionalID is a message ID in a request, or "" if the request has none.
type OptionalID string

// UnmarshalJSON refuses an empty ID and null. Either would be mistaken for an omitted ID, and leave the request with
// nothing to wait for.
func (id *OptionalID) UnmarshalJSON(data []byte) error {
	if json.Unmarshal(data, (*string)(id)) != nil || *id == "" {
		return errors.New("a message ID must be a string that is not empty")
	}
	return nil
}

// AwaitRequest is the payload of /AWAIT. The request waits for one of the following:
//
//   - One message, which is given by ID, or by Origin and TimeNS.
//   - A number of messages, which is given by Messages.
//   - A number of matching messages, which is also given by Messages. A message matches if it has the given Topic, and
//     Origin accepted it in the time range from FromNS to ToNS, inclusive.
type AwaitRequest struct {
	// A client without 64-bit integers would round TimeNS, FromNS and ToNS. It can send these message IDs instead.
	ID     OptionalID `json:"id,omitempty"`
	FromID OptionalID `json:"from_id,omitempty"`
	ToID   OptionalID `json:"to_id,omitempty"`

	Origin    int   `json:"origin,omitempty"`
	TimeNS    int64 `json:"time_ns,omitempty"`
	FromNS    int64 `json:"from_ns,omitempty"`
	ToNS      int64 `json:"to_ns,omitempty"`
	Messages  int   `json:"messages,omitempty"`
	TimeoutMS int64 `json:"timeout_ms"`

	Topic string `json:"topic,omitempty"`
}

// AwaitReply is the reply to /AWAIT.
type AwaitReply struct {
	Node int  `json:"node"`
	Held bool `json:"held"` // the node had the requested messages before the timeout

	// ReceivedNS is a time of first arrival, in Unix ns. For a request for one message, it refers to that message. For
	// a request with a time range, it refers to the message that completed the requested number. Otherwise it is 0.
	ReceivedNS int64 `json:"received_ns"`

	// Messages is the number of messages that the node has. For a request with a time range, it counts only the
	// matching messages.
	Messages int `json:"messages"`
}

// WatchRequest is the payload of /WATCH.
type WatchRequest struct {
	Deliveries bool `json:"deliveries"`
	Links      bool `json:"links"`
	Members    bool `json:"members,omitempty"`
	Views      bool `json:"views,omitempty"`
	State      bool `json:"state,omitempty"`
	Estimates  bool `json:"estimates,omitempty"`
	Tags       bool `json:"tags,omitempty"`
}

// Kinds of events.
const (
	DeliveryEvent = "delivery"
	LinkEvent     = "link"
	MemberEvent   = "member"
	ViewEvent     = "view"
	StateEvent    = "state"
	EstimateEvent = "estimate"
	ModelEvent    = "model"
	TagEvent      = "tag"
	MissedEvent   = "missed"
)

// Event is one line that a node sends to a watcher. Each kind of event sets only some of the fields.
type Event struct {
	Event  string `json:"event"` // the kind of the event, such as DeliveryEvent
	Node   int    `json:"node"`
	TimeNS int64  `json:"time_ns"` // Unix ns

	// A DeliveryEvent describes the delivered message.
	ID     string `json:"id,omitempty"`
	Text   string `json:"text,omitempty"`
	Topic  string `json:"topic,omitempty"`
	Origin int    `json:"origin,omitempty"`

	// From is the peer that sent the message of a DeliveryEvent or the change of a StateEvent; 0 at the origin. In a
	// MemberEvent, it is the node that reported the new state.
	From int `json:"from,omitempty"`

	// A DeliveryEvent also describes how the message arrived.
	Hops   int  `json:"hops,omitempty"`
	Repair bool `json:"repair,omitempty"` // the message arrived through reconciliation
	Urgent bool `json:"urgent,omitempty"`

	Peer   int    `json:"peer,omitempty"`   // the node that a LinkEvent, MemberEvent or TagEvent is about
	Member string `json:"member,omitempty"` // MemberEvent: the new state of Peer
	Cause  string `json:"cause,omitempty"`  // MemberEvent: why the state changed; see gossip.Cause
	Peers  []int  `json:"peers,omitempty"`  // ViewEvent: all peers, ascending
	Link   string `json:"link,omitempty"`   // LinkEvent: LinkUp or LinkDown
	Missed int    `json:"missed,omitempty"` // MissedEvent: how many events the slow watcher missed

	// A StateEvent describes the key that has changed.
	Key   string `json:"key,omitempty"`
	Kind  string `json:"kind,omitempty"`  // see crdt.Value; "" if the key is left without a value
	Value string `json:"value,omitempty"` // the beginning of the value, as text

	Estimate  *float64 `json:"estimate,omitempty"`   // EstimateEvent: the node's estimate
	TestError *float64 `json:"test_error,omitempty"` // ModelEvent: the test error of the node's model

	Tag    string `json:"tag,omitempty"`    // TagEvent: the tag of Peer, as NAME=VALUE
	Change string `json:"change,omitempty"` // TagEvent: TagSet, TagRemoved or TagExpired
}

// WatchReply is the reply to /WATCH. The events follow.
type WatchReply struct {
	Node     int  `json:"node"`
	Watching bool `json:"watching"`
}

// StopRequest is the payload of /STOP.
type StopRequest struct {
	StartID      string `json:"run"`
	WholeNetwork bool   `json:"whole,omitempty"`    // all nodes stop, so messages need not be handed on
	Restarts     bool   `json:"restart,omitempty"`  // the node will start again, so it keeps its tokens
	Progress     bool   `json:"progress,omitempty"` // the node sends a StopProgress several times a second
}

// StopProgress precedes the reply to /STOP while the node hands its data over.
type StopProgress struct {
	HandingOver bool `json:"handing_over"` // always true, which tells this line from a StopReply
	Sent        int  `json:"sent"`         // the number of messages that the node has sent to peers that lacked them
}

// StopReply is the reply to /STOP.
type StopReply struct {
	Node   int `json:"node"`
	Unsent int `json:"unsent"` // the bytes that peers did not read in time

	// HandedOn reports whether each of the node's messages is also at a peer. It is also true if the node had no
	// messages, or if the whole network stops. If it is false, the messages that only this node had are lost.
	HandedOn bool `json:"handed_on"`
	// Unconfirmed is the number of messages that are not known to be at a peer.
	Unconfirmed int `json:"unconfirmed"`
}
