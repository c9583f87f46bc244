package topology

import (
	"fmt"
	"slices"
)

// LargestComponent returns the connected component with the most nodes, or g itself if g is connected. If several
// components have that size, it takes the one that contains the lowest ID. Nodes and edges keep their IDs and
// attributes.
func LargestComponent(g *Graph) *Graph {
	componentOf, count := labelComponents(g)
	if count <= 1 {
		return g
	}

	sizes := make([]int, count)
	for _, component := range componentOf {
		sizes[component]++
	}
	largest := int32(slices.Index(sizes, slices.Max(sizes)))

	var kept []int
	for i, component := range componentOf {
		if component == largest {
			kept = append(kept, i)
		}
	}

	part := g.component(kept)
	part.file.Remark = fmt.Sprintf("kept the largest of %d components, with %d of %d nodes and %d of %d edges",
		count, part.n, g.n, part.EdgeCount(), g.EdgeCount())
	if g.file.Remark != "" {
		part.file.Remark = g.file.Remark + "; " + part.file.Remark
	}
	return part
}

// component returns the subgraph of the nodes whose indexes are in kept. The indexes must be ascending, and these
// nodes must have no neighbors outside of kept.
func (g *Graph) component(kept []int) *Graph {
	c := &Graph{n: len(kept), first: make([]int, 1, len(kept)+1), hasFileIDs: g.hasFileIDs}
	newIndex := make([]int32, g.n)
	for k, i := range kept {
		newIndex[i] = int32(k)
		c.ids = append(c.ids, g.ID(i))
		c.first = append(c.first, c.first[k]+g.Degree(i))
	}
	if lastID := c.ids[c.n-1]; lastID == c.n {
		c.ids = nil // ascending IDs that end at n are 1 to n, which a Graph does not store
	}

	c.adj = rowsAt(g, g.adj, kept)
	for at, i := range c.adj {
		c.adj[at] = newIndex[i]
	}

	c.positions = elementsAt(g.positions, kept)
	c.value = rowsAt(g, g.value, kept)
	c.valueUnits = g.valueUnits
	c.file = FileInfo{
		IDs:     elementsAt(g.file.IDs, kept),
		Names:   elementsAt(g.file.Names, kept),
		TextIDs: elementsAt(g.file.TextIDs, kept),
		KeptIDs: g.file.KeptIDs,
	}

	if g.unusableWeights != nil {
		// Check the weights again, because the unusable ones may all be in other components.
		c.setFileWeights(rowsAt(g, g.unusableWeights, kept))
	} else {
		c.setFileWeights(rowsAt(g, g.weight, kept))
	}
	return c
}

// elementsAt returns the elements of list at the given indexes, or nil if list is nil.
func elementsAt[T any](list []T, indexes []int) (chosen []T) {
	if list == nil {
		return nil
	}
	for _, i := range indexes {
		chosen = append(chosen, list[i])
	}
	return chosen
}

// rowsAt is like elementsAt for a list that is parallel to g.adj, and so has a row of elements for each node. It
// returns the concatenated rows of the nodes with the given indexes.
func rowsAt[T any](g *Graph, list []T, indexes []int) (chosen []T) {
	if list == nil {
		return nil
	}
	for _, i := range indexes {
		row := list[g.first[i]:g.first[i+1]]
		chosen = append(chosen, row...)
	}
	return chosen
}
