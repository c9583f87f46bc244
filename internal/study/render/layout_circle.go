package render

import (
	"math"
	"slices"
)

// maxSmallWorldRing is the number of nodes in the largest small-world graph that is drawn as a ring with chords. With
// more nodes the chords would fill the circle, and the force layout shows more.
const maxSmallWorldRing = 64

func isSmall(in input) bool { return in.graph.Len() <= maxSmallWorldRing }

// isCircle reports whether the graph is best drawn on a circle: a single cycle, or a complete graph.
func isCircle(in input) bool {
	n := in.graph.Len()
	isComplete := in.graph.EdgeCount() == n*(n-1)/2
	return n >= 3 && (isComplete || isCycle(in))
}

// isCycle reports whether the graph is one cycle through all nodes.
func isCycle(in input) bool {
	g := in.graph
	if g.Len() < 3 || g.EdgeCount() != g.Len() {
		return false
	}
	for i := range g.Len() {
		if g.Degree(i) != 2 {
			return false
		}
	}
	return len(components(g)) == 1
}

// placeCircle puts the nodes on a circle, clockwise from the top. If the graph is a cycle, they follow the cycle.
// Otherwise they are in the order of their IDs.
func placeCircle(in input) []point {
	order := make([]int, in.graph.Len())
	for i := range order {
		order[i] = i
	}
	if isCycle(in) {
		order = walk(in.graph, 0)
	}

	points := make([]point, len(order))
	placeOnRing(points, order, ringRadius(len(order)), -math.Pi/2)
	return points
}

// ringRadius returns the radius of a ring on which neighbors are one unit apart.
func ringRadius(nodes int) float64 { return 0.5 / math.Sin(math.Pi/float64(max(2, nodes))) }

// placeOnRing spaces the nodes of ring evenly on a circle, beginning at firstAngle.
func placeOnRing(points []point, ring []int, radius, firstAngle float64) {
	for k, i := range ring {
		points[i] = polar(radius, firstAngle+2*math.Pi*float64(k)/float64(len(ring)))
	}
}

// isStar reports whether the graph has a hub that is the only neighbor of all other nodes.
func isStar(in input) bool {
	g := in.graph
	if g.Len() < 4 || g.EdgeCount() != g.Len()-1 {
		return false
	}
	hub := byDegree(g)[0]
	return g.Degree(hub) == g.Len()-1
}

// keepsStarShape reports whether a graph that began as a star is still best drawn as one. A forest is, unless it has an
// edge between two inner nodes.
func keepsStarShape(in input) bool {
	if !isForest(in) {
		return true
	}

	g := in.graph
	for i := range g.Len() {
		for j := range g.Neighbors(i).All() {
			if g.Degree(i) > 1 && g.Degree(j) > 1 {
				return false
			}
		}
	}
	return true
}

// placeStar puts the hub in the middle, and the other nodes on a circle around it, in the order of their IDs.
func placeStar(in input) []point {
	others := byDegree(in.graph)[1:]
	slices.Sort(others)
	points := make([]point, in.graph.Len())
	placeOnRing(points, others, max(1, ringRadius(len(others))), -math.Pi/2)
	return points
}
