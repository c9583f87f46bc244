package render

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"image/color"
	"io"
	"math"
	"slices"

	"git.sr.ht/~sbinet/gg"
)

func (f *figure) writePNG(w io.Writer) error {
	const slack = 1e-6 // for rounding errors
	resolution := f.size.pixelsPerPoint()
	c := pngCanvas{gg.NewContext(int(math.Ceil(resolution*f.width-slack)), int(math.Ceil(resolution*f.height-slack))),
		resolution}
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
	if f.size.Unit == "" || f.size.Unit == pixels {
		return c.EncodePNG(w)
	}
	return c.encodeForPrint(w)
}

type pngCanvas struct {
	*gg.Context
	resolution float64 // pixels per unit
}

// encodeForPrint adds a pHYs chunk with the resolution, from which LaTeX and word processors compute the size.
func (c pngCanvas) encodeForPrint(w io.Writer) error {
	const headerEnd, inMeters = 33, 1 // the signature and IHDR; the unit
	var file bytes.Buffer
	if err := c.EncodePNG(&file); err != nil {
		return err
	}
	number := func(n uint32) []byte { return binary.BigEndian.AppendUint32(nil, n) }
	perMeter := number(uint32(math.Round(printDPI / 0.0254)))
	data := slices.Concat(perMeter, perMeter, []byte{inMeters})
	chunk := append([]byte("pHYs"), data...)
	_, err := w.Write(slices.Insert(file.Bytes(), headerEnd,
		slices.Concat(number(uint32(len(data))), chunk, number(crc32.ChecksumIEEE(chunk)))...))
	return err
}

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
	c.SetLineWidth(c.resolution * s.width) // gg scales neither the width nor the dashes
	c.SetLineCapButt()
	dash := make([]float64, len(s.dash))
	for i, d := range s.dash {
		dash[i] = c.resolution * d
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
			if err := c.LoadFontFaceFromBytes(l.font(), c.resolution*l.size); err != nil {
				return fmt.Errorf("load the embedded font: %w", err)
			}
			last = l
		}
		at := l.at.times(c.resolution)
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
