package datafile

import (
	"io"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/files/table"
)

// maxFileSize is in bytes. It is enough for dataset.MaxCells numbers with all their digits.
const maxFileSize = 128 << 20

// separators are those besides the space, by precedence. With the first three, a comma can be part of a number.
const separators = "\t;|,"

// records are the rows of a file that have some text.
type records struct{ *table.Table }

func readRecords(in io.Reader) (*records, error) {
	isHeader := func(cells []string) bool {
		return table.Row{Cells: cells}.Width() > 1 && !slices.ContainsFunc(cells, isFeature)
	}
	t, err := table.Read(in, table.Dialect{Separators: separators, IsComment: isComment, IsHeader: isHeader},
		maxFileSize)
	return &records{t}, problem.AsUsage(err)
}

// isComment is false for a row that begins with a cell such as #N/A, #id or ####.
func isComment(line string) bool {
	rest := strings.TrimLeft(line, "#")
	return len(rest) < len(line) && (!strings.ContainsAny(rest, separators) || rest[0] == ' ')
}

// all yields the rows. After an error it ends.
func (r *records) all(yield func(table.Row, error) bool) {
	for row, err := range r.Rows {
		if (err != nil || row.Width() > 0) && !yield(row, problem.AsUsage(err)) {
			return
		}
	}
}

// first returns up to count rows.
func (r *records) first(count int) (rows []table.Row, _ error) {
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
