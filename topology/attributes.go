package topology

import (
	"math"
	"slices"
)

// WithEdgeValues returns the graph with a number for each edge, or NaN for an edge without one. It calls
// value once for each edge, with the IDs of its ends a < b, in ascending order. The graph must store its edges.
func (g *Graph) WithEdgeValues(value func(a, b int) float64) *Graph {
	v := *g
	v.value = make([]float64, len(g.adj))
	for i := range g.n {
		for at := g.first[i]; at < g.first[i+1]; at++ {
			if j := int(g.adj[at]); i < j {
				back, _ := slices.BinarySearch(g.row(j), int32(i))
				v.value[at] = value(g.ID(i), g.ID(j))
				v.value[g.first[j]+back] = v.value[at]
			}
		}
	}
	return &v
}

// WithDirectedEdgeValues is WithEdgeValues with a number for each direction of an edge. An edge must have both numbers
// or none.
func (g *Graph) WithDirectedEdgeValues(value func(from, to int) float64) *Graph {
	v := *g
	v.value = make([]float64, len(g.adj))
	for i := range g.n {
		for at := g.first[i]; at < g.first[i+1]; at++ {
			v.value[at] = value(g.ID(i), g.ID(int(g.adj[at])))
		}
	}
	return &v
}

// HasDirectedEdgeValues reports whether the two directions of some edge have different numbers.
func (g *Graph) HasDirectedEdgeValues() bool {
	for i := 0; g.value != nil && i < g.n; i++ {
		for k, j := range g.row(i) {
			back, _ := slices.BinarySearch(g.row(int(j)), int32(i))
			if g.value[g.first[i]+k] < g.value[g.first[j]+back] {
				return true
			}
		}
	}
	return false
}

// HasEdgeValues reports whether the file of the graph gives numbers to its edges.
func (g *Graph) HasEdgeValues() bool { return g.value != nil }

// EdgeValue returns the number that the file gives to the edge from the node with index i to its k-th
// neighbor, and whether there is one. Unlike a weight, it may be 0 or negative, and the opposite direction may have
// another.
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

// WithPositions returns the graph with the positions of its nodes, by index. A latitude of NaN means that the
// node has none. It keeps the slice.
func (g *Graph) WithPositions(positions []Position) *Graph {
	p := *g
	p.positions = positions
	return &p
}

// Position returns the position that the file gives to the node with index i, and whether there is one.
func (g *Graph) Position(i int) (Position, bool) {
	if g.positions == nil || math.IsNaN(g.positions[i].Latitude) {
		return Position{}, false
	}
	return g.positions[i], true
}
