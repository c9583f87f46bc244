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

// Bloom is one step of an exchange of Bloom filters. It follows the repairs that its sender has for the last step.
var Bloom = &protocol.Kind{
	Name: "bloom", Verb: "/BLOOM", Body: &bloomPacket{}, Role: protocol.Digest,
}

// bloomPacket is the body of a Bloom packet. Like its fields, it never changes after it was sent.
type bloomPacket struct {
	Number uint32      `json:"number"` // of the request; the reply repeats it
	Reply  bool        `json:"reply"`
	Full   bool        `json:"full"`   // the sender was asked for a filter, but its store is full
	Ask    *cursor     `json:"ask"`    // the sender asks for this filter
	Filter *partFilter `json:"filter"` // the sender asks for the messages that are not in it
}

// cursor says how far the filters of one node have come. The zero cursor is the start, at which that node decides
// how to split its messages.
type cursor struct {
	Split uint8   `json:"split"` // so many leading bits of the hash of a key are the number of its part
	Part  uint16  `json:"part"`  // the current part
	Last  uint16  `json:"last"`  // the last part; part 0 follows the highest one
	From  wireKey `json:"from"`  // the earlier keys of the current part are done
}

// maxSplit is the largest cursor.Split.
const maxSplit = 16

// wireKey is a bound as [origin, time].
type wireKey [2]int64

func wireKeyOf(b gossip.Bound) wireKey { return wireKey{int64(b.Origin), b.Time} }

// UnmarshalJSON refuses a list of another length, which package json would cut or pad.
func (k *wireKey) UnmarshalJSON(text []byte) error {
	var list []int64
	if json.Unmarshal(text, &list) != nil || len(list) != len(k) || min(list[0], list[1]) < 0 ||
		list[0] > gossip.MaxNodeID {
		return errors.New("from must be [<origin>, <unix ns>]")
	}
	*k = wireKey(list)
	return nil
}

func (k wireKey) bound() gossip.Bound { return gossip.Bound{Origin: protocol.NodeID(k[0]), Time: k[1]} }

// partFilter is a filter of the messages that its sender has in the current part of a cursor.
type partFilter struct {
	cursor
	Before int64    `json:"before"` // the sender wants only messages from before this time; 0: all
	Topics []string `json:"topics"` // the subscriptions of the sender
	bloom.Filter
}

// FilterBits returns the size of the Bloom filter in a packet, or 0 if it has none.
func FilterBits(p *gossip.Packet) int {
	if p.Kind.Declared == Bloom {
		if f := p.Control.Body.(*bloomPacket).Filter; f != nil {
			return f.Size
		}
	}
	return 0
}

// maxBloomBody is enough for the largest filter and the longest list of topics, in bytes.
const maxBloomBody = 1 << 20

func (p *bloomPacket) UnmarshalText(text []byte) error {
	if len(text) > maxBloomBody {
		return fmt.Errorf("it has %d bytes, but the limit is %d", len(text), maxBloomBody)
	}
	type fields bloomPacket // without this method, which package json would call
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode((*fields)(p)); err != nil {
		return err
	}
	if len(bytes.TrimSpace(text[decoder.InputOffset():])) > 0 {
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
	case max(c.Part, c.Last)>>c.Split != 0:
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
	return f.Check()
}

// AppendText appends the packet as JSON, without the fields that are false, 0 or empty.
func (p *bloomPacket) AppendText(b []byte) ([]byte, error) { return p.appendWith(b, p.bits()), nil }

// WireSize implements gossip.SizedBody.
func (p *bloomPacket) WireSize() int {
	var space [256]byte
	return len(p.appendWith(space[:0], nil)) + base64.StdEncoding.EncodedLen(len(p.bits()))
}

func (p *bloomPacket) bits() []byte {
	if p.Filter == nil {
		return nil
	}
	return p.Filter.Bits
}

// appendWith is Append with other bits in place of those of the filter.
func (p *bloomPacket) appendWith(b, bits []byte) []byte {
	b = appendNumber(append(b, '{'), "number", int64(p.Number))
	if p.Reply {
		b = append(appendName(b, "reply"), "true"...)
	}
	if p.Full {
		b = append(appendName(b, "full"), "true"...)
	}
	if p.Ask != nil {
		b = append(p.Ask.appendFields(append(appendName(b, "ask"), '{')), '}')
	}
	if p.Filter != nil {
		b = append(p.Filter.appendFields(append(appendName(b, "filter"), '{'), bits), '}')
	}
	return append(b, '}')
}

func (c *cursor) appendFields(b []byte) []byte {
	b = appendNumber(b, "split", int64(c.Split))
	b = appendNumber(b, "part", int64(c.Part))
	b = appendNumber(b, "last", int64(c.Last))
	if c.From != (wireKey{}) {
		b = strconv.AppendInt(append(appendName(b, "from"), '['), c.From[0], 10)
		b = append(strconv.AppendInt(append(b, ','), c.From[1], 10), ']')
	}
	return b
}

func (f *partFilter) appendFields(b, bits []byte) []byte {
	b = appendNumber(f.cursor.appendFields(b), "before", f.Before)
	if len(f.Topics) > 0 {
		b = append(appendName(b, "topics"), '[')
		for _, topic := range f.Topics {
			b = append(append(append(b, '"'), topic...), '"', ',') // a topic needs no escapes
		}
		b[len(b)-1] = ']'
	}
	b = appendNumber(b, "hashes", int64(f.Hashes))
	b = appendNumber(b, "key", int64(f.Key))
	if f.Size > 0 {
		b = appendName(appendNumber(b, "size", int64(f.Size)), "bits")
		b = append(base64.StdEncoding.AppendEncode(append(b, '"'), bits), '"')
	}
	return b
}

// appendName begins a field of the object that b ends in.
func appendName(b []byte, name string) []byte {
	if b[len(b)-1] != '{' {
		b = append(b, ',')
	}
	return append(append(append(b, '"'), name...), '"', ':')
}

// appendNumber appends a field, unless its value is 0.
func appendNumber(b []byte, name string, value int64) []byte {
	if value == 0 {
		return b
	}
	return strconv.AppendInt(appendName(b, name), value, 10)
}
