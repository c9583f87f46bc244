package recording

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A node checks phi once a second. So each declaration follows within a second after a crossing of the threshold.
func TestPhiCrossesTheThresholdBeforeTheDeclarations(t *testing.T) {
	r, err := Simulate(t.Context(), designOf(t, "num-nodes=6&seed=1&membership=phi&protocol=hybrid&messages=0&"+
		"param=phi_threshold=5&fault=crash 3 at 1s&fault=pause 6 at 30s for 40s&until=70s"))
	require.NoError(t, err)
	m, phi := r.Members, r.Members.Phi
	assert.Equal(t, []Pause{{Nodes: []int{5}, From: 30e6, To: new(int64(70e6))}}, m.Pauses)
	assert.Nil(t, m.Probes)
	assert.EqualValues(t, 5, phi.Threshold)
	assert.EqualValues(t, 200_000, phi.Interval, "70 s have too many tenths of a second")
	require.Len(t, phi.Series, 6)

	var declared []int64
	for i, what := range m.What {
		if what == "dead" && m.Others[i][0] == 3 {
			declared = append(declared, m.At[i])
		}
	}
	require.Len(t, declared, 5)
	isAbove := func(value float32) bool { return value > 5 }
	crossing := func(values []float32) float64 { return float64(slices.IndexFunc(values, isAbove)) * phi.Interval }
	assert.InDelta(t, declared[0]-500_000, crossing(phi.Series[2].Highest), 500_000+phi.Interval)
	assert.InDelta(t, declared[4]-500_000, crossing(phi.Series[2].Lowest), 500_000+phi.Interval)
	assert.Less(t, slices.Max(phi.Series[0].Highest), float32(5), "what the paused node would think does not count")
}

func TestALargeNetworkHasThePhiOfFailedNodes(t *testing.T) {
	r, err := Simulate(t.Context(), designOf(t, "num-nodes=66&seed=1&membership=phi&protocol=hybrid&messages=0&"+
		"fault=crash 11..30 at 1s&until=2s&settle=1s"))
	require.NoError(t, err)
	require.Len(t, r.Members.Phi.Series, maxFailedPhiNodes)
	series := r.Members.Phi.Series[0]
	assert.Equal(t, 10, series.Node)
	assert.EqualValues(t, noPhi, series.Highest[5], "before the crash")
	assert.Greater(t, series.Highest[18], series.Highest[12])
}
