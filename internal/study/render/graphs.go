package render

import (
	"cmp"
	"slices"

	"gossip/topology"
)

// components is like topology.Components, but returns node indexes instead of IDs.
func components(g *topology.Graph) [][]int {
	parts := topology.Components(g)
	for _, part := range parts {
		for k, id := range part {
			part[k], _ = g.Index(id)
		}
	}
	return parts
}

// byDegree returns the node indexes, highest degree first. Nodes of equal degree are in ascending order.
func byDegree(g *topology.Graph) []int {
	order := make([]int, g.Len())
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(g.Degree(b), g.Degree(a)) })
	return order
}

// subgraph returns the graph of the nodes with the given ascending indexes, and of the edges between them. The nodes
// keep their IDs.
func subgraph(g *topology.Graph, part []int) *topology.Graph {
	ids := make([]int, len(part))
	for k, i := range part {
		ids[k] = g.ID(i)
	}

	var edges [][2]int32
	for _, i := range part {
		for j := range g.Neighbors(i).All() {
			_, inPart := slices.BinarySearch(part, j)
			if inPart && j > i {
				edges = append(edges, [2]int32{int32(g.ID(i)), int32(g.ID(j))})
			}
		}
	}

	sub, err := topology.NewGraphWithIDs(ids, edges)
	if err != nil { // impossible: part of a valid graph
		panic(err)
	}
	return sub
}

// walk begins at start, and moves to the lowest unvisited neighbor as long as there is one. It returns the nodes in
// the order of the visits. It visits all nodes of a cycle, and all nodes of a path if start is an end of the path.
func walk(g *topology.Graph, start int) []int {
	seen := make([]bool, g.Len())
	var order []int
	for at := start; at >= 0; {
		seen[at] = true
		order = append(order, at)

		next := -1
		for j := range g.Neighbors(at).All() {
			if !seen[j] {
				next = j
				break
			}
		}
		at = next
	}
	return order
}

// distances sets hops[i] to the number of hops from start to node i, or to -1 if there is no path. It returns the
// nodes that it reached, nearest first, in the memory of queue.
//
// It does not use gonum's traverse.BreadthFirst, which is ten to twenty times slower and would take more time than all
// the rest of a drawing.
func distances(g *topology.Graph, start int, hops []int32, queue []int32) []int32 {
	for i := range hops {
		hops[i] = -1
	}
	hops[start] = 0

	queue = append(queue[:0], int32(start))
	for at := 0; at < len(queue); at++ {
		i := queue[at]
		for j := range g.Neighbors(int(i)).All() {
			if hops[j] < 0 {
				hops[j] = hops[i] + 1
				queue = append(queue, int32(j))
			}
		}
	}
	return queue
}
