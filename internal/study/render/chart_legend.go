package render

import (
	"math"
	"slices"
)

// A curveStyle makes a curve different from the others in two ways: by its color, and by its dashes or, if
// its points are marked, by its markers.
type curveStyle struct {
	color  RGB
	dash   []float64
	marker marker
	hollow bool
	sparse bool // has a few markers even if points are not marked
}

const (
	curveWidth   = 1.8
	markerRadius = 3.6
	styles       = 12 // how many curves differ in color
)

// styleOf returns the style of the curve with the given index. The first eight have the hues of the
// palette, with a darker yellow, because a yellow line on white is hard to see. Darker hues follow. Only
// six sorts of dashes are easy to tell apart, so the next six curves also have markers.
func styleOf(index int, points bool) curveStyle {
	groups := [styles]int{0, 5, 2, 3, 1, 4, 7, 2*paletteSize + 6,
		2 * paletteSize, 2*paletteSize + 5, 2*paletteSize + 2, 2*paletteSize + 3}
	dashes := [...][]float64{nil, {7, 3}, {2, 2.4}, {8, 2.6, 2, 2.6}, {13, 4}, {8, 2.4, 2, 2.4, 2, 2.4}}
	again := index / styles
	s := curveStyle{color: Color(groups[index%styles]), marker: marker(index % int(markers)),
		hollow: index/int(markers)%2 == 1}
	if points {
		s.dash = dashes[again%len(dashes)]
	} else {
		s.dash = dashes[(index+again)%len(dashes)]
		s.sparse = s.hollow
	}
	return s
}

// style is styleOf for a series of the chart. One with a Size may be printed in gray, so its colors are dark, its curves
// always differ in their dashes, and many curves also have markers.
func (c Chart) style(index int) curveStyle {
	const maxLuminance, fewCurves = 0.22, 4
	if !c.isSized() {
		return styleOf(index, c.Points)
	}
	s := styleOf(index, false)
	for s.sparse = len(c.Series) > fewCurves; s.color.luminance() > maxLuminance; {
		s.color = s.color.mix(RGB{}, 0.05)
	}
	return s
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
	markers // their number
)

// outline returns the corners of the marker around a point.
func (m marker) outline(at point, radius float64) []point {
	corners := func(n int, radius, turn float64) []point {
		all := make([]point, n)
		for k := range all {
			all[k] = at.plus(polar(radius, turn+2*math.Pi*float64(k)/float64(n)))
		}
		return all
	}
	switch m {
	case square:
		return corners(4, 1.25*radius, math.Pi/4)
	case triangle:
		return corners(3, 1.35*radius, -math.Pi/2)
	case diamond:
		return corners(4, 1.3*radius, 0)
	case triangleDown:
		return corners(3, 1.35*radius, math.Pi/2)
	case cross:
		arm := 0.38 * radius
		var all []point
		for k := range 4 {
			turn := math.Pi / 2 * float64(k)
			along, aside := polar(1.3*radius, math.Pi/4+turn), polar(arm, 3*math.Pi/4+turn)
			inner := polar(math.Sqrt2*arm, math.Pi/2+turn)
			all = append(all, at.plus(along).minus(aside), at.plus(along).plus(aside), at.plus(inner))
		}
		return all
	}
	return corners(24, radius, 0)
}

// mark returns the marker of a curve at a point.
func (s curveStyle) mark(at point, title string) shape {
	white := paint{RGB{0xFF, 0xFF, 0xFF}, 1}
	m := shape{class: "point", title: title, closed: true,
		paths: [][]point{s.marker.outline(at, markerRadius)}}
	if s.hollow {
		m.fill, m.stroke, m.width = white, paint{s.color, 1}, 1.4
		return m
	}
	m.fill, m.stroke, m.width = paint{s.color, 1}, white, 0.7
	return m
}

// bandOpacity keeps the line darker than its band, and other curves visible through it.
const bandOpacity = 0.17

// A legend names the curves. It is to the right of the plot, or below it if the names fit into one row or
// have no room at the right, and in a chart with a Size. It never covers curves.
type legend struct {
	spacing
	chart       Chart
	names       []paragraph // of the series; empty if they have no names
	below       bool
	columns     int     // names side by side; more than 1 only below the plot
	columnWidth float64 // with the space to the next column
}

const (
	sampleWidth = 30.0  // the length of the piece of curve
	maxBeside   = 190.0 // the widest name in a legend to the right of the plot
	maxInOneRow = 4
)

// newLegend arranges the names for a plot of the given size. Without names the legend is empty.
func newLegend(c Chart, m textMeasurer, width, height float64) legend {
	if !slices.ContainsFunc(c.Series, func(s Series) bool { return s.Name != "" }) {
		return legend{}
	}
	all := legend{spacing: c.spacing(), chart: c, columns: 1}
	widest := 0.0
	for _, s := range c.Series {
		name := m.wrap(line{text: s.Name, size: legendSize, color: titleColor()}, width-sampleWidth-all.sampleGap)
		for _, l := range name {
			widest = max(widest, m.width(l))
		}
		all.names = append(all.names, name)
	}
	all.columnWidth = sampleWidth + all.sampleGap + widest + all.columnGap
	n := len(all.names)
	needed := all.columnWidth
	if c.isSized() { // it is meant for print, where no wider font is substituted
		needed -= widest - widest/widerFont
	}
	fitting := max(1, int((width+all.columnGap)/needed))
	oneRow := n <= maxInOneRow && n <= fitting
	all.below = oneRow || c.isSized() || widest > maxBeside || all.rowTop(n) > height
	if all.below {
		rows := (n + fitting - 1) / fitting
		all.columns = (n + rows - 1) / rows // four names become two and two, not three and one
		all.columnWidth = min(all.columnWidth, (width+all.columnGap)/float64(all.columns))
	}
	return all
}

func (l legend) size() (width, height float64) {
	if len(l.names) == 0 {
		return 0, 0
	}
	rows := (len(l.names) + l.columns - 1) / l.columns
	return float64(l.columns)*l.columnWidth - l.columnGap, l.rowTop(rows)
}

// rowTop returns the height of the rows before the given one.
func (l legend) rowTop(row int) (top float64) {
	for names := range slices.Chunk(l.names[:min(row*l.columns, len(l.names))], l.columns) {
		extra := 0.0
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
		s, style := l.chart.Series[i], l.chart.style(i)
		left := corner.plus(point{float64(i%l.columns) * l.columnWidth, l.rowTop(i/l.columns) + l.rowHeight/2})
		right := left.plus(point{sampleWidth, 0})
		joined := len(s.X) > 1 && !s.Apart
		if joined && s.Low != nil {
			up := point{0, -5.5}
			f.shapes = append(f.shapes, shape{class: "sample", closed: true,
				fill:  paint{style.color, bandOpacity},
				paths: [][]point{{left.plus(up), right.plus(up), right.minus(up), left.minus(up)}}})
		}
		if joined {
			f.shapes = append(f.shapes, shape{class: "sample", paths: [][]point{{left, right}},
				stroke: paint{style.color, 1}, width: curveWidth, dash: style.dash})
		}
		if l.chart.Points || style.sparse || !joined {
			mark := style.mark(left.between(right), "")
			mark.class = "sample"
			f.shapes = append(f.shapes, mark)
		}
		f.lines = append(f.lines, name.placed(right.plus(point{l.sampleGap, digitHeight / 2 * legendSize}))...)
	}
}
