package topology

import (
	"fmt"
	"iter"
	"math"
	"slices"

	"gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/iterator"
	"gonum.org/v1/gonum/graph/simple"

	"gossip/internal/files/graphfile"
)

// A Graph is a simple, undirected graph: it has no loops and no double edges. It never changes.
//
// Node IDs are positive and ascending, and may have gaps. Every node also has an index, 0 to Len()-1, in the order of
// the IDs. Degree, Neighbors, Weight, EdgeValue, Position and Adjacency identify nodes by their indexes. The other
// methods use IDs unless their documentation says otherwise.
//
// An edge has the weight 1 unless the graph file or WithWeights sets another. Weights do not affect distances.
//
// Graph implements gonum's graph.Undirected. Nodes and neighbors come in ascending order, so gonum's
// algorithms give the same result on every run.
type Graph struct {
	n   int   // the number of nodes
	ids []int // the node IDs in ascending order; nil if they are 1 to n

	// The neighbors of the node with index i are adj[first[i]:first[i+1]], as ascending indexes. This slice is
	// called the node's row. Both fields are nil for a complete graph that stores no edges.
	first []int
	adj   []int32

	weight []float64 // the edge weights, parallel to adj; nil if all are 1
	file   FileInfo  // how the graph differs from the file that it was read from

	value     []float64  // the edge values (see EdgeValue), parallel to adj; nil if no edge has a value
	positions []Position // the node positions, by node index; nil if no node has a position

	valueUnits // how the graph file has written the edge values

	direction []direction // which end opened each link (see Dialer), parallel to adj; nil if unknown

	// unusableWeights holds the weights from the file, parallel to adj, if at least one of them is out of range (see
	// WeightError). Otherwise it is nil.
	unusableWeights []float64

	// hasFileIDs says that the graph was read from a file, and that its nodes still have the IDs from that file.
	hasFileIDs bool

	// isDoubtful says that file.Remark calls the file incomplete, or names another way to read it.
	isDoubtful bool

	// hasGuessedColumns says that the nodes may be in other columns of the file than those that were read.
	hasGuessedColumns bool
}

// valueUnits gives the embedded field a name that is not exported.
type valueUnits = graphfile.SealedUnits

var _ graph.Undirected = (*Graph)(nil)

// none stands for no node where a node index is expected.
const none = int32(-1)

// NewGraph returns the graph with the nodes 1 to n and the given edges, which are pairs of node IDs in any order. It
// fails on an ID outside 1 to n, a loop or a repeated edge. It does not keep the slice.
func NewGraph(n int, edges [][2]int32) (*Graph, error) {
	return build(n, nil, edges)
}

// NewGraphWithIDs is like [NewGraph] for nodes with the given IDs, which must be positive and strictly ascending.
func NewGraphWithIDs(ids []int, edges [][2]int32) (*Graph, error) {
	for i, id := range ids {
		if id < 1 || (i > 0 && id <= ids[i-1]) {
			return nil, fmt.Errorf("node IDs must be positive and ascending, but ID %d is not", id)
		}
	}
	return build(len(ids), slices.Clone(ids), edges)
}

// completeGraph returns the complete graph on nodes 1 to n. It stores no edges.
func completeGraph(n int) *Graph { return &Graph{n: n} }

// isImplicitComplete reports whether g comes from completeGraph, and so has no rows.
func (g *Graph) isImplicitComplete() bool { return g.first == nil }

