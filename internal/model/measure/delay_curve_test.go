package measure

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// With a constant latency, thousands of deliveries share a time. The curve must have each of these steps.
func TestDelayCurveHasEveryStep(t *testing.T) {
	var delays []time.Duration
	for hop, count := range []int{1, 9, 90, 900, 9000} {
		delays = append(delays, slices.Repeat([]time.Duration{time.Duration(hop) * time.Second}, count)...)
	}
	assert.Equal(t, Curve{{0, 0.00005}, {1, 0.0005}, {2, 0.005}, {3, 0.05}, {4, 0.5}},
		NewDelayCurve(delays, 20_000, time.Second))
}

func TestDelayCurveIsCloseEverywhere(t *testing.T) {
	const steps, each = 5000, 7
	var delays []time.Duration
	for i := range steps * each {
		delays = append(delays, time.Duration(i%steps))
	}
	curve := NewDelayCurve(delays, len(delays), 1)
	require.Less(t, len(curve), 2*curvePoints)
	for i, p := range curve[1:] {
		require.InDelta(t, (p.Time+1)/steps, p.Value, 1e-12)
		require.Less(t, p.Time/steps-curve[i].Value, 0.002, "the error just before %v", p.Time)
	}
	assert.Equal(t, Point{steps - 1, 1}, curve[len(curve)-1])
}
