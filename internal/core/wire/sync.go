package wire

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"

	"gossip/internal/core/gossip"
)

// syncJSON is the payload of /SYNC, and the JSON form of a gossip.SyncPacket. Give is SyncPacket.Push, and Take is
// SyncPacket.Pull.
type syncJSON struct {
	Session uint32      `json:"session"`
	Reply   bool        `json:"reply,omitempty"`
	Give    bool        `json:"give,omitempty"`
	Take    bool        `json:"take,omitempty"`
	Full    bool        `json:"full,omitempty"`
	Ranges  []rangeJSON `json:"ranges,omitempty"`
	Want    []keyJSON   `json:"want,omitempty"`

	Topics    []string `json:"topics,omitempty"`
	AllTopics bool     `json:"all_topics,omitempty"`
}

// The sizes in bytes of a text hash and of a fingerprint. A rangeJSON has two hexadecimal digits for each byte.
const (
	hashSize        = 4
	fingerprintSize = 16
)

// rangeJSON is one range of keys. It has either Keys, or Count and Fingerprint. From is omitted if the range begins
// where the previous range ends; for the first range, that is the lowest possible key. To is omitted if the range
// extends to gossip.LastBound.
type rangeJSON struct {
	From        *keyJSON   `json:"from,omitempty"`
	To          *keyJSON   `json:"to,omitempty"`
	Keys        *[]keyJSON `json:"keys,omitempty"`
	Hashes      string     `json:"hashes,omitempty"` // the hashes of the texts: 8 hex digits for each key
	Count       uint32     `json:"count,omitempty"`
	Fingerprint string     `json:"fingerprint,omitempty"` // 32 hex digits
}

// keyJSON is [origin, time].
type keyJSON [2]int64

func newKeyJSON(k gossip.Key) keyJSON { return keyJSON{int64(k.Origin), k.Time} }

func (k keyJSON) key() gossip.Key { return gossip.Key{Origin: gossip.NodeID(k[0]), Time: k[1]} }

func appendSync(b []byte, p gossip.Packet) []byte {
	b = AppendJSON(b, newSyncJSON(p.Control.Sync))
	return b[:len(b)-1] // without the newline
}

func newSyncJSON(p *gossip.SyncPacket) syncJSON {
	s := syncJSON{Session: p.Session, Reply: p.Reply, Give: p.Push, Take: p.Pull, Full: p.Full}
	if p.Interest != nil {
		s.Topics = p.Interest.Topics
		s.AllTopics = p.Interest.All
	}

	var previousEnd gossip.Bound
	for i := range p.Ranges {
		s.Ranges = append(s.Ranges, newRangeJSON(&p.Ranges[i], previousEnd))
		previousEnd = p.Ranges[i].To
	}
	for _, k := range p.Want {
		s.Want = append(s.Want, newKeyJSON(k))
	}
	return s
}

// newRangeJSON converts a range. previousEnd is where the previous range ends.
func newRangeJSON(r *gossip.Range, previousEnd gossip.Bound) rangeJSON {
	var out rangeJSON
	if r.From != previousEnd {
		from := newKeyJSON(r.From)
		out.From = &from
	}
	if r.To != gossip.LastBound() {
		to := newKeyJSON(r.To)
		out.To = &to
	}

	if !r.List {
		out.Count = uint32(r.Count)
		out.Fingerprint = fmt.Sprintf("%016x%016x", r.Fingerprint[0], r.Fingerprint[1])
		return out
	}

	keys := make([]keyJSON, len(r.Keys))
	for i, k := range r.Keys {
		keys[i] = newKeyJSON(k)
	}
	out.Keys = &keys

	hashes, _ := binary.Append(nil, binary.BigEndian, r.TextHashes) // encoding integers cannot fail
	out.Hashes = hex.EncodeToString(hashes)
	return out
}

func parseSync(_ *Parser, _ *gossip.PacketKind, payload []byte) (p gossip.Packet, err error) {
	// Ranges is allocated in advance, because a slice that grows during decoding allocates five times its final size.
	// Each range is a JSON object, so there are no more ranges than opening braces.
	objects := bytes.Count(payload, []byte("{"))
	in := syncJSON{Ranges: make([]rangeJSON, 0, min(objects, maxLists))}
	if err := ParseLists(payload, &in); err != nil {
		return p, err
	}

	sync := gossip.SyncPacket{
		Session: in.Session,
		Reply:   in.Reply,
		Push:    in.Give,
		Pull:    in.Take,
		Full:    in.Full,
		Want:    keysOf(in.Want),
	}
	if len(in.Topics) > 0 || in.AllTopics {
		sync.Interest = &gossip.Interest{Topics: in.Topics, All: in.AllTopics}
	}

	sync.Ranges = slices.Grow(sync.Ranges, len(in.Ranges))
	var previousEnd gossip.Bound
	for i := range in.Ranges {
		r, err := parseRange(&in.Ranges[i], previousEnd, i+1, payload)
		if err != nil {
			return p, err
		}
		sync.Ranges = append(sync.Ranges, r)
		previousEnd = r.To
	}
	return gossip.Packet{Control: &gossip.Control{Sync: &sync}}, nil
}

// parseRange checks and converts a range. previousEnd is where the previous range ends. The arguments number and
// payload serve only for errors, which name the range by its number and quote the payload.
func parseRange(in *rangeJSON, previousEnd gossip.Bound, number int, payload []byte) (gossip.Range, error) {
	r := gossip.Range{From: previousEnd, To: gossip.LastBound(), Count: int(in.Count), List: in.Keys != nil}
	if in.From != nil {
		r.From = in.From.key()
	}
	if in.To != nil {
		r.To = in.To.key()
	}

	// A range must have either a list of keys or a fingerprint.
	fingerprint, err := hex.DecodeString(in.Fingerprint)
	hasBoth := r.List && (in.Fingerprint != "" || in.Count > 0)
	hasNeither := !r.List && (err != nil || len(fingerprint) != fingerprintSize)
	if hasBoth || hasNeither {
		return r, fmt.Errorf("range %d in %s must have either keys, "+
			"or a fingerprint of 32 hex digits and a count", number, excerpt(payload))
	}

	if !r.List {
		r.Fingerprint[0] = binary.BigEndian.Uint64(fingerprint)
		r.Fingerprint[1] = binary.BigEndian.Uint64(fingerprint[8:])
		return r, nil
	}

	r.Keys = keysOf(*in.Keys)
	hashes, err := hex.DecodeString(in.Hashes)
	if err != nil || len(hashes)%hashSize != 0 {
		return r, fmt.Errorf("the hashes of range %d in %s must have 8 hex digits each", number, excerpt(payload))
	}
	for hash := range slices.Chunk(hashes, hashSize) {
		r.TextHashes = append(r.TextHashes, binary.BigEndian.Uint32(hash))
	}
	return r, nil
}

func keysOf(in []keyJSON) []gossip.Key {
	keys := slices.Grow([]gossip.Key(nil), len(in))
	for _, k := range in {
		keys = append(keys, k.key())
	}
	return keys
}
