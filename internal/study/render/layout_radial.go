package render

import (
	"math"
	"slices"

	"gossip/topology"
)

// maxRelaxedNodes is the number of nodes in the largest tree that placeBranches relaxes. It bounds the time.
const maxRelaxedNodes = 2000

// placeBranches draws a tree that has no particular root, without crossings. The branches spread from the centroid,
// and the leaves surround their parents.
func placeBranches(in input) []point {
	g := in.graph
	t := hang(g, centroid(g))
	points := placeRadially(t)
	staggerLeaves(g, t, points)
	if g.Len() <= maxRelaxedNodes {
		relax(g, points)
	}
	alignToX(points)
	return points
}

// centroid returns a node of a tree such that none of its branches has more than half of the nodes.
func centroid(g *topology.Graph) int {
	t := hang(g, 0)
	size := make([]int, g.Len())
	for _, i := range slices.Backward(t.order[1:]) {
		size[i]++
		if 2*size[i] > g.Len() {
			return i
		}
		size[t.parent[i]] += size[i]
	}
	return 0
}

// staggerLeaves shortens the edges of the leaves by varying amounts, so that the leaves fill the space between two
// layers. A shorter edge cannot cause a crossing.
func staggerLeaves(g *topology.Graph, t rootedTree, points []point) {
	const maxShortening = 0.6 // a fraction of the edge's length

	for k, i := range t.order[1:] {
		if g.Degree(i) == 1 {
			_, fraction := math.Modf(float64(k) * math.Phi) // nearby values of k give very different fractions
			toParent := points[t.parent[i]].minus(points[i])
			points[i] = points[i].plus(toParent.times(maxShortening * fraction))
		}
	}
}

// placeRadially puts the root at the origin, and each layer of the tree on a circle around it. Every node has a
// sector, which it divides among its children in proportion to their leaves.
//
// The children of a node stay beyond the tangent to its circle. So an edge never reenters that circle, and no edges
// cross (Eades, Drawing Free Trees, 1992).
func placeRadially(t rootedTree) []point {
	radii := layerRadii(t)
	points := make([]point, len(t.order))
	nextAngle := make([]float64, len(t.order)) // where the sector of the node's next child begins
	leafAngle := make([]float64, len(t.order)) // the angle that the node's children get for each leaf

	root := t.order[0]
	nextAngle[root] = -math.Pi / 2
	leafAngle[root] = 2 * math.Pi / float64(t.leaves[root])

	for _, i := range t.order[1:] {
		parent, depth := t.parent[i], t.depth[i]
		sector := leafAngle[parent] * float64(t.leaves[i])
		angle := nextAngle[parent] + sector/2
		nextAngle[parent] += sector
		points[i] = polar(radii[depth], angle)

		widest := 2 * math.Acos(radii[depth]/radii[depth+1]) // the part of the next circle beyond the tangent
		if parent == root {
			widest = math.Pi // no other edge enters the sector, so it only has to be convex
		}
		childSector := min(sector, widest)
		nextAngle[i] = angle - childSector/2
		leafAngle[i] = childSector / float64(t.leaves[i])
	}
	return points
}

// layerRadii returns the radius of the circle for each depth, and one more. The area within a circle grows with the
// number of nodes in it, so that crowded layers get more room.
func layerRadii(t rootedTree) []float64 {
	counts := make([]int, slices.Max(t.depth)+2)
	for _, depth := range t.depth {
		counts[depth]++
	}

	radii := make([]float64, len(counts))
	within := 0
	for depth := 1; depth < len(radii); depth++ {
		within += counts[depth]
		radii[depth] = 0.5*float64(depth) + 0.7*math.Sqrt(float64(within))
	}
	return radii
}
