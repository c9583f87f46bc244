package trace

import (
	"fmt"
	"strconv"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// traceEncoder writes records as lines. It does not allocate for each record: there may be ten million.
type traceEncoder struct {
	round      time.Duration      // 0 in an asynchronous run
	numbers    map[gossip.Key]int // from 1 in the order of acceptance
	lastKey    gossip.Key         // key and number of the last message
	lastNumber int
	path       []gossip.NodeID
	body       []byte
}

func (e *traceEncoder) append(b []byte, r *Record) []byte {
	b = append(b, `{"t":`...)
	b = strconv.AppendInt(b, int64(r.At), 10)
	if e.round > 0 {
		b = appendField(b, "round", int64(r.At/e.round))
	}
	b = append(append(append(b, `,"event":"`...), r.Kind.String()...), '"')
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
		b = fmt.Appendf(wire.AppendString(b, r.Value.Key), `,"kind":"%s","text":`, r.Value.Kind)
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

// appendDelivery appends a delivery. At the origin it has a text instead of a peer.
func (e *traceEncoder) appendDelivery(b []byte, r *Record) []byte {
	if r.Peer != 0 {
		b = appendField(b, "peer", int64(r.Peer))
	}
	m := r.Packet.Message
	b = appendField(b, "message", int64(e.numberOf(m.Key)))
	if r.Peer == 0 {
		b = append(b, `,"text":`...)
		b = appendExcerpt(b, m.Text)
		if m.IsUrgent {
			b = append(b, `,"urgent":true`...)
		}
	}
	b = appendField(b, "hop", int64(r.Packet.Path.Len()-1))
	e.path = r.Packet.Path.AppendIDs(e.path[:0])
	return appendIDs(b, "path", e.path)
}

func (e *traceEncoder) appendPacket(b []byte, r *Record) []byte {
	p := &r.Packet
	b = append(append(append(b, `,"packet":"`...), p.Kind.String()...), '"')
	switch p.Kind.Content {
	case gossip.MessageContent:
		b = appendField(b, "message", int64(e.numberOf(p.Message.Key)))
		b = appendField(b, "hop", int64(p.Path.Len()))
		if r.Kind == Received {
			e.path = append(p.Path.AppendIDs(e.path[:0]), r.Node)
			b = appendIDs(b, "path", e.path)
		}
	case gossip.NoticesContent:
		b = e.appendNotices(b, p.Control.Notices)
	case gossip.SyncContent:
		b = appendSync(b, p.Control.Sync)
	case gossip.SumWeightContent:
		b = appendNumber(appendNumber(b, "sum", p.SumWeight.Sum), "weight", p.SumWeight.Weight)
	case gossip.MembersContent:
		b = appendField(b, "members", int64(len(p.Control.Members.List)))
	case gossip.StateContent:
		b = appendField(b, "entries", int64(len(p.Control.State.Entries)))
	case gossip.ValueContent:
		b = appendNumber(b, "sum", p.SumWeight.Sum)
	}
	if p.Kind.Parse != nil {
		e.body = wire.AppendBody(e.body[:0], *p)
		b = appendExcerpt(append(b, `,"body":`...), string(e.body))
	}
	return b
}

// appendNotices appends the messages that a control packet lists, and its value for each.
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

// numberOf returns the number of a message. Most packets are about the same message as the one before.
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

func appendField(b []byte, name string, value int64) []byte {
	b = append(append(append(b, `,"`...), name...), `":`...)
	return strconv.AppendInt(b, value, 10)
}

// appendNumber appends the shortest form that reads as the same number.
func appendNumber(b []byte, name string, value float64) []byte {
	b = append(append(append(b, `,"`...), name...), `":`...)
	return strconv.AppendFloat(b, value, 'g', -1, 64)
}

func appendIDs[ID int | gossip.NodeID](b []byte, name string, ids []ID) []byte {
	b = append(append(append(b, `,"`...), name...), `":[`...)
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
	const hex = "0123456789abcdef"
	unit := func(b []byte, u rune) []byte {
		return append(b, '\\', 'u', hex[u>>12&15], hex[u>>8&15], hex[u>>4&15], hex[u&15])
	}
	b = append(b, '"')
	count := 0
	for _, r := range text {
		if count++; count > limit {
			break
		}
		switch {
		case r == '"' || r == '\\':
			b = append(b, '\\', byte(r))
		case ' ' <= r && r <= '~':
			b = append(b, byte(r))
		case r < 0x10000:
			b = unit(b, r)
		default:
			r -= 0x10000
			b = unit(unit(b, 0xd800+r>>10), 0xdc00+r&0x3ff)
		}
	}
	return append(b, '"')
}
