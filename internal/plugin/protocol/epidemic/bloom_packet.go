package epidemic

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"

	"gossip/internal/core/bloom"
	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// Bloom is a request or a reply in an exchange of Bloom filters. A node that has received a filter first sends the
// messages that are missing from that filter, and then its next Bloom packet.
var Bloom = &protocol.Kind{
	Name: "bloom", Verb: "/BLOOM", Body: &bloomPacket{}, Role: protocol.Digest,
}

// bloomPacket is the body of a Bloom packet. Neither the body nor anything that it points to changes after it is sent.
type bloomPacket struct {
	Number uint32      `json:"number"` // the number of the request, which the reply repeats
	Reply  bool        `json:"reply"`
	Full   bool        `json:"full"`   // the sender was asked for a filter, but its store is full
	Ask    *cursor     `json:"ask"`    // the sender asks for the receiver's filter at this cursor
	Filter *partFilter `json:"filter"` // the sender asks for the messages that are not in this filter
}

// cursor is a position in the sequence of filters that one node sends during an exchange. The node splits its messages
// into 2^Split parts by the hashes of their keys, and sends a filter for each part. Its peer tests its own messages
// against the filter. The zero cursor asks the node to begin: to choose the split and the first part.
type cursor struct {
	Split uint8   `json:"split"` // the number of leading bits of a key's hash that select its part
	Part  uint16  `json:"part"`  // the current part
	Last  uint16  `json:"last"`  // the part at which the exchange ends; part 0 follows the highest part
	From  wireKey `json:"from"`  // the first key of the current part that the peer has yet to test
}

// maxSplit is the largest cursor.Split.
const maxSplit = 16

// wireKey is a gossip.Bound, which is a place in the order of message keys, in its JSON form: [origin, time].
type wireKey [2]int64

func wireKeyOf(b gossip.Bound) wireKey { return wireKey{int64(b.Origin), b.Time} }

var errWireKey = errors.New("from must be [<origin>, <unix ns>]")

// UnmarshalJSON rejects a list that does not have exactly two elements. Package json would silently cut or pad it.
func (k *wireKey) UnmarshalJSON(text []byte) error {
	var list []int64
	if err := json.Unmarshal(text, &list); err != nil || len(list) != len(k) {
		return errWireKey
	}

	origin, time := list[0], list[1]
	if origin < 0 || origin > gossip.MaxNodeID || time < 0 {
		return errWireKey
	}
	*k = wireKey(list)
	return nil
}

func (k wireKey) bound() gossip.Bound { return gossip.Bound{Origin: protocol.NodeID(k[0]), Time: k[1]} }

// partFilter is a Bloom filter of one part of its sender's messages. The cursor says which part.
type partFilter struct {
	cursor
	Before int64    `json:"before"` // the sender wants only messages from before this time; 0 means no limit
	Topics []string `json:"topics"` // the subscriptions of the sender
	bloom.Filter
}

// FilterBits returns the size of the Bloom filter in a packet, or 0 if it has none.
func FilterBits(p *gossip.Packet) int {
	if p.Kind.Declared != Bloom {
		return 0
	}
	if f := p.Control.Body.(*bloomPacket).Filter; f != nil {
		return f.Size
	}
	return 0
}

// maxBloomBody is the size limit of a body in bytes. It is enough for the largest filter and the longest topic list.
const maxBloomBody = 1 << 20

func (p *bloomPacket) UnmarshalText(text []byte) error {
	if len(text) > maxBloomBody {
		return fmt.Errorf("it has %d bytes, but the limit is %d", len(text), maxBloomBody)
	}

	type fields bloomPacket // a type without UnmarshalText, so that package json does not call this method again
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode((*fields)(p)); err != nil {
		return err
	}

	rest := text[decoder.InputOffset():]
	if len(bytes.TrimSpace(rest)) > 0 {
		return errors.New("unexpected data after the object")
	}
	return nil
}

func (p *bloomPacket) Validate() error {
	if p.Ask != nil {
		if err := p.Ask.check(); err != nil {
			return err
		}
	}
	if p.Filter != nil {
		return p.Filter.check()
	}
	return nil
}

