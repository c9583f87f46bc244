package render

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/test/testenv"
	"gossip/topology"
)

// countCrossings returns the number of pairs of straight edges that cross.
func countCrossings(g *topology.Graph, points []point) (count int) {
	side := func(a, b, p point) float64 { return (b.x-a.x)*(p.y-a.y) - (b.y-a.y)*(p.x-a.x) }
	separates := func(e, other edge) bool {
		a, b := points[e.a], points[e.b]
		return side(a, b, points[other.a])*side(a, b, points[other.b]) < -1e-12
	}

	edges := sample(g, 0)
	for k, e := range edges {
		for _, other := range edges[:k] {
			if separates(e, other) && separates(other, e) {
				count++
			}
		}
	}
	return count
}

// countEdgesUnderNodes returns how often a straight edge would touch a circle other than those of its ends.
func countEdgesUnderNodes(s *scene) (count int) {
	for _, e := range s.edges {
		for i, n := range s.nodes {
			offset, _ := n.at.offsetFromSegment(s.nodes[e.a].at, s.nodes[e.b].at)
			if i != e.a && i != e.b && offset.length() < n.radius {
				count++
			}
		}
	}
	return count
}

// randomTree builds a tree in which each node is joined to one of the reach nodes before it. A small reach makes the
// tree deep.
func randomTree(t testing.TB, n, reach int, seed uint64) *topology.Graph {
	rng := rand.New(rand.NewPCG(seed, 0))
	return graphOf(t, n, func(add func(a, b int)) {
		for i := 2; i <= n; i++ {
			add(i, i-1-rng.IntN(min(reach, i-1)))
		}
	})
}

func TestCountCrossings(t *testing.T) {
	in := input{graph: complete(t, 5)}
	assert.Equal(t, 5, countCrossings(in.graph, placeCircle(in)))
}

func TestTreesHaveNoCrossings(t *testing.T) {
	check := func(name, kind string, g *topology.Graph) {
		s := drawing{graph: g, opts: Options{Kind: kind}}.scene()
		assert.Zero(t, countCrossings(g, positions(s)), "%s as %s", name, kind)
		assert.Zero(t, countEdgesUnderNodes(s), "%s as %s", name, kind)
	}

	for _, n := range testenv.Sample(2, []int{5, 16, 60, 300}) {
		for seed := range uint64(3) {
			name := fmt.Sprintf("%d nodes, seed %d", n, seed)
			check(name, "powerlaw", powerLaw(t, n, 1, seed))
			check("deep, "+name, "file", randomTree(t, n, 4, seed))
		}
		for _, branching := range []int{2, 3, 7} {
			check(fmt.Sprintf("%d nodes, branching %d", n, branching), "tree", treeOf(t, n, branching))
		}
	}

	for _, kind := range allKinds() {
		check("tree", kind, randomTree(t, 40, 40, 1))
		check("forest", kind, without(t, powerLaw(t, 40, 1, 2), 2, 9))
	}
}

func TestLargeTreesHaveNoCrossings(t *testing.T) {
	const n = maxRelaxedNodes + 1
	for name, g := range map[string]*topology.Graph{
		"power law": powerLaw(t, n, 1, 1), "deep": randomTree(t, n, 4, 1), "binary": treeOf(t, n, 2),
	} {
		assert.Zero(t, countCrossings(g, placeBranches(input{graph: g})), name)
		assert.Zero(t, countCrossings(g, placeTree(input{graph: g})), name)
	}
}

func TestBranchesAreEvenlySpaced(t *testing.T) {
	for _, n := range []int{16, 60, 300} {
		points := placeBranches(input{graph: powerLaw(t, n, 1, 1)})
		low, high := bounds(points)
		size := high.minus(low).times(1 / minDistance(points))
		assert.Less(t, size.x*size.y/float64(n), 6.0, "area per node of %d", n)
	}
}

func TestCentroid(t *testing.T) {
	assert.Equal(t, 3, centroid(path(t, 7)))
	assert.Equal(t, 0, centroid(starOf(t, 7)))
}
