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
	// One search visits every node and both ends of every edge. The searches share much of this work (see
	// multiSearch), which the estimate counts as a factor of 4.
	const sharingFactor = 4
	stepsPerSearch := float64(n) + 2*float64(g.EdgeCount())
	steps := float64(n) * stepsPerSearch / sharingFactor

	sourceCount := e.samples
	if e.affords(steps, 1*billion) {
		sourceCount = n
	}
	sources := sample(n, sourceCount, sampler(distanceStream))
	sweep := searchAll(g, sources, e)

	isExact := sourceCount >= n
	diameter = Figure{Value: float64(sweep.maxDepth()), Exact: isExact}
	mean = Figure{Exact: isExact}
	if sweep.pairs > 0 {
		mean.Value = float64(sweep.distanceSum) / float64(sweep.pairs)
	}
	if !isExact {
		mean.How = fmt.Sprintf("mean over the distances from %d of %d nodes", sourceCount, n)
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
func boundDiameter(g *Graph, first searchResult, components int, e effort) Figure {
	maxSources := (len(first.ends) + 2) / 3 // a third as many as in the first sweep, rounded up
	var sources []int32
	for _, end := range first.ends {
		if len(sources) < maxSources && !slices.Contains(sources, end.node) {
			sources = append(sources, end.node)
		}
	}
	second := searchAll(g, sources, e)

	searches := len(first.ends) + len(second.ends)
	lowerBound := max(first.maxDepth(), second.maxDepth())
	d := Figure{
		Value: float64(lowerBound),
		How:   fmt.Sprintf("at least this value, the longest distance in %d breadth-first searches", searches),
	}
	if components > 1 {
		return d
	}

	// In a connected graph, one can go from any node to a source, and from there to any other node. Each of the two
	// legs is at most the depth of that source's search. The shallowest search gives the tightest bound.
	upperBound := 2 * min(first.minDepth(), second.minDepth())
	isTree := g.EdgeCount() == g.Len()-1
	if isTree || lowerBound == upperBound {
		return Figure{Value: d.Value, Exact: true}
	}
	d.How += fmt.Sprintf("; at most %d", upperBound)
	return d
}

// A searchResult sums up the breadth-first searches from several sources.
type searchResult struct {
	pairs       int64       // the number of pairs of a source and another node that the source reaches
	distanceSum int64       // the sum of the distances over all these pairs
	ends        []searchEnd // the end of each search; searchAll sorts them by descending depth
}

// maxDepth and minDepth return the depth of the deepest and of the shallowest search in a result of searchAll.
func (r searchResult) maxDepth() int { return r.ends[0].depth }
func (r searchResult) minDepth() int { return r.ends[len(r.ends)-1].depth }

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
	e.inParallel(len(batches), func(worker, task int) {
		if searchers[worker] == nil {
			searchers[worker] = newMultiSearch(g)
		}
		found[task] = searchers[worker].from(batches[task])
	})

	var total searchResult
	for _, f := range found {
		total.pairs += f.pairs
		total.distanceSum += f.distanceSum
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
	fresh []uint64     // the searches that have just reached each node, by node index
	front []int32      // the nodes that some search has just reached
	next  []int32      // the buffer in which walk collects the next front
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
		total.distanceSum += found * int64(depth)
	}
	total.ends = ends
	return total
}

// walk sends every search along all edges of the nodes that it has just reached. If a search gets to a node for the
// first time, walk adds the search to that node's searchBits.coming. These nodes become the new front.
func (s *multiSearch) walk() {
	s.next = s.next[:0]
	for _, v := range s.front {
		here := s.fresh[v]
		s.fresh[v] = 0
		for _, w := range s.g.row(int(v)) {
			there := &s.at[w]
			newcomers := here &^ there.seen // the searches that are at v and have not been at w
			if newcomers == 0 {
				continue
			}
			if there.coming == 0 { // w is not yet in s.next
				s.next = append(s.next, w)
			}
			there.coming |= newcomers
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

// arrive completes a step. At each node of the front, it moves the searches from searchBits.coming into seen and fresh.
// It records in ends how far each search has come. It returns the number of arrivals, counting each search at each
// node.
func (s *multiSearch) arrive(depth int, ends []searchEnd) int64 {
	found := 0
	var recorded uint64 // the searches whose entry in ends was updated in this step
	for _, w := range s.front {
		there := &s.at[w]
		arrived := there.coming
		there.coming = 0
		there.seen |= arrived
		s.fresh[w] = arrived
		found += bits.OnesCount64(arrived)

		// Record w as the end of each search that has reached no earlier node of this front. If a search goes deeper, a
		// later step overwrites its end.
		unrecorded := arrived &^ recorded
		for unrecorded != 0 {
			search := bits.TrailingZeros64(unrecorded)
			ends[search] = searchEnd{node: w, depth: depth}
			unrecorded &= unrecorded - 1 // clear the lowest bit that is set
		}
		recorded |= arrived
	}
	return int64(found)
}
