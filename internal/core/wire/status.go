package wire

import (
	"time"

	"gossip/internal/core/gossip"
)

// Status is the reply to /STATUS.
type Status struct {
	Identity
	Addr      string `json:"addr"`
	StartedNS int64  `json:"started_ns"` // when the node started, in Unix ns

	Messages    int   `json:"messages"`
	Unread      int   `json:"unread"`
	StoredBytes int64 `json:"stored_bytes"`
	Forgotten   int   `json:"forgotten,omitempty"` // the number of messages that were removed for their age
	Full        bool  `json:"full,omitempty"`      // the store had no room for the last new message

	// TopicMessages says how many of the Messages have each topic. A node of an older release does not report it.
	TopicMessages map[string]int `json:"topic_messages,omitempty"`

	StateBytes int64  `json:"state_bytes,omitempty"` // the size of the shared state
	StateFull  bool   `json:"state_full,omitempty"`  // the shared state has no room for writes, or for a peer's state
	Damage     string `json:"damage,omitempty"`      // what was wrong with the node's journal at its start

	Peers     []PeerStatus `json:"peers"`               // ascending by ID
	Draining  bool         `json:"draining"`            // the node is stopping
	Dropped   int          `json:"dropped"`             // the number of relays whose path was too long for a line
	Uploading int          `json:"uploading,omitempty"` // the number of relays that wait for Conditions.Upload

	Protocol string  `json:"protocol"`
	Params   []Param `json:"params"`           // all parameters, in the order in which the protocol declares them
	Signed   bool    `json:"signed,omitempty"` // the node signs and verifies messages

	Traffic Traffic `json:"traffic"`
	Counts  *Counts `json:"counts,omitempty"` // nil if the node is of an older release
	Refused Refused `json:"refused,omitzero"`

	Topics    []string `json:"topics,omitempty"`     // the topics that the node subscribes to, ascending
	Estimate  *float64 `json:"estimate,omitempty"`   // nil if there is no estimate yet, or the protocol makes none
	Settled   bool     `json:"settled,omitempty"`    // the estimate has stopped changing
	TestError *float64 `json:"test_error,omitempty"` // nil unless the protocol learns

	// Pending says that the node waits for a timer to send or request a message; see gossip.ProtocolInfo.Waits.
	Pending bool `json:"pending,omitempty"`
	// Timers counts the timers that the protocol has set and that have not fired yet.
	Timers int `json:"timers"`
	// Spreading says that the node still sends or offers a message to peers. Periodic reconciliation does not count.
	Spreading bool `json:"spreading,omitempty"`
	// CatchingUp says that the node is fetching the messages or the shared state that it may have missed.
	CatchingUp bool `json:"catching_up,omitempty"`
	// FetchedBytes is the size of the shared state that has arrived in parts, and is not yet in StateBytes.
	FetchedBytes int64 `json:"fetched_bytes,omitempty"`
	// Grafting says that the protocol has yet to adapt to a new link or subscription; see gossip.Node.IsGrafting.
	Grafting bool `json:"grafting,omitempty"`

	Metrics map[string]float64 `json:"metrics,omitempty"` // see gossip.Node.Measurements
	Conduct gossip.Conduct     `json:"conduct,omitempty"` // absent if the node is honest

	Compress bool `json:"compress,omitempty"` // the node compresses batches for peers that agree

	Membership string         `json:"membership,omitempty"` // "" for the static membership
	Members    *MemberSummary `json:"members,omitempty"`    // nil for the static membership
}

// Counts are totals since the process of a node started. They never decrease, and leave out the messages that the
// node restored from its journal.
type Counts struct {
	Accepted   int64 `json:"accepted"`   // messages from clients
	Duplicates int64 `json:"duplicates"` // whole copies of messages that were already in the store

	// DelaySeconds is the same sum as Traffic.DelaySum, but without the limit of 292 years that a Duration has.
	DelaySeconds float64 `json:"delay_seconds"`

	Rejected int64 `json:"rejected,omitempty"` // copies of messages without a valid signature
}

