package report

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
)

func TestAxesOfFigures(t *testing.T) {
	axis := func(text string) scenario.Axis {
		a, err := scenario.NewAxis("x", text, settings.DomainOf(settings.Decimal))
		require.NoError(t, err)
		return a
	}
	assert.True(t, evenlySpaced(axis("0..0.5:0.1")))
	assert.True(t, evenlySpaced(axis("1..100:1")))
	assert.False(t, evenlySpaced(axis("64,729,4096")))
	assert.False(t, evenlySpaced(axis("1,1000")), "two values are as far apart as they are")

	assert.True(t, wideRange([]float64{64, 729, 4096, math.NaN()}))
	assert.False(t, wideRange([]float64{1, 49}))
	assert.False(t, wideRange([]float64{0, 1000}), "0 has no logarithm")
	assert.True(t, wideRange([]float64{0, 1, 1000}), "but it has a place on a logarithmic axis")
	assert.False(t, wideRange([]float64{-1, 1, 1000}))
}