func (c *cursor) check() error {
	switch {
	case c.Split > maxSplit:
		return fmt.Errorf("split is %d, but the limit is %d", c.Split, maxSplit)
	case int(max(c.Part, c.Last)) >= 1<<c.Split:
		return fmt.Errorf("part and last must be less than %d with split %d", 1<<c.Split, c.Split)
	}
	return nil
}

func (f *partFilter) check() error {
	if f.Before < 0 {
		return fmt.Errorf("before must be a time in Unix ns, not %d", f.Before)
	}
	if err := f.cursor.check(); err != nil {
		return err
	}
	if err := protocol.CheckTopics(f.Topics...); err != nil {
		return err
	}
	return f.Filter.Check()
}

// AppendText appends the packet as JSON, without the fields that are false, 0 or empty.
func (p *bloomPacket) AppendText(b []byte) ([]byte, error) { return p.appendWith(b, p.bits()), nil }

// WireSize implements gossip.SizedBody. It computes the length of the filter's bits without encoding them.
func (p *bloomPacket) WireSize() int {
	var space [256]byte
	withoutBits := p.appendWith(space[:0], nil)
	return len(withoutBits) + base64.StdEncoding.EncodedLen(len(p.bits()))
}

func (p *bloomPacket) bits() []byte {
	if p.Filter == nil {
		return nil
	}
	return p.Filter.Bits
}

// appendWith appends the packet as JSON, with the given bits in place of the filter's own bits.
func (p *bloomPacket) appendWith(b, bits []byte) []byte {
	b = append(b, '{')
	b = appendNumber(b, "number", int64(p.Number))
	if p.Reply {
		b = appendName(b, "reply")
		b = append(b, "true"...)
	}
	if p.Full {
		b = appendName(b, "full")
		b = append(b, "true"...)
	}

	if p.Ask != nil {
		b = appendName(b, "ask")
		b = append(b, '{')
		b = p.Ask.appendFields(b)
		b = append(b, '}')
	}

	if p.Filter != nil {
		b = appendName(b, "filter")
		b = append(b, '{')
		b = p.Filter.appendFields(b, bits)
		b = append(b, '}')
	}
	return append(b, '}')
}

func (c *cursor) appendFields(b []byte) []byte {
	b = appendNumber(b, "split", int64(c.Split))
	b = appendNumber(b, "part", int64(c.Part))
	b = appendNumber(b, "last", int64(c.Last))

	if c.From != (wireKey{}) {
		b = appendName(b, "from")
		b = append(b, '[')
		b = strconv.AppendInt(b, c.From[0], 10)
		b = append(b, ',')
		b = strconv.AppendInt(b, c.From[1], 10)
		b = append(b, ']')
	}
	return b
}

func (f *partFilter) appendFields(b, bits []byte) []byte {
	b = f.cursor.appendFields(b)
	b = appendNumber(b, "before", f.Before)

	if len(f.Topics) > 0 {
		b = appendName(b, "topics")
		b = append(b, '[')
		for _, topic := range f.Topics {
			b = append(b, '"')
			b = append(b, topic...) // a topic needs no escapes
			b = append(b, '"', ',')
		}
		b[len(b)-1] = ']' // replaces the last comma
	}

	b = appendNumber(b, "hashes", int64(f.Hashes))
	b = appendNumber(b, "key", int64(f.Key)) // the key of the hash functions, not of a message
	if f.Size > 0 {
		b = appendNumber(b, "size", int64(f.Size))
		b = appendName(b, "bits")
		b = append(b, '"')
		b = base64.StdEncoding.AppendEncode(b, bits)
		b = append(b, '"')
	}
	return b
}

// appendName appends the name of a field and a colon to the unfinished JSON object at the end of b.
func appendName(b []byte, name string) []byte {
	if b[len(b)-1] != '{' {
		b = append(b, ',')
	}
	b = append(b, '"')
	b = append(b, name...)
	return append(b, '"', ':')
}

// appendNumber appends a field, unless its value is 0.
func appendNumber(b []byte, name string, value int64) []byte {
	if value == 0 {
		return b
	}
	return strconv.AppendInt(appendName(b, name), value, 10)
}
