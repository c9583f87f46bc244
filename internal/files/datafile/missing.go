package datafile

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/files/table"
)

const missingHint = "fill in the missing values, or remove their column"

// incompleteRows counts the rows that are left out because they lack a value.
type incompleteRows struct {
	rows     int
	byColumn map[int]int // how many rows lack the value of each column
	worst    int         // the column that lacks the most values

	// classMarks holds the marks, such as NA, that stood for a missing class. The user may have meant them as classes.
	classMarks []string
}

// add counts a row that lacks the values of the given columns. label is its cell in the column of the classes.
func (r *incompleteRows) add(columns []int, label string) {
	if r.byColumn == nil {
		r.byColumn = make(map[int]int)
	}

	r.rows++
	for _, column := range columns {
		r.byColumn[column]++
		if r.byColumn[column] > r.byColumn[r.worst] {
			r.worst = column
		}
	}

	isMark := label != "" && isMissing(label)
	if isMark && !slices.Contains(r.classMarks, label) {
		r.classMarks = append(r.classMarks, label)
	}
}

// missingColumns returns the columns in which a row lacks a number or its class. In a categorical column, a missing
// value is a category.
func (l layout) missingColumns(row table.Row) (columns []int) {
	for column, r := range l.roles {
		needsValue := r == numeric || r == class
		if needsValue && isMissing(row.Cells[column]) {
			columns = append(columns, column)
		}
	}
	return columns
}

// describeIncomplete says how many rows were left out, and which column is the main cause.
func (b *builder) describeIncomplete() string {
	where := "in"
	if len(b.incomplete.byColumn) > 1 {
		where = "most often in"
	}
	all := b.incomplete.rows + len(b.table.Classes)
	description := fmt.Sprintf("left out %s of %s for a missing value, %s %s", text.Thousands(b.incomplete.rows),
		text.Amount(all, "row"), where, b.columnName(b.incomplete.worst))

	if marks := b.incomplete.classMarks; marks != nil {
		description += "; a class counts as missing if it is " + text.Or(quoteEach(marks))
	}
	return description
}
