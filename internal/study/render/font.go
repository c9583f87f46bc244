package render

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode"

	"codeberg.org/go-fonts/liberation/liberationsansbold"
	"codeberg.org/go-fonts/liberation/liberationsansregular"
	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
	"golang.org/x/text/unicode/norm"

	"gossip/internal/base/text"
)

// missingMark replaces, in a PNG or PDF, a character that the font lacks.
const missingMark = '□'

// font returns the font file of the line, which is embedded in the binary.
func (l line) font() []byte {
	if l.bold {
		return liberationsansbold.TTF
	}
	return liberationsansregular.TTF
}

// A textMeasurer measures text in Liberation Sans. Several goroutines may use it.
type textMeasurer map[bool]*sfnt.Font // true: bold

// newTextMeasurer parses the fonts at its first call.
var newTextMeasurer = sync.OnceValues(func() (m textMeasurer, err error) {
	m = make(textMeasurer)
	for _, bold := range []bool{false, true} {
		if m[bold], err = sfnt.Parse(line{bold: bold}.font()); err != nil {
			return nil, fmt.Errorf("load the embedded font: %w", err)
		}
	}
	return m, nil
})

// advance returns the width of a character in units of the font size, and whether the font has it.
func (m textMeasurer) advance(buffer *sfnt.Buffer, r rune, bold bool) (width float64, found bool) {
	const size = 2048
	glyph, err := m[bold].GlyphIndex(buffer, r)
	if err != nil || glyph == 0 || unicode.IsControl(r) || r > 0xFFFF { // fpdf has only 16 bits
		return 0, false
	}
	advance, err := m[bold].GlyphAdvance(buffer, glyph, fixed.I(size), font.HintingNone)
	return float64(advance) / float64(fixed.I(size)), err == nil
}

// DejaVu Sans, the usual fallback on Linux, is wider than Liberation Sans by these factors.
const widerFont, widerBoldFont = 1.15, 1.25

// width returns an upper estimate of the width of a line, in points. A viewer of an SVG may substitute a wider
// font, which may also have the characters that the embedded one lacks.
func (m textMeasurer) width(l line) float64 {
	const ideograph = 1.0
	otherFonts := widerFont
	if l.bold {
		otherFonts = widerBoldFont
	}
	var buffer sfnt.Buffer
	total := 0.0
	for _, r := range l.text {
		switch width, found := m.advance(&buffer, r, l.bold); {
		case isInvisible(r):
		case found:
			total += width
		case !unicode.Is(unicode.Mn, r):
			total += ideograph
		}
	}
	return otherFonts * total * l.size
}

// isInvisible reports whether a character only affects how others are drawn, as a joiner does.
func isInvisible(r rune) bool {
	return r > unicode.MaxASCII && unicode.In(r, unicode.Cf, unicode.Variation_Selector)
}

// fitToFont rewrites the text of a figure for formats that have only the embedded font. It warns about what
// will not look as it was written.
func (f *figure) fitToFont() error {
	m, err := newTextMeasurer()
	if err != nil {
		return err
	}
	var buffer sfnt.Buffer
	missing, rightToLeft := make(map[rune]bool), false
	var listed []rune // the missing ones, in order
	f.lines = slices.Clone(f.lines)
	for i, l := range f.lines {
		f.lines[i].text = strings.Map(func(r rune) rune {
			switch _, found := m.advance(&buffer, r, l.bold); {
			case isInvisible(r):
				return -1
			case found:
				rightToLeft = rightToLeft || unicode.Is(unicode.Hebrew, r)
				return r
			case unicode.IsSpace(r):
				return ' '
			case !missing[r]:
				missing[r], listed = true, append(listed, r)
			}
			return missingMark
		}, norm.NFC.String(l.text)) // the writers do not position combining accents
	}
	const advice = "an .svg file keeps the text, and shows it in the fonts of the viewer"
	if len(listed) > 0 {
		f.warn.printf("the font of PNG and PDF plots lacks %s, which the plot shows as %c; %s",
			listCharacters(listed), missingMark, advice)
	}
	if rightToLeft {
		f.warn.printf("PNG and PDF plots write Hebrew from left to right; %s", advice)
	}
	return nil
}

// listCharacters names the first few characters.
func listCharacters(all []rune) string {
	const maxNamed = 8
	var names []string
	for _, r := range all[:min(len(all), maxNamed)] {
		names = append(names, fmt.Sprintf("%#U", r))
	}
	if more := len(all) - maxNamed; more > 0 {
		names = append(names, text.Count(more, "other character"))
	}
	return text.And(names)
}

// A WarnFunc is told where a picture differs from what was asked for. It may be nil.
type WarnFunc func(warning string)

func (w WarnFunc) printf(format string, args ...any) {
	if w != nil {
		w(fmt.Sprintf(format, args...))
	}
}
