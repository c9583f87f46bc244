package wire

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"strconv"

	"gossip/internal/core/decimal"
	"gossip/internal/core/gossip"
)

// codec writes and parses the payloads of packets with one type of content.
type codec struct {
	append func(b []byte, p gossip.Packet) []byte
	parse  func(parser *Parser, kind *gossip.PacketKind, payload []byte) (gossip.Packet, error)

	// size returns the length of what append writes. A simulation uses it to count the bytes of millions of packets
	// without writing them.
	size func(p gossip.Packet) int
}

// codecs is indexed by PacketKind.Content.
var codecs = [...]codec{
	gossip.SignalContent:    {appendSignal, parseSignal, signalSize},
	gossip.MessageContent:   {appendRelay, (*Parser).parseRelay, relaySize},
	gossip.PartContent:      {appendPart, (*Parser).parsePart, partSize},
	gossip.SyncContent:      {appendSync, parseSync, syncSize},
	gossip.NoticesContent:   {appendNotices, parseNotices, noticesSize},
	gossip.BodyContent:      {AppendBody, parseBody, bodySize},
	gossip.SumWeightContent: {appendSumWeight, parseSumWeight, sumWeightSize},
	gossip.ValueContent:     {appendValue, parseValue, valueSize},
	gossip.MembersContent:   {appendMembers, parseMembers, membersSize},
	gossip.StateContent:     {appendState, parseState, stateSize},
}

// AppendPacket appends a packet as one line, with its newline.
func AppendPacket(b []byte, p gossip.Packet) []byte {
	b = append(append(b, p.Kind.Verb...), ':')
	return append(codecs[p.Kind.Content].append(b, p), '\n')
}

// Size returns the length of the line that AppendPacket writes.
func Size(p gossip.Packet) int {
	return len(p.Kind.Verb) + len(":") + codecs[p.Kind.Content].size(p) + len("\n")
}

// Line parses one line of a link, without its newline. The packet shares no memory with the line.
func (parser *Parser) Line(line []byte) (p gossip.Packet, err error) {
	err = parser.Read(line, &p)
	return p, err
}

// Read is like Line, but parses into a packet that the caller provides.
func (parser *Parser) Read(line []byte, p *gossip.Packet) error {
	// Fast path: the line is a relay that differs from the previous relay only in its ID.
	if parser.parseInEnvelope(&parser.lastLine, line, p) {
		return nil
	}

	verb, payload, err := parser.splitBinary(line)
	if err != nil {
		return err
	}
	kind := parser.kindOf(verb)
	if kind == nil {
		return fmt.Errorf("unknown verb %.40q on a link", verb)
	}

	*p, err = codecs[kind.Content].parse(parser, kind, payload)
	p.Kind = kind
	if err == nil && kind.Content == gossip.MessageContent {
		parser.lastLine.remember(line, parser.tailSize, p)
	}
	return err
}

func (parser *Parser) kindOf(verb []byte) *gossip.PacketKind {
	for _, kind := range parser.Kinds {
		if kind.Verb == string(verb) {
			return kind
		}
	}
	return nil
}

// droppedPayload is the payload of a Poke that a node sends after it has dropped packets.
const droppedPayload = "dropped"

// appendSignal appends the payload of a packet without content. That payload is empty, except for droppedPayload.
func appendSignal(b []byte, p gossip.Packet) []byte {
	if p.Number == gossip.Dropped {
		b = append(b, droppedPayload...)
	}
	return b
}

func signalSize(p gossip.Packet) int { return len(appendSignal(nil, p)) }

func parseSignal(_ *Parser, kind *gossip.PacketKind, payload []byte) (p gossip.Packet, err error) {
	switch {
	case kind == gossip.Poke && string(payload) == droppedPayload:
		p.Number = gossip.Dropped
	case kind == gossip.Poke && len(payload) > 0:
		err = fmt.Errorf("%s takes %q or no payload, but got %s",
			kind.Verb, droppedPayload, excerpt(payload))
	case len(payload) > 0:
		err = fmt.Errorf("%s takes no payload, but got %s", kind.Verb, excerpt(payload))
	}
	return p, err
}

