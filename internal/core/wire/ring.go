package wire

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"gossip/internal/core/crdt"
	"gossip/internal/core/gossip"
	"gossip/internal/core/ring"
)

// MaxLocateKeys is the maximum number of keys in one /LOCATE. A request with this many keys fits into a line, whatever
// the keys contain.
const MaxLocateKeys = 256

// Position is the position of a token or a key on the ring. RingReply also uses the type for a 64-bit hash. In JSON it
// is a string of 16 hexadecimal digits, because many parsers round 64-bit numbers.
type Position uint64

func (p Position) String() string { return fmt.Sprintf("%016x", uint64(p)) }

// MarshalText implements encoding.TextMarshaler.
func (p Position) MarshalText() ([]byte, error) { return []byte(p.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (p *Position) UnmarshalText(text []byte) error {
	value, err := strconv.ParseUint(string(text), 16, 64)
	if err != nil {
		return fmt.Errorf("%s is not a position of 16 hexadecimal digits", excerpt(text))
	}
	*p = Position(value)
	return nil
}

// LocateRequest is the payload of /LOCATE.
type LocateRequest struct {
	Keys     []string `json:"keys"`
	Replicas int      `json:"replicas"` // the length of a preference list
}

// ParseLocate parses and checks the payload of /LOCATE.
func ParseLocate(payload []byte) (LocateRequest, error) {
	r := LocateRequest{Replicas: ring.DefaultReplicas}
	if err := ParseJSON(payload, &r); err != nil {
		return r, fmt.Errorf(`%w; %s takes {"keys":["<key>", ...]}`, err, VerbLocate)
	}

	switch {
	case len(r.Keys) == 0:
		return r, errors.New(`"keys" must list at least one key`)
	case r.Replicas < 1:
		return r, fmt.Errorf(`"replicas" must be at least 1, not %d`, r.Replicas)
	case lostSurrogate(strings.Join(r.Keys, ""), payload):
		return r, fmt.Errorf("a key is %w", errLoneSurrogate)
	}
	return r, CheckRingKeys(r.Keys)
}

// CheckRingKeys returns an error if /LOCATE does not accept the keys.
func CheckRingKeys(keys []string) error {
	if len(keys) > MaxLocateKeys {
		return fmt.Errorf("at most %d keys can be located at once, not %d", MaxLocateKeys, len(keys))
	}
	for _, key := range keys {
		if key == "" || len(key) > crdt.MaxKey {
			return fmt.Errorf("a key must have 1 to %d bytes, not %d", crdt.MaxKey, len(key))
		}
		if !utf8.ValidString(key) {
			return fmt.Errorf("the key %s is not valid UTF-8", excerpt([]byte(key)))
		}
	}
	return nil
}

// LocateReply is the reply to /LOCATE.
type LocateReply struct {
	Node       int         `json:"node"`
	Placements []Placement `json:"placements"` // one for each key, in the order of the request
}

// Placement is a ring.Placement with the position of its key. In JSON, its lists are never null.
type Placement struct {
	Position Position        `json:"position"`
	Nodes    []gossip.NodeID `json:"preference_list"`
	Down     []gossip.NodeID `json:"down"`
	StandIns []gossip.NodeID `json:"stand_ins"`
}

// NewPlacement locates a key on a ring.
func NewPlacement(r ring.Ring, key string, replicas int) Placement {
	position := ring.Position(key)
	p := r.Locate(position, replicas)
	return Placement{
		Position: Position(position),
		Nodes:    append([]gossip.NodeID{}, p.Nodes...),
		Down:     append([]gossip.NodeID{}, p.Down...),
		StandIns: append([]gossip.NodeID{}, p.StandIns...),
	}
}

// RingRequest is the payload of /RING.
type RingRequest struct {
	Tokens bool `json:"tokens"` // include the tokens in the reply
}

// RingReply is the reply to /RING.
type RingReply struct {
	Node    int             `json:"node"`
	Digest  Position        `json:"digest"`           // see ring.Digest
	Members []gossip.NodeID `json:"members"`          // the nodes that have tokens, ascending
	Down    []gossip.NodeID `json:"down"`             // the members that are down, ascending
	Tokens  [][]Position    `json:"tokens,omitempty"` // Tokens[i] lists the tokens of Members[i]
}

// NewRingReply describes the members of a ring, which must be sorted by ID.
func NewRingReply(node int, members []ring.Member, withTokens bool) RingReply {
	r := RingReply{
		Node:    node,
		Digest:  Position(ring.Digest(members)),
		Members: []gossip.NodeID{},
		Down:    []gossip.NodeID{},
	}

	for _, m := range members {
		r.Members = append(r.Members, m.ID)
		if m.IsDown {
			r.Down = append(r.Down, m.ID)
		}
		if withTokens {
			tokens := make([]Position, len(m.Tokens))
			for k, token := range m.Tokens {
				tokens[k] = Position(token)
			}
			r.Tokens = append(r.Tokens, tokens)
		}
	}
	return r
}

// Ring builds the ring from a reply that includes the tokens. It ignores Down, so all members of the ring are up.
func (r RingReply) Ring() ring.Ring {
	members := make([]ring.Member, min(len(r.Members), len(r.Tokens)))
	for i := range members {
		members[i].ID = r.Members[i]
		for _, token := range r.Tokens[i] {
			members[i].Tokens = append(members[i].Tokens, uint64(token))
		}
	}
	return ring.New(members)
}

// EvictRequest is the payload of /EVICT.
type EvictRequest struct {
	ID int `json:"id"`
}
