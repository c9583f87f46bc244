package table

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"

	"gossip/internal/base/lazyre"
)

// A Dialect holds the rules that differ between the kinds of tables.
type Dialect struct {
	// Separators lists the possible separators of cells, by precedence. The space is the last resort, and is not
	// listed.
	Separators string

	// IsComment reports whether a line is a comment. The line is trimmed and not empty.
	IsComment func(line string) bool

	// IsHeader reports whether the cells of a line could be a header. Titles are skipped only above a header.
	IsHeader func(cells []string) bool
}

func (d Dialect) isBlankOrComment(line string) bool {
	line = strings.TrimSpace(line)
	return line == "" || d.IsComment(line)
}

// A Preamble is what precedes the first row of a table.
type Preamble struct {
	Separator rune     // the separator that a line such as "sep=;" declares; '|' for a Markdown table; else 0
	Titles    []string // the lines that were skipped above the header
}

// SkipPreamble reads what spreadsheets and editors put above a table. Call it before Next.
func (l *Lines) SkipPreamble(d Dialect) (Preamble, error) {
	lines, declared, err := l.readFirstLines(d)
	p := Preamble{Separator: declared}
	if err != nil {
		return p, err
	}

	plain := slices.Clone(lines) // the lines without Markdown
	l.isMarkdown = d.isMarkdown(lines)
	if l.isMarkdown {
		p.Separator = '|'
		for i, line := range lines {
			plain[i] = withoutMarkdown(line)
		}
	}

	titleCount := d.countTitleLines(plain, p.Separator)
	p.Titles = lines[:titleCount]
	l.putBack(lines[titleCount:])
	return p, nil
}

// readFirstLines reads enough lines to find the titles. If the file begins by declaring a separator, it returns that
// separator, and only the lines below the declaration.
func (l *Lines) readFirstLines(d Dialect) (lines []string, declared rune, _ error) {
	const maxTitleLines, maxSize = 10, 64 << 10
	rows := 0 // the number of lines that are neither blank nor comments; titles count too
	size := 0 // in bytes
	for rows <= maxTitleLines && size < maxSize {
		line, err := l.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, declared, err
		}

		if rows == 0 && declared == 0 {
			declared = declaredSeparator(line)
			if declared != 0 {
				lines = nil
				continue
			}
		}

		lines = append(lines, line)
		size += len(line) + 1
		if !d.isBlankOrComment(line) {
			rows++
		}
	}
	return lines, declared, nil
}

// declaredSeparator returns the separator of a line such as "sep=;", which Excel writes. It returns 0 for any other
// line.
func declaredSeparator(line string) rune {
	sep, found := strings.CutPrefix(strings.Trim(line, `"`), "sep=")
	if !found || sep == "" || !strings.Contains(",;\t| :", sep[:1]) {
		return 0
	}
	return rune(sep[0])
}

// markdownRule matches the line below the header of a Markdown table, such as "|---|--:|:-:|". A single hyphen
// counts only with a colon, because it also stands for a missing value.
var markdownRule = lazyre.New(`^ *\|?( *(:?-{2,}:?|:-:?|-:) *\|)+( *(:?-{2,}:?|:-:?|-:) *)? *$`)

func isMarkdownRule(line string) bool {
	return strings.Contains(line, "-") && markdownRule().MatchString(line)
}

// isMarkdown reports whether the lines belong to a Markdown table. They do if one of them is the rule below a header,
// or if every row begins with a bar.
func (d Dialect) isMarkdown(lines []string) bool {
	if slices.ContainsFunc(lines, isMarkdownRule) {
		return true
	}

	hasRow := false
	for _, line := range lines {
		if d.isBlankOrComment(line) {
			continue
		}
		if strings.TrimSpace(line)[0] != '|' {
			return false
		}
		hasRow = true
	}
	return hasRow
}

// withoutMarkdown removes the outer bars and the emphasis from a row of a Markdown table. It returns "" for the rule.
func withoutMarkdown(line string) string {
	if isMarkdownRule(line) {
		return ""
	}
	line = strings.TrimSpace(line)
	line = strings.TrimPrefix(line, "|")
	line = strings.TrimSuffix(line, "|")
	return withoutEmphasis(line)
}

// emphasisMarks are the characters with which Markdown encloses emphasized text and code.
const emphasisMarks = "*_`"

func withoutEmphasis(row string) string {
	if !strings.ContainsAny(row, emphasisMarks) {
		return row
	}

	cells := strings.Split(row, "|")
	for i, cell := range cells {
		cells[i] = withoutMarks(cell)
	}
	return strings.Join(cells, "|")
}

// openingMarks matches the marks at the start of a cell. Marks after a backtick are part of the code.
var openingMarks = lazyre.New("^[*_]{0,3}`{0,3}")

// withoutMarks removes the marks from a cell that begins with emphasized text or with code, such as "**Oslo**" or
// "_90_ ms". The closing marks must mirror the opening marks, and must end a word.
func withoutMarks(cell string) string {
	trimmed := strings.TrimSpace(cell)
	for opening := openingMarks().FindString(trimmed); opening != ""; opening = opening[:len(opening)-1] {
		closing := []byte(opening)
		slices.Reverse(closing)

		inner, rest, isClosed := strings.Cut(trimmed[len(opening):]+" ", string(closing)+" ")
		hasText := strings.Trim(inner, emphasisMarks) != "" && inner[0] != ' '
		if isClosed && hasText {
			return strings.TrimSpace(inner + " " + rest)
		}
	}
	return cell
}

// aside matches the parts of a title in which a separator does not count: text in quotes, a trailing comment, and text
// in parentheses, as in "Links (Europe, 2024)".
var aside = lazyre.New(`"[^"]*"|\([^()]*\)| [#%] .*`)

// maskAsides replaces each aside by a letter, so that only the separators that count remain.
func maskAsides(line string) string { return aside().ReplaceAllString(line, "x") }

// countTitleLines looks for a header below at least one title, and returns the number of lines above that header. A
// title is a line with a single cell. The result is 0 if there is no such header, or if a line above the header has
// several cells.
func (d Dialect) countTitleLines(lines []string, declared rune) int {
	for at, line := range lines {
		separator := cmp.Or(declared, d.separatorOf(maskAsides(line)))
		if !d.beginsWithHeader(lines[at:], separator) {
			continue
		}

		hasTitle := false
		for _, above := range lines[:at] {
			// A spreadsheet pads a title with empty cells, as in "My net;;".
			title := strings.TrimRight(maskAsides(above), " \t"+string(separator))
			if d.isBlankOrComment(title) {
				continue
			}
			if strings.ContainsRune(title, separator) {
				return 0
			}
			hasTitle = true
		}
		if hasTitle {
			return at
		}
	}
	return 0
}

// beginsWithHeader reports whether the first of the lines is the header of a table with the given separator. It always
// reports false if the separator is the space.
func (d Dialect) beginsWithHeader(lines []string, separator rune) bool {
	if d.isBlankOrComment(lines[0]) || separator == ' ' {
		return false
	}
	if cells, err := split(lines[0], separator); err != nil || !d.IsHeader(cells) {
		return false
	}

	// The next row must have the separator too. Otherwise a row with a stray separator would turn the rows above it
	// into titles.
	below := slices.DeleteFunc(slices.Clone(lines[1:]), d.isBlankOrComment)
	return len(below) > 0 && strings.ContainsRune(below[0], separator)
}
