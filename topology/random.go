package topology

import (
	"fmt"
	"slices"
)

// Random is the random regular graph: all nodes have the same degree d, and the graph is drawn at random
// among the connected ones.
//
// It is made by the pairing model (B. Bollobás: A probabilistic proof of an asymptotic formula for the
// number of labelled regular graphs, European Journal of Combinatorics 1, 1980): each node gets d stubs,
// and all stubs are paired at random. Switchings repair the few pairs that are loops or double edges (B. D.
// McKay and N. C. Wormald: Uniform generation of random regular graphs of moderate degree, Journal of
// Algorithms 11, 1990): the bad pair u-v and a random good pair x-y become u-x and v-y, if both are new.
//
// The result is uniform only asymptotically. So if a graph of up to 100,000 edges needed a repair, it is then mixed
// with ten random switchings per edge. This Markov chain tends to the uniform distribution (C. Cooper, M. Dyer and
// C. Greenhill: Sampling regular graphs and a peer-to-peer network, Combinatorics, Probability and
// Computing 16, 2007).
//
// There are three special cases. For d = 2, the graph is a uniformly random cycle. For d > (n-1)/2, it is the
// complement of a random graph of degree n-1-d. For d = n-1, it is the complete graph.
//
// The degree d must be below n, and n·d must be even. Degree 1 needs n = 2, and degree 0 needs n = 1.
//
// Without a degree, every n works. The degree is then 3, or n-1 for fewer than 4 nodes. For an odd n from 5, node n is
// inserted into a random edge of a 3-regular graph of the other nodes, and so has two neighbors. That graph is not
// regular, so its resolved spec has no degree.
const Random = "random"

func randomKind() Kind {
	return Kind{
		Name:    Random,
		Summary: "a random regular graph: every node has the same number of random neighbors",
		Nodes: "any number with the default degree (if n is 5, 7, 9 and so on, one node has only two neighbors). " +
			"If you give a degree, n must be larger, and n x degree must be even",
		Params: []Param{{
			Name:       "degree",
			Type:       Int,
			Default:    "3",
			Doc:        "number of neighbors per node",
			Bounds:     "2 to n-1, and an even number if n is odd (1 if n = 2, 0 if n = 1)",
			min:        0,
			max:        MaxNodes - 1,
			defaultFor: defaultDegree,
		}},
		Random:    true,
		usualName: "random-regular",
		aliases:   []string{"regular", "random-regular", "k-regular"},
		check:     checkRandom,
		edges:     randomEdges,
		generate:  generateRandom,
		whyDisconnected: func(s Spec, attempts int) *ParamError {
			higherDegree := min(s.float("degree")+2, float64(s.N-1)) // a step of 2 keeps n·d even
			return refuse("degree", fmt.Sprintf("none of %d attempts gave a connected graph", attempts),
				set("degree", higherDegree))
		},
	}
}

func checkRandom(s Spec) *ParamError {
	if isNearlyRegular(s) {
		return nil
	}

	n, d := s.N, s.int("degree")
	degree := func(d int) change { return set("degree", float64(d)) }
	nodes := func(n int) change { return set(nodesParam, float64(n)) }

	switch {
	case d >= n:
		return refuse("degree", fmt.Sprintf("must be below the number of nodes, %d", n),
			degree(n-1), nodes(d+1))
	case d == 0 && n > 1:
		return refuse("degree", "works only for a network of 1 node", degree(2), degree(1), nodes(1))
	case d == 1 && n > 2:
		return refuse("degree",
			"works only for 2 nodes; more would form disconnected pairs", degree(2), nodes(2))
	case (n*d)%2 == 1:
		bound := fmt.Sprintf("nodes times degree must be even, because an edge has two ends, and %d x %d = %d is odd",
			n, d, n*d)
		return refuse("degree", bound, degree(d-1), degree(d+1), nodes(n-1), nodes(n+1))
	}
	return nil
}