// Refused counts the connections and requests that a node has refused since it started, because it could not
// establish that the caller is its owner.
type Refused struct {
	OtherUsers   int64 `json:"other_users"`  // connections of other users
	Unidentified int64 `json:"unidentified"` // requests of callers that hung up before they were identified
}

// Param is a parameter of the protocol.
type Param struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// Traffic counts the packets between a node and its peers since the node started. Bytes are counted for whole lines,
// after any compression. Dropped packets are not counted.
type Traffic struct {
	deprecatedTraffic
	RelaysSent       int64 `json:"relays_sent"` // /RELAY, /REPAIR and parts
	ControlSent      int64 `json:"control_sent"`
	BytesSent        int64 `json:"bytes_sent"`
	ControlBytesSent int64 `json:"control_bytes_sent"` // part of BytesSent
	RelaysReceived   int64 `json:"relays_received"`
	Repaired         int64 `json:"repaired"` // messages that arrived through reconciliation
	ControlReceived  int64 `json:"control_received"`
	Overflows        int64 `json:"overflows"` // how often the outbox of a link became full

	OtherTopics int64 `json:"other_topics,omitempty"` // relays dropped for their topic; part of RelaysReceived
	BytesSaved  int64 `json:"bytes_saved,omitempty"`  // bytes that compression saved; not part of BytesSent

	Parts PartTraffic `json:"parts,omitzero"`

	// The packets of the membership are counted only here, and in none of the fields above.
	MemberSent      int64 `json:"member_sent,omitempty"`
	MemberBytesSent int64 `json:"member_bytes_sent,omitempty"`

	// Delays is a histogram of the age that messages from peers had at their first arrival; see DelayBounds.
	Delays [len(DelayBounds) + 1]int64 `json:"delays"`
	// DelaySum is the sum of those ages.
	DelaySum time.Duration `json:"delay_sum_ns"`
}

// PartTraffic counts the relays that carry only a part of a message. Of a message that k parts rebuild, each part is
// one relay, but 1/k of a copy.
type PartTraffic struct {
	Sent     int64 `json:"sent"`     // the parts among Traffic.RelaysSent
	Received int64 `json:"received"` // the parts among Traffic.RelaysReceived, without Traffic.OtherTopics

	SentCopies      float64 `json:"sent_copies"`      // Sent, in copies
	ReceivedCopies  float64 `json:"received_copies"`  // Received, in copies, without RejectedCopies
	DuplicateCopies float64 `json:"duplicate_copies"` // the share of ReceivedCopies whose messages were stored already

	// RejectedCopies counts the parts for which gossip.Node.IsForgery is true. Counts.Rejected leaves out their texts.
	RejectedCopies float64 `json:"rejected_copies,omitempty"`
}

// CopiesRejected returns the copies without a valid signature that were received, whole or in parts.
func (s Status) CopiesRejected() float64 {
	if s.Counts == nil {
		return 0
	}
	return float64(s.Counts.Rejected) + s.Traffic.Parts.RejectedCopies
}

// CopiesSent returns the copies of messages that were sent, whole or in parts.
func (t Traffic) CopiesSent() float64 { return float64(t.RelaysSent-t.Parts.Sent) + t.Parts.SentCopies }

// CopiesReceived returns the copies of messages that were received, whole or in parts. It leaves out other topics and
// forged parts.
func (t Traffic) CopiesReceived() float64 {
	return float64(t.RelaysReceived-t.OtherTopics-t.Parts.Received) + t.Parts.ReceivedCopies
}

// DelayBounds are the inclusive upper bounds of the buckets in Traffic.Delays. The last bucket has no bound, and counts
// all longer delays.
var DelayBounds = [...]time.Duration{
	ms, 2 * ms, 5 * ms, 10 * ms, 20 * ms, 50 * ms, 100 * ms, 200 * ms, 500 * ms,
	time.Second, 2 * time.Second, 5 * time.Second, 10 * time.Second, time.Minute,
}

const ms = time.Millisecond
