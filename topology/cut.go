package topology

import "slices"

// Components returns the node IDs of each connected component, in ascending order. The components are sorted by
// their lowest IDs.
func Components(g *Graph) [][]int {
	return componentsWithout(g, -1)
}

// Splits returns the components that remain of a node's component when the node is removed, in the same form as
// [Components]. It returns one component if the other nodes stay connected, and none if the node has no neighbors or
// does not exist.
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

// componentsWithout is like Components, but leaves out the node with the index skip. If skip is -1, it keeps all nodes.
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

// labelComponents returns the number of each node's component, by node index, and how many components there are. The
// components are numbered from 0, in the order of their lowest node indexes.
func labelComponents(g *Graph) (label []int32, count int) { return labelWithout(g, -1) }

// labelWithout is like labelComponents, but leaves out the node with the index skip, whose label is meaningless.
func labelWithout(g *Graph, skip int) (label []int32, count int) {
	label = make([]int32, g.Len())
	if g.first == nil {
		// A complete graph has at most one component, and a search would take quadratic time.
		if skip >= 0 {
			return label, min(1, g.Len()-1)
		}
		return label, min(1, g.Len())
	}

	for i := range label {
		label[i] = -1
	}
	if skip >= 0 {
		label[skip] = 0 // the search does not enter a node with a label
	}

	queue := make([]int32, 0, g.Len())
	for start := range label {
		if label[start] >= 0 {
			continue
		}

		label[start] = int32(count)
		queue = append(queue[:0], int32(start))
		for head := 0; head < len(queue); head++ {
			for _, w := range g.row(int(queue[head])) {
				if label[w] < 0 {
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
	if g.first == nil {
		return nil
	}

	order, found, parent := depthFirst(g)
	// low[v] becomes the smallest value of found that v can reach by going down the search tree and then following one
	// edge up. The loop visits children before their parents.
	low := slices.Clone(found)
	var ids []int
	for _, v := range slices.Backward(order) {
		cutOff := 0 // the number of subtrees below v that have no edge to a node above v
		if parent[v] < 0 {
			cutOff = -1 // a root is a cut node only if it has two subtrees or more
		}

		for _, w := range g.row(int(v)) {
			if parent[w] != v {
				low[v] = min(low[v], found[w])
				continue
			}
			low[v] = min(low[v], low[w])
			if low[w] >= found[v] {
				cutOff++
			}
		}
		if cutOff > 0 {
			ids = append(ids, g.ID(int(v)))
		}
	}

	slices.Sort(ids)
	return ids
}

// depthFirst searches the graph depth first, and returns the node indexes in the order of their visits. For the node
// with index v, found[v] is its position in that order, counted from 1, and parent[v] is its parent in the search
// tree, or -1 for a root. The search uses its own stack, because recursion could overflow the goroutine's stack.
func depthFirst(g *Graph) (order, found, parent []int32) {
	found = make([]int32, g.Len())
	parent = make([]int32, g.Len())
	for root := range int32(g.Len()) {
		if found[root] > 0 {
			continue
		}

		parent[root] = -1
		for stack := []int32{root}; len(stack) > 0; {
			v := stack[len(stack)-1]
			stack = stack[:len(stack)-1]
			if found[v] > 0 {
				continue
			}

			order = append(order, v)
			found[v] = int32(len(order))
			for _, w := range g.row(int(v)) {
				if found[w] == 0 {
					// Several nodes may push w. The last of them is the parent, because its entry is popped first.
					parent[w] = v
					stack = append(stack, w)
				}
			}
		}
	}
	return order, found, parent
}
