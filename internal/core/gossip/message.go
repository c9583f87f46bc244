package gossip

import (
	"bytes"
	"errors"
	"fmt"
	"strconv"
	"unicode/utf8"

	"gossip/internal/base/private"
	"gossip/internal/core/decimal"
	"gossip/protocol"
)

// MaxNodeID is the largest ID that a node can have; see Config.MaxNodes.
const MaxNodeID = private.MaxNodeID

// MaxRelays is the largest relay limit of a message.
const MaxRelays = 64

// Message is a text that a client published. It never changes.
type Message struct {
	Key
	Text      string // UTF-8, not empty
	Topic     string // "" means that the message is for all nodes; see CheckTopic
	Signature string // the origin's signature, SignatureSize bytes; "" if the message is not signed

	// IsUrgent gives the message a higher Priority. Copies that differ only in this field do not conflict, and a node
	// keeps the value of the first copy.
	IsUrgent bool

	// Piece, unless nil, takes the place of the Text. Only a part that has come over the wire has such a message, and
	// the node never stores it.
	Piece *Piece
}

// SignatureSize is the length of an Ed25519 signature in bytes.
const SignatureSize = 64

// public returns the message as protocols see it.
func (m *Message) public() protocol.Message {
	return protocol.Message{Key: m.Key, Text: m.Text, Topic: m.Topic, IsUrgent: m.IsUrgent}
}

// size returns the bytes of the content of the message.
func (m *Message) size() int64 { return int64(len(m.Text) + len(m.Topic) + len(m.Signature)) }

// sameAs reports whether two messages with the same key agree. Otherwise they conflict.
func (m *Message) sameAs(other *Message) bool {
	return m == other || (m.Text == other.Text && m.Topic == other.Topic)
}

// CheckPublished refuses a text or a relay limit that no message can have.
func CheckPublished(text string, relays uint8) error {
	if !utf8.ValidString(text) {
		return errors.New("the text is not valid UTF-8")
	}
	return checkRelayed(text, relays)
}

// checkRelayed is CheckPublished without the check for UTF-8, which was done when the text was published.
func checkRelayed(text string, relays uint8) error {
	if text == "" {
		return errors.New("the text is empty")
	}
	return checkRelayLimit(relays)
}

func checkRelayLimit(relays uint8) error {
	if relays < 1 || relays > MaxRelays {
		return fmt.Errorf("relay limit %d is not between 1 and %d", relays, MaxRelays)
	}
	return nil
}

// ID returns the public name of the message: its text, an underscore, and its time in ns.
func (m *Message) ID() string { return m.Text + "_" + strconv.FormatInt(m.Time, 10) }

// ParseID splits a message ID into text and time (Unix ns). The text may contain underscores.
func ParseID(id string) (text string, ns int64, err error) {
	b, ns, err := ParseIDBytes([]byte(id))
	return string(b), ns, err
}

// ParseIDBytes is like ParseID, for a byte slice. The returned text is a part of id, not a copy.
func ParseIDBytes(id []byte) (text []byte, ns int64, err error) {
	// Fast path: all times since 2001 have 19 digits, which tells where the underscore is.
	const usualDigits = 19
	if cut := len(id) - usualDigits - len("_"); cut > 0 && id[cut] == '_' {
		if ns, size := decimal.Prefix(id[cut+1:]); size == usualDigits {
			return id[:cut], ns, nil
		}
	}

	cut := bytes.LastIndexByte(id, '_')
	if cut < 0 {
		return nil, 0, errors.New("message ID has no underscore; expected <text>_<unix ns>")
	}
	if cut == 0 {
		return nil, 0, errors.New("message ID has an empty text; expected <text>_<unix ns>")
	}

	digits := id[cut+1:]
	ns, size := decimal.Prefix(digits)
	if ns == 0 || size < len(digits) {
		return nil, 0, fmt.Errorf("message ID has the invalid time %.40q; expected <text>_<unix ns>", digits)
	}
	return id[:cut], ns, nil
}

// messageClock assigns times to the messages of one node. Message IDs must be unique even if two nodes accept the
// same text in the same nanosecond. So a node uses only times that are congruent to its node ID modulo
// Arena.modulus, a power of two that is at least as large as any node ID.
type messageClock struct {
	last int64 // the last time that was assigned, in Unix ns
}

// next returns the first unused time of the node, at or after now.
func (c *messageClock) next(now int64, id NodeID, modulus int64) int64 {
	earliest := max(now, c.last+1, 1) // the time of a valid Key is at least 1

	// Time is divided into blocks of length modulus, and the node has one time in each block.
	blockStart := earliest - earliest%modulus
	ns := blockStart + int64(id)%modulus
	if ns < earliest {
		ns += modulus
	}

	c.last = ns
	return ns
}