// build checks the edges, which are pairs of node IDs, and returns the graph. If ids is nil, the IDs are 1 to n.
func build(n int, ids []int, edges [][2]int32) (*Graph, error) {
	if n < 0 || n > math.MaxInt32 {
		return nil, fmt.Errorf("a graph cannot have %d nodes: the number must be between 0 and %d",
			n, math.MaxInt32)
	}
	if n > 0 && ids != nil && ids[n-1] == n {
		ids = nil // ascending IDs that end at n are 1 to n, which a Graph does not store
	}

	edgeless := &Graph{n: n, ids: ids} // used only to convert IDs to indexes
	indexes := make([][2]int32, len(edges))
	for k, e := range edges {
		a, okA := edgeless.Index(int(e[0]))
		b, okB := edgeless.Index(int(e[1]))
		if !okA || !okB {
			return nil, fmt.Errorf("edge %d-%d names a node that does not exist", e[0], e[1])
		}
		if a == b {
			return nil, fmt.Errorf("edge %d-%d joins a node to itself", e[0], e[1])
		}
		indexes[k] = [2]int32{int32(a), int32(b)}
	}

	g := fromList(n, indexes)
	g.ids = ids

	// The rows are sorted, so the copies of a repeated edge are adjacent.
	for i := range n {
		row := g.row(i)
		for j := 1; j < len(row); j++ {
			if row[j] == row[j-1] {
				return nil, fmt.Errorf("edge %d-%d appears twice", g.ID(i), g.ID(int(row[j])))
			}
		}
	}
	return g, nil
}

// fromEdges returns the graph with the nodes 1 to n and m edges, where edge(k) returns the ends of the k-th edge as
// node indexes. It checks nothing, because generators make no loops or double edges.
func fromEdges(n, m int, edge func(k int) (a, b int32)) *Graph {
	g := &Graph{n: n, first: make([]int, n+1), adj: make([]int32, 2*m)}

	// Count the neighbors of each node, and add up the counts to find where each row begins.
	for k := range m {
		a, b := edge(k)
		g.first[a+1]++
		g.first[b+1]++
	}
	for i := range n {
		g.first[i+1] += g.first[i]
	}

	next := slices.Clone(g.first[:n]) // the next free position in each row
	for k := range m {
		a, b := edge(k)
		g.adj[next[a]] = b
		g.adj[next[b]] = a
		next[a]++
		next[b]++
	}
	g.sortRows()
	return g
}

// fromList is like fromEdges for a list of pairs of node indexes.
func fromList(n int, edges [][2]int32) *Graph {
	return fromEdges(n, len(edges), func(k int) (a, b int32) { return edges[k][0], edges[k][1] })
}

func (g *Graph) sortRows() {
	for i := range g.n {
		if row := g.row(i); !slices.IsSorted(row) {
			slices.Sort(row)
		}
	}
}

// row returns the neighbors of the node with index i. It panics for a complete graph that stores no edges.
func (g *Graph) row(i int) []int32 { return g.adj[g.first[i]:g.first[i+1]] }

// edgeAt returns the position in g.adj of the edge from index i to index j, or -1 if there is no such edge.
func (g *Graph) edgeAt(i, j int) int {
	if k, found := slices.BinarySearch(g.row(i), int32(j)); found {
		return g.first[i] + k
	}
	return -1
}

// Len returns the number of nodes.
func (g *Graph) Len() int { return g.n }

// EdgeCount returns the number of edges. On platforms where an int has 32 bits, the count for a complete graph of
// more than 65,536 nodes does not fit, and the result is math.MaxInt.
func (g *Graph) EdgeCount() int { return int(min(g.edgeTotal(), math.MaxInt)) }

// edgeTotal returns the number of edges as a float64, which is exact on every platform.
func (g *Graph) edgeTotal() float64 {
	if g.isImplicitComplete() {
		return pairCount(g.n)
	}
	return float64(len(g.adj) / 2)
}

// ID returns the ID of the node with index i.
func (g *Graph) ID(i int) int {
	if g.ids == nil {
		return i + 1
	}
	return g.ids[i]
}

// Index returns the index of the node with the given ID, and whether there is such a node.
func (g *Graph) Index(id int) (int, bool) {
	if g.ids == nil {
		return id - 1, id >= 1 && id <= g.n
	}
	return slices.BinarySearch(g.ids, id)
}

// Degree returns the number of neighbors of the node with index i.
func (g *Graph) Degree(i int) int {
	if g.isImplicitComplete() {
		return g.n - 1
	}
	return g.first[i+1] - g.first[i]
}

// Neighbors returns the neighbors of the node with index i.
func (g *Graph) Neighbors(i int) Neighbors {
	if g.isImplicitComplete() {
		return Neighbors{self: int32(i), n: g.n - 1}
	}
	row := g.row(i)
	return Neighbors{row: row, n: len(row)}
}