// urgentNotices precedes a list of notices that are all about urgent messages.
const urgentNotices = "urgent|"

// appendNotices appends [[origin,time,value],...].
func appendNotices(b []byte, p gossip.Packet) []byte {
	if p.ControlPriority == gossip.Urgent {
		b = append(b, urgentNotices...)
	}
	b = append(b, '[')
	for i, n := range p.Control.Notices {
		if i > 0 {
			b = append(b, ',')
		}
		b = strconv.AppendUint(append(b, '['), uint64(n.Origin), 10)
		b = decimal.Append(append(b, ','), n.Time)
		b = strconv.AppendUint(append(b, ','), uint64(n.Value), 10)
		b = append(b, ']')
	}
	return append(b, ']')
}

func parseNotices(_ *Parser, kind *gossip.PacketKind, payload []byte) (gossip.Packet, error) {
	s := scanner{rest: payload}
	priority := gossip.Ordinary
	if s.takeWord(urgentNotices) {
		priority = gossip.Urgent
	}

	notices, err := s.notices()
	if err != nil {
		err = fmt.Errorf("%w in %s; %s takes [[<origin>, <unix ns>, <number>], ...]",
			err, excerpt(payload), kind.Verb)
	}
	return gossip.Packet{Control: &gossip.Control{Notices: notices}, ControlPriority: priority}, err
}

// notices reads a list of notices, which must be the rest of the input.
func (s *scanner) notices() ([]gossip.Notice, error) {
	if !s.take('[') {
		return nil, errors.New("expected a list")
	}
	var notices []gossip.Notice
	if s.take(']') {
		return notices, s.end()
	}

	// Each notice has one opening bracket, so counting them gives the capacity. The capacity is also limited to the
	// number of notices that fit into the input, so that a payload of mere brackets cannot take much memory.
	const shortestNotice = len("[1,1,0],")
	brackets := bytes.Count(s.rest, []byte("["))
	notices = make([]gossip.Notice, 0, min(brackets, len(s.rest)/shortestNotice))

	for {
		n, err := s.notice()
		if err != nil {
			return nil, err
		}
		notices = append(notices, n)
		if s.take(']') {
			return notices, s.end()
		}
		if !s.take(',') {
			return nil, errors.New("unterminated list")
		}
	}
}

// notice reads [origin, time, value].
func (s *scanner) notice() (gossip.Notice, error) {
	var n gossip.Notice
	if !s.take('[') {
		return n, errors.New("expected a list of three numbers")
	}

	var v [3]int64
	for i, maxValue := range []int64{gossip.MaxNodeID, math.MaxInt64, math.MaxUint32} {
		if i > 0 && !s.take(',') {
			return n, errors.New("expected three numbers")
		}
		var ok bool
		if v[i], ok = s.number(maxValue); !ok {
			return n, errors.New("invalid number")
		}
	}

	origin, ns, value := v[0], v[1], v[2]
	if origin < 1 || ns < 1 || !s.take(']') {
		return n, errors.New("expected three numbers with a positive origin and time")
	}
	return gossip.Notice{Key: gossip.Key{Origin: gossip.NodeID(origin), Time: ns}, Value: uint32(value)}, nil
}

// Decode parses and checks a packet from a peer, so that the node can handle it in Step. The line's newline is
// optional. The packet shares no memory with the line. For many packets, it is faster to keep a Parser and to call
// gossip.Node.Check.
func Decode(line []byte, from gossip.NodeID, to *gossip.Node) (*gossip.Packet, error) {
	p, err := NewParser(to).Line(bytes.TrimSuffix(line, []byte("\n")))
	if err == nil {
		err = to.Check(from, p)
	}
	if err != nil {
		return nil, err
	}
	return &p, nil
}
