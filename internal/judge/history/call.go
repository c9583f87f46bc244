package history

import "time"

// Call is a request that a key-value service has handled.
type Call struct {
	Node           int
	Service        string
	Request, Reply int           // the indexes of the two packets in History.Packets
	At             time.Duration // when the service handled the request
	Access
}

// Access is what a request did with its key. The key and the values are excerpts of JSON, safe to print. A value is ""
// if the key did not exist.
type Access struct {
	Type     string // the type of the request: read, write or cas
	Key      string
	From, To string // the value that a cas expects, and the value that a cas or a write is to store
	Code     int    // the error code of the reply, or 0

	Seen          string // the value in the version or replica that answered
	Before, After string // the newest value before and after the request
	IsStale       bool   // Seen is older than Before
}

// SentAt returns when the node sent the request of a call.
func (h *History) SentAt(c *Call) time.Duration { return h.Packets[c.Request].SentAt }

// IsAnsweredBy reports whether the reply of a call had reached its node at a time.
func (h *History) IsAnsweredBy(c *Call, at time.Duration) bool {
	reply := &h.Packets[c.Reply]
	return reply.HasArrived() && reply.EndedAt <= at
}
