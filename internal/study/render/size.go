package render

import (
	"errors"
	"math"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
)

// A Size is the size of a whole chart. With the zero value, the plot has a fixed size, and the chart grows with its
// texts.
type Size struct {
	Width, Height float64
	Unit          string // in, cm, mm, pt or px
}

const pixels = "px"

// points returns the length of the unit in points, or 0 if there is no unit. An inch has 72 points and, as in CSS,
// 96 pixels.
func (s Size) points() float64 {
	pointsPerUnit := map[string]float64{"in": 72, "cm": 72 / 2.54, "mm": 72 / 25.4, "pt": 1, pixels: 0.75}
	return pointsPerUnit[s.Unit]
}

// printDPI is the resolution of a PNG whose size is given in a unit other than pixels.
const printDPI = 300

// pixelsPerPoint returns the resolution of a PNG.
func (s Size) pixelsPerPoint() float64 {
	switch s.Unit {
	case "":
		return 2
	case pixels:
		return 1 / s.points()
	}
	return printDPI / 72.0
}

var sizePattern = lazyre.New(`^([\d.]+) ?(in|cm|mm|pt|px)? ?[x×] ?([\d.]+) ?(in|cm|mm|pt|px)$`)

// ParseSize reads a size such as 3.3x2.4in.
func ParseSize(text string) (Size, error) {
	const minPoints, maxPixels = 72, 7500
	malformed := errors.New("it must be WIDTHxHEIGHT and a unit (in, cm, mm, pt or px), like 3.3x2.4in")

	text = strings.ToLower(strings.TrimSpace(text))
	match := sizePattern().FindStringSubmatch(text)
	if match == nil {
		return Size{}, malformed
	}
	widthUnit, unit := match[2], match[4]
	if widthUnit != "" && widthUnit != unit {
		return Size{}, malformed
	}
	width, errWidth := strconv.ParseFloat(match[1], 64)
	height, errHeight := strconv.ParseFloat(match[3], 64)
	if errWidth != nil || errHeight != nil {
		return Size{}, malformed
	}

	s := Size{Width: width, Height: height, Unit: unit}
	shortSide := min(width, height) * s.points()
	longSide := max(width, height) * s.points()
	switch {
	case math.Round(shortSide) < minPoints:
		return Size{}, errors.New("each side must be at least 1in (2.54cm or 96px), or the text would not fit")
	case math.Round(longSide*s.pixelsPerPoint()) > maxPixels:
		return Size{}, errors.New("each side must be at most 25in (63.5cm), or 7500px")
	}
	return s, nil
}

// String returns the form that ParseSize reads, or "" for the zero value.
func (s Size) String() string {
	if s.Unit == "" {
		return ""
	}
	return decimal(s.Width) + "x" + decimal(s.Height) + s.Unit
}

// scale returns the points per unit of the layout. A chart is laid out in these units, in which all fonts and gaps have
// fixed sizes, and is then scaled to its Size. In a small chart, the text keeps a size of 7 to 9 points. In a large
// chart, such as a slide, the text grows with the chart.
func (s Size) scale() float64 {
	const minScale, usualWidth, usualHeight = 0.7, 620, 450
	byWidth := s.Width * s.points() / usualWidth
	byHeight := s.Height * s.points() / usualHeight
	return max(minScale, min(byWidth, byHeight))
}

// inUnits returns the width and the height in units of the layout.
func (s Size) inUnits() (width, height float64) {
	width = s.Width * s.points() / s.scale()
	height = s.Height * s.points() / s.scale()
	return width, height
}

// resize converts a chart from units of the layout to points. It warns if the result is larger than size.
func (f *figure) resize(size Size) {
	scale := size.scale()
	f.width *= scale
	f.height *= scale
	f.size = size

	for i := range f.shapes {
		s := &f.shapes[i]
		s.width *= scale
		s.dash = mapped(s.dash, func(length float64) float64 { return scale * length })
		s.paths = mapped(s.paths, func(path []point) []point {
			return mapped(path, func(p point) point { return p.times(scale) })
		})
	}
	for i := range f.lines {
		l := &f.lines[i]
		l.at = l.at.times(scale)
		l.size *= scale
	}

	actual := Size{Width: f.width / size.points(), Height: f.height / size.points(), Unit: size.Unit}
	if actual.String() != size.String() { // the strings are rounded, so rounding errors do not count
		f.warn.printf("the plot is %v, because its parts do not fit into %v; use fewer curves, rows or panels, or "+
			"shorter texts", actual, size)
	}
}

// mapped returns a new slice with change applied to each element. It leaves the original as it is, which matters in
// resize: several shapes may share one slice.
func mapped[T, U any](all []T, change func(T) U) (changed []U) {
	for _, each := range all {
		changed = append(changed, change(each))
	}
	return changed
}
