package topology

import (
	"fmt"
	"math/rand/v2"
	"sort"
)

// wedgeSamples is the number of sampled pairs of neighbors. It limits the standard error to 0.0005.
const wedgeSamples = 1 << 20

// Clustering returns the average local clustering coefficient alone; see Description.
func Clustering(g *Graph) float64 {
	local, _ := clustering(g, usualEffort())
	return local.Value
}

// clustering measures the average local clustering coefficient and the transitivity. It counts all
// triangles if that does not take too long, else it samples pairs of neighbors.
func clustering(g *Graph, e effort) (local, global Figure) {
	o := orient(g)
	steps := 0.0
	for _, w := range o.adj {
		steps += float64(o.Degree(int(w)))
	}
	if !e.affords(steps, 2) {
		return sampledClustering(g)
	}
	local.Exact, global.Exact = true, true
	joined, wedges := 0.0, 0.0
	for v, t := range triangles(o) {
		w := pairCount(g.Degree(v))
		joined += float64(t)
		wedges += w
		if w > 0 {
			local.Value += float64(t) / w
		}
	}
	local.Value /= float64(g.Len())
	if wedges > 0 {
		global.Value = joined / wedges // joined has every triangle three times
	}
	return local, global
}

// orient returns the graph with each edge stored only at the end with the lower degree, or the lower index
// if both are equal. No node then has more than sqrt(2m) neighbors, so nodes of high degree cost little. N.
// Chiba and T. Nishizeki, Arboricity and subgraph listing algorithms, SIAM J. Comput. 14 (1985); T. Schank
// and D. Wagner, Finding, counting and listing all triangles in large graphs, WEA 2005.
func orient(g *Graph) *Graph {
	o := &Graph{n: g.n, first: make([]int, g.n+1), adj: make([]int32, 0, g.EdgeCount())}
	for v := range g.n {
		for _, w := range g.row(v) {
			from, to := g.Degree(v), g.Degree(int(w))
			if from < to || from == to && v < int(w) {
				o.adj = append(o.adj, w)
			}
		}
		o.first[v+1] = len(o.adj)
	}
	return o
}

// triangles returns the number of triangles of each node; o comes from orient.
func triangles(o *Graph) []int {
	count, marked := make([]int, o.n), make([]bool, o.n)
	for v := range o.n { // v stores two edges of the triangle
		for _, w := range o.row(v) {
			marked[w] = true
		}
		for _, w := range o.row(v) {
			for _, x := range o.row(int(w)) {
				if marked[x] {
					count[v]++
					count[w]++
					count[x]++
				}
			}
		}
		for _, w := range o.row(v) {
			marked[w] = false
		}
	}
	return count
}

// sampledClustering estimates both coefficients from random pairs of neighbors. For a uniformly drawn node,
// the pair is joined with the probability of the local coefficient. For a node drawn in proportion to its
// number of pairs, the probability is the transitivity. T. Schank and D. Wagner, Approximating clustering
// coefficient and transitivity, J. Graph Algorithms Appl. 9 (2005).
func sampledClustering(g *Graph) (local, global Figure) {
	n := g.Len()
	rng := sampler(2)
	upTo := make([]float64, n) // the number of pairs of the nodes 0 to i
	sum := 0.0
	for v := range upTo {
		sum += pairCount(g.Degree(v))
		upTo[v] = sum
	}
	joined, joinedByPairs := 0, 0
	for range wedgeSamples {
		if closed(g, rng.IntN(n), rng) {
			joined++
		}
		at := rng.Float64() * sum
		if closed(g, min(n-1, sort.Search(n, func(v int) bool { return upTo[v] > at })), rng) {
			joinedByPairs++
		}
	}
	how := fmt.Sprintf("estimated from %d sampled pairs of neighbors", wedgeSamples)
	return Figure{Value: float64(joined) / wedgeSamples, How: how},
		Figure{Value: float64(joinedByPairs) / wedgeSamples, How: how}
}

// closed draws two neighbors of v and reports whether they are joined.
func closed(g *Graph, v int, rng *rand.Rand) bool {
	row := g.row(v)
	if len(row) < 2 {
		return false
	}
	a, b := rng.IntN(len(row)), rng.IntN(len(row)-1)
	if b >= a {
		b++
	}
	return g.hasEdge(int(row[a]), int(row[b]))
}