func randomEdges(s Spec) float64 {
	if isNearlyRegular(s) {
		return float64(s.N*usualDegree-1) / 2
	}
	return float64(s.N) * s.float("degree") / 2
}

func generateRandom(s Spec, rng *randomSource) (*Graph, error) {
	if isNearlyRegular(s) {
		return drawNearlyRegular(s.N, rng)
	}
	return generateRegular(s.N, s.int("degree"), rng)
}

// generateRegular is like drawRegular, but has faster methods for a cycle and for dense graphs.
func generateRegular(n, degree int, rng *randomSource) (*Graph, error) {
	switch {
	case degree == n-1:
		return completeGraph(n), nil
	case degree == 2:
		order := rng.permutation(n)
		return fromEdges(n, n, func(k int) (a, b int32) { return order[k], order[(k+1)%n] }), nil
	case 2*degree > n-1:
		missingEdges, err := drawRegular(n, n-1-degree, rng)
		if err != nil {
			return nil, err
		}
		return complement(missingEdges), nil
	}
	return drawRegular(n, degree, rng)
}

// maxMixedStubs is the number of stubs, two for each edge, in the largest graph that is mixed with random switchings
// after a repair.
const maxMixedStubs = 200_000

// freeStub is the mate of a stub that is not paired.
const freeStub = -1

// A pairing is an unfinished regular graph. A stub is one end of an edge, and stub s belongs to node s/degree.
type pairing struct {
	n, degree int
	mate      []int32 // mate[s] is the stub that s is paired with, or freeStub
	matrix    *matrix // the edges, for fast lookups in a dense graph; nil in a sparse graph
}

// drawRegular returns a simple regular graph, which may be disconnected.
func drawRegular(n, degree int, rng *randomSource) (*Graph, error) {
	p := &pairing{n: n, degree: degree, mate: make([]int32, n*degree)}
	stubs := rng.permutation(n * degree)
	for k := 0; k < len(stubs); k += 2 {
		p.mate[stubs[k]], p.mate[stubs[k+1]] = stubs[k+1], stubs[k]
	}

	bad := p.removeBadPairs()
	needsRepair := len(bad) > 0
	isDense := degree >= n/64 // a matrix then takes at most about 16 bytes per edge
	if needsRepair && isDense {
		p.fillMatrix()
	}
	for _, pair := range bad {
		if !p.repair(pair[0], pair[1], rng) {
			return nil, errDeadEnd
		}
	}

	if needsRepair && len(stubs) <= maxMixedStubs {
		p.mix(rng)
	}
	return p.finish(stubs), nil // the graph reuses the memory of stubs
}

// mix attempts ten random switchings per edge, to remove the bias that repairs leave in the distribution.
func (p *pairing) mix(rng *randomSource) {
	edges := len(p.mate) / 2
	for range 10 * edges {
		s := int32(rng.below(len(p.mate)))
		x := int32(rng.below(len(p.mate)))
		p.switchWith(s, p.mate[s], x)
	}
}

// removeBadPairs frees the stubs of all loops, and of all but one edge in each set of parallel edges. It returns the
// pairs of stubs that it has freed.
func (p *pairing) removeBadPairs() [][2]int32 {
	var bad [][2]int32
	isNeighbor := newBitSet(p.n)            // the neighbors of the current node, u; a bit set fits in the caches
	neighbors := make([]int32, 0, p.degree) // the same nodes as a list, for clearing the set
	degree := int32(p.degree)
	for u := range int32(p.n) {
		for s := u * degree; s < (u+1)*degree; s++ {
			t := p.mate[s]
			if t == freeStub {
				continue
			}

			v := p.node(t)
			if u != v && !isNeighbor.has(v) {
				isNeighbor.add(v)
				neighbors = append(neighbors, v)
			} else {
				bad = append(bad, [2]int32{s, t})
				p.mate[s], p.mate[t] = freeStub, freeStub
			}
		}

		for _, v := range neighbors {
			isNeighbor.remove(v)
		}
		neighbors = neighbors[:0]
	}
	return bad
}

