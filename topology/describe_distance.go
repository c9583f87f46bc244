package topology

import (
	"fmt"
	"math/bits"
	"slices"
)

// distances measures the diameter and the mean path length: from every node if that does not take too long,
// else from a sample.
func distances(g *Graph, components int, e effort) (diameter, mean Figure) {
	n := g.Len()
	steps := float64(n) * (float64(n) + 2*float64(g.EdgeCount())) / 4 // see multiSearch
	all := e.affords(steps, 1)
	count := e.samples
	if all {
		count = n
	}
	first := searchAll(g, sample(n, count, sampler(1)), e)
	mean = Figure{Exact: all || count >= n}
	if first.pairs > 0 {
		mean.Value = float64(first.distance) / float64(first.pairs)
	}
	diameter = Figure{Value: float64(first.ends[0].depth), Exact: mean.Exact}
	if !mean.Exact {
		mean.How = fmt.Sprintf("mean over the distances from %d of %d nodes", count, n)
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

// boundDiameter searches again, from nodes where the longest searches ended (the double sweep). In a tree
// that gives the diameter, because the longest search ends at one end of a longest path. In other graphs it
// gives a lower bound, usually a good one.
func boundDiameter(g *Graph, first searchResult, components int, e effort) Figure {
	var far []int32
	for _, end := range first.ends {
		if 3*len(far) < len(first.ends) && !slices.Contains(far, end.node) {
			far = append(far, end.node)
		}
	}
	second := searchAll(g, far, e)
	searches := len(first.ends) + len(second.ends)
	low := max(first.ends[0].depth, second.ends[0].depth)
	d := Figure{Value: float64(low), How: fmt.Sprintf(
		"at least this value, the longest distance in %d breadth-first searches", searches)}
	if components > 1 {
		return d
	}
	// Any two nodes have a path through the most central node.
	high := 2 * min(first.ends[len(first.ends)-1].depth, second.ends[len(second.ends)-1].depth)
	isTree := g.EdgeCount() == g.Len()-1
	if isTree || low == high {
		return Figure{Value: d.Value, Exact: true}
	}
	d.How += fmt.Sprintf("; at most %d", high)
	return d
}

// searchResult is the sum over breadth-first searches from several sources.
type searchResult struct {
	pairs    int64       // pairs of a source and another node that it reaches
	distance int64       // the sum of their distances
	ends     []searchEnd // the deepest first
}

type searchEnd struct {
	node  int32 // one of the nodes that the search found last; its source if that is isolated
	depth int   // its distance: the eccentricity of the source
}

func searchAll(g *Graph, sources []int32, e effort) searchResult {
	size := min(searchesAtOnce, (len(sources)+1)/2) // share few sources between two cores, too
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

const searchesAtOnce = 64 // in a multiSearch: one for each bit

// A multiSearch runs up to 64 breadth-first searches side by side, one bit each. Searches that reach a node
// in the same step visit its neighbors together; in a graph of small diameter nearly all do. M. Then and
// others, The more the merrier: efficient multi-source graph traversal, VLDB 2014, section 3.
type multiSearch struct {
	g     *Graph
	at    []searchBits
	fresh []uint64 // by node: the searches that reached it in this step
	front []int32  // the nodes with a bit in fresh
	next  []int32  // the nodes that searches reach in the next step
}

// searchBits is what the inner loop needs of a node, side by side because the loop waits mostly for memory.
type searchBits struct {
	seen   uint64 // the searches that have reached the node
	coming uint64 // the searches that reach it in the next step
}

func newMultiSearch(g *Graph) *multiSearch {
	return &multiSearch{g: g, at: make([]searchBits, g.Len()), fresh: make([]uint64, g.Len())}
}

// from searches from at most 64 sources.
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
			news := here &^ there.seen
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
	if n := len(s.at); len(s.front) > n/8 { // sort the nodes, to visit memory in order
		s.front = s.front[:0]
		for w := range s.at {
			if s.at[w].coming != 0 {
				s.front = append(s.front, int32(w))
			}
		}
	}
}

// arrive marks the nodes that searches have reached in this step, and returns the number of pairs of search
// and node.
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
		for news := arrived &^ placed; news != 0; news &= news - 1 {
			ends[bits.TrailingZeros64(news)] = searchEnd{node: w, depth: depth}
		}
		placed |= arrived
	}
	return int64(found)
}
