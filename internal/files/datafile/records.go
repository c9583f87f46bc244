package datafile

import (
	"io"
	"slices"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/files/table"
)

// maxFileSize limits a file, in bytes. It is enough for dataset.MaxCells numbers with all their digits.
const maxFileSize = 128 << 20

// separators lists the separators of cells other than the space, by precedence. The comma is last, because in a line
// with any of the other separators, a comma can be part of a number.
const separators = "\t;|,"

// records are the rows of a file that have at least one cell that is not empty.
type records struct{ *table.Table }

func readRecords(in io.Reader) (*records, error) {
	isHeader := func(cells []string) bool {
		return table.Row{Cells: cells}.Width() > 1 && !slices.ContainsFunc(cells, isFeature)
	}
	dialect := table.Dialect{Separators: separators, IsComment: isComment, IsHeader: isHeader}
	t, err := table.Read(in, dialect, maxFileSize)
	if err != nil {
		return nil, problem.AsUsage(err)
	}

	if arffBeginning().MatchString(t.Text()) {
		return nil, problem.Usagef("the file is in the ARFF format, which is not read").
			WithHint("save it as CSV; usually it is enough to keep only the lines below @data")
	}
	if libsvmBeginning().MatchString(t.Text()) {
		return nil, problem.Usagef("the file is in the LIBSVM format, which is not read").
			WithHint("save it as CSV, with a column for each feature, 0 for an absent value, and the class last")
	}
	return &records{t}, nil
}

// arffBeginning matches the comments and the first declaration of a file in the format of Weka and OpenML.
var arffBeginning = lazyre.New(`(?i)^(\s*%.*\n)*\s*@relation\s`)

// libsvmBeginning matches the first example with features in the format of LIBSVM and SVMlight, such as
// "+1 3:0.5 7:1". Comments and examples without features may precede it.
var libsvmBeginning = lazyre.New(`^([ \t]*([-+]?[\d.]+[ \t]*)?(#.*)?\n)*` +
	`[ \t]*[-+]?[\d.]+(,\d+)*([ \t]+(\d+|qid):[-+]?[\d.]+([eE][-+]?\d+)?)+[ \t]*(#.*)?(\n|$)`)

// isComment reports whether a line is a comment. A comment begins with one or more #. Then either a space follows, or
// the line has no separator. So a row of several cells can begin with a cell such as #N/A, #id or ####.
func isComment(line string) bool {
	if !strings.HasPrefix(line, "#") {
		return false
	}
	rest := strings.TrimLeft(line, "#")
	return strings.HasPrefix(rest, " ") || !strings.ContainsAny(rest, separators)
}

// all yields the rows, and stops after an error.
func (r *records) all(yield func(table.Row, error) bool) {
	for row, err := range r.Rows {
		if err == nil && row.Width() == 0 {
			continue
		}
		if !yield(row, problem.AsUsage(err)) {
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
		rows = append(rows, row)
		if len(rows) == count {
			break
		}
	}
	return rows, nil
}
