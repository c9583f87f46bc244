package topology

import "slices"

// Components returns the ids of the nodes of each connected component, ascending. The components come in
// the order of their lowest ids.
func Components(g *Graph) [][]int {
	return componentsWithout(g, -1)
}

// Splits returns the components into which the component of a node falls when that node is removed, in the
// form of Components: one if the rest stays connected, none if the node has no neighbors or does not exist.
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

// componentsWithout is Components without the node that has the index skip; -1 skips none.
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

// labelComponents returns the component of every node index: 0 to count-1, in the order of their lowest
// indexes.
func labelComponents(g *Graph) (label []int32, count int) { return labelWithout(g, -1) }

// labelWithout is labelComponents without the node that has the index skip, whose label means nothing.
func labelWithout(g *Graph, skip int) (label []int32, count int) {
	label = make([]int32, g.Len())
	if g.first == nil { // complete: one component, and a search would take quadratic time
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

// CutNodes returns the ids of the articulation points, ascending: nodes whose removal increases the number
// of components. See R. Tarjan, Depth-first search and linear graph algorithms, SIAM J. Comput. 1 (1972),
// section 3.
func CutNodes(g *Graph) []int {
	if g.first == nil {
		return nil
	}
	order, found, parent := depthFirst(g)
	low := slices.Clone(found) // the earliest node within reach: down the tree, then one edge up
	var ids []int
	for _, v := range slices.Backward(order) {
		cutOff := 0 // subtrees below v without an edge to a node above v
		if parent[v] < 0 {
			cutOff = -1 // a root has no node above it, so one subtree does not count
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

// depthFirst returns the node indexes in the order of a depth-first search. For each index it returns the
// place in that order, from 1, and the parent in the search tree, -1 for a root. A recursive search could
// overflow the stack.
func depthFirst(g *Graph) (order, found, parent []int32) {
	found, parent = make([]int32, g.Len()), make([]int32, g.Len())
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
				if found[w] == 0 { // the last one to set it is the parent, because it pushed w last
					parent[w] = v
					stack = append(stack, w)
				}
			}
		}
	}
	return order, found, parent
}
