package spreadtime

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
)

// Karp et al. (2000): log3 n + log2 ln n rounds, up to a constant.
func TestPushPullOnACompleteGraph(t *testing.T) {
	for _, n := range []float64{100, 1000, 10_000} {
		got := Network{LiveNodes: n, Degree: int(n) - 1, Alive: 1}.PushPull().Rounds
		assert.InDelta(t, math.Log(n)/math.Log(3)+math.Log2(math.Log(n)), got, 1, "%v nodes", n)
	}
}

// JSON has no NaN and no infinity.
func TestPredictionsAreFiniteAtTheExtremes(t *testing.T) {
	for _, n := range []Network{
		{LiveNodes: 8, Degree: 7, Alive: 1},
		{LiveNodes: 2, Degree: 3, Alive: 0.1, Loss: 0.9},
		{LiveNodes: 1e7, Degree: 3, Alive: 1, Loss: 0.05},
	} {
		all := []float64{n.Relay(), n.Fanout(1), n.Mongering(1), n.Plumtree()}
		for _, c := range []Cost{n.AntiEntropy(), n.PushPull(), n.Hybrid(2, 10)} {
			all = append(all, c.Rounds, c.Payload, c.Control)
		}
		for i, x := range all {
			assert.True(t, x >= 0 && !math.IsInf(x, 0), "value %d of %+v is %v", i, n, x)
		}
	}
}
