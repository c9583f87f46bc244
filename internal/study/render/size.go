package render

import (
	"errors"
	"math"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
)

// A Size is that of a whole chart. With the zero value, the plot has a fixed size, and the chart grows with its texts.
type Size struct {
	Width, Height float64
	Unit          string // in, cm, mm, pt or px
}

const pixels = "px"

// points returns the length of the unit in points. An inch has 72 of them, and 96 pixels as in CSS.
func (s Size) points() float64 {
	return map[string]float64{"in": 72, "cm": 72 / 2.54, "mm": 72 / 25.4, "pt": 1, pixels: 0.75}[s.Unit]
}

// printDPI is the resolution of a PNG whose size is a length.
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
func ParseSize(text string) (s Size, _ error) {
	const minPoints, maxPixels = 72, 7500
	malformed := errors.New("it must be WIDTHxHEIGHT and a unit (in, cm, mm, pt or px), like 3.3x2.4in")
	m := sizePattern().FindStringSubmatch(strings.ToLower(strings.TrimSpace(text)))
	if m == nil || m[2] != "" && m[2] != m[4] {
		return Size{}, malformed
	}
	width, errWidth := strconv.ParseFloat(m[1], 64)
	height, errHeight := strconv.ParseFloat(m[3], 64)
	s = Size{width, height, m[4]}
	switch {
	case errWidth != nil || errHeight != nil:
		return Size{}, malformed
	case math.Round(min(width, height)*s.points()) < minPoints:
		return Size{}, errors.New("each side must be at least 1in (2.54cm or 96px), or the text would not fit")
	case math.Round(max(width, height)*s.points()*s.pixelsPerPoint()) > maxPixels:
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

// scale returns the points per unit of the layout. The text of a small chart keeps a size of 7 to 9 points, and that of
// a large one, such as a slide, grows with it.
func (s Size) scale() float64 {
	const minScale, usualWidth, usualHeight = 0.7, 620, 450
	return max(minScale, min(s.Width*s.points()/usualWidth, s.Height*s.points()/usualHeight))
}

// inUnits returns the width and the height in units of the layout.
func (s Size) inUnits() (width, height float64) {
	return s.Width * s.points() / s.scale(), s.Height * s.points() / s.scale()
}

// resize converts a chart from units of the layout to points. It warns if the chart is larger than it should be.
func (f *figure) resize(size Size) {
	k := size.scale()
	f.width, f.height, f.size = k*f.width, k*f.height, size
	for i := range f.shapes {
		s := &f.shapes[i]
		s.width, s.dash = k*s.width, mapped(s.dash, func(length float64) float64 { return k * length })
		s.paths = mapped(s.paths, func(path []point) []point {
			return mapped(path, func(p point) point { return p.times(k) })
		})
	}
	for i := range f.lines {
		f.lines[i].at, f.lines[i].size = f.lines[i].at.times(k), k*f.lines[i].size
	}
	if made := (Size{f.width / size.points(), f.height / size.points(), size.Unit}); made.String() != size.String() {
		f.warn.printf("the plot is %v, because its parts do not fit into %v; use fewer curves or panels, or "+
			"shorter texts", made, size)
	}
}

// mapped returns a new slice, because shapes may share theirs.
func mapped[T any](all []T, change func(T) T) (changed []T) {
	for _, each := range all {
		changed = append(changed, change(each))
	}
	return changed
}
