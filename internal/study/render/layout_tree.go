package render

import (
	"math"
	"slices"

	"gossip/topology"
)

// maxLayeredLeaves is the largest number of leaves of a tree that is drawn in layers below its root. A wider tree is
// drawn in circles around its root, where the outer layers have more room.
const maxLayeredLeaves = 32

// isForest reports whether every component is a tree.
func isForest(in input) bool {
	g := in.graph
	if g.EdgeCount() >= g.Len() {
		return false
	}
	return g.EdgeCount() == g.Len()-len(components(g)) // a tree has one edge fewer than nodes
}

// areWideTrees reports whether every component is a tree, and none is so deep and narrow that its layers would form a
// thin line.
func areWideTrees(in input) bool {
	if !isForest(in) {
		return false
	}

	g := in.graph
	hops := make([]int32, g.Len())
	var queue []int32
	for _, part := range components(g) {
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
	t := hang(in.graph, 0)
	leaves := t.leaves[0]
	if leaves > maxLayeredLeaves {
		return placeRadially(t)
	}

	across := t.across()
	down := layerPositions(t, across)
	points := make([]point, in.graph.Len())
	for i := range points {
		points[i] = point{across[i], down[t.depth[i]]}
	}
	return points
}

// layerPositions returns the vertical position of the layer for each depth. across is the result of t.across.
func layerPositions(t rootedTree, across []float64) []float64 {
	const minSlope = 0.7 // a flatter edge would touch the nodes beside its lower end

	maxDepth := max(1, slices.Max(t.depth))
	wantedHeight := 0.7 * float64(t.leaves[t.order[0]]) // 70 % of the picture's width
	usualGap := max(1, wantedHeight/float64(maxDepth))

	gapAbove := slices.Repeat([]float64{usualGap}, maxDepth+1)
	for _, i := range t.order[1:] {
		width := math.Abs(across[i] - across[t.parent[i]])
		gapAbove[t.depth[i]] = max(gapAbove[t.depth[i]], minSlope*width)
	}

	down := make([]float64, maxDepth+1)
	for depth := 1; depth <= maxDepth; depth++ {
		down[depth] = down[depth-1] + gapAbove[depth]
	}
	return down
}

// A rootedTree is a tree as seen from one of its nodes. All slices but order are by node index.
type rootedTree struct {
	order  []int // the nodes in depth-first order, with siblings in the order of their IDs
	parent []int // -1 for the root
	depth  []int // the hops from the root
	leaves []int // the number of leaves in the node's subtree; 1 for a leaf
}

// hang returns a tree as seen from the given root. It does not recurse, because a tree may be as deep as it has nodes.
func hang(g *topology.Graph, root int) rootedTree {
	n := g.Len()
	t := rootedTree{parent: make([]int, n), depth: make([]int, n), leaves: make([]int, n)}
	t.parent[root] = -1

	for stack := []int{root}; len(stack) > 0; {
		i := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		t.order = append(t.order, i)

		neighbors := g.Neighbors(i)
		for k := neighbors.Len() - 1; k >= 0; k-- { // backward, so that the lowest child is popped first
			if j := neighbors.At(k); j != t.parent[i] {
				t.parent[j] = i
				t.depth[j] = t.depth[i] + 1
				stack = append(stack, j)
			}
		}
	}

	for _, i := range slices.Backward(t.order) {
		t.leaves[i] = max(1, t.leaves[i])
		if i != root {
			t.leaves[t.parent[i]] += t.leaves[i]
		}
	}
	return t
}

// across returns the horizontal position of each node, counted in leaves from the left.
func (t rootedTree) across() []float64 {
	n := len(t.order)
	across := make([]float64, n)
	leftmost := slices.Repeat([]float64{math.Inf(1)}, n)   // the position of the node's first child
	rightmost := slices.Repeat([]float64{math.Inf(-1)}, n) // the position of the node's last child

	// In this order, the leaves come from right to left, and children come before their parent.
	nextLeaf := t.leaves[t.order[0]] - 1
	for _, i := range slices.Backward(t.order) {
		hasChildren := leftmost[i] <= rightmost[i]
		if hasChildren {
			across[i] = (leftmost[i] + rightmost[i]) / 2
		} else {
			across[i] = float64(nextLeaf)
			nextLeaf--
		}

		if p := t.parent[i]; p >= 0 {
			leftmost[p] = min(leftmost[p], across[i])
			rightmost[p] = max(rightmost[p], across[i])
		}
	}
	return across
}
