package table

import (
	"bufio"
	"cmp"
	"encoding/csv"
	"errors"
	"io"
	"strings"

	"gossip/internal/base/lazyre"
)

// A Table is a text of rows with one separator.
type Table struct {
	Preamble // Read sets Preamble.Separator to the separator that it chose
	text     string
	dialect  Dialect
}

// A Row is a line that is neither empty nor a comment. Its cells have no space around them.
type Row struct {
	Line  int // the line number, from 1
	Cells []string
}

// Cell returns the cell in a column, or "" beyond the end of the row.
func (r Row) Cell(column int) string {
	if column < len(r.Cells) {
		return r.Cells[column]
	}
	return ""
}

// Width returns the number of cells, not counting empty cells at the end.
func (r Row) Width() int {
	n := len(r.Cells)
	for n > 0 && r.Cells[n-1] == "" {
		n--
	}
	return n
}

// Read reads a file whose text has at most maxSize bytes.
func Read(r io.Reader, d Dialect, maxSize int64) (*Table, error) {
	decoded, err := Decode(r)
	if err != nil {
		return nil, err
	}

	var text strings.Builder
	size, err := io.Copy(&text, io.LimitReader(decoded, maxSize+1))
	switch {
	case err != nil:
		return nil, err
	case size > maxSize:
		return nil, Hinted("use a part of the rows", "the file is larger than %d MiB", maxSize>>20)
	case strings.Contains(text.String(), "\x00"):
		return nil, errNotText()
	}

	t := &Table{text: text.String(), dialect: d}
	lines := t.lines()
	if t.Preamble, err = lines.SkipPreamble(d); err != nil {
		return nil, err
	}
	t.Separator = d.chooseSeparator(lines, t.Separator)
	return t, nil
}

// Text returns the whole file.
func (t *Table) Text() string { return t.text }

// lines returns the lines of the file, starting from the first.
func (t *Table) lines() *Lines {
	text := strings.NewReader(t.text)
	return NewLines(bufio.NewReader(text))
}

var quotedText = lazyre.New(`"[^"]*"`)

// chooseSeparator returns the separator of the first line that has several cells, or a comma if there is no such line.
// The declared separator takes precedence if that line contains it. declared is 0 if the file declares no separator.
func (d Dialect) chooseSeparator(lines *Lines, declared rune) rune {
	// A line such as "\ta,b" is ambiguous. Its tab may be white space, or may be the separator after an empty cell. The
	// comma then becomes the tentative separator, and the next line decides.
	var tentative rune
	for {
		line, err := lines.Next()
		if err != nil { // Rows reports any error other than io.EOF
			break
		}
		if d.isBlankOrComment(line) {
			continue
		}

		unquoted := quotedText().ReplaceAllString(strings.TrimSpace(line), "x")
		separator := d.separatorOf(unquoted)
		switch {
		case strings.ContainsRune(unquoted, declared):
			return declared
		case tentative != 0 && separator != '\t': // tabs do not separate this line, so they were white space
			return tentative
		case separator != '\t' && strings.Contains(line, "\t"):
			tentative = separator
		case strings.ContainsRune(unquoted, separator): // false for a line with a single cell
			return separator
		}
	}
	return cmp.Or(tentative, ',')
}

// separatorOf returns the first separator of the dialect that a line has, or else a space.
func (d Dialect) separatorOf(line string) rune {
	for _, separator := range d.Separators {
		if strings.ContainsRune(strings.TrimSpace(line), separator) {
			return separator
		}
	}
	return ' '
}

// Rows yields the rows, and stops after an error. A cell in quotes may span lines.
func (t *Table) Rows(yield func(Row, error) bool) {
	const maxQuotedLines = 100
	lines := t.lines()
	_, _ = lines.SkipPreamble(t.dialect) // Read has checked it

	for {
		line, err := lines.Next()
		if errors.Is(err, io.EOF) {
			return
		}

		row := Row{Line: lines.Number()}
		if err != nil {
			yield(row, err)
			return
		}
		if t.dialect.isBlankOrComment(line) {
			continue
		}

		for i := 0; i < maxQuotedLines && hasOpenQuote(line); i++ {
			more, _ := lines.Next() // if no line follows, split reports the open quote
			line += "\n" + more
		}
		row.Cells, err = split(line, t.Separator)
		if err != nil {
			yield(row, AtLine(row.Line, err))
			return
		}
		if !yield(row, nil) {
			return
		}
	}
}

func hasOpenQuote(line string) bool { return strings.Count(line, `"`)%2 == 1 }

// split returns the cells of a line.
func split(line string, separator rune) (cells []string, err error) {
	if separator == ' ' {
		line = strings.TrimSpace(strings.ReplaceAll(line, "\t", " "))
	}

	switch {
	case strings.Contains(line, `"`):
		reader := csv.NewReader(strings.NewReader(line))
		reader.Comma = separator
		reader.TrimLeadingSpace = separator != '\t' // trimming would also remove the tabs of empty cells
		if cells, err = reader.Read(); err != nil {
			return nil, Hinted(`quote whole cells, and write "" for a quotation mark within one`,
				"a quotation mark is misplaced or not closed")
		}
	case separator == ' ':
		cells = strings.Fields(line)
	default:
		cells = strings.Split(line, string(separator))
	}

	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	return cells, nil
}
