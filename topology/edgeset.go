package topology

import "slices"

// An edgeSet is a set of undirected edges that generators change while they draw. Its nodes are the indexes
// 0 to n-1, and no edge is a loop.
type edgeSet interface {
	has(u, v int32) bool
	add(u, v int32)    // the edge must not be in the set
	remove(u, v int32) // the edge must be in the set
}

// newEdgeSet returns an empty set for n nodes and about the given number of edges. It is a matrix if the
// graph is small or dense, else lists.
func newEdgeSet(n, edges int) edgeSet {
	if n <= 1024 || int64(n)*int64(n)/8 <= 16*int64(edges) {
		return newMatrix(n)
	}
	l := make(neighborLists, n)
	for u := range l {
		l[u] = make([]int32, 0, 2*edges/n+2)
	}
	return l
}

// drawNonNeighbor draws uniformly among the nodes that are neither u nor its neighbors. u has the given
// number of neighbors, and at least one node must be left.
func drawNonNeighbor(s edgeSet, n int, u int32, neighbors int, rng *randomSource) int32 {
	isFree := func(v int32) bool { return v != u && !s.has(u, v) }
	if 2*neighbors < n {
		for {
			if v := int32(rng.below(n)); isFree(v) {
				return v
			}
		}
	}
	rank := rng.below(n - 1 - neighbors) // few are free: draw the rank of one and find it
	for v := int32(0); ; v++ {
		if isFree(v) {
			if rank == 0 {
				return v
			}
			rank--
		}
	}
}

// A matrix has one bit for each ordered pair of nodes.
type matrix struct {
	words int // in a row
	bits  []uint64
}

func newMatrix(n int) *matrix {
	words := (n + 63) / 64
	return &matrix{words: words, bits: make([]uint64, n*words)}
}

func (m *matrix) has(u, v int32) bool {
	return m.bits[int(u)*m.words+int(v>>6)]>>(v&63)&1 == 1
}

func (m *matrix) add(u, v int32)    { m.flip(u, v); m.flip(v, u) }
func (m *matrix) remove(u, v int32) { m.flip(u, v); m.flip(v, u) }
func (m *matrix) flip(u, v int32)   { m.bits[int(u)*m.words+int(v>>6)] ^= 1 << (v & 63) }

// neighborLists holds the neighbors of each node, in any order.
type neighborLists [][]int32

func (l neighborLists) has(u, v int32) bool { return slices.Contains(l[u], v) }
func (l neighborLists) add(u, v int32)      { l[u], l[v] = append(l[u], v), append(l[v], u) }

func (l neighborLists) remove(u, v int32) {
	for _, e := range [...][2]int32{{u, v}, {v, u}} {
		at := slices.Index(l[e[0]], e[1])
		l[e[0]] = slices.Delete(l[e[0]], at, at+1)
	}
}
