package render

import (
	"fmt"
	"image/color"
	"io"
	"math"

	"git.sr.ht/~sbinet/gg"
)

const resolution = 2 // pixels per unit

func (f *figure) writePNG(w io.Writer) error {
	c := pngCanvas{gg.NewContext(int(math.Ceil(resolution*f.width)), int(math.Ceil(resolution*f.height)))}
	c.SetColor(color.White)
	c.Clear()
	c.Scale(resolution, resolution)
	for _, s := range f.shapes {
		c.shape(s)
	}
	for _, n := range f.nodes {
		c.node(n)
	}
	if err := c.text(f.lines); err != nil {
		return err
	}
	return c.EncodePNG(w)
}

type pngCanvas struct{ *gg.Context }

func (c pngCanvas) shape(s shape) {
	if s.fill.visible() {
		c.SetColor(s.fill.color())
		for _, path := range s.paths {
			s.drawPath(path, c)
			c.Fill()
		}
	}
	if !s.stroke.visible() {
		return
	}
	c.SetColor(s.stroke.color())
	c.SetLineWidth(resolution * s.width) // gg scales neither the width nor the dashes
	c.SetLineCapButt()
	dash := make([]float64, len(s.dash))
	for i, d := range s.dash {
		dash[i] = resolution * d
	}
	c.SetDash(dash...)
	for _, path := range s.paths {
		s.drawPath(path, c)
		c.Stroke()
	}
}

// node draws two discs, one on the other: the outline, and the fill within.
func (c pngCanvas) node(n node) {
	look := n.look()
	c.SetRGB255(look.outline.parts())
	c.DrawCircle(n.at.x, n.at.y, n.radius)
	c.Fill()
	c.SetRGB255(look.fill.parts())
	c.DrawCircle(n.at.x, n.at.y, n.radius-look.width)
	c.Fill()
}

// text loads a font only when a line needs it.
func (c pngCanvas) text(lines []line) error {
	c.Identity() // with a scale, gg would enlarge the pixels of the letters
	var last line
	for _, l := range lines {
		if l.bold != last.bold || l.size != last.size {
			if err := c.LoadFontFaceFromBytes(l.font(), resolution*l.size); err != nil {
				return fmt.Errorf("load the embedded font: %w", err)
			}
			last = l
		}
		at := l.at.times(resolution)
		c.SetRGB255(l.color.parts())
		c.Push()
		if l.upward {
			c.RotateAbout(-math.Pi/2, at.x, at.y)
		}
		c.DrawStringAnchored(l.text, at.x, at.y, l.anchor.share(), 0)
		c.Pop()
	}
	return nil
}
