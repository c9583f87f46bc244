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

// MembersOf returns the members of the ring as a node sees them, ascending by ID. The node's membership must be a
// gossip.TokenKeeper.
func MembersOf(node *gossip.Node) (members []Member) {
	for id := range node.TokenOwners() {
		m, isKnown := node.Member(id)
		isDown := id != node.ID() && (!isKnown || m.State.Gone())
		members = append(members, Member{ID: id, Tokens: slices.Clone(node.Tokens(id)), IsDown: isDown})
	}
	return members
}

// Digest returns a hash of the IDs and tokens of members. It does not depend on which members are down.
func Digest(members []Member) (digest uint64) {
	for _, m := range members {
		for _, token := range m.Tokens {
			digest += gossip.Scramble(token ^ gossip.Scramble(uint64(m.ID)))
		}
	}
	return digest
}

func byID(a, b Member) int { return cmp.Compare(a.ID, b.ID) }

// Ring holds the tokens of a set of nodes. It is immutable.
type Ring struct {
	members []Member // ascending by ID; each member has at least one token
	tokens  []token  // ascending by position, and then by the ID of the member
}

type token struct {
	position uint64
	member   int // an index into Ring.members
}

// New returns the ring of members, which must have distinct IDs. It leaves out the members that have no tokens.
func New(members []Member) Ring {
	hasNoTokens := func(m Member) bool { return len(m.Tokens) == 0 }
	r := Ring{members: slices.DeleteFunc(slices.Clone(members), hasNoTokens)}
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
	Down  []gossip.NodeID // the nodes of the preference list that are down, in the same order

	// StandIns[i] takes the writes for Down[i] (hinted handoff). StandIns is shorter than Down if too few nodes are up.
	StandIns []gossip.NodeID
}

// Locate returns the placement of a position. The preference list is shorter than replicas if the ring has fewer
// members.
func (r Ring) Locate(position uint64, replicas int) (p Placement) {
	for m := range r.clockwise(position) {
		switch {
		case len(p.Nodes) < replicas: // the first members form the preference list
			p.Nodes = append(p.Nodes, m.ID)
			if m.IsDown {
				p.Down = append(p.Down, m.ID)
			}
		case len(p.StandIns) == len(p.Down): // the list is complete, and no stand-in is missing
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
	return i % len(r.tokens) // after the last token, the ring continues with the first
}

// clockwise yields each member once, in the order in which a clockwise walk from a position meets their tokens.
func (r Ring) clockwise(position uint64) iter.Seq[Member] {
	return func(yield func(Member) bool) {
		if len(r.tokens) == 0 {
			return
		}

		seen := make([]bool, len(r.members))
		unseen := len(r.members)
		for i := r.next(position); unseen > 0; i = (i + 1) % len(r.tokens) {
			member := r.tokens[i].member
			if seen[member] {
				continue
			}
			if !yield(r.members[member]) {
				return
			}
			seen[member] = true
			unseen--
		}
	}
}
