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

// A layout describes the columns of a table. Columns count from 0.
type layout struct {
	width int      // the number of columns
	label int      // the column of the class labels
	names []string // the names of the columns; nil without a header
	roles []role   // the role of each column

	// twoValued lists the columns, other than label, that have exactly two values in the first rows. Any of them
	// could hold the class labels.
	twoValued []int
}

// layoutRows is how many rows decide the layout.
const layoutRows = 1000

// findLayout derives the layout from the first rows. labelFlag is the value of --label.
func findLayout(rows *records, labelFlag string) (l layout, err error) {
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

	// R's write.table puts row names in the first column, and omits the header cell above them. Insert that cell.
	hasRowNames := !isNumber(rest[0].Cells[0]) || couldNumberRows(rest)
	isShortHeader := first.Width() == l.width-1 && !hasNumber(first.Cells)
	if isShortHeader && hasRowNames {
		first.Cells = slices.Insert(first.Cells, 0, "")
	}

	if l.label, err = findLabel(first, l.width, labelFlag); err != nil {
		return l, err
	}

	// If --label gives a name, findLabel has found that name in the first row, so that row is a header.
	labelIsName := labelFlag != "" && !isColumnNumber(labelFlag)
	dataRows := head
	if labelIsName || l.isHeader(first, rest, rows) {
		l.names = first.Cells
		dataRows = rest
	}

	// Key columns are not features, so the number of features is known only after assignRoles has examined each column.
	// A table with more than twice the limit is refused without that work, and all its columns but the labels count.
	features := l.width - 1
	if features <= 2*dataset.MaxFeatures {
		l.assignRoles(dataRows)
		features = len(l.columns(numeric, categorical))
	}
	if features > dataset.MaxFeatures {
		return l, problem.Usagef("the table has %s features; the maximum is %s", text.Thousands(features),
			text.Thousands(dataset.MaxFeatures)).WithHint("remove columns, or check that each row is on a line")
	}
	return l, nil
}

// assignRoles chooses the role of each column from the first rows. At least one column becomes a feature.
func (l *layout) assignRoles(rows []table.Row) {
	l.roles = make([]role, l.width)
	for column := range l.roles {
		if column == l.label {
			l.roles[column] = class
			continue
		}

		s := newSample(rows, column)
		l.roles[column] = l.roleOf(column, s)
		if s.distinct == 2 {
			l.twoValued = append(l.twoValued, column)
		}
	}

	keys := l.columns(key)
	hasNoFeature := len(keys) == l.width-1
	if hasNoFeature {
		lastKey := keys[len(keys)-1]
		l.roles[lastKey] = numeric
	}
}

// columns returns the columns that have one of the given roles.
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
	column := l.twoValued[0]
	return fmt.Sprintf("%sif they are in %s, which has two values, use --label %d", hint, l.columnName(column),
		column+1)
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
	if near := text.Closest(label, first.Cells); len(near) > 0 {
		hint = "did you mean " + text.Or(quoteEach(near)) + "?"
	}
	return 0, problem.Usagef("--label %s: line %d has no column of this name", quote(label), first.Line).
		WithHint(hint)
}

// isHeader reports whether the first row names the columns. A row of data with one bad cell must not pass for a
// header, because it would be skipped silently. So a header must meet two conditions: it names the features, and its
// cell in the column of the class labels does not recur as the label of another row.
func (l layout) isHeader(first table.Row, rest []table.Row, rows *records) bool {
	if !l.namesFeatures(first) {
		return false
	}

	label := canonicalLabel(first.Cell(l.label))
	isFraction := isNumber(label) && strings.Contains(label, ".")
	if isFraction { // a number such as 0.5 is data, not the name of a column
		return false
	}

	// pandas.concat restarts the column numbers at 0 for the column of the labels, as in the header 0,1,2,0. This 0 is
	// a name even if it recurs as a label.
	beforeLabel := first.Cells[:min(l.label, len(first.Cells))]
	if label == "0" && areColumnNumbers(beforeLabel, rest[0]) {
		return true
	}

	// Search the whole file for another row with the same label. Such a row shows that the first row is data, unless
	// that row is a second copy of the header.
	for row, err := range rows.all {
		if err != nil || row.Line == first.Line { // Read reports the error
			continue
		}
		if canonicalLabel(row.Cell(l.label)) == label {
			isRepeatedHeader := slices.Equal(row.Cells, first.Cells) && !hasNumber(first.Cells)
			return isRepeatedHeader
		}
	}
	return true
}

// namesFeatures reports whether a row has a name for at least one feature, or has the consecutive numbers that pandas
// gives to unnamed columns.
func (l layout) namesFeatures(row table.Row) bool {
	var cells []string
	for column := range l.width {
		if column != l.label {
			cells = append(cells, row.Cell(column))
		}
	}

	isName := func(cell string) bool { return !isNumber(cell) && !isMissing(cell) }
	if slices.ContainsFunc(cells, isName) {
		return true
	}
	return isCount(slices.DeleteFunc(cells, isMissing))
}

// areColumnNumbers reports whether the cells are 0, 1, 2 and so on, while the cells below them have decimal marks.
func areColumnNumbers(cells []string, below table.Row) bool {
	const minColumns = 3 // fewer cells could be consecutive by chance
	for column := range cells {
		if !strings.ContainsAny(below.Cell(column), ".,") {
			return false
		}
	}
	return len(cells) >= minColumns && cells[0] == "0" && isCount(cells)
}

// couldNumberRows reports whether the first column has distinct integers, like the row numbers of a random sample of
// a table.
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
	valid := strings.ToValidUTF8(cell, "\uFFFD")
	return `"` + text.Printable(text.Excerpt(valid, 40)) + `"`
}

func quoteEach(cells []string) (quoted []string) {
	for _, cell := range cells {
		quoted = append(quoted, quote(cell))
	}
	return quoted
}
