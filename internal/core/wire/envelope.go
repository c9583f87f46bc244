package wire

import (
	"bytes"
	"strconv"

	"gossip/internal/core/decimal"
	"gossip/internal/core/gossip"
)

// maxEnvelope is the length in bytes of the longest envelope that is remembered.
const maxEnvelope = 1 << 10

// An envelope is a relay without the ID of its message: the bytes before and after the ID, and what they mean.
// Under load the messages of one origin arrive in a row and by the same path, so a Parser and an Encoder
// remember the last envelope, and handle only the ID if the next relay has the same one.
type envelope struct {
	head, tail []byte // up to and from the quotes around the ID; empty if nothing is remembered

	kind       *gossip.PacketKind
	path       *gossip.Path
	relays     uint8
	origin     gossip.NodeID
	attributes attributes
}

// remember takes the envelope from the encoding of a packet, whose last tailSize bytes begin with the quote
// after the ID.
func (e *envelope) remember(encoded []byte, tailSize int, p *gossip.Packet) {
	headSize := bytes.IndexByte(encoded, '"') + 1
	if headSize+tailSize > maxEnvelope {
		return
	}
	e.head = append(e.head[:0], encoded[:headSize]...)
	e.tail = append(e.tail[:0], encoded[len(encoded)-tailSize:]...)
	e.kind, e.path, e.relays = p.Kind, p.Path, p.Relays
	e.origin, e.attributes = p.Message.Origin, attributesOf(p.Message)
}

// idIn returns the ID if the input is this envelope around an ID without escapes, and otherwise nil.
func (e *envelope) idIn(input []byte) []byte {
	end := len(input) - len(e.tail)
	if len(e.head) == 0 || end <= len(e.head) ||
		!bytes.Equal(input[end:], e.tail) || !bytes.Equal(input[:len(e.head)], e.head) {
		return nil
	}
	if rest := input[len(e.head):]; plainPrefix(rest) == end-len(e.head) {
		return input[len(e.head):end]
	}
	return nil
}

// parseInEnvelope parses a relay into p if it has the given envelope and a valid ID. Otherwise it returns false.
func (parser *Parser) parseInEnvelope(e *envelope, input []byte, p *gossip.Packet) bool {
	id := e.idIn(input)
	if id == nil {
		return false
	}
	text, ns, err := gossip.ParseIDBytes(id)
	if err != nil || !parser.Paths.Reuse(e.path) {
		return false
	}
	*p = gossip.Packet{}
	p.Kind, p.Path, p.Relays = e.kind, e.path, e.relays
	p.Message = parser.message(gossip.Key{Origin: e.origin, Time: ns}, text, &e.attributes)
	if len(id) <= maxEnvelope {
		parser.lastID.message, parser.lastID.encoded = p.Message, append(parser.lastID.encoded[:0], id...)
	}
	return true
}

// An encodedID is what appendID writes for a message.
type encodedID struct {
	message *gossip.Message
	encoded []byte
}

// Encoder writes the packets that one node sends. It is for one goroutine. The zero value is ready.
type Encoder struct {
	// Parser is optional. The Encoder copies the ID of the message that it has just read.
	Parser *Parser

	last envelope
}

// Append is AppendPacket, and faster for relays in a row.
func (enc *Encoder) Append(b []byte, p *gossip.Packet) []byte {
	if p.Kind.Content != gossip.MessageContent {
		return AppendPacket(b, *p)
	}
	e, m := &enc.last, p.Message
	if e.path != p.Path || e.kind != p.Kind || e.relays != p.Relays || !e.attributes.belongTo(m) {
		start := len(b)
		b = appendID(appendRelayHead(append(append(b, p.Kind.Verb...), ':'), p.Relays), m)
		idEnd := len(b)
		b = append(appendRelayTail(b, p), '\n')
		e.remember(b[start:], len(b)-idEnd, p)
		return b
	}
	b = append(b, e.head...)
	if enc.Parser != nil && enc.Parser.lastID.message == m {
		return append(append(b, enc.Parser.lastID.encoded...), e.tail...)
	}
	return append(appendID(b, m), e.tail...)
}

// appendRelayHead appends the payload of a relay up to the quote before the ID.
func appendRelayHead(b []byte, relays uint8) []byte {
	return append(strconv.AppendUint(b, uint64(relays), 10), `|["`...)
}

// appendID appends the ID of a message as a JSON string without its quotes.
func appendID(b []byte, m *gossip.Message) []byte {
	return decimal.Append(append(appendEscaped(b, m.Text), '_'), m.Time)
}

// appendRelayTail appends the payload of a relay from the quote after the ID.
func appendRelayTail(b []byte, p *gossip.Packet) []byte {
	var ids [16]gossip.NodeID // long enough for most paths
	b = appendPath(append(b, `", `...), p.Path.AppendIDs(ids[:0]))
	return append(appendAttributes(b, p.Message), ']')
}
