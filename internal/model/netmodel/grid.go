package netmodel

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/text"
	"gossip/internal/files/table"
)

// A grid is the lines of a matrix file, separated into labels and times.
type grid struct {
	corner        string      // the cell above the labels of the rows
	columns, rows []string    // the labels of the columns and of the rows; nil if there are none
	body          []table.Row // the lines of times, without their labels
}

// readGrid reads a table that has the form of a matrix. If both its rows and its columns have labels, then the rows may
// be in another order than the columns, and some rows or columns may be missing.
func readGrid(lines []table.Row, format timeFormat) (*Matrix, error) {
	g, err := newGrid(lines)
	if err != nil {
		return nil, err
	}
	m, rowAt, columnAt, err := g.emptyMatrix()
	if err != nil {
		return nil, err
	}
	if format, err = m.setTitle(g.corner, format); err != nil {
		return nil, err
	}

	for i, l := range g.body {
		row := m.times[rowAt[i]]
		for j, cell := range l.Cells {
			if row[columnAt[j]], err = format.parse(l.Line, cell); err != nil {
				return nil, fmt.Errorf("line %d: %w", l.Line, err)
			}
		}
	}
	return m, nil
}

// newGrid finds the labels, and checks that each row has a cell for each column.
func newGrid(lines []table.Row) (g grid, err error) {
	lines = withoutFinalSeparators(lines)
	g.body = lines
	if hasHeader(lines) {
		g.columns = lines[0].Cells
		g.body = lines[1:]
	}
	if len(g.body) == 0 {
		return g, errors.New("the file has a header, but no times")
	}

	width := len(g.body[len(g.body)-1].Cells) // the last line has the full width even in a triangle
	isSingleColumn := width == 1 && len(g.body) > 1 && len(g.body[0].Cells) == 1
	if isSingleColumn {
		return g, errors.New("the file has only one column; separate the cells with commas, semicolons or blanks")
	}

	if g.hasRowLabels(width) {
		g.cutRowLabels(width)
	}
	if g.isAmbiguousTriangle(width) {
		return g, errors.New("the first cell of the triangle can be the time within the first region, or " +
			"that between the first two; add labels, or a diagonal of zeros")
	}
	return g, g.checkShape()
}

// cutRowLabels moves the first cell of each line to the labels of the rows. If the header has a cell above these
// labels, that cell becomes the corner. width is the number of cells in the last line.
func (g *grid) cutRowLabels(width int) {
	hasCorner := len(g.columns) >= width // a header without a corner is one cell shorter than the line
	if hasCorner {
		g.corner = g.columns[0]
		g.columns = g.columns[1:]
	}

	for i, l := range g.body {
		g.rows = append(g.rows, l.Cells[0])
		g.body[i].Cells = l.Cells[1:]
	}
}

// isAmbiguousTriangle reports whether the grid is a triangle without labels whose first cell is a measured time.
// Nothing then shows whether the triangle includes the diagonal. width is the number of cells in the last line.
func (g *grid) isAmbiguousTriangle(width int) bool {
	firstLine := g.body[0].Cells
	hasLabels := g.rows != nil || g.columns != nil
	isTriangle := len(firstLine) == 1 && width > 1
	if hasLabels || !isTriangle {
		return false
	}

	// A 0 without a unit is not a measured time: it is a gap (see timeFormat.parse), and marks the diagonal.
	x, unit, ok := splitTime(firstLine[0])
	isZeroWithUnit := x == 0 && unit > 0
	return ok && (x > 0 || isZeroWithUnit)
}

// withoutFinalSeparators removes the empty last cells of a table whose lines all end with a separator. It stops when
// the table is square, because the remaining empty cells are gaps.
func withoutFinalSeparators(lines []table.Row) []table.Row {
	side := len(lines) // the width at which the table is square
	for len(lines[0].Cells) > side && allEndWithEmptyCell(lines, side) {
		for i := range lines {
			lines[i].Cells = lines[i].Cells[:len(lines[i].Cells)-1]
		}
	}
	return lines
}

