package distance

import (
	"math/rand/v2"
	"testing"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
)

// A shape lists the earlier nodes to which node v of n links. Negative indexes are ignored.
type shape func(v, n int, rng *rand.Rand) []int

// In most of these shapes, some nodes are much more central than others.
var shapes = map[string]shape{
	"line":        func(v, _ int, _ *rand.Rand) []int { return []int{v - 1} },
	"star":        func(int, int, *rand.Rand) []int { return []int{0} },
	"binary tree": func(v, _ int, _ *rand.Rand) []int { return []int{(v - 1) / 2} },
	"random tree": func(v, _ int, rng *rand.Rand) []int { return []int{rng.IntN(v)} },
	"spider":      func(v, _ int, _ *rand.Rand) []int { return []int{max(v-40, 0)} },
	"hubs": func(v, _ int, rng *rand.Rand) []int {
		return []int{rng.IntN(1 + rng.IntN(v)), rng.IntN(1 + rng.IntN(v))}
	},
	"grid": func(v, _ int, _ *rand.Rand) []int {
		const columns = 50
		if v%columns == 0 {
			return []int{v - columns}
		}
		return []int{v - 1, v - columns}
	},
	"star with a tail": func(v, n int, _ *rand.Rand) []int { return []int{min(v-1, n/50)} },
	"two distant stars": func(v, _ int, _ *rand.Rand) []int {
		const path = 100
		if v <= path {
			return []int{v - 1}
		}
		return []int{v % 2 * path}
	},
}

// graph returns a graph of the shape, with its nodes in random order.
func (s shape) graph(n int, rng *rand.Rand) Graph {
	indexes := rng.Perm(n)
	rows := make([][]int32, n)
	for v := 1; v < n; v++ {
		for _, w := range s(v, n, rng) {
			if w >= 0 {
				a, b := indexes[v], indexes[w]
				rows[a] = append(rows[a], int32(b))
				rows[b] = append(rows[b], int32(a))
			}
		}
	}

	g := Graph{First: []int{0}}
	for _, row := range rows {
		g.Neighbors = append(g.Neighbors, row...)
		g.First = append(g.First, len(g.Neighbors))
	}
	return g
}

func TestTheMeanOfASmallGraphIsExact(t *testing.T) {
	for _, n := range []int{2, 100, maxExactNodes} {
		assert.Equal(t, float64(n+1)/3, Mean(shapes["line"].graph(n, fixedRandom())))
	}
}

func TestLongAnEstimatedMeanIsWithinOnePercent(t *testing.T) {
	testenv.Long(t)
	const n, draws = 2500, 5
	for name, s := range shapes {
		rng := fixedRandom()
		g := s.graph(n, rng)
		exact := Search(g, allNodes(n), 1).Mean()

		assert.Equal(t, estimateMean(g, fixedRandom(), 1), Mean(g), name)
		for range draws {
			assert.InEpsilon(t, exact, estimateMean(g, rng, 1), 0.01, name)
		}
	}
}
