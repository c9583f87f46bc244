package render

import (
	"fmt"
	"image/color"
	"io"
	"math"
	"strings"
)

// A page holds the size and the name of a picture. All sizes are in units, which are pixels in SVG and points in PDF.
// The origin is the upper left corner.
type page struct {
	width, height float64
	name, summary string // the texts for screen readers
	size          Size   // the requested size; unless it is zero, the units are points in all formats
}

// A figure is a picture before it is written in some format.
type figure struct {
	page
	shapes []shape // later shapes are drawn over earlier shapes
	nodes  []node  // the circles of a network, drawn over the shapes; a chart has none
	lines  []line  // the text, drawn over everything else
	warn   WarnFunc
}

// maxHeight limits the height of a figure, and thus the memory of a PNG. Only absurd amounts of text reach it.
const maxHeight = 20_000

func (f *figure) write(w io.Writer, format Format) error {
	if format == SVG {
		return f.writeSVG(w)
	}

	if f.height > maxHeight {
		return fmt.Errorf("its text makes the figure more than %d points high", maxHeight)
	}
	if err := f.fitToFont(); err != nil {
		return err
	}

	switch format {
	case PNG:
		return f.writePNG(w)
	case PDF:
		return f.writePDF(w)
	}
	return fmt.Errorf("unknown format %q", string(format))
}

// A shape consists of paths with the same look. They are filled, or stroked, or both.
type shape struct {
	class  string // the class in an SVG
	title  string // the text that an SVG shows under the mouse; may be empty
	paths  [][]point
	closed bool // each path leads back to its first point
	bent   bool // a path of three points is a quadratic Bézier curve; the second is its control point

	fill   paint
	stroke paint
	width  float64   // the width of the stroke
	dash   []float64 // lengths of dashes and gaps, alternately; nil for a solid line
}

// A pathDrawer draws paths. pngCanvas and pdfPage implement it.
type pathDrawer interface {
	MoveTo(x, y float64)
	LineTo(x, y float64)
	QuadraticTo(controlX, controlY, x, y float64)
	ClosePath()
}

func (s shape) drawPath(path []point, p pathDrawer) {
	p.MoveTo(path[0].x, path[0].y)
	if s.bent && len(path) == 3 {
		p.QuadraticTo(path[1].x, path[1].y, path[2].x, path[2].y)
		return
	}
	for _, at := range path[1:] {
		p.LineTo(at.x, at.y)
	}
	if s.closed {
		p.ClosePath()
	}
}

// A paint is a color with an opacity, 0 to 1; the zero value paints nothing.
type paint struct {
	RGB
	opacity float64
}

func (p paint) visible() bool { return p.opacity > 0 }

func (p paint) color() color.Color {
	return color.NRGBA{p.R, p.G, p.B, uint8(math.Round(255 * p.opacity))}
}

// A line is one line of text. PNG and PDF use Liberation Sans, whose letters are as wide as those of
// Helvetica and Arial, the fonts of an SVG.
type line struct {
	class  string // if set, the style sheet of an SVG says how the line looks
	text   string
	at     point // the point on the baseline to which the anchor refers
	anchor anchor
	upward bool // the line is turned by 90 degrees, and reads from bottom to top
	bold   bool
	size   float64
	color  RGB
}

// An anchor says which part of a line is at line.at.
type anchor int

const (
	start anchor = iota
	middle
	end
)

// share returns the fraction of the line's width that comes before line.at: 0, 0.5 or 1.
func (a anchor) share() float64 { return float64(a) / 2 }

// cut returns the line with a text that is at most room wide. If it has to shorten the text, it ends the text with an
// ellipsis. Line breaks and tabs become spaces.
func (m textMeasurer) cut(l line, room float64) line {
	const most = 400 // no line has room for more letters
	l.text = strings.Join(strings.Fields(l.text), " ")
	letters := []rune(l.text)
	if len(letters) <= most && m.width(l) <= room {
		return l
	}

	for n := min(most, len(letters)); n >= 0; n-- {
		l.text = strings.TrimRight(string(letters[:n]), " ") + "…"
		if m.width(l) <= room {
			break
		}
	}
	return l
}

// The size of an exponent and its height above the baseline, both relative to the font size.
const raisedSize, raise = 0.72, 0.4

// label returns the lines for a tick's label, with the position and the style of l. If the text has a ^, the exponent
// after it becomes a second, raised line.
func (m textMeasurer) label(text string, l line) []line {
	base, exponent, hasExponent := strings.Cut(text, "^")
	l.text = base
	if !hasExponent {
		return []line{l}
	}

	// The base ends and the exponent starts at the same x, so that they stay together in any font. Move l.at from the
	// anchor of the whole label to that x. m.width overestimates widths by the factor widerFont, so divide by it.
	above := line{text: exponent, size: raisedSize * l.size, color: l.color}
	baseWidth := m.width(l)
	totalWidth := baseWidth + m.width(above)
	beforeAnchor := l.anchor.share() * totalWidth
	l.at.x += (baseWidth - beforeAnchor) / widerFont
	l.anchor = end
	above.at = point{l.at.x, l.at.y - raise*l.size}
	return []line{l, above}
}

// labelWidth returns the width of a tick's label.
func (m textMeasurer) labelWidth(text string, size float64) float64 {
	base, exponent, _ := strings.Cut(text, "^")
	return m.width(line{text: base, size: size}) + m.width(line{text: exponent, size: raisedSize * size})
}
