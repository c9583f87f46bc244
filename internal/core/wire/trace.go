package wire

import (
	"bytes"
	"encoding/json"
	"math"
)

// TraceRequest is the payload of /TRACE. It selects one message by its ID or by its origin and time, or all messages
// whose text equals Text. If all fields are empty, it selects the latest messages.
type TraceRequest struct {
	ID   string `json:"id,omitempty"`
	Text string `json:"text,omitempty"`

	// Nodes of release 0.2.0 and earlier ignore these two fields.
	Origin int   `json:"origin,omitempty"`
	TimeNS int64 `json:"time_ns,omitempty"`
}

// TraceReply is the reply to /TRACE.
type TraceReply struct {
	Node     int             `json:"node"`
	Messages []TracedMessage `json:"messages"` // at most the latest MaxTraced, in order of delivery

	// Parts is empty unless the protocol sends parts. It has an entry for each of the Messages, or for the requested ID
	// if the node lacks that message.
	Parts []TracedParts `json:"parts,omitempty"`
}

// TracedParts counts the parts of a message that arrived at a node, and that TracedMessage does not list. A text that
// the node has rebuilt is one arrival there, which stands for the parts that it needed.
type TracedParts struct {
	TimeNS int64   `json:"time_ns"` // the time of the message, which no other message of the network has
	Unused float64 `json:"unused"`  // the parts, in copies
}

// MaxTraced limits the messages in a TraceReply.
const MaxTraced = 16

// TracedMessage is a message with its arrivals at a node.
type TracedMessage struct {
	ID          string    `json:"id"`
	Text        string    `json:"text"`
	Topic       string    `json:"topic,omitempty"`
	Origin      int       `json:"origin"`
	TimeNS      int64     `json:"time_ns"`
	IsUrgent    bool      `json:"urgent,omitempty"`
	Arrivals    []Arrival `json:"arrivals"`           // the first arrival is the delivery
	WithoutPath int       `json:"unkept"`             // the number of arrivals whose paths were not kept in Arrivals
	Replaced    bool      `json:"replaced,omitempty"` // the node delivered another text, then replaced it with Text
}

// Arrival is the arrival of one copy of a message.
type Arrival struct {
	Path []int `json:"path"`
	AtNS int64 `json:"at_ns"`
}

// DeliveriesRequest is the payload of /DELIVERIES.
type DeliveriesRequest struct {
	From int `json:"from"` // position in the order of delivery, from 0
}

// DeliveriesReply is the reply to /DELIVERIES. It has at most MaxDeliveries entries, in order of delivery.
type DeliveriesReply struct {
	Node       int        `json:"node"`
	From       int        `json:"from"`
	Total      int        `json:"total"` // the number of the node's messages, including forgotten ones
	Deliveries []Delivery `json:"deliveries"`
	Next       int        `json:"next"` // the value of From for the next request
}

// MaxDeliveries limits the deliveries in a DeliveriesReply.
const MaxDeliveries = 50_000

// Delivery is [origin, origination time, time of the first arrival, number of arrivals]. Times are Unix ns.
type Delivery [4]int64

// ParseDeliveriesReply parses a reply to /DELIVERIES that is not an ErrorReply. It must be fast, because a benchmark
// fetches millions of deliveries. So a scanner reads the exact form that nodes write, and only other forms go to
// encoding/json.
func ParseDeliveriesReply(line []byte) (DeliveriesReply, error) {
	s := scanner{rest: line}
	if reply, ok := s.deliveriesReply(); ok {
		return reply, nil
	}

	var reply DeliveriesReply
	err := json.Unmarshal(line, &reply)
	return reply, err
}

// deliveriesReply reads a DeliveriesReply whose fields are in the order in which nodes write them.
func (s *scanner) deliveriesReply() (r DeliveriesReply, ok bool) {
	node, hasNode := s.intField(`{"node":`)
	from, hasFrom := s.intField(`,"from":`)
	total, hasTotal := s.intField(`,"total":`)
	if !hasNode || !hasFrom || !hasTotal || !s.takeWord(`,"deliveries":[`) {
		return r, false
	}

	deliveries := make([]Delivery, 0, bytes.Count(s.rest, []byte("[")))
	for !s.take(']') {
		if len(deliveries) > 0 && !s.take(',') {
			return r, false
		}
		d, ok := s.delivery()
		if !ok {
			return r, false
		}
		deliveries = append(deliveries, d)
	}

	next, hasNext := s.intField(`,"next":`)
	if !hasNext || !s.take('}') || s.end() != nil {
		return r, false
	}
	return DeliveriesReply{Node: node, From: from, Total: total, Deliveries: deliveries, Next: next}, true
}

// intField reads a prefix, and then an integer that is not negative.
func (s *scanner) intField(prefix string) (_ int, ok bool) {
	if !s.takeWord(prefix) {
		return 0, false
	}
	n, ok := s.number(math.MaxInt64)
	return int(n), ok
}

// delivery reads a list of four numbers.
func (s *scanner) delivery() (d Delivery, ok bool) {
	for i, before := range [...]byte{'[', ',', ',', ','} {
		if d[i], ok = s.numberAfter(before, math.MaxInt64); !ok {
			return d, false
		}
	}
	return d, s.take(']')
}
