package topology

import "slices"

// An edgeSet is a set of undirected edges that generators change while they draw. Its nodes are the indexes
// 0 to n-1, and no edge is a loop.
type edgeSet interface {
	has(u, v int32) bool
	add(u, v int32)    // the edge must not be in the set
	remove(u, v int32) // the edge must be in the set
}

// newEdgeSet returns an empty set for n nodes and about the given number of edges. The set is a matrix if the graph
// is small, or so dense that a matrix takes at most 16 bytes per edge. Otherwise it is a neighborLists.
func newEdgeSet(n, edges int) edgeSet {
	matrixBytes := int64(n) * int64(n) / 8
	isDense := matrixBytes <= 16*int64(edges)
	if n <= 1024 || isDense {
		return newMatrix(n)
	}

	meanDegree := 2 * edges / n
	l := make(neighborLists, n)
	for u := range l {
		l[u] = make([]int32, 0, meanDegree+2)
	}
	return l
}

// drawNonNeighbor draws uniformly among the free nodes: those of the n nodes that are neither u nor a neighbor of u.
// The argument degree is the number of neighbors of u. At least one node must be free.
func drawNonNeighbor(s edgeSet, n int, u int32, degree int, rng *randomSource) int32 {
	isFree := func(v int32) bool { return v != u && !s.has(u, v) }

	// If at least about half of the nodes are free, draw until a free node comes up.
	if 2*degree < n {
		for {
			v := int32(rng.below(n))
			if isFree(v) {
				return v
			}
		}
	}

	// Otherwise draw a rank among the free nodes, and find the node with that rank.
	freeNodes := n - 1 - degree
	rank := rng.below(freeNodes)
	for v := int32(0); ; v++ {
		if isFree(v) {
			if rank == 0 {
				return v
			}
			rank--
		}
	}
}

// A matrix is an edgeSet with one bit for each ordered pair of nodes.
type matrix struct {
	words int // the number of words in a row
	bits  []uint64
}

func newMatrix(n int) *matrix {
	words := (n + 63) / 64
	return &matrix{words: words, bits: make([]uint64, n*words)}
}

func (m *matrix) has(u, v int32) bool {
	word := m.bits[int(u)*m.words+int(v>>6)]
	return (word>>(v&63))&1 == 1
}

func (m *matrix) add(u, v int32) {
	m.flip(u, v)
	m.flip(v, u)
}

func (m *matrix) remove(u, v int32) {
	m.flip(u, v)
	m.flip(v, u)
}

// flip inverts the bit for v in the row of u.
func (m *matrix) flip(u, v int32) {
	at := int(u)*m.words + int(v>>6)
	m.bits[at] ^= 1 << (v & 63)
}

// neighborLists is an edgeSet that holds the neighbors of each node, in any order.
type neighborLists [][]int32

func (l neighborLists) has(u, v int32) bool { return slices.Contains(l[u], v) }

func (l neighborLists) add(u, v int32) {
	l[u] = append(l[u], v)
	l[v] = append(l[v], u)
}

func (l neighborLists) remove(u, v int32) {
	l.removeNeighbor(u, v)
	l.removeNeighbor(v, u)
}

// removeNeighbor removes v from the list of u.
func (l neighborLists) removeNeighbor(u, v int32) {
	at := slices.Index(l[u], v)
	l[u] = slices.Delete(l[u], at, at+1)
}
