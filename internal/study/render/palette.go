package render

import (
	"fmt"
	"math"
)

// An RGB is an opaque color in sRGB.
type RGB struct{ R, G, B uint8 }

// paletteSize is the number of hues.
const paletteSize = 8

// palette returns the hues of Okabe and Ito ("Color Universal Design", 2008), which people with any common
// form of color blindness can tell apart. Gray replaces their black, which would be invisible on a dark
// terminal.
func palette() [paletteSize]RGB {
	return [paletteSize]RGB{
		{0x00, 0x72, 0xB2}, // blue
		{0xE6, 0x9F, 0x00}, // orange
		{0x00, 0x9E, 0x73}, // bluish green
		{0xCC, 0x79, 0xA7}, // reddish purple
		{0x56, 0xB4, 0xE9}, // sky blue
		{0xD5, 0x5E, 0x00}, // vermilion
		{0xF0, 0xE4, 0x42}, // yellow
		{0x60, 0x60, 0x60}, // gray
	}
}

// NodeGroup returns the color group of a node. If the topology has partitions (Turán), pass the node's partition, which
// is then its group. Without that optional argument, or if it is negative, the group depends on the node's ID.
func NodeGroup(id int, partition ...int) int {
	if len(partition) > 0 && partition[0] >= 0 {
		return partition[0]
	}
	return (max(id, 1) - 1) % paletteSize
}

// Color returns the color of a group. The first eight groups have the hues of the palette, the next eight have them
// lightened, and the next eight darkened. Then the colors repeat.
func Color(group int) RGB {
	group = max(group, 0)
	c := palette()[group%paletteSize]
	switch (group / paletteSize) % 3 {
	case 1:
		return c.mix(white(), 0.5)
	case 2:
		return c.mix(black(), 0.45)
	}
	return c
}

func white() RGB { return RGB{0xFF, 0xFF, 0xFF} }
func black() RGB { return RGB{0, 0, 0} }

// The colors of everything except nodes, labels and curves.
func titleColor() RGB    { return RGB{0x1F, 0x29, 0x33} }
func subtitleColor() RGB { return RGB{0x5F, 0x6B, 0x7A} }
func edgeColor() RGB     { return RGB{0x3B, 0x48, 0x5A} }
func gridColor() RGB     { return RGB{0xE4, 0xE8, 0xEC} }
func axisColor() RGB     { return RGB{0x6B, 0x76, 0x84} }

// ANSI wraps a text in the escape codes for the color of a group. Of the terminal's 256 colors, it uses one that is
// similar to Color, and readable on both white and black.
func ANSI(group int, text string) string {
	codes := [3 * paletteSize]int{
		26, 136, 29, 133, 32, 166, 100, 243, // the hues
		67, 137, 66, 138, 246, 101, 65, 245, // lightened
		25, 94, 30, 96, 60, 130, 58, 59, // darkened
	}
	return fmt.Sprintf("\x1b[38;5;%dm%s\x1b[0m", codes[max(group, 0)%len(codes)], text)
}

// String returns the color as CSS writes it: #0072B2.
func (c RGB) String() string { return fmt.Sprintf("#%02X%02X%02X", c.R, c.G, c.B) }

// parts returns the color as the PNG and PDF libraries need it.
func (c RGB) parts() (r, g, b int) { return int(c.R), int(c.G), int(c.B) }

// mix returns c moved toward other by the given fraction, 0 to 1.
func (c RGB) mix(other RGB, share float64) RGB {
	part := func(a, b uint8) uint8 {
		return uint8(math.Round(float64(a)*(1-share) + float64(b)*share))
	}
	return RGB{part(c.R, other.R), part(c.G, other.G), part(c.B, other.B)}
}

// textColor returns the color for text on c: black or white, whichever has more contrast. The contrast is always at
// least 4.5 to 1, the minimum of WCAG 2 for text.
func (c RGB) textColor() RGB {
	if contrast(c, black()) >= contrast(c, white()) {
		return black()
	}
	return white()
}

// contrast returns the contrast ratio of two colors as WCAG 2 defines it, 1 to 21.
func contrast(a, b RGB) float64 {
	la, lb := a.luminance(), b.luminance()
	return (max(la, lb) + 0.05) / (min(la, lb) + 0.05)
}

// luminance returns the relative luminance as WCAG 2 defines it, 0 to 1.
func (c RGB) luminance() float64 {
	linear := func(v uint8) float64 {
		s := float64(v) / 255
		if s <= 0.04045 {
			return s / 12.92
		}
		return math.Pow((s+0.055)/1.055, 2.4)
	}
	return 0.2126*linear(c.R) + 0.7152*linear(c.G) + 0.0722*linear(c.B)
}
