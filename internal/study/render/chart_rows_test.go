package render

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// rowsChart has an x axis from 0 to 100, and a panel for each list of rows.
func rowsChart(panels ...[]Row) Chart {
	c := Chart{X: Axis{Label: "time"}, Y: Axis{Label: "member"}, Series: []Series{
		{Name: "mild", Grade: Mild}, {Name: "serious", Grade: Serious},
		{Name: "severe", Grade: Severe}, {Name: "absent", Grade: Absent},
	}}
	for _, rows := range panels {
		c.Panels = append(c.Panels, Panel{Plots: []Subplot{{Rows: &Rows{End: 100, All: rows}}}})
	}
	return c
}

func barOf(grade Grade, from, until float64) Bar { return Bar{Grade: grade, From: from, Until: until} }

func numberedRows(n int) (rows []Row) {
	for i := range n {
		rows = append(rows, Row{Label: fmt.Sprint("row ", i), Bars: []Bar{barOf(Mild, 10, 20)}})
	}
	return rows
}

// barsOf returns the bars of a chart in the order in which they are drawn, and its plot.
func barsOf(t *testing.T, c Chart) (bars []shape, p plot) {
	t.Helper()
	f, p, err := layOut(c)
	require.NoError(t, err)
	for _, s := range f.shapes {
		if s.class == "state" {
			bars = append(bars, s)
		}
	}
	return bars, p
}

func TestBarsLieAtTheirTimesAndShortOnesStayVisible(t *testing.T) {
	row := Row{Label: "7", Bars: []Bar{
		barOf(Mild, 25, 50), barOf(Mild, 0, 0), barOf(Mild, 75, 75), barOf(Mild, 100, 100),
	}}
	bars, p := barsOf(t, rowsChart([]Row{row}))

	want := [][]float64{{130, 260}, {0, 3}, {388.5, 391.5}, {517, 520}}
	require.Len(t, bars, len(want))
	for i, bar := range bars {
		low, high := bounds(bar.paths[0])
		assert.InDeltaSlice(t, want[i], []float64{low.x - p.at.x, high.x - p.at.x}, 1e-9, bar.title)
	}
}

func TestAnOpenBarEndsInATip(t *testing.T) {
	bars, p := barsOf(t, rowsChart([]Row{{Bars: []Bar{{Grade: Severe, Until: 100, IsOpen: true}}}}))
	_, high := bounds(bars[0].paths[0])
	assert.InDelta(t, p.at.x+p.width+tipLength, high.x, 1e-9)
}

func TestWorseBarsAreOnTopAndDifferWithoutColor(t *testing.T) {
	row := Row{Label: "7", Bars: []Bar{
		barOf(Severe, 5, 5), barOf(Serious, 5, 6), barOf(Mild, 1, 5), barOf(Absent, 0, 9),
	}}
	bars, _ := barsOf(t, rowsChart([]Row{row}))

	titles := mapped(bars, func(s shape) string { return s.title })
	want := []string{"7: absent, 0 to 9", "7: mild, 1 to 5", "7: serious, 5 to 6", "7: severe, 5 to 5"}
	require.Equal(t, want, titles)

	heights := mapped(bars, func(s shape) float64 { return s.paths[0][0].y - s.paths[0][2].y })
	assert.IsIncreasing(t, append(heights[1:], heights[0]), "the frame is around all other bars")
}

func TestACurveHasTheColorOfItsBars(t *testing.T) {
	bars, _ := barsOf(t, rowsChart([]Row{{Bars: []Bar{barOf(Severe, 1, 2)}}}))
	curves := Chart{Series: []Series{{Grade: Severe}}}
	assert.Equal(t, bars[0].fill.RGB, curves.style(0).color)
}

func TestTheLabelOfARowStaysText(t *testing.T) {
	const name = "db^2 <b>&"
	c := rowsChart([]Row{{Label: name}})
	texts := mapped(parse(t, chartBytes(t, c, SVG)), func(e *element) string { return e.text })
	assert.Contains(t, texts, name)
}

func TestRowsAreLegibleAtAnySize(t *testing.T) {
	for _, size := range []Size{{}, column} {
		c := rowsChart(numberedRows(30), nil, numberedRows(1))
		c.Size = size
		f, _, err := layOut(c)
		require.NoError(t, err)
		f.lines = withText(f.lines)
		requireLegible(t, f, "row 29", "severe")

		for _, format := range []Format{SVG, PNG, PDF} {
			assert.NotEmpty(t, chartBytes(t, c, format))
		}
	}
}

func TestRowsHaveNoLogarithmicAxis(t *testing.T) {
	c := rowsChart(nil)
	c.SetLogY(true)
	assert.Equal(t, []string{"the y axis is not logarithmic, because it has names"}, c.FitLogAxes())
	assert.NotEmpty(t, chartBytes(t, c, SVG))
}
