package render

import (
	"bytes"
	"io"
	"time"

	"codeberg.org/go-pdf/fpdf"
	"golang.org/x/text/encoding/unicode"
)

// writePDF writes the figure as a PDF with one page. The file embeds only the glyphs that the text uses.
func (f *figure) writePDF(w io.Writer) error {
	size := fpdf.SizeType{Wd: f.width, Ht: f.height}
	p := pdfPage{Fpdf: fpdf.NewCustom(&fpdf.InitType{UnitStr: "pt", Size: size}), hasStyle: map[string]bool{}}
	p.describe(f.name, f.summary)
	p.AddPage()
	p.SetLineJoinStyle("round")

	for _, s := range f.shapes {
		p.shape(s)
	}
	p.SetAlpha(1, "Normal")
	for _, n := range f.nodes {
		p.node(n)
	}
	p.text(f.lines)
	return p.Output(w) // fpdf keeps its first error until here
}

// A pdfPage is the only page of a PDF. Its origin is the upper left corner, as in a figure.
type pdfPage struct {
	*fpdf.Fpdf
	hasStyle map[string]bool // the styles of the font that have been added to the file
}

// describe sets the title and the subject. fpdf always writes dates; they are fixed here, so that the same
// figure gives the same bytes.
func (p pdfPage) describe(name, summary string) {
	p.SetTitle(p.utf16(name), false)
	p.SetSubject(p.utf16(summary), false)

	epoch := time.Unix(0, 0).UTC()
	p.SetCreationDate(epoch)
	p.SetModificationDate(epoch)
	p.SetCatalogSort(true) // otherwise fonts come in the random order of a map
}

// utf16 encodes a title or a subject as UTF-16. fpdf has its own encoder, but that encoder reads past the end of
// invalid UTF-8, and garbles characters of four bytes.
func (p pdfPage) utf16(text string) string {
	encoded, err := unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewEncoder().String(text)
	p.SetError(err)
	return encoded
}

func (p pdfPage) shape(s shape) {
	if s.fill.visible() {
		p.SetAlpha(s.fill.opacity, "Normal")
		p.SetFillColor(s.fill.parts())
		for _, path := range s.paths {
			s.drawPath(path, p)
			p.DrawPath("F") // fill
		}
	}

	if s.stroke.visible() {
		p.SetAlpha(s.stroke.opacity, "Normal")
		p.SetDrawColor(s.stroke.parts())
		p.SetLineWidth(s.width)
		p.SetDashPattern(s.dash, 0)
		for _, path := range s.paths {
			s.drawPath(path, p)
			p.DrawPath("D") // draw the outline
		}
	}
}

// QuadraticTo draws a quadratic Bézier curve as the equivalent cubic curve. PDF has only cubic curves, and fpdf's
// CurveTo does not convert to them.
func (p pdfPage) QuadraticTo(controlX, controlY, x, y float64) {
	from := point{p.GetX(), p.GetY()}
	control := point{controlX, controlY}
	to := point{x, y}

	// The two control points of the cubic curve are two thirds of the way from each end to the given control point.
	c1 := from.plus(control.times(2)).times(1.0 / 3)
	c2 := to.plus(control.times(2)).times(1.0 / 3)
	p.CurveBezierCubicTo(c1.x, c1.y, c2.x, c2.y, to.x, to.y)
}

func (p pdfPage) node(n node) {
	look := n.look()
	p.SetFillColor(look.fill.parts())
	p.SetDrawColor(look.outline.parts())
	p.SetLineWidth(look.width)

	var dash []float64
	if n.isDashed {
		dash = []float64{n.dash(), n.dash()}
	}
	p.SetDashPattern(dash, 0)

	// The outline is centered on the circle, and must end at the node's radius. "FD" fills and draws the outline.
	p.Circle(n.at.x, n.at.y, n.radius-look.width/2, "FD")
}

// text draws the lines, which fitToFont must have rewritten: fpdf panics on characters beyond 16 bits, and on bytes
// that are not UTF-8.
func (p pdfPage) text(lines []line) {
	var last line // the line for which the current font was selected
	for _, l := range lines {
		if l.bold != last.bold || l.size != last.size {
			p.setFont(l)
			last = l
		}
		p.SetTextColor(l.color.parts())

		if l.upward {
			p.TransformBegin()
			p.TransformRotate(90, l.at.x, l.at.y)
		}
		left := l.at.x - l.anchor.share()*p.GetStringWidth(l.text)
		p.Text(left, l.at.y, l.text)
		if l.upward {
			p.TransformEnd()
		}
	}
}

// setFont selects the font of the line, and adds the font to the file if it is not there yet. It passes a copy of the
// font's bytes, because fpdf may write into the slice.
func (p pdfPage) setFont(l line) {
	style := ""
	if l.bold {
		style = "B"
	}
	if !p.hasStyle[style] {
		p.AddUTF8FontFromBytes("Liberation Sans", style, bytes.Clone(l.font()))
		p.hasStyle[style] = true
	}
	p.SetFont("Liberation Sans", style, l.size)
}
