package render

import (
	"math"
	"math/rand/v2"

	"gossip/topology"
)

// A distanceTerm says that the nodes i and j should be d apart; the weight says how much that matters. If
// fixed is set, only i moves. A drawing shuffles and reads half a million terms, so they are packed into 12
// bytes instead of 20, which makes it twice as fast. 16 bits are enough for any index and distance, see
// maxNodes.
type distanceTerm struct {
	i, j, d uint16
	fixed   bool
	weight  float32
}

func newDistanceTerm(i, j int, d int32, weight float64, fixed bool) distanceTerm {
	return distanceTerm{uint16(i), uint16(j), uint16(d), fixed, float32(weight / float64(d*d))}
}

const (
	// Every pair of nodes gets a term if there are at most exactTerms pairs, and measuring them takes at
	// most exactSteps steps along edges. Otherwise pivots represent the other nodes.
	exactTerms = 600_000
	exactSteps = 60_000_000

	// The bounds for the model with pivots.
	sparseTerms = 1_500_000
	sparseSteps = 60_000_000
	minPivots   = 8
	maxPivots   = 200
)

// stressTerms returns the terms of a connected graph: nodes that are d hops apart should be d units apart,
// with the weight 1/d². This is the stress model of Kamada and Kawai (1989).
func stressTerms(g *topology.Graph, rng *rand.Rand) []distanceTerm {
	n, arcs := g.Len(), g.Len()+2*g.EdgeCount()
	if wide := int64(n); wide*(wide-1)/2 <= exactTerms && wide*int64(arcs) <= exactSteps {
		return allPairTerms(g)
	}
	pivots := min(maxPivots, sparseTerms/n, sparseSteps/arcs)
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

// pivotTerms returns a term for every edge, and one for every node and pivot, as Ortmann, Klimenta and
// Brandes proposed (A Sparse Stress Model, 2016). A pivot p pulls node i with the weight of all nodes that
// it stands for: those of its region that are at most half as far from p as i is.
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
		within := make([]int, n+1) // by distance from p: nodes of its region that are no farther
		for j, d := range hops[k] {
			if region[j] == k {
				within[d]++
			}
		}
		for d := range n {
			within[d+1] += within[d]
		}
		for i, h := range hops[k] {
			if h > 1 {
				all = append(all, newDistanceTerm(i, p, h, float64(within[h/2]), true))
			}
		}
	}
	return all
}

// choosePivots chooses pivots one by one, each as far from the others as possible; the first is random. It
// returns them with the hops from each to every node. region has, for every node, the place of the nearest
// pivot in that list.
func choosePivots(g *topology.Graph, count int, rng *rand.Rand) (pivots []int, hops [][]int32, region []int) {
	n := g.Len()
	nearest := make([]int32, n)
	for i := range nearest {
		nearest[i] = math.MaxInt32
	}
	region = make([]int, n)
	queue := make([]int32, 0, n)
	next := rng.IntN(n)
	for k := range min(count, n) {
		row := make([]int32, n)
		queue = distances(g, next, row, queue)
		pivots, hops = append(pivots, next), append(hops, row)
		for i, d := range row {
			if d < nearest[i] {
				nearest[i], region[i] = d, k
			}
		}
		for i, d := range nearest {
			if d > nearest[next] {
				next = i
			}
		}
	}
	return pivots, hops, region
}

// sgdRounds is how often every term is applied. According to the paper, 15 rounds are enough for most
// graphs, and 30 for all.
const sgdRounds = 30

// minimizeStress moves the points to satisfy the terms, by stochastic gradient descent (Zheng, Pawar and
// Goodman, Graph Drawing by Stochastic Gradient Descent, 2019). It takes one term at a time, in random
// order, and moves both points by the same amount toward or away from each other: at first all the way,
// then less and less, by the paper's exponential schedule. Unlike simulated forces, it works from random
// positions.
func minimizeStress(points []point, all []distanceTerm, rng *rand.Rand) {
	low, high := math.Inf(1), 0.0
	for _, t := range all {
		low, high = min(low, float64(t.weight)), max(high, float64(t.weight))
	}
	step := 1 / low
	cool := math.Pow(0.1/high/step, 1.0/(sgdRounds-1))
	for range sgdRounds {
		rng.Shuffle(len(all), func(a, b int) { all[a], all[b] = all[b], all[a] })
		for _, t := range all {
			a, b := &points[t.i], &points[t.j]
			dx, dy := a.x-b.x, a.y-b.y
			length := math.Sqrt(dx*dx + dy*dy)
			if length < 1e-9 {
				dx, length = 1e-9, 1e-9
			}
			pull := min(1, step*float64(t.weight)) * (length - float64(t.d)) / (2 * length)
			a.x, a.y = a.x-pull*dx, a.y-pull*dy
			if !t.fixed {
				b.x, b.y = b.x+pull*dx, b.y+pull*dy
			}
		}
		step *= cool
	}
}
