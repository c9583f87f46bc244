package render

import (
	"math"
	"slices"
)

// A curveStyle distinguishes a curve from the others in two ways. The first is its color. The second is its markers
// if the chart marks points, and otherwise its dashes.
type curveStyle struct {
	color        RGB
	dash         []float64
	marker       marker
	hollow       bool // the markers are not filled
	isDense      bool // the markers are small and translucent
	alwaysMarked bool // the curve has a few markers even if the chart does not mark points
}

const (
	curveWidth   = 1.8
	markerRadius = 3.6
	curveColors  = 12 // how many curves differ in color
)

// styleOf returns the style of the curve with the given index. The first eight curves have the hues of the palette,
// but with a darker yellow, because a yellow line on white is hard to see. The next four have darker hues. Then the
// colors repeat. The six shapes of markers repeat too: they are filled for six curves, hollow for the next six, and
// so on.
func styleOf(index int, markPoints bool) curveStyle {
	const dark = 2 * paletteSize // the first color group with darkened hues; see Color
	groups := [curveColors]int{0, 5, 2, 3, 1, 4, 7, dark + 6, dark, dark + 5, dark + 2, dark + 3}
	dashes := [...][]float64{nil, {7, 3}, {2, 2.4}, {8, 2.6, 2, 2.6}, {13, 4}, {8, 2.4, 2, 2.4, 2, 2.4}}

	colorCycle := index / curveColors // how often all colors have been used before
	isSecondSix := (index/int(markerCount))%2 == 1
	s := curveStyle{
		color:  Color(groups[index%curveColors]),
		marker: marker(index % int(markerCount)),
		hollow: isSecondSix,
	}

	if markPoints {
		// The markers tell the curves apart. Dashes are needed only when colors and markers repeat.
		s.dash = dashes[colorCycle%len(dashes)]
	} else {
		// Only six dash patterns are easy to tell apart, so the second six curves also have markers. Adding colorCycle
		// gives a repeated color another pattern.
		s.dash = dashes[(index+colorCycle)%len(dashes)]
		s.alwaysMarked = isSecondSix
	}
	return s
}

// style returns the style of the series with the given index. A chart with a Size may be printed in grayscale. So its
// colors are dark, its curves always differ in their dashes, and they also have markers if there are many.
func (c Chart) style(index int) curveStyle {
	const maxLuminance, fewCurves = 0.22, 4
	s := styleOf(index, c.Points && !c.isSized()) // the style for a chart without marked points has the dashes
	if grade := c.gradeOf(index); grade != 0 {
		s.color = grade.look().color
		s.dash = grade.look().dash
	}
	if !c.isSized() {
		return s
	}

	s.alwaysMarked = len(c.Series) > fewCurves
	for s.color.luminance() > maxLuminance {
		s.color = s.color.mix(black(), 0.05)
	}
	return s
}

// gradeOf returns the Grade of the series with the given index, or zero if there is no such series.
func (c Chart) gradeOf(index int) Grade {
	if index >= len(c.Series) {
		return 0
	}
	return c.Series[index].Grade
}

// A marker is the shape of a marked point.
type marker int

const (
	disc marker = iota
	square
	triangle
	diamond
	triangleDown // a triangle on its tip
	cross
	markerCount // the number of shapes
)

// outline returns the corners of the marker around a point.
func (m marker) outline(at point, radius float64) []point {
	switch m {
	case square:
		return polygon(at, 4, 1.25*radius, math.Pi/4)
	case triangle:
		return polygon(at, 3, 1.35*radius, -math.Pi/2)
	case diamond:
		return polygon(at, 4, 1.3*radius, 0)
	case triangleDown:
		return polygon(at, 3, 1.35*radius, math.Pi/2)
	case cross:
		return crossOutline(at, radius)
	}
	return polygon(at, 24, radius, 0) // a disc
}

// polygon returns the n corners of a regular polygon, the first at the given angle.
func polygon(center point, n int, radius, firstAngle float64) []point {
	corners := make([]point, n)
	for k := range corners {
		angle := firstAngle + 2*math.Pi*float64(k)/float64(n)
		corners[k] = center.plus(polar(radius, angle))
	}
	return corners
}

// crossOutline returns the corners of a diagonal cross. Each arm has two corners at its tip, followed by the inner
// corner where it meets the next arm.
func crossOutline(center point, radius float64) (corners []point) {
	halfWidth := 0.38 * radius
	for arm := range 4 {
		turn := math.Pi / 2 * float64(arm)
		tip := center.plus(polar(1.3*radius, math.Pi/4+turn))
		aside := polar(halfWidth, 3*math.Pi/4+turn)
		inner := center.plus(polar(math.Sqrt2*halfWidth, math.Pi/2+turn))
		corners = append(corners, tip.minus(aside), tip.plus(aside), inner)
	}
	return corners
}

// mark returns the marker of a curve at a point.
func (s curveStyle) mark(at point, title string) shape {
	m := shape{
		class:  "point",
		title:  title,
		paths:  [][]point{s.marker.outline(at, markerRadius)},
		closed: true,
		fill:   paint{s.color, 1},
		stroke: paint{white(), 1},
		width:  0.7,
	}
	switch {
	case s.isDense:
		m.title = "" // thousands of titles would make up most of an SVG
		m.paths = [][]point{s.marker.outline(at, markerRadius/2)}
		m.fill, m.stroke = paint{s.color, 0.5}, paint{}
	case s.hollow:
		m.fill, m.stroke = m.stroke, m.fill
		m.width = 1.4
	}
	return m
}

// bandOpacity keeps the line darker than its band, and other curves visible through it.
const bandOpacity = 0.17

