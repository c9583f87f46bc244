package render

import (
	"math"
	"slices"

	"gossip/topology"
)

// maxLayeredLeaves is the largest number of leaves of a tree that is drawn in layers below its root. A wider tree is
// drawn in circles around its root, where the outer layers have more room.
const maxLayeredLeaves = 32

// areTrees reports whether every component is a tree, and none is so deep and narrow that the picture would
// be a thin line.
func areTrees(in input) bool {
	g := in.graph
	parts := components(g)
	hasCycle := g.EdgeCount() != g.Len()-len(parts) // a tree has one edge fewer than nodes
	if hasCycle {
		return false
	}

	hops := make([]int32, g.Len())
	var queue []int32
	for _, part := range parts {
		queue = distances(g, part[0], hops, queue)
		farthest := queue[len(queue)-1]
		depth := int(hops[farthest])

		leaves := 0
		for _, i := range part {
			if g.Degree(i) == 1 {
				leaves++
			}
		}
		isTooNarrow := depth > 3*leaves+2 // the picture is about as wide as the tree has leaves
		if isTooNarrow {
			return false
		}
	}
	return true
}

// placeTree draws a tree with its lowest ID as the root. The leaves are evenly spaced, and each inner node is above
// the middle of its children.
func placeTree(in input) []point {
	across, depth, leaves := measureTree(in.graph)
	points := make([]point, len(across))
	if leaves > maxLayeredLeaves { // the layers become circles around the root
		for i := range points {
			angle := 2*math.Pi*across[i]/float64(leaves) - math.Pi/2
			points[i] = polar(float64(depth[i]), angle)
		}
		return points
	}

	maxDepth := max(1, slices.Max(depth))
	wantedHeight := 0.7 * float64(leaves) // 70 % of the picture's width
	layerHeight := min(2, max(1, wantedHeight/float64(maxDepth)))
	for i := range points {
		points[i] = point{across[i], layerHeight * float64(depth[i])}
	}
	return points
}

// measureTree returns the position of each node, and the number of leaves. across is counted in leaves from the left,
// and depth in hops from the root.
func measureTree(g *topology.Graph) (across []float64, depth []int, leaves int) {
	order, parent, depth := traverseTree(g)

	// Number the leaves from left to right.
	across = make([]float64, g.Len())
	for _, i := range order {
		children := g.Degree(i)
		if parent[i] >= 0 {
			children--
		}
		if children == 0 {
			across[i] = float64(leaves)
			leaves++
		}
	}

	// From the leaves upward, center each node between its leftmost and its rightmost child.
	leftmost, rightmost := make([]float64, g.Len()), make([]float64, g.Len())
	for i := range leftmost {
		leftmost[i], rightmost[i] = math.Inf(1), math.Inf(-1)
	}
	for _, i := range slices.Backward(order) {
		hasChildren := leftmost[i] <= rightmost[i]
		if hasChildren {
			across[i] = (leftmost[i] + rightmost[i]) / 2
		}
		if p := parent[i]; p >= 0 {
			leftmost[p] = min(leftmost[p], across[i])
			rightmost[p] = max(rightmost[p], across[i])
		}
	}
	return across, depth, leaves
}

// traverseTree returns the nodes in depth-first order from node 0, with siblings in the order of their IDs. It also
// returns the depth and the parent of each node; the parent of the root is -1. It does not recurse, because a tree may
// be as deep as it has nodes.
func traverseTree(g *topology.Graph) (order, parent, depth []int) {
	parent, depth = make([]int, g.Len()), make([]int, g.Len())
	parent[0] = -1

	for stack := []int{0}; len(stack) > 0; {
		i := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		order = append(order, i)

		neighbors := g.Neighbors(i)
		for k := neighbors.Len() - 1; k >= 0; k-- { // backward, so that the lowest child is popped first
			if j := neighbors.At(k); j != parent[i] {
				parent[j] = i
				depth[j] = depth[i] + 1
				stack = append(stack, j)
			}
		}
	}
	return order, parent, depth
}
