package wire

import (
	"bytes"
	"encoding/json"
	"math"
)

// TraceRequest is the payload of /TRACE: an id, or a text that several messages can have. Without both it is
// for the latest messages.
type TraceRequest struct {
	ID   string `json:"id,omitempty"`
	Text string `json:"text,omitempty"`
}

// TraceReply is the reply to /TRACE.
type TraceReply struct {
	Node     int             `json:"node"`
	Messages []TracedMessage `json:"messages"` // the latest, at most MaxTraced, in order of delivery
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
	Arrivals    []Arrival `json:"arrivals"`           // the first is the delivery
	WithoutPath int       `json:"unkept"`             // further arrivals, whose paths were not kept
	Replaced    bool      `json:"replaced,omitempty"` // the text has replaced the one that was delivered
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

// DeliveriesReply is the reply to /DELIVERIES: at most MaxDeliveries, in order of delivery.
type DeliveriesReply struct {
	Node       int        `json:"node"`
	From       int        `json:"from"`
	Total      int        `json:"total"` // all messages of the node, with the forgotten ones
	Deliveries []Delivery `json:"deliveries"`
	Next       int        `json:"next"` // the position from which to go on
}

// MaxDeliveries limits the deliveries in a DeliveriesReply.
const MaxDeliveries = 50_000

// Delivery is [origin, origination time, time of the first arrival, number of arrivals]. Times are Unix ns.
type Delivery [4]int64

// ParseDeliveriesReply parses a reply to /DELIVERIES that is no ErrorReply. A benchmark fetches millions of
// deliveries, so the form that nodes write is read without encoding/json.
func ParseDeliveriesReply(line []byte) (DeliveriesReply, error) {
	s := scanner{rest: line}
	if reply, ok := s.deliveriesReply(); ok {
		return reply, nil
	}
	var reply DeliveriesReply
	err := json.Unmarshal(line, &reply)
	return reply, err
}

func (s *scanner) deliveriesReply() (r DeliveriesReply, ok bool) {
	ok = true
	numberAfter := func(prefix string) int64 {
		hasPrefix := s.takeWord(prefix)
		n, isNumber := s.number(math.MaxInt64)
		ok = ok && hasPrefix && isNumber
		return n
	}
	r.Node, r.From = int(numberAfter(`{"node":`)), int(numberAfter(`,"from":`))
	r.Total, r.Deliveries = int(numberAfter(`,"total":`)), make([]Delivery, 0, bytes.Count(s.rest, []byte("[")))
	ok = ok && s.takeWord(`,"deliveries":[`)
	for ok && !s.take(']') {
		ok = len(r.Deliveries) == 0 || s.take(',')
		d := Delivery{numberAfter("["), numberAfter(","), numberAfter(","), numberAfter(",")}
		r.Deliveries, ok = append(r.Deliveries, d), ok && s.take(']')
	}
	r.Next = int(numberAfter(`,"next":`))
	return r, ok && s.take('}') && s.end() == nil
}