// allEndWithEmptyCell reports whether every line has at least minWidth cells, of which the last is empty.
func allEndWithEmptyCell(lines []table.Row, minWidth int) bool {
	for _, l := range lines {
		if len(l.Cells) < minWidth || l.Cells[len(l.Cells)-1] != "" {
			return false
		}
	}
	return true
}

// hasHeader reports whether the first line has the labels of the columns.
func hasHeader(lines []table.Row) bool {
	firstLine := lines[0].Cells
	corner, rest := firstLine[0], firstLine[1:]
	repeatsRowLabels := func() bool { return slices.Equal(rest, firstColumn(lines[1:])) }

	// A line with words and without numbers is a header. A line with both is a header only if the rows have the same
	// labels. Otherwise, the word is a mistyped time, which timeFormat.parse reports.
	if slices.ContainsFunc(rest, isLabel) {
		return !slices.ContainsFunc(firstLine, isNumber) || repeatsRowLabels()
	}
	if len(rest) == 0 {
		return false
	}

	// From here on, the labels can only be numbers. If the other lines form a square, they have no labels. A header
	// then has no corner, and must number the columns, as in 1, 2, 3.
	othersAreSquare := len(lines)-1 == len(firstLine)
	if othersAreSquare {
		return isSequence(firstLine)
	}

	// Any other header is a corner followed by integers, which also label the rows.
	if isNumber(corner) || !allIntegers(rest) || !repeatsRowLabels() {
		return false
	}

	// A symmetric matrix without labels and with an empty diagonal also passes these tests, because its first row
	// equals its first column. In such a matrix, the first two cells of the diagonal are equal. So the line is a header
	// only if these cells differ, or if its integers number the columns.
	diagonalDiffers := len(lines[1].Cells) > 1 && lines[1].Cells[1] != corner
	return diagonalDiffers || isSequence(rest)
}

func firstColumn(lines []table.Row) (cells []string) {
	for _, l := range lines {
		cells = append(cells, l.Cells[0])
	}
	return cells
}

// isSequence reports whether the cells count up from 0 or from 1.
func isSequence(cells []string) bool {
	first := 1
	if len(cells) > 0 && cells[0] == "0" {
		first = 0
	}
	for i, cell := range cells {
		if cell != strconv.Itoa(first+i) {
			return false
		}
	}
	return true
}

// hasRowLabels reports whether the first cell of each line of the body is a label. width is the number of cells in
// the last line.
func (g *grid) hasRowLabels(width int) bool {
	firstCells := firstColumn(g.body)
	rows := len(g.body)

	words := 0
	for _, cell := range firstCells {
		if isLabel(cell) {
			words++
		}
	}
	areMostlyWords := 2*words > rows
	if areMostlyWords {
		return true
	}

	// Numbers are labels only if the body has one column more than it has rows. They must also match the header or,
	// without a header, number the rows.
	if width != rows+1 {
		return false
	}
	if g.columns != nil {
		withoutCorner := g.columns[max(len(g.columns)-rows, 0):]
		return slices.Equal(firstCells, withoutCorner)
	}
	return isSequence(firstCells)
}

// checkShape refuses a line with too few or too many cells, because the columns of its cells would be uncertain.
func (g *grid) checkShape() error {
	columns := len(g.body)
	if g.columns != nil {
		columns = len(g.columns)
	}

	// In a triangle, each line has one more time than the line before it. The first line has one time if the triangle
	// includes the diagonal, and otherwise none.
	firstWidth := len(g.body[0].Cells)
	growsFromOne := firstWidth == 1 && len(g.body) > 1 && len(g.body[1].Cells) == 2
	isTriangle := growsFromOne || firstWidth == 0

	for i, l := range g.body {
		wanted := columns
		if isTriangle {
			wanted = min(firstWidth+i, columns)
		}
		if len(l.Cells) != wanted {
			return fmt.Errorf("line %d has %s, but needs %d: a matrix has a row and a column for each node "+
				"or region", l.Line, text.Amount(len(l.Cells), "time"), wanted)
		}
	}

	if g.rows == nil && columns != len(g.body) {
		return fmt.Errorf("the header names %s, but the file has %s of times without labels",
			text.Amount(columns, "column"), text.Amount(len(g.body), "line"))
	}
	return cmp.Or(checkLabels(g.columns, "column"), checkLabels(g.rows, "row"))
}

