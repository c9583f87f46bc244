package gossip

import (
	"errors"
	"fmt"

	"github.com/cespare/xxhash/v2"
)

// MaxParts is the number of different parts that a message has.
const MaxParts = 256

// Code is an erasure code with MaxParts pieces. Package erasure implements it.
type Code interface {
	// AppendPiece appends a piece of a text, which has PieceSize bytes. Any needed different pieces rebuild the text.
	AppendPiece(b []byte, text string, index, needed int) []byte
	// Rebuild returns the text of at least needed pieces. The missing pieces are nil. It changes no piece.
	Rebuild(pieces [MaxParts][]byte, needed, textSize int) string
}

// Piece is what a part brings over the wire in place of the text of its message. A simulation needs no pieces, because
// its parts point to the whole message. A Piece never changes.
type Piece struct {
	Data     []byte // the piece itself, of PieceSize bytes
	TextSize int    // the length of the whole text, in bytes
	TextHash uint64 // the Message.TextHash of the whole text
	Code     Code   // the code that rebuilds the text
}

// PieceSize returns the bytes of each piece of a text.
func PieceSize(textSize, needed int) int { return (textSize + needed - 1) / needed }

// TextSize returns the length of the whole text, even if the message has only a Piece of it.
func (m *Message) TextSize() int {
	if m.Piece != nil {
		return m.Piece.TextSize
	}
	return len(m.Text)
}

// TextHash returns the XXH64 hash of the whole text, even if the message has only a Piece of it.
func (m *Message) TextHash() uint64 {
	if m.Piece != nil {
		return m.Piece.TextHash
	}
	return xxhash.Sum64String(m.Text)
}

// HasTextOf reports whether two messages have the same text. Either may have only a Piece of it.
func (m *Message) HasTextOf(other *Message) bool {
	if m.Piece == nil && other.Piece == nil {
		return m.Text == other.Text
	}
	return m.TextSize() == other.TextSize() && m.TextHash() == other.TextHash()
}

// withText returns a whole message that has the given text, and the key and the attributes of m.
func (m *Message) withText(text string) *Message {
	whole := *m
	whole.Text = text
	whole.Piece = nil
	return &whole
}

// check refuses a piece that no text has.
func (p *Piece) check(needed int) error {
	if p.TextSize < 1 {
		return errors.New("the text is empty")
	}
	if size := PieceSize(p.TextSize, needed); len(p.Data) != size {
		return fmt.Errorf("the piece has %d bytes instead of %d", len(p.Data), size)
	}
	return nil
}
