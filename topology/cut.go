package topology

import "slices"

// skipNone is the value for an argument skip that leaves out no node.
const skipNone = -1

// Components returns the node IDs of each connected component, in ascending order. The components are sorted by
// their lowest IDs.
func Components(g *Graph) [][]int {
	return componentsWithout(g, skipNone)
}

// Splits returns the parts into which the component of a node falls when that node is removed, in the same form as
// [Components]. It returns one part if the other nodes stay connected, and none if the node has no neighbors or does
// not exist.
func Splits(g *Graph, id int) [][]int {
	self, ok := g.Index(id)
	if !ok {
		return nil
	}

	isNeighbor := func(other int) bool { return g.HasEdgeBetween(int64(id), int64(other)) }
	var parts [][]int
	for _, part := range componentsWithout(g, self) {
		if slices.ContainsFunc(part, isNeighbor) {
			parts = append(parts, part)
		}
	}
	return parts
}

// componentsWithout is like Components, but leaves out the node with the index skip.
func componentsWithout(g *Graph, skip int) [][]int {
	label, count := labelWithout(g, skip)
	if count == 0 {
		return nil
	}

	parts := make([][]int, count)
	for i, l := range label {
		if i != skip {
			parts[l] = append(parts[l], g.ID(i))
		}
	}
	return parts
}

// labelComponents numbers the components from 0, in the order of their lowest node indexes. For the node with index i,
// label[i] is the number of its component. The result count says how many components there are.
func labelComponents(g *Graph) (label []int32, count int) { return labelWithout(g, skipNone) }

// labelWithout is like labelComponents, but leaves out the node with the index skip, whose label is meaningless.
func labelWithout(g *Graph, skip int) (label []int32, count int) {
	label = make([]int32, g.Len())
	if g.isImplicitComplete() {
		// A complete graph needs no search, which would take quadratic time. All labels stay 0: the remaining nodes
		// form one component, or none if no node remains.
		remaining := g.Len()
		if skip != skipNone {
			remaining--
		}
		return label, min(1, remaining)
	}

	const unlabeled = -1
	for i := range label {
		label[i] = unlabeled
	}
	if skip != skipNone {
		label[skip] = 0 // any label will do: it keeps the search from entering the node
	}

	queue := make([]int32, 0, g.Len())
	for start := range label {
		if label[start] != unlabeled {
			continue
		}

		label[start] = int32(count)
		queue = append(queue[:0], int32(start))
		for head := 0; head < len(queue); head++ {
			for _, w := range g.row(int(queue[head])) {
				if label[w] == unlabeled {
					label[w] = int32(count)
					queue = append(queue, w)
				}
			}
		}
		count++
	}
	return label, count
}

// CutNodes returns the IDs of the articulation points, in ascending order. These are the nodes whose removal increases
// the number of components. See R. Tarjan, Depth-first search and linear graph algorithms, SIAM J. Comput. 1 (1972),
// section 3.
func CutNodes(g *Graph) []int {
	if g.isImplicitComplete() {
		return nil
	}

	order, visitTime, parent := depthFirst(g)

	// low[v] becomes the earliest visit time among the nodes that v can reach by going down the search tree and then
	// following one edge up. The loop goes backward, so that it finishes the children before their parent.
	low := slices.Clone(visitTime)
	var ids []int
	for _, v := range slices.Backward(order) {
		cutOff := 0 // the number of subtrees below v that have no edge to a node above v
		for _, w := range g.row(int(v)) {
			isChild := parent[w] == v
			if !isChild {
				low[v] = min(low[v], visitTime[w])
				continue
			}
			low[v] = min(low[v], low[w])
			if low[w] >= visitTime[v] {
				cutOff++
			}
		}

		// Removing v leaves each of these subtrees as a part, and the nodes above v as one more.
		parts := cutOff
		if parent[v] != none {
			parts++
		}
		if parts > 1 {
			ids = append(ids, g.ID(int(v)))
		}
	}

	slices.Sort(ids)
	return ids
}

// depthFirst searches the graph depth first, and returns the node indexes in the order of their visits. For the node
// with index v, visitTime[v] is its position in that order, counted from 1, and parent[v] is its parent in the search
// tree, or none for a root. The search uses its own stack, because recursion could overflow the goroutine's stack.
func depthFirst(g *Graph) (order, visitTime, parent []int32) {
	visitTime = make([]int32, g.Len()) // 0 until the node is visited
	parent = make([]int32, g.Len())
	for root := range int32(g.Len()) {
		if visitTime[root] > 0 {
			continue
		}

		parent[root] = none
		for stack := []int32{root}; len(stack) > 0; {
			v := stack[len(stack)-1]
			stack = stack[:len(stack)-1]
			if visitTime[v] > 0 {
				continue
			}

			order = append(order, v)
			visitTime[v] = int32(len(order))
			for _, w := range g.row(int(v)) {
				if visitTime[w] == 0 {
					// Several nodes may push w. The last of them is the parent, because its entry is popped first.
					parent[w] = v
					stack = append(stack, w)
				}
			}
		}
	}
	return order, visitTime, parent
}
