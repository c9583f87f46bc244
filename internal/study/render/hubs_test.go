package render

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/topology"
)

func TestGrowthFactors(t *testing.T) {
	for _, tc := range []struct {
		name  string
		graph *topology.Graph
		want  []float64
	}{
		{"twice the median", path(t, 3), []float64{1, 1, 1}},
		{"four times the median", starOf(t, 5), []float64{2, 1, 1, 1, 1}},
		{"at the bound", starOf(t, 8), []float64{maxGrowth, 1, 1, 1, 1, 1, 1, 1}},
		{"no edges", without(t, starOf(t, 4), 1), []float64{1, 1, 1}},
	} {
		assert.Equal(t, tc.want, growthFactors(tc.graph), tc.name)
	}
}

// TestHubsAreDrawnLarger also checks that the layouts leave room for the full size of each hub.
func TestHubsAreDrawnLarger(t *testing.T) {
	for _, d := range []drawing{
		{name: "power law", graph: hubs(t, 100, 3), opts: Options{Kind: "powerlaw"}},
		{name: "tree", graph: powerLaw(t, 60, 1, 1), opts: Options{Kind: "powerlaw"}},
		{name: "file", graph: powerLaw(t, 60, 2, 1), opts: Options{Kind: "file"}},
		{name: "star", graph: starOf(t, 16), opts: Options{Kind: "star"}},
	} {
		radii := mapped(d.scene().nodes, func(n node) float64 { return n.radius })
		base := slices.Min(radii)
		assert.Greater(t, radii[byDegree(d.graph)[0]], 2*base, d.name)
		for i, factor := range growthFactors(d.graph) {
			assert.InDelta(t, factor, radii[i]/base, 0.01, "%s, node %d", d.name, i+1)
		}
	}
}
