package render

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// unitPlot maps numbers from 0 to 1 to themselves.
func unitPlot() plot {
	return plot{width: 100, height: 100, x: scale{high: 1}, y: scale{high: 1}}
}

func TestGaps(t *testing.T) {
	nan, p := math.NaN(), unitPlot()
	lengths := func(runs [][]curvePoint) (all []int) {
		for _, run := range runs {
			all = append(all, len(run))
		}
		return all
	}
	x := []float64{0, 0.1, 0.2, 0.3, 0.4, 0.5, math.Inf(1)}
	s := Series{X: x, Y: []float64{1, 1, nan, 1, 0, 1, 1},
		Low: []float64{0, 0, 0, 0, nan, 0, 0}, High: []float64{1, 1, 1, 1, 1, nan, 1}}
	assert.Equal(t, []int{2, 3}, lengths(p.curve(s)), "not a number")
	assert.Equal(t, []int{4}, lengths(p.band(s)), "a band has gaps of its own")
	p.y = scale{axis: Axis{Log: true}, low: 0.1, high: 1}
	assert.Equal(t, []int{2, 3}, lengths(p.curve(s)), "0 on a logarithmic axis")
	s.Y[4] = -1
	assert.Equal(t, []int{2, 1, 1}, lengths(p.curve(s)), "a negative value on a logarithmic axis")
	assert.Empty(t, p.band(Series{X: x, Y: x}), "no band")
}

func TestThinKeepsWhatShows(t *testing.T) {
	line := make([]point, 100_000)
	for k := range line {
		line[k] = point{float64(k) / 200, 100 + 100*math.Sin(float64(k)/5000)}
	}
	spike := point{line[54_321].x, 0}
	line[54_321] = spike
	first, last := line[0], line[99_999]
	thinned := thinOut(line)
	assert.Less(t, len(thinned), 10_000)
	assert.Equal(t, first, thinned[0])
	assert.Less(t, last.distance(thinned[len(thinned)-1]), 0.2)
	assert.Contains(t, thinned, spike, "a lone spike")
	assert.Equal(t, []point{{0, 0}, {1, 0}, {1, 1}}, thinOut([]point{{0, 0}, {1, 0}, {1, 1}}),
		"what is far apart stays")
}

// Zero has a place of its own on a logarithmic axis: below all others, but not at the end of the axis.
func TestZeroOnALogarithmicAxis(t *testing.T) {
	c := Chart{X: Axis{Log: true}, Y: Axis{Log: true}, Points: true, Series: []Series{{Name: "a",
		X: []float64{0, 0.001, 0.01, 0.1}, Y: []float64{0.5, 0.04, 0, 0.001},
		Low: []float64{0.4, 0.03, 0, 0}, High: []float64{0.6, 0.05, 0, 0.002}}}}
	f, p, err := layOut(c)
	require.NoError(t, err)
	points := 0
	for _, s := range f.shapes {
		if s.class == "point" {
			points++
		}
	}
	assert.Equal(t, 4, points, "none is missing")
	assert.Len(t, p.curve(c.Series[0]), 1, "one curve without a gap")
	for _, s := range []scale{p.x, p.y} {
		assert.Equal(t, tick{0, "0"}, s.ticks[0])
		assert.Greater(t, s.place(0), 0.0)
		assert.Less(t, s.place(0), breakPlace)
		assert.Greater(t, s.place(s.low), breakPlace)
		assert.InDelta(t, 1, s.place(s.high), 1e-9)
	}
	assert.Contains(t, f.summary, "logarithmic, with 0 and from 0.001 to 1")
	_, without, err := layOut(Chart{Y: Axis{Log: true}, Series: []Series{{X: []float64{1}, Y: []float64{1}}}})
	require.NoError(t, err)
	assert.Zero(t, without.y.place(without.y.low), "no room for a zero that is not there")
}

func TestMarkers(t *testing.T) {
	count := func(n int, points bool) int {
		s := Series{}
		for k := range n {
			s.X, s.Y = append(s.X, float64(k)/float64(max(1, n-1))), append(s.Y, 0.5)
		}
		return len(unitPlot().drawMarks(s, styleOf(0, points), points))
	}
	assert.Equal(t, 10, count(10, true))
	assert.Equal(t, 0, count(10, false), "a line says it all")
	assert.Equal(t, 1, count(1, false), "or else nothing would be seen")
	assert.Equal(t, 4, count(1000, true), "where points are dense, some of them")
}

func TestLoneBandIsABar(t *testing.T) {
	p, style := unitPlot(), styleOf(0, false)
	bar := func(low, high float64) int {
		s := Series{X: []float64{0.5}, Y: []float64{0.5}, Low: []float64{low}, High: []float64{high}}
		return len(p.drawBand(s, style)[0].paths)
	}
	assert.Equal(t, 3, bar(0.4, 0.6), "a line and two caps")
	p.y = scale{axis: Axis{Log: true}, low: 0.1, high: 1, showsZero: true}
	assert.Equal(t, 3, bar(0, 0.6), "also where the low end is 0")
}

// Points apart stand in rows with names, each with a bar along the x axis, and without a line.
func TestPointsApart(t *testing.T) {
	f, p, err := layOut(Chart{Y: Axis{Names: []string{"below", "middle", "above"}}, Series: []Series{{
		Name: "a", Apart: true, X: []float64{1, 2, 3}, Y: []float64{1, 2, 3},
		XLow: []float64{0, 2, 2}, XHigh: []float64{2, 2, 9}}}})
	require.NoError(t, err)
	assert.Equal(t, []tick{{1, "below"}, {2, "middle"}, {3, "above"}}, p.y.ticks)
	assert.Less(t, p.x.low, 0.0, "room for the bars, and a margin")
	assert.Greater(t, p.x.high, 9.0)
	var bars, points int
	for _, s := range f.shapes {
		switch s.class {
		case "bar":
			bars++
			assert.InDelta(t, s.paths[0][0].y, s.paths[0][1].y, 1e-9, "along the x axis")
		case "point":
			points++
		case "curve":
			assert.Empty(t, s.paths)
		}
	}
	assert.Equal(t, [2]int{2, 3}, [2]int{bars, points}, "no bar without an error")
}
