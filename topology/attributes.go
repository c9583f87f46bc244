package topology

import (
	"math"
)

// WithEdgeValues returns a copy of the graph in which each edge has a numeric value; see [Graph.EdgeValue]. It calls
// value once for each edge, in ascending order, with the IDs of the two ends, a < b. A result of NaN means that the
// edge has no value. The graph must store its edges, which a complete graph such as [Full] does not.
func (g *Graph) WithEdgeValues(value func(a, b int) float64) *Graph {
	valued := *g
	valued.valueUnits = valueUnits{}
	valued.value = make([]float64, len(g.adj))
	for i := range g.n {
		for at := g.first[i]; at < g.first[i+1]; at++ {
			if j := int(g.adj[at]); i < j {
				x := value(g.ID(i), g.ID(j))
				valued.value[at] = x
				valued.value[g.edgeAt(j, i)] = x
			}
		}
	}
	return &valued
}

// WithDirectedEdgeValues is like [Graph.WithEdgeValues], but each direction of an edge has its own value. An edge
// must have a value in both directions or in neither.
func (g *Graph) WithDirectedEdgeValues(value func(from, to int) float64) *Graph {
	valued := *g
	valued.valueUnits = valueUnits{}
	valued.value = make([]float64, len(g.adj))
	for i := range g.n {
		for at := g.first[i]; at < g.first[i+1]; at++ {
			j := int(g.adj[at])
			valued.value[at] = value(g.ID(i), g.ID(j))
		}
	}
	return &valued
}

// HasDirectedEdgeValues reports whether the two directions of some edge have different values.
func (g *Graph) HasDirectedEdgeValues() bool {
	if g.value == nil {
		return false
	}

	for i := range g.n {
		for k, j := range g.row(i) {
			forward := g.value[g.first[i]+k]
			backward := g.value[g.edgeAt(int(j), i)]
			// With !=, an edge without a value (NaN) would differ from itself. Testing only < is enough, because the
			// loops visit each edge from both ends.
			if forward < backward {
				return true
			}
		}
	}
	return false
}

// HasEdgeValues reports whether the edges of the graph have values; see [Graph.EdgeValue].
func (g *Graph) HasEdgeValues() bool { return g.value != nil }

// EdgeValue returns the value of the edge from the node with index i to its k-th neighbor, and whether the edge has
// a value. The value is the number that the graph file gives to the edge, converted to milliseconds if the file names
// a unit of time. Unlike a weight, it may be 0 or negative, and it may differ between the two directions of the edge.
func (g *Graph) EdgeValue(i, k int) (float64, bool) {
	if g.value == nil {
		return 0, false
	}
	x := g.value[g.first[i]+k]
	return x, !math.IsNaN(x)
}

// A Position is a place on the Earth, in degrees.
type Position struct {
	Latitude, Longitude float64
}

// WithPositions returns a copy of the graph with the given node positions, which are listed by node index. A latitude
// of NaN means that the node has no position. The new graph keeps the slice.
func (g *Graph) WithPositions(positions []Position) *Graph {
	p := *g
	p.positions = positions
	return &p
}

// Position returns the position that the graph file gives to the node with index i, and whether the node has a
// position.
func (g *Graph) Position(i int) (Position, bool) {
	if g.positions == nil || math.IsNaN(g.positions[i].Latitude) {
		return Position{}, false
	}
	return g.positions[i], true
}
