package topology

import (
	"fmt"
	"slices"

	"gossip/internal/base/distance"
)

// distances measures the diameter and the mean path length. It searches from every node if that does not take too
// long, and otherwise from a sample of the nodes.
func distances(g *Graph, components int, e effort) (diameter, mean Figure) {
	sources := distance.Sources(g.forSearches(), e.samples, e.stepFactor)
	sweep := distance.Search(g.forSearches(), sources, e.workers)

	isExact := len(sources) == g.Len()
	diameter = Figure{Value: float64(sweep.MaxDepth()), Exact: isExact}
	mean = Figure{Value: sweep.Mean(), Exact: isExact}
	if !isExact {
		mean.How = fmt.Sprintf("mean over the distances from %d of %d nodes", len(sources), g.Len())
		diameter = boundDiameter(g, sweep, components, e)
	}

	if components > 1 {
		for _, f := range []*Figure{&diameter, &mean} {
			if f.How != "" {
				f.How += "; "
			}
			f.How += fmt.Sprintf("over the pairs within each of %d components", components)
		}
	}
	return diameter, mean
}

// boundDiameter bounds the diameter by a double sweep. first is the result of the first sweep, which has searched from
// a sample of the nodes. The second sweep searches from the nodes where the deepest of those searches ended. In a tree
// this gives the diameter, because every search ends at one end of a longest path. In other graphs it gives a lower
// bound, which is usually close.
func boundDiameter(g *Graph, first distance.Result, components int, e effort) Figure {
	maxSources := (len(first.Ends) + 2) / 3 // a third as many as in the first sweep, rounded up
	var sources []int32
	for _, end := range first.Ends {
		if len(sources) < maxSources && !slices.Contains(sources, end.Node) {
			sources = append(sources, end.Node)
		}
	}
	second := distance.Search(g.forSearches(), sources, e.workers)

	searches := len(first.Ends) + len(second.Ends)
	lowerBound := max(first.MaxDepth(), second.MaxDepth())
	d := Figure{
		Value: float64(lowerBound),
		How:   fmt.Sprintf("at least this value, the longest distance in %d breadth-first searches", searches),
	}
	if components > 1 {
		return d
	}

	// In a connected graph, one can go from any node to a source, and from there to any other node. Each of the two
	// legs is at most the depth of that source's search. The shallowest search gives the tightest bound.
	upperBound := 2 * min(first.MinDepth(), second.MinDepth())
	isTree := g.EdgeCount() == g.Len()-1
	if isTree || lowerBound == upperBound {
		return Figure{Value: d.Value, Exact: true}
	}
	d.How += fmt.Sprintf("; at most %d", upperBound)
	return d
}

// forSearches returns the graph in the form that package distance needs. It must store its edges.
func (g *Graph) forSearches() distance.Graph { return distance.Graph{First: g.first, Neighbors: g.adj} }
