package judge

import (
	"encoding/json"
	"strings"

	"gossip/internal/base/text"
)

// MessageEvent is something that happened to a message. Its fields are a line of the message log; see
// doc/reference/judge.md.
type MessageEvent struct {
	AtMS  float64         `json:"at_ms"` // the time since the start of the workload; 0 during the setup
	Event EventKind       `json:"event"`
	Src   string          `json:"src"`
	Dest  string          `json:"dest"`
	Body  json.RawMessage `json:"body"`
	Fault string          `json:"fault,omitempty"` // the fault that dropped the message
}

// EventKind says what happened to a message.
type EventKind string

// The kinds of events. Only nodes send and receive in the log: clients and services have no events of their own.
const (
	Sent     EventKind = "send" // a node wrote the message
	Received EventKind = "recv" // the message was passed to a node
	Dropped  EventKind = "drop"
)

// observe sets the time and the body of an event, and passes the event to Config.Observe. The body is given in parts.
func (h *host) observe(e MessageEvent, body ...string) {
	if h.cfg.Observe == nil {
		return
	}

	if h.hasWorkloadBegun() {
		e.AtMS = text.Milliseconds(h.elapsed())
	}
	e.Body = json.RawMessage(strings.Join(body, ""))
	h.cfg.Observe(e)
}