func checkLabels(labels []string, noun string) error {
	seen := make(map[string]bool)
	for i, label := range labels {
		switch {
		case label == "":
			return fmt.Errorf("%s %d has no label", noun, i+1)
		case seen[labelKey(label)]:
			return fmt.Errorf("two %ss have the label %s", noun, quoted(label))
		}
		seen[labelKey(label)] = true
	}
	return nil
}

// emptyMatrix returns a matrix of gaps. rowAt and columnAt map each row and column of the grid to its index in the
// matrix.
func (g *grid) emptyMatrix() (m *Matrix, rowAt, columnAt []int32, err error) {
	rows, columns := g.rows, g.columns
	switch {
	case rows == nil && columns == nil:
		m, err = newMatrix(len(g.body), nil)
		return m, countUp(len(g.body)), countUp(len(g.body)), err
	case rows == nil:
		rows = columns
	case columns == nil:
		columns = rows
	}

	if m, err = labeledMatrix(slices.Concat(rows, columns)); err != nil {
		return nil, nil, nil, err
	}
	rowAt, columnAt = m.indexesOf(rows), m.indexesOf(columns)

	// The labels differ by design in a triangle without its diagonal. For the places A, B and C, such a triangle may
	// have the rows B and C, and the columns A and B.
	if !isShiftedByOne(rowAt, columnAt) {
		m.remarks, err = g.matchLabels(rows, columns)
	}
	return m, rowAt, columnAt, err
}

// matchLabels returns remarks on the places that have only a row or only a column, because their labels may be
// mistyped. It refuses a table whose rows and columns are mostly different places.
func (g *grid) matchLabels(rows, columns []string) (remarks []string, _ error) {
	onlyRows := labelsWithout(rows, columns)
	onlyColumns := labelsWithout(columns, rows)
	if !mostLabelsMatch(rows, columns) {
		line := g.body[slices.Index(rows, onlyRows[0])].Line
		return nil, table.Hinted("give the rows and the columns the same labels, or write a list with the header "+
			"from,to,time", "line %d: the row %s has no column; the columns are %s", line, quoted(onlyRows[0]),
			someLabels(columns))
	}
	if at := slices.IndexFunc(onlyRows, summaryLabel().MatchString); at >= 0 {
		return nil, table.Hinted("delete the row", "the row %s is a summary, and not a place", quoted(onlyRows[at]))
	}

	if len(onlyRows) > 0 {
		remarks = append(remarks, "found a row but no column for "+someLabels(onlyRows))
	}
	if len(onlyColumns) > 0 {
		remarks = append(remarks, "found a column but no row for "+someLabels(onlyColumns))
	}
	return remarks, nil
}

// summaryLabel matches the label of a row that a spreadsheet has below its table.
var summaryLabel = lazyre.New(`(?i)^((grand )?totals?|sum|all|average|avg|mean|median|(min|max)(imum)?)\W*$`)

// mostLabelsMatch reports whether more than half of the labels of the shorter side are on the other side too.
func mostLabelsMatch(rows, columns []string) bool {
	matches := len(columns) - len(labelsWithout(columns, rows))
	return 2*matches > min(len(rows), len(columns))
}

// labelsWithout returns the labels that are not among the others.
func labelsWithout(labels, others []string) []string {
	isOther := make(map[string]bool)
	for _, label := range others {
		isOther[labelKey(label)] = true
	}
	return slices.DeleteFunc(slices.Clone(labels), func(label string) bool { return isOther[labelKey(label)] })
}

// isShiftedByOne reports whether one list equals the other shifted by one position, such as 1, 2, 3 and 0, 1, 2.
func isShiftedByOne(a, b []int32) bool {
	n := len(a)
	if n < 2 || len(b) != n {
		return false
	}
	return slices.Equal(a[1:], b[:n-1]) || slices.Equal(a[:n-1], b[1:])
}

// indexesOf returns the index of each label in the matrix, which must have all of them.
func (m *Matrix) indexesOf(labels []string) []int32 {
	indexes := make([]int32, len(labels))
	for i, label := range labels {
		indexes[i], _ = m.row(label)
	}
	return indexes
}
