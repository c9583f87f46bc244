package judge

import (
	"encoding/json"
	"strings"

	"gossip/internal/base/text"
)

// MessageEvent is something that happened to a message. Its fields are a line of the message log; see
// doc/reference/judge.md.
type MessageEvent struct {
	AtMS  float64         `json:"at_ms"` // since the start of the workload; 0 during the setup
	Event EventKind       `json:"event"`
	Src   string          `json:"src"`
	Dest  string          `json:"dest"`
	Body  json.RawMessage `json:"body"`
	Fault string          `json:"fault,omitempty"` // that dropped it
}

// EventKind says what happened to a message.
type EventKind string

// Clients and services have no events of their own.
const (
	Sent     EventKind = "send" // a node wrote it
	Received EventKind = "recv" // it was passed to a node
	Dropped  EventKind = "drop"
)

// observe completes an event with its time and the parts of its body, and passes it to Config.Observe.
func (h *host) observe(e MessageEvent, body ...string) {
	if h.cfg.Observe == nil {
		return
	}
	if h.zero > 0 {
		e.AtMS = text.Milliseconds(h.elapsed())
	}
	e.Body = json.RawMessage(strings.Join(body, ""))
	h.cfg.Observe(e)
}
