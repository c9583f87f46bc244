package trace

import (
	"fmt"
	"strconv"
	"time"
	"unicode/utf16"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// traceEncoder writes records as lines. It does not allocate for each record: there may be ten million.
type traceEncoder struct {
	round   time.Duration      // the length of a round; 0 in an asynchronous run
	numbers map[gossip.Key]int // the number of each message, from 1 in the order of acceptance

	// numberOf caches its last argument and result here.
	lastKey    gossip.Key
	lastNumber int

	// These buffers are reused for each record.
	path []gossip.NodeID
	body []byte
}

func (e *traceEncoder) append(b []byte, r *Record) []byte {
	b = append(b, `{"t":`...)
	b = strconv.AppendInt(b, int64(r.At), 10)
	if e.round > 0 {
		b = appendField(b, "round", int64(r.At/e.round))
	}
	b = appendWord(b, "event", r.Kind.String())
	b = appendField(b, "node", int64(r.Node))

	switch {
	case r.Kind == Delivered:
		b = e.appendDelivery(b, r)
	case r.Kind == ViewChanged:
		b = appendIDs(b, "peers", gossip.PeerIDs(r.Peers))
	case r.Kind == MemberChanged:
		b = fmt.Appendf(b, `,"peer":%d,"state":"%s","cause":"%s"`, r.Peer, r.State, r.Cause)
	case r.Kind == KeyChanged:
		b = fmt.Appendf(b, `,"peer":%d,"key":`, r.Peer)
		b = wire.AppendString(b, r.Value.Key)
		b = fmt.Appendf(b, `,"kind":"%s","text":`, r.Value.Kind)
		b = appendExcerpt(b, r.Value.Text)
	case r.Kind == ConductChanged:
		b = fmt.Appendf(b, `,"conduct":"%s"`, r.Conduct)
	case r.Kind == Replaced:
		b = appendField(b, "peer", int64(r.Peer))
		b = appendField(b, "message", int64(e.numberOf(r.Packet.Message.Key)))
	case r.Kind.hasPeer():
		b = appendField(b, "peer", int64(r.Peer))
	}

	if r.Kind.hasPacket() {
		b = e.appendPacket(b, r)
	}
	if r.IsChanged {
		b = append(b, `,"changed":true`...)
	}
	return append(b, "}\n"...)
}

// appendDelivery appends the fields of a delivery. A delivery at the origin has the text of the message, and no peer.
func (e *traceEncoder) appendDelivery(b []byte, r *Record) []byte {
	isAtOrigin := r.Peer == 0
	if !isAtOrigin {
		b = appendField(b, "peer", int64(r.Peer))
	}

	m := r.Packet.Message
	b = appendField(b, "message", int64(e.numberOf(m.Key)))
	if isAtOrigin {
		b = append(b, `,"text":`...)
		b = appendExcerpt(b, m.Text)
		if m.IsUrgent {
			b = append(b, `,"urgent":true`...)
		}
	}

	// The path of a delivery includes the node itself, and so has one node more than it has hops.
	b = appendField(b, "hop", int64(r.Packet.Path.Len()-1))
	e.path = r.Packet.Path.AppendIDs(e.path[:0])
	return appendIDs(b, "path", e.path)
}

func (e *traceEncoder) appendPacket(b []byte, r *Record) []byte {
	p := &r.Packet
	b = appendWord(b, "packet", p.Kind.String())

	switch p.Kind.Content {
	case gossip.MessageContent, gossip.PartContent:
		b = appendField(b, "message", int64(e.numberOf(p.Message.Key)))
		if p.Kind.CarriesPart() {
			index, needed := p.Part()
			b = appendField(b, "part", int64(index))
			b = appendField(b, "needed", int64(needed))
		}
		// The path of a packet ends at its sender, so its length is the hop at which the packet arrives.
		b = appendField(b, "hop", int64(p.Path.Len()))
		if r.Kind == Received {
			e.path = p.Path.AppendIDs(e.path[:0])
			e.path = append(e.path, r.Node)
			b = appendIDs(b, "path", e.path)
		}
	case gossip.NoticesContent:
		b = e.appendNotices(b, p.Control.Notices)
	case gossip.SyncContent:
		b = appendSync(b, p.Control.Sync)
	case gossip.SumWeightContent:
		b = appendNumber(b, "sum", p.SumWeight.Sum)
		b = appendNumber(b, "weight", p.SumWeight.Weight)
	case gossip.MembersContent:
		if p.Kind.Declared == nil { // the packets of a user's membership have only a body
			b = appendField(b, "members", int64(len(p.Control.Members.List)))
		}
	case gossip.StateContent:
		b = appendField(b, "entries", int64(len(p.Control.State.Entries)))
	case gossip.ValueContent:
		b = appendNumber(b, "sum", p.SumWeight.Sum)
	}

	hasBody := p.Kind.Parse != nil
	if hasBody {
		e.body = wire.AppendBody(e.body[:0], *p)
		b = append(b, `,"body":`...)
		b = appendExcerpt(b, string(e.body))
	}
	return b
}

// appendNotices appends the messages that a control packet lists, and the value that it gives for each message.
func (e *traceEncoder) appendNotices(b []byte, notices []gossip.Notice) []byte {
	b = append(b, `,"messages":[`...)
	for i, n := range notices {
		if i > 0 {
			b = append(b, ',')
		}
		b = strconv.AppendInt(b, int64(e.numberOf(n.Key)), 10)
	}

	b = append(b, `],"values":[`...)
	for i, n := range notices {
		if i > 0 {
			b = append(b, ',')
		}
		b = strconv.AppendUint(b, uint64(n.Value), 10)
	}
	return append(b, ']')
}

func appendSync(b []byte, s *gossip.SyncPacket) []byte {
	listed := 0
	for _, r := range s.Ranges {
		listed += len(r.Keys)
	}

	b = appendField(b, "session", int64(s.Session))
	b = appendField(b, "ranges", int64(len(s.Ranges)))
	b = appendField(b, "keys", int64(listed))
	return appendField(b, "want", int64(len(s.Want)))
}

// numberOf returns the number of a message. It caches the last result, because most packets are about the same message
// as the previous packet.
func (e *traceEncoder) numberOf(key gossip.Key) int {
	if key == e.lastKey {
		return e.lastNumber
	}

	number, known := e.numbers[key]
	if !known {
		number = len(e.numbers) + 1
		e.numbers[key] = number
	}
	e.lastKey, e.lastNumber = key, number
	return number
}

// appendName appends a comma and the name of a field. The caller appends the value.
func appendName(b []byte, name string) []byte {
	b = append(b, `,"`...)
	b = append(b, name...)
	return append(b, `":`...)
}

// appendField appends a field whose value is an integer. It is called several times for each record, and would be too
// large to inline if it used appendName.
func appendField(b []byte, name string, value int64) []byte {
	b = append(append(b, `,"`...), name...)
	return strconv.AppendInt(append(b, `":`...), value, 10)
}

// appendWord appends a field whose value is a string that needs no escaping.
func appendWord(b []byte, name, word string) []byte {
	b = appendName(b, name)
	b = append(b, '"')
	b = append(b, word...)
	return append(b, '"')
}

// appendNumber appends a field whose value is a float, in the shortest form that parses as the same number.
func appendNumber(b []byte, name string, value float64) []byte {
	b = appendName(b, name)
	return strconv.AppendFloat(b, value, 'g', -1, 64)
}

func appendIDs[ID int | gossip.NodeID](b []byte, name string, ids []ID) []byte {
	b = appendName(b, name)
	b = append(b, '[')
	for i, id := range ids {
		if i > 0 {
			b = append(b, ',')
		}
		b = strconv.AppendUint(b, uint64(id), 10)
	}
	return append(b, ']')
}

// excerptLimit is how many characters of a text a trace shows.
const excerptLimit = 80

// appendExcerpt appends the beginning of a text as a JSON string in ASCII.
func appendExcerpt(b []byte, text string) []byte { return appendASCII(b, text, excerptLimit) }

// appendASCII appends at most limit characters of a text as a JSON string in ASCII.
func appendASCII(b []byte, text string, limit int) []byte {
	b = append(b, '"')
	count := 0
	for _, r := range text {
		count++
		if count > limit {
			break
		}

		switch {
		case r == '"' || r == '\\':
			b = append(b, '\\', byte(r))
		case ' ' <= r && r <= '~':
			b = append(b, byte(r))
		case r < 0x10000: // fits into one UTF-16 code unit
			b = appendEscape(b, r)
		default:
			high, low := utf16.EncodeRune(r)
			b = appendEscape(b, high)
			b = appendEscape(b, low)
		}
	}
	return append(b, '"')
}

// appendEscape appends a UTF-16 code unit in the form \uXXXX.
func appendEscape(b []byte, unit rune) []byte {
	const hex = "0123456789abcdef"
	return append(b, '\\', 'u', hex[(unit>>12)&15], hex[(unit>>8)&15], hex[(unit>>4)&15], hex[unit&15])
}