// A legend names the curves, and never covers them. It is to the right of the plot by default. It is below the plot
// if the names fit into one row, if they have no room at the right, or if the chart has a Size or Rows.
type legend struct {
	spacing
	chart       Chart
	names       []paragraph // the texts of the entries; see legendNames
	below       bool        // the legend is below the plot
	columns     int         // the number of names side by side; more than 1 only below the plot
	columnWidth float64     // the width of a column, including the gap to the next column
}

const (
	sampleWidth = 30.0  // the length of the piece of curve before each name
	maxBeside   = 190.0 // the largest width of a name in a legend to the right of the plot
	maxInOneRow = 4     // the most names that go below the plot merely because they fit into one row
)

// newLegend arranges the names for a plot of the given size. Without names the legend is empty.
func newLegend(c Chart, m textMeasurer, width, height float64) legend {
	names := c.legendNames()
	if names == nil {
		return legend{}
	}

	l := legend{spacing: c.spacing(), chart: c, columns: 1}
	widest := 0.0
	for _, text := range names {
		name := m.wrap(line{text: text, size: legendSize, color: titleColor()}, width-sampleWidth-l.sampleGap)
		for _, part := range name {
			widest = max(widest, m.width(part))
		}
		l.names = append(l.names, name)
	}
	l.columnWidth = sampleWidth + l.sampleGap + widest + l.columnGap

	// Measured widths include an allowance, in case the viewer substitutes a wider font. A chart with a Size is meant
	// for print, where no font is substituted, so its columns need no allowance.
	neededWidth := l.columnWidth
	if c.isSized() {
		allowance := widest - widest/widerFont
		neededWidth -= allowance
	}
	maxColumns := max(1, int((width+l.columnGap)/neededWidth))

	n := len(l.names)
	fitsOneRow := n <= maxInOneRow && n <= maxColumns
	oneColumnHeight := l.rowTop(n) // l.columns is still 1
	lacksRoomBeside := widest > maxBeside || oneColumnHeight > height
	l.below = fitsOneRow || lacksRoomBeside || c.isSized() || c.hasRows()
	if l.below {
		rows := divideUp(n, maxColumns)
		l.columns = divideUp(n, rows) // four names become two and two, not three and one
		l.columnWidth = min(l.columnWidth, (width+l.columnGap)/float64(l.columns))
	}
	return l
}

// legendNames returns the names of the series, unless none has a name. The entry for the points that are cut short
// comes last.
func (c Chart) legendNames() (names []string) {
	if slices.ContainsFunc(c.Series, func(s Series) bool { return s.Name != "" }) {
		for _, s := range c.Series {
			names = append(names, s.Name)
		}
	}
	if c.hasCutShort() {
		names = append(names, cutShortName)
	}
	return names
}

// divideUp returns a/b, rounded up.
func divideUp(a, b int) int { return (a + b - 1) / b }

func (l legend) size() (width, height float64) {
	if len(l.names) == 0 {
		return 0, 0
	}
	rows := divideUp(len(l.names), l.columns)
	return float64(l.columns)*l.columnWidth - l.columnGap, l.rowTop(rows)
}

// rowTop returns the total height of the rows above the given row.
func (l legend) rowTop(row int) (top float64) {
	namesAbove := l.names[:min(row*l.columns, len(l.names))]
	for names := range slices.Chunk(namesAbove, l.columns) {
		extra := 0.0 // the additional height for names that are wrapped
		for _, name := range names {
			extra = max(extra, name.extraHeight())
		}
		top += l.rowHeight + extra
	}
	return top
}

// draw adds the legend to the figure, with its upper left corner at the given point.
func (l legend) draw(f *figure, corner point) {
	for i, name := range l.names {
		row, column := i/l.columns, i%l.columns
		left := corner.plus(point{float64(column) * l.columnWidth, l.rowTop(row) + l.rowHeight/2})
		right := left.plus(point{sampleWidth, 0})
		if l.chart.hasCutShort() && i == len(l.names)-1 {
			f.shapes = append(f.shapes, ring(left.between(right), "sample"))
		} else {
			f.shapes = append(f.shapes, l.sample(i, left, right)...)
		}

		nameAt := right.plus(point{l.sampleGap, digitHeight / 2 * legendSize})
		f.lines = append(f.lines, name.placed(nameAt)...)
	}
}

// sample returns a piece of the series with the given index, from left to right: its band, its line and its marker,
// as far as the series has them. In a chart with rows, it returns a bar.
func (l legend) sample(index int, left, right point) (shapes []shape) {
	s := l.chart.Series[index]
	if l.chart.hasRows() {
		bar := Bar{Grade: s.Grade}.draw(left, right, 0.9*l.rowHeight)
		bar.class = "sample"
		return []shape{bar}
	}

	style := l.chart.style(index)
	isJoined := (len(s.X) > 1 || l.chart.Steps) && !s.Apart

	if isJoined && s.Low != nil && !s.HasBars() {
		up := point{0, -5.5}
		shapes = append(shapes, shape{
			class:  "sample",
			paths:  [][]point{{left.plus(up), right.plus(up), right.minus(up), left.minus(up)}},
			closed: true,
			fill:   paint{style.color, bandOpacity},
		})
	}
	if isJoined {
		shapes = append(shapes, shape{
			class:  "sample",
			paths:  [][]point{{left, right}},
			stroke: paint{style.color, 1},
			width:  curveWidth,
			dash:   style.dash,
		})
	}
	if l.chart.Points || style.alwaysMarked || !isJoined {
		mark := style.mark(left.between(right), "")
		mark.class = "sample"
		shapes = append(shapes, mark)
	}
	return shapes
}
