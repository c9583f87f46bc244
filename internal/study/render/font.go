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
type textMeasurer map[bool]*sfnt.Font // the key is true for the bold font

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

// advance returns the width of a character relative to the font size, and whether the font has the character.
func (m textMeasurer) advance(buffer *sfnt.Buffer, r rune, bold bool) (width float64, found bool) {
	const size = 2048                       // a large font size, because GlyphAdvance rounds its result
	if unicode.IsControl(r) || r > 0xFFFF { // fpdf supports only 16-bit characters
		return 0, false
	}
	glyph, err := m[bold].GlyphIndex(buffer, r)
	if err != nil || glyph == 0 { // glyph 0 stands for all missing characters
		return 0, false
	}

	advance, err := m[bold].GlyphAdvance(buffer, glyph, fixed.I(size), font.HintingNone)
	return float64(advance) / float64(fixed.I(size)), err == nil
}

// DejaVu Sans, the usual fallback on Linux, is wider than Liberation Sans by these factors.
const widerFont, widerBoldFont = 1.15, 1.25

// width returns an upper estimate of the width of a line, in points. The estimate allows for an SVG viewer that
// substitutes a wider font, which may also have the characters that the embedded font lacks.
func (m textMeasurer) width(l line) float64 {
	const ideograph = 1.0 // the assumed width of a character that the font lacks
	otherFonts := widerFont
	if l.bold {
		otherFonts = widerBoldFont
	}

	var buffer sfnt.Buffer
	total := 0.0
	for _, r := range l.text {
		if isInvisible(r) {
			continue
		}
		width, found := m.advance(&buffer, r, l.bold)
		if found {
			total += width
		} else if !unicode.Is(unicode.Mn, r) { // a combining mark has no width
			total += ideograph
		}
	}
	return otherFonts * total * l.size
}

// isInvisible reports whether a character only affects how other characters are drawn, like a zero-width joiner.
func isInvisible(r rune) bool {
	return r > unicode.MaxASCII && unicode.In(r, unicode.Cf, unicode.Variation_Selector)
}

// fitToFont rewrites the text of a figure for the formats that have only the embedded font. It warns about any text
// that will not look as it was written.
func (f *figure) fitToFont() error {
	m, err := newTextMeasurer()
	if err != nil {
		return err
	}

	var buffer sfnt.Buffer
	var missing []rune // the characters that the font lacks, in the order of their first use
	isListed := make(map[rune]bool)
	hasHebrew := false

	// replace returns the character to draw for r, and collects the reasons for warnings.
	replace := func(r rune, bold bool) rune {
		if isInvisible(r) {
			return -1 // strings.Map drops the character
		}
		if _, found := m.advance(&buffer, r, bold); found {
			if unicode.Is(unicode.Hebrew, r) {
				hasHebrew = true
			}
			return r
		}
		if unicode.IsSpace(r) {
			return ' '
		}
		if !isListed[r] {
			isListed[r] = true
			missing = append(missing, r)
		}
		return missingMark
	}

	f.lines = slices.Clone(f.lines)
	for i, l := range f.lines {
		composed := norm.NFC.String(l.text) // the PNG and PDF writers do not position combining accents
		f.lines[i].text = strings.Map(func(r rune) rune { return replace(r, l.bold) }, composed)
	}

	const advice = "an .svg file keeps the text, and shows it in the fonts of the viewer"
	if len(missing) > 0 {
		f.warn.printf("the font of PNG and PDF plots lacks %s, which the plot shows as %c; %s",
			listCharacters(missing), missingMark, advice)
	}
	if hasHebrew {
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

// A WarnFunc receives a warning whenever a picture differs from what was requested. It may be nil.
type WarnFunc func(warning string)

func (w WarnFunc) printf(format string, args ...any) {
	if w != nil {
		w(fmt.Sprintf(format, args...))
	}
}
