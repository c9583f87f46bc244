package topology

// inSearchOrder returns a copy of the nodes and edges of a graph, with the nodes renumbered in the order of a
// breadth-first search. Many neighbors of a node are then adjacent in memory, so that the measurements of a large graph
// wait less for memory. The graph must store its edges.
func inSearchOrder(g *Graph) *Graph {
	order := make([]int32, 0, g.Len()) // the old index of each node, by new index
	newIndex := make([]int32, g.Len()) // the new index of each node, by old index
	isFound := make([]bool, g.Len())
	find := func(v int32) {
		if !isFound[v] {
			isFound[v] = true
			newIndex[v] = int32(len(order))
			order = append(order, v)
		}
	}

	renumbered := &Graph{n: g.n, first: make([]int, g.n+1), adj: make([]int32, 0, len(g.adj))}
	nextRoot := int32(0)
	for i := range g.n {
		for len(order) == i { // the search has finished a component
			find(nextRoot)
			nextRoot++
		}

		for _, w := range g.row(int(order[i])) {
			find(w)
			renumbered.adj = append(renumbered.adj, newIndex[w])
		}
		renumbered.first[i+1] = len(renumbered.adj)
	}

	renumbered.sortRows()
	return renumbered
}

// forMeasuring returns the graph in the order in which it is measured fastest. The order of a small graph does not
// matter, since it fits into the processor's cache. A dense graph is not worth the copy.
func forMeasuring(g *Graph) *Graph {
	const minNodes, maxMeanDegree = 100_000, 16
	if g.Len() < minNodes || 2*g.EdgeCount() > maxMeanDegree*g.Len() {
		return g
	}
	return inSearchOrder(g)
}
