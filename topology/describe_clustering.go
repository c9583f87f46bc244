package topology

import (
	"fmt"
	"math/rand/v2"
	"sort"
)

// wedgeSamples is the number of pairs of neighbors (wedges) that sampledClustering draws for each coefficient. It
// limits the standard error to 0.0005.
const wedgeSamples = 1 << 20

// Clustering returns the average local clustering coefficient as [Describe] measures it, without computing the other
// figures.
func Clustering(g *Graph) float64 {
	if g.isComplete() {
		return Describe(g, false).Clustering.Value // Describe takes no time for a complete graph
	}
	local, _ := clustering(g, usualEffort())
	return local.Value
}

// clustering measures the average local clustering coefficient (local) and the transitivity (global). It counts all
// triangles if that does not take too long, and otherwise samples pairs of neighbors.
func clustering(g *Graph, e effort) (local, global Figure) {
	oriented := orient(g)
	steps := 0.0 // the number of iterations of the innermost loop in triangles
	for _, w := range oriented.adj {
		steps += float64(oriented.Degree(int(w)))
	}
	if !e.affords(steps, 2*billion) {
		return sampledClustering(g)
	}

	var counts []int
	if denseSteps := g.edgeTotal() * float64(g.n/64+1); denseSteps < steps {
		counts = denseTriangles(oriented)
	} else {
		counts = triangles(oriented)
	}

	local.Exact, global.Exact = true, true
	allJoined, allPairs := 0.0, 0.0
	for v, joined := range counts { // each triangle of v is a joined pair of its neighbors
		pairs := pairCount(g.Degree(v))
		allJoined += float64(joined)
		allPairs += pairs
		if pairs > 0 {
			local.Value += float64(joined) / pairs
		}
	}

	local.Value /= float64(g.Len())
	if allPairs > 0 {
		global.Value = allJoined / allPairs // allJoined counts every triangle three times
	}
	return local, global
}

// orient returns a copy of the graph in which each edge is stored only at the end with the lower degree, or at the
// end with the lower index if the degrees are equal. In a graph with m edges, no node then stores more than sqrt(2m)
// neighbors, so nodes of high degree cost little.
//
// See N. Chiba and T. Nishizeki, Arboricity and subgraph listing algorithms, SIAM J. Comput. 14 (1985); T. Schank and
// D. Wagner, Finding, counting and listing all triangles in large graphs, WEA 2005.
func orient(g *Graph) *Graph {
	o := &Graph{n: g.n, first: make([]int, g.n+1), adj: make([]int32, 0, g.EdgeCount())}
	for v := range g.n {
		for _, w := range g.row(v) {
			degreeV, degreeW := g.Degree(v), g.Degree(int(w))
			if degreeV < degreeW || (degreeV == degreeW && v < int(w)) {
				o.adj = append(o.adj, w)
			}
		}
		o.first[v+1] = len(o.adj)
	}
	return o
}

// triangles returns the number of triangles that each node belongs to, by node index. The graph o comes from orient.
func triangles(o *Graph) []int {
	count := make([]int, o.n)
	marked := make([]bool, o.n) // set for the neighbors that v stores

	// Each triangle is found once, at the node v that stores two of its edges.
	for v := range o.n {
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

// denseTriangles is like triangles, but compares the neighbors of two nodes 64 at a time. That is faster if a node has
// a large part of all nodes as neighbors.
func denseTriangles(o *Graph) []int {
	neighbors := make([]bitSet, o.n)
	for v := range neighbors {
		neighbors[v] = newBitSet(o.n)
	}
	for v := range o.n {
		for _, w := range o.row(v) {
			neighbors[v].add(w)
			neighbors[w].add(int32(v))
		}
	}

	count := make([]int, o.n)
	for v := range o.n {
		for _, w := range o.row(v) {
			shared := neighbors[v].countShared(neighbors[w])
			count[v] += shared
			count[w] += shared
		}
	}

	for v := range count {
		count[v] /= 2 // a triangle has two edges at each of its nodes
	}
	return count
}

// sampledClustering estimates both coefficients. It draws nodes, and tests whether an edge joins a random pair of
// each node's neighbors. If the nodes are drawn uniformly, the fraction of joined pairs estimates the average local
// coefficient. If each node is drawn in proportion to its number of pairs, the fraction estimates the transitivity.
//
// See T. Schank and D. Wagner, Approximating clustering coefficient and transitivity, J. Graph Algorithms Appl. 9
// (2005).
func sampledClustering(g *Graph) (local, global Figure) {
	n := g.Len()
	pairsUpTo := make([]float64, n) // pairsUpTo[v] is the number of pairs of neighbors of the nodes 0 to v
	allPairs := 0.0
	for v := range pairsUpTo {
		allPairs += pairCount(g.Degree(v))
		pairsUpTo[v] = allPairs
	}

	rng := sampler(clusteringStream)
	joinedUniform, joinedWeighted := 0, 0
	for range wedgeSamples {
		uniformNode := rng.IntN(n)
		if randomPairIsJoined(g, uniformNode, rng) {
			joinedUniform++
		}

		at := rng.Float64() * allPairs
		weightedNode := sort.Search(n, func(v int) bool { return pairsUpTo[v] > at })
		weightedNode = min(weightedNode, n-1) // Search returns n if it finds no node
		if randomPairIsJoined(g, weightedNode, rng) {
			joinedWeighted++
		}
	}

	how := fmt.Sprintf("estimated from %d sampled pairs of neighbors", wedgeSamples)
	local = Figure{Value: float64(joinedUniform) / wedgeSamples, How: how}
	global = Figure{Value: float64(joinedWeighted) / wedgeSamples, How: how}
	return local, global
}

// randomPairIsJoined draws two different neighbors of v and reports whether an edge joins them.
func randomPairIsJoined(g *Graph, v int, rng *rand.Rand) bool {
	row := g.row(v)
	if len(row) < 2 {
		return false
	}

	// Draw b among the positions other than a.
	a := rng.IntN(len(row))
	b := rng.IntN(len(row) - 1)
	if b >= a {
		b++
	}
	return g.hasEdge(int(row[a]), int(row[b]))
}
