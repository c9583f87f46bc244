package topology

import (
	"slices"

	"gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/graphs/gen"
	"gonum.org/v1/gonum/graph/simple"
)

// A gonumBuilder collects the edges that one of gonum's generators makes. The node IDs that gonum sees are our node
// indexes. The exported methods are the ones that the generators call.
type gonumBuilder struct {
	graph.Undirected // always nil; it supplies the interface's other methods, which the generators never call

	n     int        // the number of nodes
	edges [][2]int32 // the edges so far, as pairs of node indexes
	rows  [][]int32  // the neighbors of each node, by node index; nil if the generator does not need them
	added int        // the number of nodes that the generator has added with AddNode
}

// maxNodesByGonum is the number of nodes in the largest graph that we let gonum generate. With gonum, a ring of a
// million nodes would take longer to make than to simulate, and the time for a power-law graph grows with the square
// of its size.
const maxNodesByGonum = 5000

// byGonum returns a graph with n nodes and m edges. The caller describes the graph twice, with generate and with edge.
// For up to maxNodesByGonum nodes, byGonum calls generate, which runs one of gonum's generators. For a larger graph it
// calls edge instead, which returns the ends of the k-th edge as node indexes.
func byGonum(n int, generate func(*gonumBuilder), m int, edge func(k int) (a, b int32)) (*Graph, error) {
	if n > maxNodesByGonum {
		return fromEdges(n, m, edge), nil
	}
	b := &gonumBuilder{n: n}
	generate(b)
	return fromList(n, b.edges), nil
}

func (b *gonumBuilder) allNodes() gen.IDer { return gen.IDRange{First: 0, Last: int64(b.n - 1)} }

func (b *gonumBuilder) NodeWithID(id int64) (n graph.Node, isNew bool) { return simple.Node(id), false }

func (b *gonumBuilder) NewNode() graph.Node { return simple.Node(b.added) }

func (b *gonumBuilder) AddNode(graph.Node) { b.added++ }

func (b *gonumBuilder) NewEdge(from, to graph.Node) graph.Edge { return simple.Edge{F: from, T: to} }

func (b *gonumBuilder) SetEdge(e graph.Edge) {
	from, to := int32(e.From().ID()), int32(e.To().ID())
	b.edges = append(b.edges, [2]int32{from, to})
	if b.rows != nil {
		b.rows[from] = append(b.rows[from], to)
		b.rows[to] = append(b.rows[to], from)
	}
}

func (b *gonumBuilder) Node(id int64) graph.Node { return simple.Node(id) }

// From returns the neighbors of a node in the same order on every run, which gonum's own graphs do not promise.
func (b *gonumBuilder) From(id int64) graph.Nodes {
	return nodesAt(len(b.rows[id]), func(k int) int { return int(b.rows[id][k]) })
}

func (b *gonumBuilder) HasEdgeBetween(x, y int64) bool { return slices.Contains(b.rows[y], int32(x)) }
