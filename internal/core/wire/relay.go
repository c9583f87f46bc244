package wire

import (
	"bytes"
	"errors"
	"fmt"
	"strconv"

	"gossip/internal/core/gossip"
)

// appendRelay appends the payload of /RELAY and /REPAIR:
//
//	1|["Hello World_1700000000000000001", [1, 8]]
//
// The list has a third element if the message has a topic or a signature, or is urgent; see appendAttributes.
func appendRelay(b []byte, p gossip.Packet) []byte {
	b = appendRelayHead(b, p.Relays)
	b = appendID(b, p.Message)
	return appendRelayTail(b, &p)
}

// AppendKeep appends a /KEEP line, which has the same payload as /RELAY.
func AppendKeep(b []byte, p gossip.Packet) []byte {
	b = appendRelay(append(b, VerbKeep+":"...), p)
	return append(b, '\n')
}

// appendPath appends a JSON list with a space after each comma, like the original Python program.
func appendPath(b []byte, ids []gossip.NodeID) []byte {
	b = append(b, '[')
	for i, id := range ids {
		if i > 0 {
			b = append(b, ", "...)
		}
		b = strconv.AppendUint(b, uint64(id), 10)
	}
	return append(b, ']')
}

// Parser parses the packets that one node receives. It does not allocate a Message that the node already has. It is
// not safe for concurrent use. All fields are optional, except that Line and Read need Kinds.
type Parser struct {
	// Kinds are the packets that Line accepts; see gossip.Protocol.Kinds.
	Kinds []*gossip.PacketKind
	// Known returns the node's stored message with this key and this text, or nil if there is none.
	Known func(key gossip.Key, text []byte) *gossip.Message
	// Paths allocates the paths of the packets; see gossip.Node.Paths.
	Paths *gossip.PathAllocator
	// MaxPath returns the length of the longest path for a relay limit; see gossip.Node.MaxPath.
	MaxPath func(relays uint8) int

	// scanMessage sets these two fields, in addition to the results that it returns.
	ids      []gossip.NodeID // the nodes of the path
	tailSize int             // the number of bytes from the closing quote of the ID to the end of the relay

	lastLine    envelope  // the envelope of the last relay that Read parsed
	lastPayload envelope  // the envelope of the last payload that Relay parsed
	lastID      encodedID // the ID of the last relay that matched a remembered envelope
}

// NewParser returns a Parser for the packets that a node receives.
func NewParser(node *gossip.Node) *Parser {
	return &Parser{
		Kinds:   node.Protocol().Kinds(),
		Known:   node.Store().Known,
		Paths:   node.Paths(),
		MaxPath: node.MaxPath,
	}
}

// Relay parses the payload of /RELAY: <relay limit>|["<id>", [<path>]]. The first node of the path is
// the origin. The packet shares no memory with the payload.
func (parser *Parser) Relay(payload []byte) (gossip.Packet, error) {
	var p gossip.Packet
	// Fast path: the payload differs from the previous one only in its ID.
	if parser.parseInEnvelope(&parser.lastPayload, payload, &p) {
		return p, nil
	}

	p, err := parser.parseRelay(gossip.Relay, payload)
	p.Kind = gossip.Relay
	if err == nil {
		parser.lastPayload.remember(payload, parser.tailSize, &p)
	}
	return p, err
}

// relayUsage has the short form of /RELAY, like the example that a client gets with an error.
const relayUsage = `/RELAY takes ["<id>", [<path>]]`

// parseRelay parses the payload of a relay in full, without the fast path. The unused parameter gives it the signature
// that the table in packets.go needs.
func (parser *Parser) parseRelay(_ *gossip.PacketKind, payload []byte) (p gossip.Packet, err error) {
	s := scanner{rest: payload}
	digits := s.until('|')
	if digits == nil && bytes.HasPrefix(payload, []byte("[")) { // only a client may omit the limit; see ParseRequest
		return p, fmt.Errorf(`missing the relay limit and "|" before %s`, excerpt(payload))
	}
	if digits == nil {
		return p, fmt.Errorf("expected a list in %s; %s", excerpt(payload), relayUsage)
	}
	if p.Relays, err = parseRelays(digits); err != nil {
		return p, err
	}

	list := s.rest
	id, attributes, err := parser.scanMessage(&s)
	if err != nil {
		return p, fmt.Errorf("%w in %s; %s", err, excerpt(list), relayUsage)
	}

	text, ns, err := gossip.ParseIDBytes(id)
	if err != nil {
		return p, err
	}
	if parser.MaxPath != nil && len(parser.ids) > parser.MaxPath(p.Relays) {
		return p, fmt.Errorf("the path has %d nodes, but the limit in this network is %d",
			len(parser.ids), parser.MaxPath(p.Relays))
	}

	if parser.Paths == nil {
		parser.Paths = new(gossip.PathAllocator)
	}
	p.Path = parser.Paths.New(parser.ids)
	p.Message = parser.message(gossip.Key{Origin: parser.ids[0], Time: ns}, text, &attributes)
	return p, nil
}

// message returns the node's stored message if it has this key, text and attributes. Otherwise it returns a new one.
func (parser *Parser) message(key gossip.Key, text []byte, a *attributes) *gossip.Message {
	if parser.Known != nil {
		if m := parser.Known(key, text); m != nil && a.belongTo(m) {
			return m
		}
	}
	return &gossip.Message{
		Key:       key,
		Text:      string(text),
		Topic:     a.topic,
		Signature: a.signature,
		IsUrgent:  a.isUrgent,
	}
}

// scanMessage reads ["<id>", [<path>]], with optional attributes after the path. It leaves the path in parser.ids, and
// sets parser.tailSize. The ID may alias the input.
func (parser *Parser) scanMessage(s *scanner) (id []byte, a attributes, err error) {
	if !s.take('[') {
		return nil, a, errors.New("expected a list")
	}
	if id, err = s.str(); err != nil {
		return nil, a, err
	}
	parser.tailSize = len(`"`) + len(s.rest)

	if !s.take(',') {
		return nil, a, errors.New("missing comma after the ID")
	}
	if parser.ids, err = s.path(parser.ids[:0]); err != nil {
		return nil, a, err
	}

	if s.take(',') {
		if a, err = s.attributes(); err != nil {
			return nil, a, err
		}
	}
	if !s.take(']') || !s.isAtEnd() {
		return nil, a, errors.New("expected the end of the list after the path")
	}
	return id, a, nil
}

// path reads a JSON list of node IDs and appends them to ids.
func (s *scanner) path(ids []gossip.NodeID) ([]gossip.NodeID, error) {
	if !s.take('[') {
		return ids, errors.New("missing path")
	}

	for {
		id, ok := s.nodeID()
		if !ok {
			return ids, fmt.Errorf("path element is not a node ID (1 to %d)", gossip.MaxNodeID)
		}
		ids = append(ids, gossip.NodeID(id))
		if s.take(']') {
			return ids, nil
		}
		if !s.take(',') {
			return ids, errors.New("unterminated path")
		}
	}
}
