package datafile

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/files/textfile"
)

// maxFileSize is in bytes. It is enough for dataset.MaxCells numbers with all their digits.
const maxFileSize = 128 << 20

// record is a row of the file that is not blank. Its cells have no blanks around them.
type record struct {
	line  int
	cells []string
}

// cell returns "" beyond the end of the row.
func (r record) cell(column int) string {
	if column < len(r.cells) {
		return r.cells[column]
	}
	return ""
}

// width returns the number of cells up to the last that is not empty.
func (r record) width() int {
	n := len(r.cells)
	for n > 0 && r.cells[n-1] == "" {
		n--
	}
	return n
}

// records splits a file into rows.
type records struct {
	content   []byte // UTF-8, with empty lines in place of comments
	separator rune
}

func readRecords(in io.Reader) (*records, error) {
	content, err := io.ReadAll(io.LimitReader(textfile.NewReader(in), maxFileSize+1))
	switch {
	case err != nil:
		return nil, err
	case isBinary(content[:min(len(content), 4096)]):
		return nil, problem.Usagef("it is not a text file").
			WithHint("unpack an archive first, or export a spreadsheet as CSV")
	case len(content) > maxFileSize:
		return nil, problem.Usagef("the file is larger than %d MiB", maxFileSize>>20).WithHint(sampleHint)
	}
	r := &records{content: content[:0]} // each line moves only towards the start
	for line := range bytes.Lines(content) {
		text := bytes.TrimSpace(line)
		named, isDeclaration := bytes.CutPrefix(bytes.Trim(line, "\"\n"), []byte("sep=")) // as Excel reads it
		switch {
		case r.separator == 0 && isDeclaration && len(named) == 1 && bytes.ContainsAny(named, separators):
			r.separator, line = rune(named[0]), []byte("\n")
		case len(text) == 0, isComment(text):
			line = []byte("\n")
		case r.separator == 0:
			r.separator = separatorOf(line)
		}
		r.content = append(r.content, line...)
	}
	return r, nil
}

func isBinary(head []byte) bool {
	return bytes.IndexByte(head, 0) >= 0 || bytes.HasPrefix(head, []byte("\x1f\x8b")) // gzip
}

// isComment is false for a row that begins with a cell such as #N/A, #id or ####.
func isComment(text []byte) bool {
	rest := bytes.TrimLeft(text, "#")
	return len(rest) < len(text) && (!bytes.ContainsAny(rest, separators) || rest[0] == ' ')
}

// separators are those besides the blank, by precedence. With the first three, a comma can be part of a number.
const separators = "\t;|,"

// separatorOf returns the separator of the first row, outside of quotes.
func separatorOf(line []byte) rune {
	var unquoted []byte
	for i, part := range bytes.Split(line, []byte(`"`)) {
		if i%2 == 0 {
			unquoted = append(unquoted, part...)
		}
	}
	for _, separator := range separators {
		if bytes.ContainsRune(bytes.TrimSpace(unquoted), separator) {
			return separator
		}
	}
	return ' '
}

// all yields the rows. After an error it ends.
func (r *records) all(yield func(record, error) bool) {
	if r.separator == 0 {
		return
	}
	rows := csv.NewReader(bytes.NewReader(r.content))
	rows.Comma, rows.FieldsPerRecord, rows.TrimLeadingSpace = r.separator, -1, r.separator != '\t'
	for {
		cells, err := rows.Read()
		if parse, ok := errors.AsType[*csv.ParseError](err); ok {
			yield(record{}, problem.Usagef("line %d has a quotation mark that is misplaced or not closed",
				parse.StartLine).WithHint(`quote whole cells, and write "" for a quotation mark within one`))
		}
		if err != nil {
			return
		}
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		line, _ := rows.FieldPos(0)
		hasText := slices.ContainsFunc(cells, func(cell string) bool { return cell != "" })
		if hasText && !yield(record{line, cells}, nil) {
			return
		}
	}
}

// first returns up to count rows.
func (r *records) first(count int) (rows []record, _ error) {
	for row, err := range r.all {
		if err != nil {
			return nil, err
		}
		if rows = append(rows, row); len(rows) == count {
			break
		}
	}
	return rows, nil
}
