package render

import (
	"math"
	"math/rand/v2"

	"gossip/topology"
)

// A distanceTerm says that the nodes i and j should be d apart, and its weight says how much that matters. If fixed is
// set, only i moves.
//
// A drawing shuffles and reads half a million terms, so each is packed into 12 bytes instead of 20, which makes the
// drawing twice as fast. 16 bits are enough for any index and distance; see maxNodes.
type distanceTerm struct {
	i, j, d uint16
	fixed   bool
	weight  float32
}

// newDistanceTerm returns a term with the weight nodes/d². nodes is the number of nodes that j stands for, which is 1
// unless j is a pivot.
func newDistanceTerm(i, j int, d int32, nodes float64, fixed bool) distanceTerm {
	return distanceTerm{
		i:      uint16(i),
		j:      uint16(j),
		d:      uint16(d),
		fixed:  fixed,
		weight: float32(nodes / float64(d*d)),
	}
}

const (
	// Every pair of nodes gets a term if there are at most exactTerms pairs, and measuring their distances takes at
	// most exactSteps steps along edges. Otherwise each node is paired only with its neighbors and with a few
	// pivots: nodes that stand for all nodes near them.
	exactTerms = 600_000
	exactSteps = 60_000_000

	// sparseTerms and sparseSteps limit the terms and the steps for the pivots, and so decide the number of pivots.
	// That number always stays between minPivots and maxPivots.
	sparseTerms = 1_500_000
	sparseSteps = 60_000_000
	minPivots   = 8
	maxPivots   = 200
)

// stressTerms returns the terms of a connected graph: nodes that are d hops apart should be d units apart,
// with the weight 1/d². This is the stress model of Kamada and Kawai (1989).
func stressTerms(g *topology.Graph, rng *rand.Rand) []distanceTerm {
	n := g.Len()
	searchSteps := n + 2*g.EdgeCount() // the steps of one breadth-first search
	pairs := int64(n) * int64(n-1) / 2
	if pairs <= exactTerms && int64(n)*int64(searchSteps) <= exactSteps {
		return allPairTerms(g)
	}

	pivots := min(maxPivots, sparseTerms/n, sparseSteps/searchSteps)
	return pivotTerms(g, max(minPivots, pivots), rng)
}

func allPairTerms(g *topology.Graph) []distanceTerm {
	n := g.Len()
	all := make([]distanceTerm, 0, n*(n-1)/2)
	hops, queue := make([]int32, n), make([]int32, 0, n)
	for i := range n {
		queue = distances(g, i, hops, queue)
		for j := i + 1; j < n; j++ {
			all = append(all, newDistanceTerm(i, j, hops[j], 1, false))
		}
	}
	return all
}

// pivotTerms returns a term for every edge, and one for every pair of a node and a pivot, as Ortmann, Klimenta and
// Brandes proposed (A Sparse Stress Model, 2016). The region of a pivot p consists of the nodes that have p as their
// nearest pivot. In its term with a node that is h hops away, p stands for the nodes of its region that are at most h/2
// hops from p.
func pivotTerms(g *topology.Graph, pivots int, rng *rand.Rand) []distanceTerm {
	n := g.Len()
	var all []distanceTerm
	for i := range n {
		for j := range g.Neighbors(i).All() {
			if j > i {
				all = append(all, newDistanceTerm(i, j, 1, 1, false))
			}
		}
	}

	chosen, hops, region := choosePivots(g, pivots, rng)
	for k, p := range chosen {
		within := make([]int, n+1) // within[d] counts the nodes of the region that are at most d hops from p
		for j, d := range hops[k] {
			if region[j] == k {
				within[d]++
			}
		}
		for d := range n {
			within[d+1] += within[d]
		}

		for i, h := range hops[k] {
			if h > 1 { // the neighbors of p already have the term of their edge
				all = append(all, newDistanceTerm(i, p, h, float64(within[h/2]), true))
			}
		}
	}
	return all
}

// choosePivots chooses pivots one by one. The first is random, and each further pivot is as far from the others as
// possible. hops[k][i] is the distance from pivots[k] to node i, and pivots[region[i]] is the nearest pivot to node i.
func choosePivots(g *topology.Graph, count int, rng *rand.Rand) (pivots []int, hops [][]int32, region []int) {
	n := g.Len()
	nearest := make([]int32, n) // the distance from each node to its nearest pivot
	for i := range nearest {
		nearest[i] = math.MaxInt32
	}
	region = make([]int, n)
	queue := make([]int32, 0, n)

	next := rng.IntN(n)
	for k := range min(count, n) {
		row := make([]int32, n)
		queue = distances(g, next, row, queue)
		pivots = append(pivots, next)
		hops = append(hops, row)

		for i, d := range row {
			if d < nearest[i] {
				nearest[i] = d
				region[i] = k
			}
		}

		// The next pivot is the node that is farthest from its nearest pivot.
		for i, d := range nearest {
			if d > nearest[next] {
				next = i
			}
		}
	}
	return pivots, hops, region
}

// sgdRounds is how often every term is applied. According to Zheng et al. (see minimizeStress), 15 rounds are
// enough for most graphs, and 30 for all.
const sgdRounds = 30

// minimizeStress moves the points to satisfy the terms, by stochastic gradient descent (Zheng, Pawar and Goodman,
// Graph Drawing by Stochastic Gradient Descent, 2019). It takes one term at a time, in random order, and moves both
// points by the same amount toward or away from each other. At first they move all the way to the wanted distance. The
// steps then shrink by the paper's exponential schedule. Unlike a simulation of forces, this method works from random
// starting positions.
func minimizeStress(points []point, all []distanceTerm, rng *rand.Rand) {
	minWeight, maxWeight := math.Inf(1), 0.0
	for _, t := range all {
		minWeight = min(minWeight, float64(t.weight))
		maxWeight = max(maxWeight, float64(t.weight))
	}
	step := 1 / minWeight
	lastStep := 0.1 / maxWeight
	decay := math.Pow(lastStep/step, 1.0/(sgdRounds-1))

	for range sgdRounds {
		rng.Shuffle(len(all), func(a, b int) { all[a], all[b] = all[b], all[a] })
		for _, t := range all {
			a, b := &points[t.i], &points[t.j]
			dx, dy := a.x-b.x, a.y-b.y
			length := math.Sqrt(dx*dx + dy*dy)
			if length < 1e-9 { // equal points move apart along the x axis
				dx, length = 1e-9, 1e-9
			}

			// Each point makes up for half of the excess length. pull is that move as a fraction of (dx, dy).
			strength := min(1, step*float64(t.weight))
			excess := length - float64(t.d)
			pull := strength * excess / (2 * length)
			a.x -= pull * dx
			a.y -= pull * dy
			if !t.fixed {
				b.x += pull * dx
				b.y += pull * dy
			}
		}
		step *= decay
	}
}
