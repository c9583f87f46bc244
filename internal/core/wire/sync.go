package wire

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"

	"gossip/internal/core/gossip"
)

// syncJSON is the payload of /SYNC.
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

// rangeJSON is one range of keys. Without From it begins where the range before it ends, or with the first
// key. Without To it ends with the last key. It has either Keys, or Count and Fingerprint.
type rangeJSON struct {
	From        *keyJSON   `json:"from,omitempty"`
	To          *keyJSON   `json:"to,omitempty"`
	Keys        *[]keyJSON `json:"keys,omitempty"`
	Hashes      string     `json:"hashes,omitempty"` // of the texts: 8 hex digits for each key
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
		s.Topics, s.AllTopics = p.Interest.Topics, p.Interest.All
	}
	var last gossip.Bound
	for _, r := range p.Ranges {
		var out rangeJSON
		if r.From != last {
			from := newKeyJSON(r.From)
			out.From = &from
		}
		if r.To != gossip.LastBound() {
			to := newKeyJSON(r.To)
			out.To = &to
		}
		last = r.To
		if r.List {
			keys := make([]keyJSON, len(r.Keys))
			for i, k := range r.Keys {
				keys[i] = newKeyJSON(k)
			}
			hashes, _ := binary.Append(nil, binary.BigEndian, r.TextHashes) // numbers cannot fail
			out.Keys, out.Hashes = &keys, hex.EncodeToString(hashes)
		} else {
			out.Count = uint32(r.Count)
			out.Fingerprint = fmt.Sprintf("%016x%016x", r.Fingerprint[0], r.Fingerprint[1])
		}
		s.Ranges = append(s.Ranges, out)
	}
	for _, k := range p.Want {
		s.Want = append(s.Want, newKeyJSON(k))
	}
	return s
}

func parseSync(_ *Parser, _ *gossip.PacketKind, payload []byte) (p gossip.Packet, err error) {
	// A list that grows while it is decoded takes five times its size.
	in := syncJSON{Ranges: make([]rangeJSON, 0, min(bytes.Count(payload, []byte("{")), maxLists))}
	if err := ParseLists(payload, &in); err != nil {
		return p, err
	}
	sync := gossip.SyncPacket{
		Session: in.Session, Reply: in.Reply, Push: in.Give, Pull: in.Take, Full: in.Full,
		Want: keysOf(in.Want),
	}
	if len(in.Topics) > 0 || in.AllTopics {
		sync.Interest = &gossip.Interest{Topics: in.Topics, All: in.AllTopics}
	}
	sync.Ranges = slices.Grow(sync.Ranges, len(in.Ranges))
	var last gossip.Bound
	for i, r := range in.Ranges {
		out := gossip.Range{From: last, To: gossip.LastBound(), Count: int(r.Count), List: r.Keys != nil}
		if r.From != nil {
			out.From = r.From.key()
		}
		if r.To != nil {
			out.To = r.To.key()
		}
		last = out.To
		sum, err := hex.DecodeString(r.Fingerprint)
		both := out.List && (r.Fingerprint != "" || r.Count > 0)
		neither := !out.List && (err != nil || len(sum) != 16)
		switch {
		case both, neither:
			return p, fmt.Errorf("range %d in %s must have either keys, "+
				"or a fingerprint of 32 hex digits and a count", i+1, excerpt(payload))
		case out.List:
			out.Keys = keysOf(*r.Keys)
			hashes, err := hex.DecodeString(r.Hashes)
			if err != nil || len(hashes)%4 != 0 {
				return p, fmt.Errorf("the hashes of range %d in %s must have 8 hex digits each",
					i+1, excerpt(payload))
			}
			for hash := range slices.Chunk(hashes, 4) {
				out.TextHashes = append(out.TextHashes, binary.BigEndian.Uint32(hash))
			}
		default:
			out.Fingerprint[0] = binary.BigEndian.Uint64(sum)
			out.Fingerprint[1] = binary.BigEndian.Uint64(sum[8:])
		}
		sync.Ranges = append(sync.Ranges, out)
	}
	return gossip.Packet{Control: &gossip.Control{Sync: &sync}}, nil
}

func keysOf(in []keyJSON) []gossip.Key {
	keys := slices.Grow([]gossip.Key(nil), len(in))
	for _, k := range in {
		keys = append(keys, k.key())
	}
	return keys
}
