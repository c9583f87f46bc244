package topology

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRandomWithoutADegreeWorksForAnySize(t *testing.T) {
	for n := 1; n <= 41; n++ {
		for seed := range uint64(20) {
			spec, err := Spec{Kind: Random, N: n, Seed: seed}.Resolved()
			require.NoError(t, err)
			g, err := Generate(spec) // traces and state files store the resolved spec
			require.NoError(t, err)
			require.Equal(t, n, g.Len())
			require.True(t, connected(g), spec)

			for i := range n {
				want := min(3, n-1)
				if n >= 5 && n%2 == 1 && i == n-1 {
					want = 2
				}
				require.Equal(t, want, g.Degree(i), "node %d of %v", i+1, spec)
			}

			edges, err := EstimateEdges(spec)
			require.NoError(t, err)
			require.Equal(t, float64(g.EdgeCount()), edges, spec)
		}
	}
}
