package report

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/measure"
	"gossip/internal/model/trace"
	"gossip/internal/study/experiment"
)

func TestStatByHand(t *testing.T) {
	// The mean is 5 and the squares about it sum up to 32, over 7 degrees of freedom.
	s := StatOf([]float64{2, 4, 4, 4, 5, 5, 7, 9})
	assert.InDelta(t, 5, s.Mean, 1e-12)
	assert.InDelta(t, math.Sqrt(32.0/7), *s.SD, 1e-12)
	assert.InDelta(t, 2.364624*math.Sqrt(32.0/7)/math.Sqrt(8), *s.CI95, 1e-6,
		"t of 7 degrees of freedom is 2.364624")
	assert.Equal(t, 2.0, s.Min)
	assert.Equal(t, 9.0, s.Max)

	two := StatOf([]float64{1, 3})
	assert.InDelta(t, math.Sqrt2, *two.SD, 1e-12)
	assert.InDelta(t, 12.7062, *two.CI95, 1e-4, "with two runs almost nothing is known")

	one := StatOf([]float64{7})
	assert.Equal(t, Stat{Mean: 7, Min: 7, Max: 7}, one, "one run has no deviation, and none is claimed")

	same := StatOf([]float64{0.1, 0.1, 0.1})
	assert.Equal(t, 0.1, same.Mean)
	assert.Zero(t, *same.SD)
	assert.Zero(t, *same.CI95)

	negative := StatOf([]float64{-3, -5})
	assert.Equal(t, []float64{-5, -3}, []float64{negative.Min, negative.Max})
}

// Small deviations stay exact if the mean is large.
func TestStatIsStable(t *testing.T) {
	s := StatOf([]float64{1e9 + 4, 1e9 + 7, 1e9 + 13, 1e9 + 16})
	assert.Equal(t, 1e9+10, s.Mean)
	assert.InDelta(t, math.Sqrt(30), *s.SD, 1e-9)
}

// The squares of large values overflow. Then there is no deviation: JSON has no infinite numbers.
func TestStatOfLargeValues(t *testing.T) {
	s := StatOf([]float64{1e300, 3e300})
	assert.Equal(t, Stat{Mean: 2e300, Min: 1e300, Max: 3e300}, s)
}

func TestCurveInRounds(t *testing.T) {
	curves := [][]measure.Point{
		{{Time: 0, Value: 0.25}, {Time: 1, Value: 0.5}, {Time: 3, Value: 1}},
		{{Time: 0, Value: 0.25}, {Time: 2, Value: 0.75}},
	}
	times, got := meanCurve(curves, true)
	assert.Equal(t, []float64{0, 1, 2, 3}, times, "rounds")
	means := []float64{0.25, (0.5 + 0.25) / 2, (0.5 + 0.75) / 2, (1 + 0.75) / 2}
	for round, want := range means {
		assert.InDelta(t, want, got[round].Mean, 1e-12)
	}
	assert.Zero(t, *got[0].CI95)
	assert.InDelta(t, 12.7062*0.125, *got[3].CI95, 1e-4)
}

func TestCurveInTime(t *testing.T) {
	times, got := meanCurve([][]measure.Point{
		{{Time: 0, Value: 0.1}, {Time: 0.5, Value: 1}},
		{{Time: 0, Value: 0.1}, {Time: 2, Value: 1}},
	}, false)
	require.Len(t, got, curveSteps+1)
	assert.Equal(t, []float64{0, 2}, []float64{times[0], times[curveSteps]}, "the end of the longest curve")
	assert.Equal(t, []float64{0.1, 1}, []float64{got[0].Mean, got[curveSteps].Mean})
	assert.InDelta(t, 0.55, got[curveSteps/2].Mean, 1e-12)

	// One late delivery must not hide the others.
	times, got = meanCurve([][]measure.Point{
		{{Time: 0, Value: 0.25}, {Time: 0.01, Value: 0.5}, {Time: 0.02, Value: 0.75}, {Time: 100, Value: 1}},
	}, false)
	assert.Equal(t, []float64{0, 0.01, 0.02, 0.5}, times[:4])
	assert.Equal(t, []float64{0.5, 0.75}, []float64{got[1].Mean, got[2].Mean})

	some := []measure.Point{{Time: 0, Value: 0.5}, {Time: 2, Value: 1}}
	_, want := meanCurve([][]measure.Point{some, some}, false)
	_, got = meanCurve([][]measure.Point{some, nil, some}, false)
	assert.Equal(t, want, got, "one run has none")
}

func TestSummarize(t *testing.T) {
	s := summarize(nil, []experiment.Run{
		{Result: measure.Result{End: trace.Quiet, Hops: []int{1, 2}}},
		{Result: measure.Result{End: trace.Quiet, Hops: []int{1, 3, 4}}},
		{Result: measure.Result{End: trace.Expired, Hops: []int{1}}},
	})
	assert.Len(t, s.Runs, 3)
	assert.Equal(t, map[trace.End]int{trace.Quiet: 2, trace.Expired: 1}, s.Ends)
	assert.InDeltaSlice(t, []float64{1, 5.0 / 3, 4.0 / 3}, s.Hops, 1e-12)
	assert.Empty(t, s.Metrics, "no run has a value")
}
