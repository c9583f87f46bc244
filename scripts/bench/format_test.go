package main

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/live/load"
)

func TestNumber(t *testing.T) {
	for want, x := range map[string]float64{
		"30,900": 30_949, "1,000": 999.7, "10.0": 9.996, "1.00": 1, "0.0512": 0.05123, "0.100": 0.09999, "0": 0,
		notMeasured: math.NaN(),
	} {
		assert.Equal(t, want, number(x, 3))
	}
}

func TestRatioIsTakenWithinTheRun(t *testing.T) {
	run := func(seconds float64) result { return result{loaded: load.Result{Complete: 1000, Seconds: seconds}} }
	baseline := []result{run(10), run(1), run(100)}
	runs := []result{run(40), run(2), run(125)}
	assert.Equal(t, 0.5, pairedRatio(runs, baseline, result.throughput))
	assert.Equal(t, 25.0, medianOf(runs, result.throughput))
	assert.Equal(t, 262.5, medianOf(runs[:2], result.throughput))
	assert.True(t, math.IsNaN(pairedRatio(runs, nil, result.throughput)))
}

func TestParseMetrics(t *testing.T) {
	const out = "BenchmarkKeys-2 \t 1\t 45 ns/op\t 8301 overwrite-ns/key\t 190.5 heap-B/key\t 5800 write-ns/key\nPASS\n"
	metrics, err := parseMetrics(out, []string{"write-ns/key", "heap-B/key"})
	require.NoError(t, err)
	assert.Equal(t, []float64{5800, 190.5}, metrics)
	_, err = parseMetrics(out, []string{"read-ns/key"})
	assert.ErrorContains(t, err, "want one figure in read-ns/key, got 0")
}

func TestQuantile(t *testing.T) {
	values := []float64{4, 1, 3, 2}
	for fraction, want := range map[float64]float64{0: 1, 0.25: 1.75, 0.5: 2.5, 0.75: 3.25, 1: 4} {
		assert.Equal(t, want, quantile(values, fraction))
	}
}
