package wire

import (
	"unicode/utf8"

	"gossip/internal/core/gossip"
)

// The functions in this file compute how many bytes the payload of a packet has, mostly without encoding it. Each one
// must agree with the append function of the same name: relaySize with appendRelay, and so on.

func relaySize(p gossip.Packet) int {
	const punctuation = len(`|["_", []]`)
	idSize := stringSize(p.Message.Text) + digitCount(p.Message.Time)
	pathSize := p.Path.Digits() + len(", ")*max(p.Path.Len()-1, 0)
	return punctuation + digitCount(int64(p.Relays)) + idSize + pathSize + attributesSize(p.Message)
}

// stringSize returns the length of what AppendString writes, without the quotes.
func stringSize(s string) int {
	i := plainStringPrefix(s)
	n := i // the size of s[:i] with its escapes
	for i < len(s) {
		c := s[i]
		if c < utf8.RuneSelf {
			n += escapeSize(c)
			i++
			continue
		}

		r, size := utf8.DecodeRuneInString(s[i:])
		n += codeUnitSize
		if r > 0xffff {
			n += codeUnitSize // a surrogate pair
		}
		i += size
	}
	return n
}

const codeUnitSize = len(`\u0000`)

// escapeSize returns the length of an ASCII character in a JSON string.
func escapeSize(c byte) int {
	switch {
	case c == '"', c == '\\', c == '\n', c == '\r', c == '\t', c == '\b', c == '\f':
		return len(`\n`)
	case c < 0x20, c == 0x7f:
		return codeUnitSize
	}
	return 1
}

func noticesSize(p gossip.Packet) int {
	notices := p.Control.Notices
	commas := max(len(notices)-1, 0)
	n := len("[]") + commas
	if p.ControlPriority == gossip.Urgent {
		n += len(urgentNotices)
	}
	for _, notice := range notices {
		n += len("[,,]") + digitCount(int64(notice.Origin)) + digitCount(notice.Time) + digitCount(int64(notice.Value))
	}
	return n
}

func sumWeightSize(p gossip.Packet) int {
	var space [64]byte
	return len(appendSumWeight(space[:0], p))
}

func valueSize(p gossip.Packet) int {
	var space [64]byte
	return len(appendValue(space[:0], p))
}

func syncSize(packet gossip.Packet) int {
	p := packet.Control.Sync
	n := len(`{"session":}`) + digitCount(int64(p.Session))
	if p.Reply {
		n += len(`,"reply":true`)
	}
	if p.Push {
		n += len(`,"give":true`)
	}
	if p.Pull {
		n += len(`,"take":true`)
	}
	if p.Full {
		n += len(`,"full":true`)
	}

	if len(p.Ranges) > 0 {
		commas := len(p.Ranges) - 1
		n += len(`,"ranges":[]`) + commas
		var previousEnd gossip.Bound
		for i := range p.Ranges {
			n += rangeSize(&p.Ranges[i], previousEnd)
			previousEnd = p.Ranges[i].To
		}
	}
	if len(p.Want) > 0 {
		n += len(`,"want":`) + keysSize(p.Want)
	}
	return n + interestSize(p.Interest)
}

func interestSize(in *gossip.Interest) (n int) {
	if in == nil {
		return 0
	}
	if len(in.Topics) > 0 {
		n += len(`,"topics":[]`) - len(",") // the last topic has no comma after it
	}
	for _, topic := range in.Topics {
		n += len(`"",`) + len(topic) // a topic needs no escapes
	}
	if in.All {
		n += len(`,"all_topics":true`)
	}
	return n
}

// rangeSize returns the length of a rangeJSON. previousEnd is where the previous range ends.
func rangeSize(r *gossip.Range, previousEnd gossip.Bound) int {
	const hexDigitsPerByte = 2
	n := len("{}") - len(",") // the first field has no comma
	if r.From != previousEnd {
		n += len(`,"from":`) + keySize(r.From)
	}
	if r.To != gossip.LastBound() {
		n += len(`,"to":`) + keySize(r.To)
	}

	if len(r.TextHashes) > 0 {
		n += len(`,"hashes":""`) + hexDigitsPerByte*hashSize*len(r.TextHashes)
	}

	if r.List {
		return n + len(`,"keys":`) + keysSize(r.Keys)
	}
	if r.Count != 0 {
		n += len(`,"count":`) + digitCount(int64(r.Count))
	}
	return n + len(`,"fingerprint":""`) + hexDigitsPerByte*fingerprintSize
}

func keysSize(keys []gossip.Key) int {
	commas := max(len(keys)-1, 0)
	n := len("[]") + commas
	for _, k := range keys {
		n += keySize(k)
	}
	return n
}

func keySize(k gossip.Key) int { return len("[,]") + digitCount(int64(k.Origin)) + digitCount(k.Time) }

// digitCount returns the number of decimal digits of v, which must not be negative.
func digitCount(v int64) int {
	d := 1
	if v >= 1e9 {
		if v >= 1e18 { // the usual case: a Unix time in ns
			return 19
		}
		v /= 1e9
		d += 9
	}

	for bound := int64(10); v >= bound; bound *= 10 {
		d++
	}
	return d
}