// fillMatrix creates p.matrix from the present pairs.
func (p *pairing) fillMatrix() {
	p.matrix = newMatrix(p.n)
	for s, t := range p.mate {
		if int32(s) < t { // takes each pair once, and skips free stubs, because freeStub is negative
			p.matrix.add(p.node(int32(s)), p.node(t))
		}
	}
}

// repair gives mates to the free stubs s and t by a switching with a random pair, and reports whether it succeeded.
// In a large graph at least a quarter of all pairs are suitable; in a small graph there may be none.
func (p *pairing) repair(s, t int32, rng *randomSource) bool {
	for range 1000 {
		x := int32(rng.below(len(p.mate)))
		if p.mate[x] == freeStub {
			continue
		}
		switched := p.switchWith(s, t, x)
		if switched {
			return true
		}
	}
	return false
}

// switchWith replaces the pairs s-t and x-y by s-x and t-y, where y is the mate of x, and reports true. If that would
// make a loop or a double edge, it changes nothing and reports false. The stubs s and t must be a pair, or both free.
func (p *pairing) switchWith(s, t, x int32) bool {
	y := p.mate[x]
	u, v := p.node(s), p.node(t)
	a, b := p.node(x), p.node(y)
	makesLoop := a == u || b == v
	if makesLoop || p.adjacent(u, a) || p.adjacent(v, b) {
		return false
	}

	if p.matrix != nil {
		if p.mate[s] == t { // otherwise s and t are free, and have no edge in the matrix
			p.matrix.remove(u, v)
		}
		p.matrix.remove(a, b)
		p.matrix.add(u, a)
		p.matrix.add(v, b)
	}

	p.mate[s], p.mate[x] = x, s
	p.mate[t], p.mate[y] = y, t
	return true
}

// adjacent reports whether a pair of stubs joins the nodes u and v.
func (p *pairing) adjacent(u, v int32) bool {
	if p.matrix != nil {
		return p.matrix.has(u, v)
	}

	firstStubOfV := v * int32(p.degree)
	for _, t := range p.mate[int(u)*p.degree : (int(u)+1)*p.degree] { // the mates of u's stubs
		// Test whether firstStubOfV <= t < firstStubOfV+degree. A negative difference wraps around to a large unsigned
		// number, so one comparison is enough. The processor predicts it well, because it is nearly always false.
		if uint32(t-firstStubOfV) < uint32(p.degree) {
			return true
		}
	}
	return false
}

func (p *pairing) node(stub int32) int32 { return stub / int32(p.degree) }

// finish returns the graph. It overwrites adj, which must have one element for each stub, and uses it as Graph.adj.
func (p *pairing) finish(adj []int32) *Graph {
	g := &Graph{n: p.n, first: make([]int, p.n+1), adj: adj}
	for i := range g.first {
		g.first[i] = i * p.degree
	}
	for s, t := range p.mate {
		adj[s] = p.node(t)
	}
	g.sortRows()
	return g
}

// complement returns the graph with exactly the edges that g lacks. The edges of g must be stored.
func complement(g *Graph) *Graph {
	allEnds := g.n * (g.n - 1) // the length of adj in a complete graph
	c := &Graph{n: g.n, first: make([]int, g.n+1), adj: make([]int32, 0, allEnds-len(g.adj))}
	for i := range g.n {
		// The new row holds all nodes except i and its old neighbors.
		row := g.row(i)
		at, _ := slices.BinarySearch(row, int32(i))
		skipped := slices.Insert(slices.Clone(row), at, int32(i))

		begin := 0
		for _, skip := range skipped {
			c.adj = appendRange(c.adj, begin, int(skip))
			begin = int(skip) + 1
		}
		c.adj = appendRange(c.adj, begin, g.n)
		c.first[i+1] = len(c.adj)
	}
	return c
}
