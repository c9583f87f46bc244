package render

import (
	"fmt"
	"image/color"
	"io"
	"math"
	"strings"
)

// A page holds the size of a picture and what it is called. All sizes are in units, which are pixels in SVG
// and points in PDF. The origin is the upper left corner.
type page struct {
	width, height float64
	name, summary string // for screen readers
	size          Size   // unless it is zero, the units are points in all formats
}

// A figure is a picture before it is written in some format.
type figure struct {
	page
	shapes []shape // later ones are drawn over earlier ones
	nodes  []node  // circles over the shapes; none in a chart
	lines  []line  // text over everything
	warn   WarnFunc
}

// maxHeight bounds a figure, and so the memory of a PNG. Only absurd amounts of text reach it.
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
	width  float64   // of the stroke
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
	at     point // on the baseline, where the anchor says
	anchor anchor
	upward bool // turned by 90 degrees, to be read from below
	bold   bool
	size   float64
	color  RGB
}

// An anchor is the part of a line that is at its point.
type anchor int

const (
	start anchor = iota
	middle
	end
)

// share returns the fraction of the line's width that is before its point.
func (a anchor) share() float64 { return float64(a) / 2 }

// cut shortens a name that must stay on one line; an ellipsis replaces the rest. Line breaks and tabs become
// spaces.
func (m textMeasurer) cut(l line, room float64) line {
	const most = 400 // letters; more than fit into any line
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

const (
	// raisedSize is the size of an exponent, and raise is how far it is above the baseline, both in units
	// of the font size.
	raisedSize, raise = 0.72, 0.4
)

// label returns the lines for a tick's label: two if it has an exponent.
func (m textMeasurer) label(text string, l line) []line {
	base, exponent, raised := strings.Cut(text, "^")
	l.text = base
	if !raised {
		return []line{l}
	}
	above := line{text: exponent, size: raisedSize * l.size, color: l.color}
	// The two parts are anchored where they meet, so that they stay together in any font.
	l.at.x += (m.width(l) - l.anchor.share()*(m.width(l)+m.width(above))) / widerFont
	l.anchor = end
	above.at = point{l.at.x, l.at.y - raise*l.size}
	return []line{l, above}
}

// labelWidth returns the width of a tick's label.
func (m textMeasurer) labelWidth(text string, size float64) float64 {
	base, exponent, _ := strings.Cut(text, "^")
	return m.width(line{text: base, size: size}) + m.width(line{text: exponent, size: raisedSize * size})
}
