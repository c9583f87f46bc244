package ring

import (
	"cmp"
	"iter"
	"slices"

	"github.com/cespare/xxhash/v2"

	"gossip/internal/core/gossip"
)

// DefaultReplicas is the usual length of a preference list (N in Dynamo, section 6).
const DefaultReplicas = 3

// Position returns where a key is on the ring: the XXH64 of its bytes, with the seed 0.
func Position(key string) uint64 { return xxhash.Sum64String(key) }

// Member is a node with its tokens.
type Member struct {
	ID     gossip.NodeID
	Tokens []uint64
	IsDown bool
}

// MembersOf returns the ring as a node sees it, ascending by ID. The node must keep tokens.
func MembersOf(node *gossip.Node) (members []Member) {
	for id := range node.TokenOwners() {
		m, isKnown := node.Member(id)
		isDown := id != node.ID() && (!isKnown || m.State.Gone())
		members = append(members, Member{id, slices.Clone(node.Tokens(id)), isDown})
	}
	return members
}

// Digest returns a hash of the IDs and tokens of members. It does not depend on which are down.
func Digest(members []Member) (digest uint64) {
	for _, m := range members {
		for _, token := range m.Tokens {
			digest += gossip.Scramble(token ^ gossip.Scramble(uint64(m.ID)))
		}
	}
	return digest
}

func byID(a, b Member) int { return cmp.Compare(a.ID, b.ID) }

// Ring is the tokens of some nodes. It does not change.
type Ring struct {
	members []Member // ascending by ID; each has a token
	tokens  []token  // ascending; of equal tokens, that of the lowest ID comes first
}

type token struct {
	position uint64
	member   int // an index of Ring.members
}

// New returns the ring of members with different IDs. It leaves out those without tokens.
func New(members []Member) Ring {
	r := Ring{members: slices.DeleteFunc(slices.Clone(members), func(m Member) bool { return len(m.Tokens) == 0 })}
	slices.SortFunc(r.members, byID)
	for i, m := range r.members {
		for _, position := range m.Tokens {
			r.tokens = append(r.tokens, token{position, i})
		}
	}
	slices.SortFunc(r.tokens, func(a, b token) int {
		return cmp.Or(cmp.Compare(a.position, b.position), a.member-b.member)
	})
	return r
}

// Members returns the members, ascending by ID. The caller must not change them.
func (r Ring) Members() []Member { return r.members }

// Placement says which nodes store a key.
type Placement struct {
	Nodes []gossip.NodeID // the preference list, which begins with the owner
	Down  []gossip.NodeID // those of Nodes that are down, in the same order
	// StandIns[i] takes the writes for Down[i] (hinted handoff). It is shorter if too few nodes are up.
	StandIns []gossip.NodeID
}

// Locate returns the placement of a position. The preference list is shorter than replicas if the ring has fewer
// members.
func (r Ring) Locate(position uint64, replicas int) (p Placement) {
	for m := range r.clockwise(position) {
		switch {
		case len(p.Nodes) < replicas:
			if p.Nodes = append(p.Nodes, m.ID); m.IsDown {
				p.Down = append(p.Down, m.ID)
			}
		case len(p.StandIns) == len(p.Down):
			return p
		case !m.IsDown:
			p.StandIns = append(p.StandIns, m.ID)
		}
	}
	return p
}

// Owner returns the node that a position belongs to; 0 if the ring is empty.
func (r Ring) Owner(position uint64) gossip.NodeID {
	if len(r.tokens) == 0 {
		return 0
	}
	return r.members[r.tokens[r.next(position)].member].ID
}

// next returns the index of the first token at or after a position, clockwise. The ring must not be empty.
func (r Ring) next(position uint64) int {
	i, _ := slices.BinarySearchFunc(r.tokens, position, func(t token, position uint64) int {
		return cmp.Compare(t.position, position)
	})
	return i % len(r.tokens)
}

// clockwise yields each member once, in the order of their first tokens from a position on.
func (r Ring) clockwise(position uint64) iter.Seq[Member] {
	return func(yield func(Member) bool) {
		if len(r.tokens) == 0 {
			return
		}
		seen := make([]bool, len(r.members))
		for i, left := r.next(position), len(r.members); left > 0; i = (i + 1) % len(r.tokens) {
			if k := r.tokens[i].member; !seen[k] {
				if !yield(r.members[k]) {
					return
				}
				seen[k], left = true, left-1
			}
		}
	}
}
