package table

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"

	"gossip/internal/base/lazyre"
)

// A Dialect has what differs between the kinds of tables.
type Dialect struct {
	Separators string                    // besides the space, by precedence
	IsComment  func(line string) bool    // gets a line that is not empty, without the space around it
	IsHeader   func(cells []string) bool // only above such a line are titles skipped
}

func (d Dialect) skips(line string) bool {
	line = strings.TrimSpace(line)
	return line == "" || d.IsComment(line)
}

// A Preamble is what precedes the first row of a table.
type Preamble struct {
	Separator rune     // declared by a line such as "sep=;", or the bar of a Markdown table; else 0
	Titles    []string // the lines that were skipped above the header
}

// SkipPreamble reads what spreadsheets and editors put above a table. Call it before Next.
func (l *Lines) SkipPreamble(d Dialect) (p Preamble, _ error) {
	const maxTitleLines = 10
	var lines []string
	for count, size := 0, 0; count <= maxTitleLines && size < 64<<10; {
		line, err := l.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return p, err
		}
		if declared := declaredSeparator(line); declared != 0 && count == 0 && p.Separator == 0 {
			p.Separator, lines = declared, nil
			continue
		}
		if lines, size = append(lines, line), size+len(line)+1; !d.skips(line) {
			count++
		}
	}
	plain := slices.Clone(lines)
	if l.isMarkdown = d.isMarkdown(lines); l.isMarkdown {
		p.Separator = '|'
		for i, line := range lines {
			plain[i] = withoutMarkdown(line)
		}
	}
	p.Titles = lines[:d.countTitleLines(plain, p.Separator)]
	l.putBack(lines[len(p.Titles):])
	return p, nil
}

// declaredSeparator reads a line as Excel writes it. It returns 0 for any other.
func declaredSeparator(line string) rune {
	if sep, found := strings.CutPrefix(strings.Trim(line, `"`), "sep="); found && sep != "" &&
		strings.Contains(",;\t| :", sep[:1]) {
		return rune(sep[0])
	}
	return 0
}

var markdownRule = lazyre.New(`^ *\|?( *:?-{2,}:? *\|)+( *:?-{2,}:? *)? *$`)

func isMarkdownRule(line string) bool {
	return strings.Contains(line, "--") && markdownRule().MatchString(line)
}

// isMarkdown reports whether the first lines have the rule of a Markdown table, or all begin with a bar.
func (d Dialect) isMarkdown(lines []string) bool {
	lacksBar := func(line string) bool { return !d.skips(line) && strings.TrimSpace(line)[0] != '|' }
	hasRow := slices.ContainsFunc(lines, func(line string) bool { return !d.skips(line) })
	return slices.ContainsFunc(lines, isMarkdownRule) || hasRow && !slices.ContainsFunc(lines, lacksBar)
}

func withoutMarkdown(line string) string {
	if isMarkdownRule(line) {
		return ""
	}
	return strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(line), "|"), "|")
}

// aside matches the parts of a title in which a separator does not count: "Links (Europe, 2024)".
var aside = lazyre.New(`"[^"]*"|\([^()]*\)| [#%] .*`)

// countTitleLines returns the number of lines above the header, if each has at most one cell.
func (d Dialect) countTitleLines(lines []string, declared rune) int {
	for at, line := range lines {
		separator := cmp.Or(declared, d.separatorOf(aside().ReplaceAllString(line, "x")))
		if d.skips(line) || separator == ' ' {
			continue
		}
		if cells, err := split(line, separator); err != nil || !d.IsHeader(cells) {
			continue
		}
		below := slices.DeleteFunc(slices.Clone(lines[at+1:]), d.skips)
		if len(below) == 0 || !strings.ContainsRune(below[0], separator) {
			continue // a row with a stray separator must not turn those above it into titles
		}
		titles := 0
		for _, above := range lines[:at] {
			cell := strings.TrimRight(aside().ReplaceAllString(above, "x"), " \t"+string(separator))
			switch {
			case d.skips(cell):
			case strings.ContainsRune(cell, separator):
				return 0
			default:
				titles = at
			}
		}
		if titles > 0 {
			return titles
		}
	}
	return 0
}
