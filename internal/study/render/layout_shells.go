package render

import (
	"cmp"
	"math"
	"slices"
)

// shellSweeps is how often the order within the shells is improved. More sweeps change almost nothing.
const shellSweeps = 12

// placeShells puts the nodes on concentric rings by degree. The node with the highest degree is in the middle. The
// others fill ring after ring, each with as many nodes as it has room for. Within its ring, a node is placed on the
// side where its neighbors are.
func placeShells(in input) []point {
	rings := shells(in)
	points := make([]point, in.graph.Len())
	for r, ring := range rings {
		placeOnRing(points, ring, shellRadius(r), 0)
	}

	for range shellSweeps {
		for r := 1; r < len(rings); r++ {
			orderRing(in, points, rings[r], shellRadius(r))
		}
	}
	return points
}

// shells returns the node indexes of each ring, from the middle outward.
func shells(in input) [][]int {
	order := byDegree(in.graph)
	rings := [][]int{order[:1]}
	for at := 1; at < len(order); {
		capacity := 6 * len(rings) // ring r has room for 6r nodes
		end := min(at+capacity, len(order))
		rings = append(rings, order[at:end])
		at = end
	}
	return rings
}

// shellRadius returns the radius of ring r. Ring 0 is the node in the middle. The rings are one unit apart, except that
// ring 1 is farther from the middle, because the hubs there are drawn larger.
func shellRadius(r int) float64 {
	if r == 0 {
		return 0
	}
	return float64(r) + 0.6
}

// orderRing orders the nodes of a ring by the direction of their neighbors, and then turns the ring to the
// best angle.
func orderRing(in input, points []point, ring []int, radius float64) {
	direction := make([]float64, len(points))
	for _, i := range ring {
		var pull point
		for j := range in.graph.Neighbors(i).All() {
			pull = pull.plus(points[j])
		}
		if pull.length() < 1e-9 { // the node has no neighbors, or has them on all sides, so it stays
			pull = points[i]
		}
		direction[i] = math.Atan2(pull.y, pull.x)
	}
	slices.SortStableFunc(ring, func(a, b int) int { return cmp.Compare(direction[a], direction[b]) })

	// Turn the ring by the mean angle between each node's evenly spaced slot and the direction of its neighbors.
	// The mean of angles is the direction of the sum of their unit vectors.
	var turn point
	for k, i := range ring {
		slot := 2 * math.Pi * float64(k) / float64(len(ring))
		turn = turn.plus(polar(1, direction[i]-slot))
	}
	placeOnRing(points, ring, radius, math.Atan2(turn.y, turn.x))
}