// Neighbors is an ascending list of node indexes. It is a view of the graph, not a copy.
type Neighbors struct {
	row  []int32 // nil in a complete graph, where all nodes but self are neighbors
	self int32   // the index of the node whose neighbors these are; set only if row is nil
	n    int     // the number of neighbors
}

// Len returns the number of neighbors.
func (ns Neighbors) Len() int { return ns.n }

// At returns the index of the k-th neighbor, 0 <= k < Len().
func (ns Neighbors) At(k int) int {
	if ns.row != nil {
		return int(ns.row[k])
	}

	// In a complete graph, count through all indexes and step over self.
	if k >= int(ns.self) {
		return k + 1
	}
	return k
}

// All yields the neighbors in ascending order.
func (ns Neighbors) All() iter.Seq[int] {
	return func(yield func(int) bool) {
		for k := range ns.n {
			if !yield(ns.At(k)) {
				return
			}
		}
	}
}

// IDs yields the node IDs in ascending order.
func (g *Graph) IDs() iter.Seq[int] {
	return func(yield func(int) bool) {
		for i := range g.n {
			if !yield(g.ID(i)) {
				return
			}
		}
	}
}

// Pairs yields every edge once, as two node IDs a < b, in ascending order.
func (g *Graph) Pairs() iter.Seq2[int, int] {
	return func(yield func(int, int) bool) {
		for e := range g.edges() {
			if !yield(int(e.a), int(e.b)) {
				return
			}
		}
	}
}

// NeighborIDs returns the IDs of a node's neighbors, in ascending order and in a new slice. It returns nil if there is
// no such node.
func (g *Graph) NeighborIDs(id int) []int {
	i, ok := g.Index(id)
	if !ok {
		return nil
	}

	ns := g.Neighbors(i)
	ids := make([]int, ns.Len())
	for k := range ids {
		ids[k] = g.ID(ns.At(k))
	}
	return ids
}

// hasEdge is like HasEdgeBetween for node indexes.
func (g *Graph) hasEdge(i, j int) bool {
	if i == j {
		return false
	}
	if g.isImplicitComplete() {
		return true
	}
	_, found := slices.BinarySearch(g.row(i), int32(j))
	return found
}

// Node implements graph.Graph.
func (g *Graph) Node(id int64) graph.Node {
	if _, ok := g.Index(int(id)); !ok {
		return nil
	}
	return simple.Node(id)
}

// Nodes implements graph.Graph; the nodes come in ascending order.
func (g *Graph) Nodes() graph.Nodes {
	return nodesAt(g.n, g.ID)
}

// From implements graph.Graph; the neighbors come in ascending order.
func (g *Graph) From(id int64) graph.Nodes {
	i, ok := g.Index(int(id))
	if !ok {
		return graph.Empty
	}
	ns := g.Neighbors(i)
	return nodesAt(ns.Len(), func(k int) int { return g.ID(ns.At(k)) })
}

// HasEdgeBetween implements graph.Graph.
func (g *Graph) HasEdgeBetween(a, b int64) bool {
	i, okA := g.Index(int(a))
	j, okB := g.Index(int(b))
	return okA && okB && g.hasEdge(i, j)
}

// Edge implements graph.Graph.
func (g *Graph) Edge(a, b int64) graph.Edge { return g.EdgeBetween(a, b) }

// EdgeBetween implements graph.Undirected.
func (g *Graph) EdgeBetween(a, b int64) graph.Edge {
	if !g.HasEdgeBetween(a, b) {
		return nil
	}
	return simple.Edge{F: simple.Node(a), T: simple.Node(b)}
}

// nodesAt iterates over n nodes with the IDs at(0) to at(n-1).
func nodesAt(n int, at func(k int) int) graph.Nodes {
	return iterator.NewImplicitNodes(0, n, func(k int) graph.Node { return simple.Node(at(k)) })
}

// Adjacency returns the neighbors of all nodes, for programs that visit millions of them. The neighbors of the node
// with index i are adj[first[i]:first[i+1]], as ascending indexes. Both slices are nil for a complete graph that
// stores no edges. The caller must not change them.
func (g *Graph) Adjacency() (first []int, adj []int32) { return g.first, g.adj }
