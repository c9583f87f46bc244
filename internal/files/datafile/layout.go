package datafile

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/dataset"
	"gossip/internal/files/table"
)

// layout says what the columns of a table are. They count from 0.
type layout struct {
	width int
	label int
	names []string // nil without a header
	roles []role

	twoValued []int // the columns besides label whose first rows have two values, so that they could be the classes
}

// layoutRows is how many rows decide the layout.
const layoutRows = 1000

func findLayout(rows *records, label string) (l layout, err error) {
	head, err := rows.first(layoutRows)
	if err != nil {
		return l, err
	}
	if len(head) < 2 {
		return l, problem.Usagef("the table has %s", text.Amount(len(head), "row")).WithHint(tableHint)
	}
	first, rest := head[0], head[1:]
	l.width = max(first.Width(), rest[0].Width())
	if l.width < 2 {
		return l, problem.Usagef("line %d has only one column", first.Line).WithHint(tableHint)
	}
	hasKeys := !isNumber(rest[0].Cells[0]) || couldNumberRows(rest)
	if first.Width() == l.width-1 && !hasNumber(first.Cells) && hasKeys {
		first.Cells = slices.Insert(first.Cells, 0, "") // R's write.table has no name for the row names
	}
	if l.label, err = findLabel(first, l.width, label); err != nil {
		return l, err
	}
	isNamed := label != "" && !isColumnNumber(label)
	if isNamed || l.isHeader(first, rest, rows) {
		l.names, head = first.Cells, rest
	}
	features := l.width - 1
	if features <= 2*dataset.MaxFeatures { // else it is not worth examining each column
		l.assignRoles(head)
		features = len(l.columns(numeric, categorical))
	}
	if features > dataset.MaxFeatures {
		return l, problem.Usagef("the table has %s features; the maximum is %s", text.Thousands(features),
			text.Thousands(dataset.MaxFeatures)).WithHint("remove columns, or check that each row is on a line")
	}
	return l, nil
}

// assignRoles decides the columns from the first rows. At least one is a feature.
func (l *layout) assignRoles(rows []table.Row) {
	l.roles = make([]role, l.width)
	for column := range l.roles {
		if column == l.label {
			l.roles[column] = class
			continue
		}
		s := newSample(rows, column)
		if l.roles[column] = l.roleOf(column, s); s.distinct == 2 {
			l.twoValued = append(l.twoValued, column)
		}
	}
	if keys := l.columns(key); len(keys) == l.width-1 {
		l.roles[keys[len(keys)-1]] = numeric
	}
}

// columns returns those that have one of some roles.
func (l layout) columns(roles ...role) (columns []int) {
	for column, r := range l.roles {
		if slices.Contains(roles, r) {
			columns = append(columns, column)
		}
	}
	return columns
}

// labelHint says what to do if the column of the labels does not have two classes.
func (l layout) labelHint() string {
	const hint = "the labels must name exactly two classes; "
	if len(l.twoValued) == 0 {
		return hint + "correct the labels, or keep the rows of two classes"
	}
	return fmt.Sprintf("%sif they are in %s, which has two values, use --label %d", hint, l.columnName(l.twoValued[0]),
		l.twoValued[0]+1)
}

// columnName names a column in messages.
func (l layout) columnName(column int) string {
	if column < len(l.names) && l.names[column] != "" {
		return fmt.Sprintf("column %d (%s)", column+1, quote(l.names[column]))
	}
	return fmt.Sprintf("column %d", column+1)
}

func isColumnNumber(label string) bool {
	_, err := strconv.Atoi(label)
	return err == nil
}

// findLabel returns the column that --label means.
func findLabel(first table.Row, width int, label string) (int, error) {
	if label == "" {
		return width - 1, nil
	}
	if number, err := strconv.Atoi(label); err == nil {
		if number < 1 || number > width {
			return 0, problem.Usagef("--label %d: the table has the columns 1 to %d", number, width).
				WithHint("give the number or the name of a column, or omit --label for the last")
		}
		return number - 1, nil
	}
	column := slices.Index(first.Cells, label)
	switch {
	case column >= 0 && slices.Contains(first.Cells[column+1:], label):
		return 0, problem.Usagef("--label %s: several columns have this name", quote(label)).
			WithHint(fmt.Sprintf("give the number of the column, such as --label %d", column+1))
	case column >= 0:
		return column, nil
	}
	hint := "give a name from the header, or the number of the column, from 1"
	if near := text.Nearest(label, first.Cells); len(near) > 0 {
		hint = "did you mean " + quote(near[0]) + "?"
	}
	return 0, problem.Usagef("--label %s: line %d has no column of this name", quote(label), first.Line).
		WithHint(hint)
}

// isHeader reports whether the first row names the columns. A row of data with one bad cell must not pass for a
// header, because it would be skipped silently. So a header has a label that no other row has, and besides
// that a name for a feature, or the numbers that pandas gives to columns.
func (l layout) isHeader(first table.Row, rest []table.Row, rows *records) bool {
	var others []string
	for column := range l.width {
		if column != l.label {
			others = append(others, first.Cell(column))
		}
	}
	isName := func(cell string) bool { return !isNumber(cell) && !isMissing(cell) }
	if !slices.ContainsFunc(others, isName) && !isCount(slices.DeleteFunc(others, isMissing)) {
		return false
	}
	label := canonicalLabel(first.Cell(l.label))
	if isNumber(label) && strings.Contains(label, ".") {
		return false
	}
	if label == "0" && numbersColumnsOf(first.Cells[:min(l.label, len(first.Cells))], rest[0]) {
		return true // pandas.concat numbers the column of the labels from 0 again
	}
	for row, err := range rows.all {
		if err == nil && row.Line >= rest[0].Line && canonicalLabel(row.Cell(l.label)) == label {
			return slices.Equal(row.Cells, first.Cells) && !hasNumber(first.Cells) // a repeated header
		}
	}
	return true
}

// numbersColumnsOf reports whether the cells are 0, 1, 2 and so on, above a row of numbers with decimal marks.
func numbersColumnsOf(cells []string, row table.Row) bool {
	const minColumns = 3 // fewer could do so by chance
	for column := range cells {
		if !strings.ContainsAny(row.Cell(column), ".,") {
			return false
		}
	}
	return len(cells) >= minColumns && cells[0] == "0" && isCount(cells)
}

// couldNumberRows reports whether the first column has distinct integers, as it has after rows were sampled.
func couldNumberRows(rows []table.Row) bool {
	seen := make(map[int]bool)
	for _, row := range rows {
		if number, err := strconv.Atoi(row.Cell(0)); err == nil && number >= 0 {
			seen[number] = true
		}
	}
	return len(seen) == len(rows)
}

// isCount reports whether the cells are 0, 1, 2 and so on, or 1, 2, 3 and so on.
func isCount(cells []string) bool {
	start := 0
	if len(cells) > 0 && cells[0] == "1" {
		start = 1
	}
	for i, cell := range cells {
		if cell != strconv.Itoa(start+i) {
			return false
		}
	}
	return len(cells) > 0
}

func hasNumber(cells []string) bool { return slices.ContainsFunc(cells, isNumber) }

// quote shows a cell in a message.
func quote(cell string) string {
	return `"` + text.Printable(text.Excerpt(strings.ToValidUTF8(cell, "\uFFFD"), 40)) + `"`
}
