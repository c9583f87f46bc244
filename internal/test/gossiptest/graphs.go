package gossiptest

import (
	"math/rand/v2"
	"slices"

	"gossip/internal/core/gossip"
)

// Edge names two nodes that are peers of each other.
type Edge [2]gossip.NodeID

// Triangle connects the nodes 1, 2 and 3.
func Triangle() []Edge { return []Edge{{1, 2}, {2, 3}, {1, 3}} }

// Line connects each node from first to last with the next one.
func Line(first, last gossip.NodeID) (edges []Edge) {
	for id := first; id < last; id++ {
		edges = append(edges, Edge{id, id + 1})
	}
	return edges
}

// RandomRegular returns a connected random graph in which each of n nodes has the same degree. The degree must
// be from 3 to n-2, and n must be even if the degree is odd.
//
// The graph is a ring with random chords. Package topology has better generators, but importing it makes tests slow to
// link.
func RandomRegular(n, degree int, seed uint64) []Edge {
	// Connect each node to its nearest nodes on the ring, and for an odd degree also to the opposite node.
	var edges []Edge
	for distance := 1; distance <= degree/2; distance++ {
		for i := range n {
			edges = append(edges, Edge{gossip.NodeID(i + 1), gossip.NodeID((i+distance)%n + 1)})
		}
	}
	if degree%2 == 1 {
		for i := range n / 2 {
			edges = append(edges, Edge{gossip.NodeID(i + 1), gossip.NodeID(i + 1 + n/2)})
		}
	}

	// Swap the ends of random pairs of chords, which changes no degree. The first n edges, the ring, stay.
	isNew := func(e Edge) bool { return e[0] != e[1] && !hasEdge(edges, e[0], e[1]) }
	random := rand.New(rand.NewPCG(seed, 3))
	chords := edges[n:]
	for range 10 * len(chords) {
		a := &chords[random.IntN(len(chords))]
		b := &chords[random.IntN(len(chords))]
		slices.Reverse(a[:]) // so that later swaps can move either end of the chord
		newA, newB := Edge{a[0], b[1]}, Edge{b[0], a[1]}
		if isNew(newA) && isNew(newB) {
			*a, *b = newA, newB
		}
	}
	return edges
}

func hasEdge(edges []Edge, a, b gossip.NodeID) bool {
	return slices.Contains(edges, Edge{a, b}) || slices.Contains(edges, Edge{b, a})
}

// randomConnected returns a random tree of n nodes with some additional edges. Some nodes may have degree 1.
func randomConnected(random *rand.Rand, n int) []Edge {
	var edges []Edge
	for i := 2; i <= n; i++ {
		parent := gossip.NodeID(1 + random.IntN(i-1))
		edges = append(edges, Edge{parent, gossip.NodeID(i)})
	}

	for range random.IntN(2 * n) {
		a := gossip.NodeID(1 + random.IntN(n))
		b := gossip.NodeID(1 + random.IntN(n))
		if a < b && !hasEdge(edges, a, b) {
			edges = append(edges, Edge{a, b})
		}
	}
	return edges
}

// AllOthers returns the peers of a node in the complete graph of the nodes 1 to n.
func AllOthers(self gossip.NodeID, n int) gossip.Peers { return allOthers{self, n} }

type allOthers struct {
	self gossip.NodeID
	n    int
}

func (a allOthers) Len() int { return a.n - 1 }

// At counts the IDs from 1, and skips self.
func (a allOthers) At(i int) gossip.NodeID {
	if id := gossip.NodeID(i + 1); id < a.self {
		return id
	}
	return gossip.NodeID(i + 2)
}
