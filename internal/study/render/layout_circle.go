package render

import (
	"math"
	"slices"
)

// maxSmallWorldRing is the largest small world that is drawn as a ring with chords. With more nodes the
// chords would fill the circle, and the force layout shows more.
const maxSmallWorldRing = 64

func isSmall(in input) bool { return in.graph.Len() <= maxSmallWorldRing }

// isCircle reports whether the graph is best drawn on a circle: a single cycle, or a complete graph.
func isCircle(in input) bool {
	n := in.graph.Len()
	return n >= 3 && (isCycle(in) || in.graph.EdgeCount() == n*(n-1)/2)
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

// placeCircle puts the nodes on a circle, clockwise from the top: in the order of the cycle if the graph is
// one, else in the order of their ids.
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

// placeOnRing puts the nodes evenly on a ring, the first at the given angle.
func placeOnRing(points []point, ring []int, radius, first float64) {
	for k, i := range ring {
		points[i] = polar(radius, first+2*math.Pi*float64(k)/float64(len(ring)))
	}
}

// isStar reports whether the graph has a hub that is the only neighbor of all other nodes.
func isStar(in input) bool {
	g := in.graph
	return g.Len() >= 4 && g.EdgeCount() == g.Len()-1 && g.Degree(byDegree(g)[0]) == g.Len()-1
}

// placeStar puts the hub in the middle and the others on a circle around it, in the order of their ids.
func placeStar(in input) []point {
	others := byDegree(in.graph)[1:]
	slices.Sort(others)
	points := make([]point, in.graph.Len())
	placeOnRing(points, others, max(1, ringRadius(len(others))), -math.Pi/2)
	return points
}
