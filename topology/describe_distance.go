package topology

import (
	"fmt"
	"math/bits"
	"slices"
)

// distances measures the diameter and the mean path length. It searches from every node if that does not take too
// long, and otherwise from a sample of the nodes.
func distances(g *Graph, components int, e effort) (diameter, mean Figure) {
	n := g.Len()
	steps := float64(n) * (float64(n) + 2*float64(g.EdgeCount())) / 4 // see multiSearch
	sourceCount := e.samples
	if e.affords(steps, 1) {
		sourceCount = n
	}
	sources := sample(n, sourceCount, sampler(distanceStream))
	first := searchAll(g, sources, e)

	isExact := sourceCount >= n
	diameter = Figure{Value: float64(first.ends[0].depth), Exact: isExact}
	mean = Figure{Exact: isExact}
	if first.pairs > 0 {
		mean.Value = float64(first.distance) / float64(first.pairs)
	}
	if !isExact {
		mean.How = fmt.Sprintf("mean over the distances from %d of %d nodes", sourceCount, n)
		diameter = boundDiameter(g, first, components, e)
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

// boundDiameter searches again, from the nodes where the longest of the first searches ended (the double sweep). In
// a tree this gives the diameter, because the longest search ends at one end of a longest path. In other graphs it
// gives a lower bound, which is usually close.
func boundDiameter(g *Graph, first searchResult, components int, e effort) Figure {
	var far []int32 // the sources of the second sweep: at most a third as many as in the first, rounded up
	for _, end := range first.ends {
		if 3*len(far) < len(first.ends) && !slices.Contains(far, end.node) {
			far = append(far, end.node)
		}
	}
	second := searchAll(g, far, e)

	searches := len(first.ends) + len(second.ends)
	low := max(first.ends[0].depth, second.ends[0].depth)
	d := Figure{
		Value: float64(low),
		How:   fmt.Sprintf("at least this value, the longest distance in %d breadth-first searches", searches),
	}
	if components > 1 {
		return d
	}

	// Any two nodes are joined by a path through the most central source, which is the one with the shallowest search.
	shallowest := min(first.ends[len(first.ends)-1].depth, second.ends[len(second.ends)-1].depth)
	high := 2 * shallowest
	isTree := g.EdgeCount() == g.Len()-1
	if isTree || low == high {
		return Figure{Value: d.Value, Exact: true}
	}
	d.How += fmt.Sprintf("; at most %d", high)
	return d
}

// A searchResult sums up the breadth-first searches from several sources.
type searchResult struct {
	pairs    int64       // the number of pairs of a source and another node that the source reaches
	distance int64       // the sum of the distances over all these pairs
	ends     []searchEnd // the end of each search; searchAll sorts them by descending depth
}

// A searchEnd says where a breadth-first search ended.
type searchEnd struct {
	node  int32 // one of the nodes that the search found last, or the source if it has no neighbors
	depth int   // the distance from the source to node, which is the eccentricity of the source
}

// searchAll runs a breadth-first search from each of the sources.
func searchAll(g *Graph, sources []int32, e effort) searchResult {
	// Even a few sources are split into two batches, so that two cores share the work.
	size := min(searchesAtOnce, (len(sources)+1)/2)
	batches := slices.Collect(slices.Chunk(sources, size))

	found := make([]searchResult, len(batches))
	searchers := make([]*multiSearch, e.workers)
	e.each(len(batches), func(worker, task int) {
		if searchers[worker] == nil {
			searchers[worker] = newMultiSearch(g)
		}
		found[task] = searchers[worker].from(batches[task])
	})

	var total searchResult
	for _, f := range found {
		total.pairs += f.pairs
		total.distance += f.distance
		total.ends = append(total.ends, f.ends...)
	}
	slices.SortStableFunc(total.ends, func(a, b searchEnd) int { return b.depth - a.depth })
	return total
}

// searchesAtOnce is the number of searches that a multiSearch can run: one for each bit of a uint64.
const searchesAtOnce = 64

// A multiSearch runs up to 64 breadth-first searches side by side. A set of searches is a uint64 with one bit for
// each. Searches that reach a node in the same step visit its neighbors together, and in a graph of small diameter
// nearly all searches do.
//
// See M. Then and others, The more the merrier: efficient multi-source graph traversal, VLDB 2014, section 3.
type multiSearch struct {
	g     *Graph
	at    []searchBits // the state of each node, by node index
	fresh []uint64     // the searches that reached each node in this step, by node index
	front []int32      // the nodes that some search reached in this step
	next  []int32      // the nodes that searches reach in the next step
}

// searchBits holds what the inner loop needs to know about a node. The two fields are adjacent in memory, because the
// loop spends most of its time waiting for memory.
type searchBits struct {
	seen   uint64 // the searches that have reached the node
	coming uint64 // the searches that reach the node in the next step
}

func newMultiSearch(g *Graph) *multiSearch {
	return &multiSearch{g: g, at: make([]searchBits, g.Len()), fresh: make([]uint64, g.Len())}
}

// from runs a search from each of the sources, of which there are at most 64.
func (s *multiSearch) from(sources []int32) searchResult {
	clear(s.at)
	s.front = s.front[:0]
	ends := make([]searchEnd, len(sources))
	for i, v := range sources {
		ends[i].node = v
		s.at[v].seen |= 1 << i
		s.fresh[v] |= 1 << i
		s.front = append(s.front, v)
	}

	var total searchResult
	for depth := 1; len(s.front) > 0; depth++ {
		s.walk()
		found := s.arrive(depth, ends)
		total.pairs += found
		total.distance += found * int64(depth)
	}
	total.ends = ends
	return total
}

// walk sends every search along all edges of the nodes that it has just reached.
func (s *multiSearch) walk() {
	s.next = s.next[:0]
	for _, v := range s.front {
		here := s.fresh[v]
		s.fresh[v] = 0
		for _, w := range s.g.row(int(v)) {
			there := &s.at[w]
			news := here &^ there.seen // the searches that are at v and have not been at w
			if news == 0 {
				continue
			}
			if there.coming == 0 {
				s.next = append(s.next, w)
			}
			there.coming |= news
		}
	}

	s.front, s.next = s.next, s.front

	// Rebuild a large front in ascending order, so that the next step reads memory in order.
	if n := len(s.at); len(s.front) > n/8 {
		s.front = s.front[:0]
		for w := range s.at {
			if s.at[w].coming != 0 {
				s.front = append(s.front, int32(w))
			}
		}
	}
}

// arrive marks the nodes that searches have reached in this step, and records in ends how far each search has come.
// It returns the number of arrivals, counting each search at each node.
func (s *multiSearch) arrive(depth int, ends []searchEnd) int64 {
	found := 0
	var placed uint64 // the searches whose end was set in this step
	for _, w := range s.front {
		there := &s.at[w]
		arrived := there.coming
		there.coming = 0
		there.seen |= arrived
		s.fresh[w] = arrived
		found += bits.OnesCount64(arrived)

		unplaced := arrived &^ placed
		for unplaced != 0 {
			search := bits.TrailingZeros64(unplaced)
			ends[search] = searchEnd{node: w, depth: depth}
			unplaced &= unplaced - 1 // clear the lowest bit that is set
		}
		placed |= arrived
	}
	return int64(found)
}
