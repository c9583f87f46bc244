package render

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
)

// Rows take the place of the curves of a Subplot. They show in which state some subjects were along the x axis.
type Rows struct {
	End float64 // the x axis reaches from 0 to End, wherever the bars are
	All []Row   // the rows from top to bottom; there may be none
}

// A Row has the bars of one subject.
type Row struct {
	Label string
	Bars  []Bar
}

// A Bar is an interval of the x axis. It is visible even if it has no length.
type Bar struct {
	Grade       Grade
	From, Until float64
	IsOpen      bool // the state continues after Until, so the bar ends in a tip
}

// A Grade says how bad a state is. It gives the bars and the curves of that state the same color in all charts.
type Grade int

// The grades are drawn in this order, so a short bar is never covered by one of a milder state.
const (
	Absent Grade = iota + 1 // a frame, within which the bars of the other grades remain visible
	Mild
	Serious
	Severe
)

// A gradeLook has more than a color, so that the grades differ in grayscale too.
type gradeLook struct {
	color     RGB
	thickness float64   // the height of a bar, as a fraction of the height of a row
	dash      []float64 // the dashes of a curve
}

func (g Grade) look() gradeLook {
	const orange, skyBlue, vermilion = 1, 4, 5 // see palette
	return [...]gradeLook{
		Absent:  {axisColor().mix(white(), 0.65), 0.9, nil},
		Mild:    {Color(skyBlue), 0.26, nil},
		Serious: {Color(orange), 0.46, []float64{7, 3}},
		Severe:  {Color(vermilion).mix(black(), 0.3), 0.66, nil},
	}[g]
}

const (
	usualRowHeight = 18.0
	minRowHeight   = tickSize
	minRowSlots    = 2 // a subplot is at least as high as this many rows
	minBarWidth    = 3.0
	tipLength      = 7.0
	maxRowLabel    = 170.0 // the largest width of the label of a row
)

func (c Chart) hasRows() bool { return c.Panels != nil && c.Panels[0].Plots[0].Rows != nil }

// allRows returns the rows of all panels.
func (c Chart) allRows() (all []Row) {
	for _, p := range c.Panels {
		for _, subplot := range p.Plots {
			if subplot.Rows != nil {
				all = append(all, subplot.Rows.All...)
			}
		}
	}
	return all
}

// rowValues is drawnValues for a chart with rows. The y values only stand in for an axis that is not drawn.
func (c Chart) rowValues() (x, y []float64) {
	x = []float64{0, c.Panels[0].Plots[0].Rows.End}
	for _, row := range c.allRows() {
		for _, bar := range row.Bars {
			x = append(x, bar.From, bar.Until)
		}
	}
	return x, []float64{1}
}

// rowLabel returns the label of a row, without its position. Unlike in the label of a tick, a ^ begins no exponent.
func (l *chartLayout) rowLabel(row Row) line {
	label := line{text: row.Label, anchor: end, size: tickSize, color: titleColor()}
	return l.measurer.cut(label, maxRowLabel)
}

// drawRows fills the plot with rows.
func (l *chartLayout) drawRows(rows []Row) {
	p, f := l.plot, l.figure
	for i, row := range rows {
		height := p.height / float64(len(rows))
		left := p.at.plus(point{0, (float64(i) + 0.5) * height})
		guide := shape{class: "grid", stroke: paint{gridColor(), 1}, width: 0.8}
		guide.paths = [][]point{{left, left.plus(point{p.width, 0})}}
		f.shapes = append(f.shapes, guide)

		label := l.rowLabel(row)
		label.at = left.plus(point{-tickLength - tickGap, digitHeight / 2 * tickSize})
		f.lines = append(f.lines, label)

		byGrade := func(a, b Bar) int { return int(a.Grade - b.Grade) }
		for _, bar := range slices.SortedStableFunc(slices.Values(row.Bars), byGrade) {
			from, to := p.endsOf(bar)
			drawn := bar.draw(left.plus(point{from, 0}), left.plus(point{to, 0}), min(height, usualRowHeight))
			drawn.title = l.chart.barTitle(row, bar)
			f.shapes = append(f.shapes, drawn)
		}
	}
}

// endsOf returns the distances of the ends of a bar from the left edge of the plot. It widens a short bar on both
// sides, but not beyond the plot.
func (p plot) endsOf(bar Bar) (from, to float64) {
	from = p.x.place(bar.From) * p.width
	to = p.x.place(bar.Until) * p.width
	if to-from >= minBarWidth {
		return from, to
	}

	centered := (from + to - minBarWidth) / 2
	from = min(max(0, centered), p.width-minBarWidth)
	return from, from + minBarWidth
}

// draw returns the shape of the bar between two points on the center line of a row.
func (b Bar) draw(left, right point, rowHeight float64) shape {
	look := b.Grade.look()
	down := point{0, look.thickness * rowHeight / 2}
	corners := []point{right.plus(down), left.plus(down), left.minus(down), right.minus(down)}
	if b.IsOpen {
		corners = append(corners, right.plus(point{tipLength, 0}))
	}

	drawn := shape{class: "state", paths: [][]point{corners}, closed: true, fill: paint{look.color, 1}}
	if b.Grade == Absent {
		drawn.stroke = paint{titleColor(), 1}
		drawn.width = 0.9
	}
	return drawn
}

// barTitle returns a text like "7: suspected, 1.5 to 4".
func (c Chart) barTitle(row Row, bar Bar) string {
	interval := fmt.Sprintf("%.6g to %.6g", bar.From, bar.Until)
	for _, s := range c.Series {
		if s.Grade == bar.Grade && s.Name != "" {
			return row.Label + ": " + s.Name + ", " + interval
		}
	}
	return row.Label + ": " + interval
}

// rowsSummary describes a chart with rows for screen readers.
func (l *chartLayout) rowsSummary(names []string) string {
	return fmt.Sprintf("A chart of %s with bars for: %s. %s.", text.Amount(len(l.chart.allRows()), "row"),
		strings.Join(names, ", "), l.plot.x.description("x"))
}
