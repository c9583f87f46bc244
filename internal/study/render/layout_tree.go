package render

import (
	"math"
	"slices"

	"gossip/topology"
)

// maxLayeredLeaves is the largest number of leaves of a tree that is drawn in layers below its root. A
// wider one is drawn in circles around its root, where the outer layers have more room.
const maxLayeredLeaves = 32

// areTrees reports whether every component is a tree, and none is so deep and narrow that the picture would
// be a thin line.
func areTrees(in input) bool {
	g := in.graph
	parts := components(g)
	if g.EdgeCount() != g.Len()-len(parts) {
		return false
	}
	hops, queue := make([]int32, g.Len()), []int32(nil)
	for _, part := range parts {
		queue = distances(g, part[0], hops, queue)
		depth, leaves := int(hops[queue[len(queue)-1]]), 0
		for _, i := range part {
			if g.Degree(i) == 1 {
				leaves++
			}
		}
		if depth > 3*leaves+2 {
			return false
		}
	}
	return true
}

// placeTree draws a tree with its lowest id as the root. The leaves are evenly spaced, and every other node
// is above the middle of its children.
func placeTree(in input) []point {
	across, depth, leaves := measureTree(in.graph)
	points := make([]point, len(across))
	if leaves > maxLayeredLeaves { // circles around the root: across becomes the angle
		for i := range points {
			points[i] = polar(float64(depth[i]), 2*math.Pi*across[i]/float64(leaves)-math.Pi/2)
		}
		return points
	}
	height := min(2, max(1, 0.7*float64(leaves)/float64(max(1, slices.Max(depth)))))
	for i := range points {
		points[i] = point{across[i], height * float64(depth[i])}
	}
	return points
}

// measureTree returns the position of each node: across in leaves from the left, and depth in hops. It does
// not recurse, because a tree may be as deep as it has nodes.
func measureTree(g *topology.Graph) (across []float64, depth []int, leaves int) {
	across, depth = make([]float64, g.Len()), make([]int, g.Len())
	parent := make([]int, g.Len())
	parent[0] = -1
	var order []int // parents before children, and siblings in the order of their ids
	for stack := []int{0}; len(stack) > 0; {
		i := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		order = append(order, i)
		ns := g.Neighbors(i)
		for k := ns.Len() - 1; k >= 0; k-- {
			if j := ns.At(k); j != parent[i] {
				parent[j], depth[j] = i, depth[i]+1
				stack = append(stack, j)
			}
		}
		if g.Degree(i) == 0 || i != 0 && g.Degree(i) == 1 {
			across[i] = float64(leaves)
			leaves++
		}
	}
	first, last := make([]float64, g.Len()), make([]float64, g.Len())
	for i := range first {
		first[i], last[i] = math.Inf(1), math.Inf(-1)
	}
	for _, i := range slices.Backward(order) {
		if first[i] <= last[i] {
			across[i] = (first[i] + last[i]) / 2
		}
		if p := parent[i]; p >= 0 {
			first[p], last[p] = min(first[p], across[i]), max(last[p], across[i])
		}
	}
	return across, depth, leaves
}
