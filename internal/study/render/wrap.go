package render

import (
	"strings"
	"unicode"
)

// lineSpacing is the distance between the baselines of wrapped text, in units of the font size.
const lineSpacing = 1.25

// A paragraph is a text in lines of the same style. It has no lines if the text is blank.
type paragraph []line

// wrap breaks the text of l into lines of at most maxWidth: at its line feeds, between words, and within a
// word that is wider than a line.
func (m textMeasurer) wrap(l line, maxWidth float64) (lines paragraph) {
	widthOf := func(text string) float64 { return m.width(line{text: text, bold: l.bold, size: l.size}) }
	// A line may break at any space except the two no-break spaces.
	isBreak := func(r rune) bool { return unicode.IsSpace(r) && r != '\u00a0' && r != '\u202f' }

	var current strings.Builder
	used := 0.0 // the width of current
	endLine := func() {
		if current.Len() > 0 {
			wrapped := l // keeps the style
			wrapped.text = current.String()
			lines = append(lines, wrapped)
		}
		current.Reset()
		used = 0
	}

	for part := range strings.Lines(l.text) {
		for _, word := range strings.FieldsFunc(part, isBreak) {
			if used+widthOf(" "+word) > maxWidth {
				endLine()
			}
			if current.Len() > 0 {
				word = " " + word
			}

			// Add the word character by character, to break it if it is wider than a whole line. A character without
			// width, such as an accent, stays with the character before it.
			for _, r := range word {
				width := widthOf(string(r))
				if width > 0 && used+width > maxWidth {
					endLine()
				}
				current.WriteRune(r)
				used += width
			}
		}
		endLine()
	}
	return lines
}

// wrapSubtitle is wrap for at most two lines. An ellipsis replaces the rest.
func (m textMeasurer) wrapSubtitle(l line, maxWidth float64) paragraph {
	lines := m.wrap(l, maxWidth)
	if len(lines) <= 2 {
		return lines
	}

	// If the ellipsis makes the line too long, cut shortens the line and ends it with an ellipsis again.
	lines[1].text += " …"
	return paragraph{lines[0], m.cut(lines[1], maxWidth)}
}

// extraHeight returns the distance between the first baseline and the last.
func (p paragraph) extraHeight() float64 {
	if len(p) == 0 {
		return 0
	}
	return float64(len(p)-1) * lineSpacing * p[0].size
}

// height returns the height of the paragraph, given the height of its first line. For an empty paragraph, it returns 0.
func (p paragraph) height(firstLine float64) float64 {
	if len(p) == 0 {
		return 0
	}
	return firstLine + p.extraHeight()
}

// placed returns the lines with the first one at the given point.
func (p paragraph) placed(at point) (lines []line) {
	for _, l := range p {
		l.at = at
		lines = append(lines, l)
		if l.upward {
			at.x += lineSpacing * l.size
		} else {
			at.y += lineSpacing * l.size
		}
	}
	return lines
}
