package topology

import (
	"testing"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Gonum makes power-law graphs of up to 5,000 nodes, and this package larger ones. An experiment over both
// sizes must not show the difference.
func TestLongBothPowerLawGenerators(t *testing.T) {
	testenv.Long(t)
	const graphs, nodes, edges = 4, 5000, 3
	measure := func(generate func(seed uint64) (*Graph, error)) (clustering, path float64,
		degrees map[int]int) {
		degrees = make(map[int]int)
		for seed := range uint64(graphs) {
			g, err := generate(seed)
			require.NoError(t, err)
			require.Equal(t, edges*(nodes-edges), g.EdgeCount())
			d := describe(g, effort{stepFactor: 1, samples: 200, workers: 2})
			clustering += d.Clustering.Value / graphs
			path += d.MeanPathLength.Value / graphs
			for _, c := range d.Degree.Counts {
				degrees[c.Degree] += c.Nodes
			}
		}
		return clustering, path, degrees
	}
	ourClustering, ourPath, ourDegrees := measure(func(seed uint64) (*Graph, error) {
		return growPowerLaw(nodes, edges, chanceOf(triadProbability), newRandomSource(seed, 0)), nil
	})
	clustering, path, degrees := measure(func(seed uint64) (*Graph, error) {
		return powerLawByGonum(nodes, edges, newRandomSource(seed, 0))
	})
	assert.InDelta(t, ourClustering, clustering, 0.01)
	assert.InDelta(t, ourPath, path, 0.05)
	for k := 3; k <= 10; k++ {
		assert.InEpsilon(t, ourDegrees[k], degrees[k], 0.1, "nodes of degree %d", k)
	}
}
