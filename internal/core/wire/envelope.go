package wire

import (
	"bytes"
	"strconv"

	"gossip/internal/core/decimal"
	"gossip/internal/core/gossip"
)

// An envelope is a relay without the ID of its message: the bytes before and after the ID, and their parsed values. In
// this relay, the ID is Hello_1700000000000000001:
//
//	/RELAY:1|["Hello_1700000000000000001", [1, 8]]
//
// Under load, the messages of one origin arrive one after another and by the same path. So a Parser and an Encoder
// remember the last envelope, and process only the ID if the next relay has the same envelope.
type envelope struct {
	head []byte // the bytes before the ID, including its opening quote; empty if nothing is remembered
	tail []byte // the bytes after the ID, including its closing quote

	kind       *gossip.PacketKind
	path       *gossip.Path
	relays     uint8
	origin     gossip.NodeID
	attributes attributes
}

// maxEnvelope is the length in bytes of the longest envelope that is remembered. It also limits a remembered ID.
const maxEnvelope = 1 << 10

// remember stores the envelope of p, unless it is longer than maxEnvelope. encoded is the encoding of p, and its last
// tailSize bytes begin with the closing quote of the ID.
func (e *envelope) remember(encoded []byte, tailSize int, p *gossip.Packet) {
	headSize := bytes.IndexByte(encoded, '"') + 1 // the first quote of a relay opens the ID
	if headSize+tailSize > maxEnvelope {
		return
	}

	e.head = append(e.head[:0], encoded[:headSize]...)
	e.tail = append(e.tail[:0], encoded[len(encoded)-tailSize:]...)
	e.kind = p.Kind
	e.path = p.Path
	e.relays = p.Relays
	e.origin = p.Message.Origin
	e.attributes = attributesOf(p.Message)
}

// idIn returns the ID if the input consists of this envelope around an ID without escapes. Otherwise it returns nil.
func (e *envelope) idIn(input []byte) []byte {
	idStart, idEnd := len(e.head), len(input)-len(e.tail)
	if len(e.head) == 0 || idEnd <= idStart {
		return nil
	}
	if !bytes.Equal(input[idEnd:], e.tail) || !bytes.Equal(input[:idStart], e.head) {
		return nil
	}

	// If the ID has no escapes, the first byte that is not plain is its closing quote.
	if plainPrefix(input[idStart:]) != idEnd-idStart {
		return nil
	}
	return input[idStart:idEnd]
}

// parseInEnvelope parses a relay into p if it has the given envelope and a valid ID, and if the PathAllocator still has
// the envelope's path in its cache. Otherwise it returns false, and the caller must parse the whole relay.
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
	p.Kind = e.kind
	p.Path = e.path
	p.Relays = e.relays
	p.Message = parser.message(gossip.Key{Origin: e.origin, Time: ns}, text, &e.attributes)

	// The node may forward this message next. Its Encoder can then copy the ID.
	if len(id) <= maxEnvelope {
		parser.lastID.message = p.Message
		parser.lastID.encoded = append(parser.lastID.encoded[:0], id...)
	}
	return true
}

// An encodedID is a message together with the bytes that appendID writes for it.
type encodedID struct {
	message *gossip.Message
	encoded []byte
}

// Encoder writes the packets that one node sends. It is not safe for concurrent use. The zero value is ready to use.
type Encoder struct {
	// Parser is optional. When the node relays the message that Parser has just read, the Encoder copies the ID from
	// Parser instead of encoding it again.
	Parser *Parser

	last envelope // the envelope of the last relay
}

// Append is like AppendPacket, but faster for consecutive relays with the same envelope.
func (enc *Encoder) Append(b []byte, p *gossip.Packet) []byte {
	if p.Kind.Content != gossip.MessageContent {
		return AppendPacket(b, *p)
	}

	e, m := &enc.last, p.Message
	isSameEnvelope := e.path == p.Path && e.kind == p.Kind && e.relays == p.Relays && e.attributes.belongTo(m)
	if !isSameEnvelope {
		return enc.appendAndRemember(b, p)
	}

	b = append(b, e.head...)
	if enc.Parser != nil && enc.Parser.lastID.message == m {
		b = append(b, enc.Parser.lastID.encoded...)
	} else {
		b = appendID(b, m)
	}
	return append(b, e.tail...)
}

// appendAndRemember appends the line of a relay, and remembers its envelope.
func (enc *Encoder) appendAndRemember(b []byte, p *gossip.Packet) []byte {
	start := len(b)
	b = append(b, p.Kind.Verb...)
	b = append(b, ':')
	b = appendRelayHead(b, p.Relays)
	b = appendID(b, p.Message)

	idEnd := len(b)
	b = appendRelayTail(b, p)
	b = append(b, '\n')

	enc.last.remember(b[start:], len(b)-idEnd, p)
	return b
}

// appendRelayHead appends the payload of a relay up to and including the opening quote of the ID.
func appendRelayHead(b []byte, relays uint8) []byte {
	return append(strconv.AppendUint(b, uint64(relays), 10), `|["`...)
}

// appendID appends the ID of a message as a JSON string without its quotes.
func appendID(b []byte, m *gossip.Message) []byte {
	b = appendEscaped(b, m.Text)
	b = append(b, '_')
	return decimal.Append(b, m.Time)
}

// appendRelayTail appends the rest of the payload of a relay, beginning with the closing quote of the ID.
func appendRelayTail(b []byte, p *gossip.Packet) []byte {
	var ids [16]gossip.NodeID // long enough for most paths
	b = append(b, `", `...)
	b = appendPath(b, p.Path.AppendIDs(ids[:0]))
	b = appendAttributes(b, p.Message)
	return append(b, ']')
}
