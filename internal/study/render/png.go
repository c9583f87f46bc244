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
	const slack = 1e-6 // keeps a rounding error from adding a pixel
	resolution := f.size.pixelsPerPoint()
	width := int(math.Ceil(resolution*f.width - slack))
	height := int(math.Ceil(resolution*f.height - slack))
	c := pngCanvas{Context: gg.NewContext(width, height), resolution: resolution}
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

// encodeForPrint writes the PNG with a pHYs chunk, which states the resolution. LaTeX and word processors compute the
// size of the picture from it.
func (c pngCanvas) encodeForPrint(w io.Writer) error {
	const (
		headerEnd     = 33 // the length of the signature and the IHDR chunk, in bytes
		unitIsMeter   = 1
		metersPerInch = 0.0254
	)

	var file bytes.Buffer
	if err := c.EncodePNG(&file); err != nil {
		return err
	}

	pixelsPerMeter := uint32Bytes(uint32(math.Round(printDPI / metersPerInch)))
	data := slices.Concat(pixelsPerMeter, pixelsPerMeter, []byte{unitIsMeter})
	withChunk := slices.Insert(file.Bytes(), headerEnd, pngChunk("pHYs", data)...)
	_, err := w.Write(withChunk)
	return err
}

// pngChunk returns a chunk of a PNG file: the length of the data, the type, the data, and a checksum.
func pngChunk(chunkType string, data []byte) []byte {
	length := uint32Bytes(uint32(len(data)))
	body := append([]byte(chunkType), data...)
	checksum := uint32Bytes(crc32.ChecksumIEEE(body))
	return slices.Concat(length, body, checksum)
}

func uint32Bytes(n uint32) []byte { return binary.BigEndian.AppendUint32(nil, n) }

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

// node draws a disc in the color of the outline, and on top of it a smaller disc in the color of the fill.
func (c pngCanvas) node(n node) {
	if n.isDashed {
		c.dashedNode(n)
		return
	}

	look := n.look()
	c.SetRGB255(look.outline.parts())
	c.DrawCircle(n.at.x, n.at.y, n.radius)
	c.Fill()
	c.SetRGB255(look.fill.parts())
	c.DrawCircle(n.at.x, n.at.y, n.radius-look.width)
	c.Fill()
}

func (c pngCanvas) dashedNode(n node) {
	look := n.look()
	c.DrawCircle(n.at.x, n.at.y, n.radius-look.width/2)
	c.SetRGB255(look.fill.parts())
	c.FillPreserve()

	c.SetRGB255(look.outline.parts())
	c.SetLineWidth(c.resolution * look.width)
	c.SetLineCapButt()
	c.SetDash(c.resolution * n.dash())
	c.Stroke()
}

// text draws the lines. It loads a font only when a line needs it.
func (c pngCanvas) text(lines []line) error {
	// Turn scaling off, because gg would enlarge the pixels of the letters. Sizes and positions are scaled below.
	c.Identity()

	var last line // the line for which the current font was loaded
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
