package render

import (
	"bytes"
	"math"
	"slices"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// anyFloat draws ordinary numbers, and numbers that may break the arithmetic.
func anyFloat() *rapid.Generator[float64] {
	return rapid.OneOf(
		rapid.Float64(), rapid.Float64Range(0, 1), rapid.Float64Range(-1000, 1000),
		rapid.Map(rapid.IntRange(-3, 1000), func(n int) float64 { return float64(n) }),
		rapid.SampledFrom([]float64{0, math.Copysign(0, -1), math.NaN(), math.Inf(1), math.Inf(-1),
			math.MaxFloat64, -math.MaxFloat64, math.SmallestNonzeroFloat64,
			maxFinite, -maxFinite, 1 / maxFinite, 2 / maxFinite, 1, math.Nextafter(1, 2),
			1e15, 1e15 + 1, 0.1 + 0.2}),
	)
}

func anyAxis() *rapid.Generator[Axis] {
	return rapid.Custom(func(t *rapid.T) Axis {
		return Axis{Label: rapid.String().Draw(t, "label"), Log: rapid.Bool().Draw(t, "log")}
	})
}

func anyChart() *rapid.Generator[Chart] {
	return rapid.Custom(func(t *rapid.T) Chart {
		c := Chart{Title: rapid.String().Draw(t, "title"), X: anyAxis().Draw(t, "x"),
			Y:      anyAxis().Draw(t, "y"),
			Shares: rapid.Bool().Draw(t, "shares"), Points: rapid.Bool().Draw(t, "points")}
		for range rapid.IntRange(1, 3).Draw(t, "series") {
			n := rapid.IntRange(0, 12).Draw(t, "n")
			values := rapid.SliceOfN(anyFloat(), n, n)
			s := Series{Name: rapid.StringN(0, 40, -1).Draw(t, "name"), X: values.Draw(t, "X"),
				Y: values.Draw(t, "Y")}
			if rapid.Bool().Draw(t, "band") {
				s.Low, s.High = values.Draw(t, "Low"), values.Draw(t, "High")
			}
			c.Series = append(c.Series, s)
		}
		return c
	})
}

// TestAnyFloatsDraw: any numbers are drawn or refused. Everything drawn is on the page, and the curves are in
// the plot.
func TestAnyFloatsDraw(t *testing.T) {
	property.Check(t, func(t *rapid.T) { requireDrawn(t, anyChart().Draw(t, "chart")) })
}

func TestChartsThatWereNotDrawn(t *testing.T) {
	for name, c := range map[string]Chart{
		"numbers at the end of what a logarithmic axis can show": {
			Y: Axis{Log: true}, Series: []Series{{X: []float64{1, 0},
				Y: []float64{1.3 / maxFinite, 2 / maxFinite}}}},
	} {
		t.Run(name, func(t *testing.T) { requireDrawn(t, c) })
	}
}

func requireDrawn(t require.TestingT, c Chart) {
	var file bytes.Buffer
	if err := DrawChart(&file, c, SVG); err != nil {
		return
	}
	require.NotContains(t, file.String(), `="NaN`)
	require.NotContains(t, file.String(), "Inf ")
	f, p, err := layOut(c)
	require.NoError(t, err)
	for _, axis := range [...]scale{p.x, p.y} {
		require.Less(t, axis.low, axis.high)
		require.Less(t, len(axis.ticks), 200)
		for _, tick := range axis.ticks {
			require.InDelta(t, 0.5, axis.place(tick.at), 0.5+1e-6, "tick %v from %v to %v", tick.at,
				axis.low, axis.high)
		}
	}
	for _, s := range f.shapes {
		for _, at := range slices.Concat(s.paths...) {
			require.True(t, onPage(f, at), "%s at %v", s.class, at)
			if s.class == "curve" || s.class == "band" {
				require.True(t, inPlot(p, at), "%s at %v", s.class, at)
			}
		}
	}
	for _, l := range f.lines {
		require.True(t, onPage(f, l.at), "%q at %v", l.text, l.at)
	}
}

// TestAnyFloatsDrawInEveryFormat does the same through the PNG and PDF libraries.
func TestAnyFloatsDrawInEveryFormat(t *testing.T) {
	for format, examples := range map[Format]int{PNG: 4, PDF: 20} {
		for seed := range examples {
			c := anyChart().Example(seed)
			var file bytes.Buffer
			if err := DrawChart(&file, c, format); err == nil {
				require.NotZero(t, file.Len())
			}
		}
	}
}

func onPage(f *figure, at point) bool {
	return at.x >= 0 && at.x <= f.width && at.y >= 0 && at.y <= f.height
}

func inPlot(p plot, at point) bool {
	const slack = 1e-3
	return at.x >= p.at.x-slack && at.x <= p.at.x+p.width+slack && at.y >= p.at.y-slack &&
		at.y <= p.at.y+p.height+slack
}
