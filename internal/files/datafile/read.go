package datafile

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/dataset"
	"gossip/internal/files/table"
)

// File is a table that was read.
type File struct {
	*dataset.Set
	Description string // the classes, their column, and what was left out; safe for terminals
	OmittedRows int    // the number of rows that were left out for a missing value
}

// Summary says in one line what the nodes learn from.
func (f File) Summary() string {
	size := f.Size()
	return fmt.Sprintf("%s and %s with %s; %s; always predicting the more frequent class has a test error of %.3f",
		text.Amount(size.TrainingRows, "training row"), text.Amount(size.TestRows, "test row"),
		text.Amount(size.Features, "feature"), f.Description, f.BaselineError())
}

const (
	tableHint  = "the file needs one example per line: numbers and a class label, separated by commas or tabs"
	sampleHint = "use a random sample of the rows"
)

// Read reads a table. label is the name or the number of the column with the classes; "" means the last.
func Read(in io.Reader, label string) (File, error) {
	rows, err := readRecords(in)
	if err != nil {
		return File{}, err
	}

	var b builder
	if b.layout, err = findLayout(rows, label); err != nil {
		return File{}, err
	}
	b.features = b.columns(numeric, categorical)
	b.table.Features = len(b.features)
	for range b.features {
		b.categories = append(b.categories, make(categories))
	}

	skipHeader := b.names != nil
	for row, err := range rows.all {
		if err != nil {
			return File{}, err
		}
		if skipHeader {
			skipHeader = false
			continue
		}
		if err := b.add(row); err != nil {
			return File{}, err
		}
	}

	file, err := b.finish(rows.Preamble)
	if err != nil && b.incomplete.rows > 0 { // the rows that were left out may be the cause
		err = fmt.Errorf("%w; %s", err, b.describeIncomplete())
	}
	return file, err
}

// builder collects the rows of a table.
type builder struct {
	layout
	features   []int        // the column of each feature
	categories []categories // the categories of each feature; empty for a numeric feature

	table  dataset.Table
	labels []string    // the label of each class, as canonicalLabel returns it
	marks  table.Marks // the decimal marks of the numbers

	incomplete incompleteRows
	seenLabels []string // like labels, but including the rows that are left out
}

func (b *builder) add(row table.Row) error {
	count := len(row.Cells)
	if count > b.width {
		// Ignore empty cells beyond the table's last column. row.Width leaves out all empty cells at the end.
		count = max(row.Width(), b.width)
	}
	if count != b.width {
		return problem.Usagef("line %d has %s, but the table has %d", row.Line, text.Amount(count, "column"),
			b.width).WithHint("each row needs a cell for every column; quote a cell that contains the separator")
	}

	if err := b.checkNumbers(row); err != nil {
		return err
	}
	if err := b.checkLabel(row.Line, row.Cells[b.label]); err != nil {
		return err
	}
	if missing := b.missingColumns(row); missing != nil {
		b.incomplete.add(missing, row.Cells[b.label])
		return nil
	}
	if len(b.table.Values)+b.table.Features > dataset.MaxCells {
		return problem.Usagef("line %d: the table has more than %s numbers", row.Line,
			text.Thousands(dataset.MaxCells)).WithHint(sampleHint)
	}

	for i, column := range b.features {
		b.table.Values = append(b.table.Values, b.valueOf(i, row.Cells[column]))
	}
	b.addLabel(row.Cells[b.label])
	return nil
}

// checkNumbers refuses a row in which a numeric feature is neither a number nor missing. It also applies to a row that
// is left out, because such a cell can show that the table was misunderstood.
func (b *builder) checkNumbers(row table.Row) error {
	for _, column := range b.features {
		cell := row.Cells[column]
		if b.roles[column] != numeric || isMissing(cell) {
			continue
		}

		x, isNumeric := parseFeature(cell)
		switch {
		case !isNumeric:
			return b.cellError(row.Line, column, "%s is not a number", quote(cell)).
				WithHint("correct the cell, encode the column as numbers, or remove it")
		case math.Abs(x) > dataset.MaxValue:
			return b.cellError(row.Line, column, "%s is outside of %g to %g", quote(cell), -dataset.MaxValue,
				dataset.MaxValue).WithHint("scale the column, or remove the row")
		}
		b.marks.Add(row.Line, cell)
	}
	return nil
}

// valueOf returns the value of the i-th feature for a cell that checkNumbers has accepted.
func (b *builder) valueOf(i int, cell string) float64 {
	if b.roles[b.features[i]] == categorical {
		return float64(b.categories[i].number(cell))
	}
	x, _ := parseFeature(cell)
	return x
}

// checkLabel refuses a third class. It also applies to a row that is left out, because a whole class may lack a value.
func (b *builder) checkLabel(line int, cell string) error {
	label := canonicalLabel(cell)
	if isMissing(cell) || slices.Contains(b.seenLabels, label) {
		return nil
	}
	if len(b.seenLabels) == 2 {
		return b.cellError(line, b.label, "%s is a third class, after %s and %s", quote(cell),
			quote(b.seenLabels[0]), quote(b.seenLabels[1])).WithHint(b.labelHint())
	}

	b.seenLabels = append(b.seenLabels, label)
	return nil
}

func (b *builder) addLabel(cell string) {
	label := canonicalLabel(cell)
	if !slices.Contains(b.labels, label) {
		b.labels = append(b.labels, label)
	}

	classNumber := slices.Index(b.labels, label)
	b.table.Classes = append(b.table.Classes, uint8(classNumber))
}

func (b *builder) cellError(line, column int, format string, args ...any) *problem.Error {
	return problem.Usagef("line %d, %s: %s", line, b.columnName(column), fmt.Sprintf(format, args...))
}

// finish checks the table as a whole, and makes the data set.
func (b *builder) finish(p table.Preamble) (File, error) {
	if len(b.labels) == 0 {
		return File{}, problem.Usagef("no row is complete").WithHint(missingHint)
	}
	if len(b.labels) == 1 {
		return File{}, problem.Usagef("all rows have the class %s in %s", quote(b.labels[0]),
			b.columnName(b.label)).WithHint(b.labelHint())
	}

	if err := encodeCategories(&b.table, b.categories); err != nil {
		return File{}, err
	}
	set, classesErr := dataset.New(&b.table)
	if classesErr != nil {
		classesErr = problem.Usagef("the classes are %s and %s: %v", quote(b.labels[0]), quote(b.labels[1]),
			classesErr).WithHint("add rows, or correct the label if it is mistyped")
	}

	marksErr := problem.AsUsage(b.marks.Check(p.Separator))
	file := File{Set: set, Description: b.describe(p), OmittedRows: b.incomplete.rows}
	return file, cmp.Or(marksErr, classesErr)
}

// describe returns the text of File.Description.
func (b *builder) describe(p table.Preamble) string {
	description := fmt.Sprintf("classes %s and %s in %s", quote(b.labels[0]), quote(b.labels[1]),
		b.columnName(b.label))

	if b.incomplete.rows > 0 {
		description += "; " + b.describeIncomplete()
	}
	for _, column := range b.columns(key) {
		description += "; " + b.columnName(column) + " identifies the rows, and is left out"
	}
	if columns := b.columns(categorical); len(columns) > 0 {
		description += fmt.Sprintf("; one-hot encoded the categories in %s, starting with %s",
			text.Amount(len(columns), "column"), b.columnName(columns[0]))
	}

	if len(p.Titles) > 0 {
		description += "; skipped " + text.Amount(len(p.Titles), "line") + " above the header"
	}
	if remark := b.marks.Remark(); remark != "" {
		description += "; " + remark
	}
	return description
}
