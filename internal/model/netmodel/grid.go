package netmodel

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"gossip/internal/base/text"
	"gossip/internal/files/table"
)

// A grid is the lines of a matrix file, separated into labels and times.
type grid struct {
	corner        string      // the cell above the labels of the rows
	columns, rows []string    // the labels of the columns and of the rows; nil if there are none
	body          []table.Row // the lines of times, without their labels
}

// readGrid reads a matrix. If both its rows and its columns have labels, they may differ in order, and rows
// may be missing.
func readGrid(lines []table.Row, format timeFormat) (*Matrix, error) {
	g, err := newGrid(lines)
	if err != nil {
		return nil, err
	}
	m, rowAt, columnAt, err := g.emptyMatrix()
	if err != nil {
		return nil, err
	}
	if format, err = format.withUnitOf(g.corner); err != nil {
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

	width := len(g.body[len(g.body)-1].Cells)
	if width == 1 && len(g.body) > 1 && len(g.body[0].Cells) == 1 {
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
	if len(g.columns) >= width {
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

	x, unit, ok := splitTime(firstLine[0])
	return ok && (x > 0 || (x == 0 && unit > 0))
}

// withoutFinalSeparators removes the empty last cells of a table whose lines all end with a separator. It stops when
// the table is square, because the remaining empty cells are gaps.
func withoutFinalSeparators(lines []table.Row) []table.Row {
	needsLastCell := func(l table.Row) bool { return len(l.Cells) < len(lines) || l.Cells[len(l.Cells)-1] != "" }
	for len(lines[0].Cells) > len(lines) && !slices.ContainsFunc(lines, needsLastCell) {
		for i := range lines {
			lines[i].Cells = lines[i].Cells[:len(lines[i].Cells)-1]
		}
	}
	return lines
}

// hasHeader reports whether the first line has the labels of the columns.
func hasHeader(lines []table.Row) bool {
	firstLine := lines[0].Cells
	corner, rest := firstLine[0], firstLine[1:]
	equalsFirstColumn := func() bool { return slices.Equal(rest, firstColumn(lines[1:])) }

	// A line with words is a header. But a word among numbers is a typing error, for which timeFormat.parse has the
	// better message, unless the rows have the same labels.
	if slices.ContainsFunc(rest, isLabel) {
		return !slices.ContainsFunc(firstLine, isNumber) || equalsFirstColumn()
	}

	// If the other lines form a square, the first line may number the columns, without a corner.
	if len(lines) == len(firstLine)+1 && len(rest) > 0 {
		return isSequence(firstLine)
	}

	// Any other header is a corner followed by integers, which also label the rows.
	if len(rest) == 0 || isNumber(corner) || !allIntegers(rest) || !equalsFirstColumn() {
		return false
	}

	// The first row of a symmetric matrix with an empty diagonal equals its first column too. In such a matrix, the
	// second cell of the diagonal equals the corner.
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
	if 2*words > rows {
		return true
	}

	// Numbers are labels only if the body has one column too many, and they match the header or count the rows.
	if width != rows+1 {
		return false
	}
	if g.columns != nil {
		lastColumns := g.columns[max(len(g.columns)-rows, 0):]
		return slices.Equal(firstCells, lastColumns)
	}
	return isSequence(firstCells)
}

// checkShape refuses a line with too few or too many cells, because the columns of its cells would be uncertain.
func (g *grid) checkShape() error {
	columns := len(g.body)
	if g.columns != nil {
		columns = len(g.columns)
	}

	// The first line of a triangle has one time if the triangle includes the diagonal, and otherwise none.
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
	rowAt, columnAt = m.rows(rows), m.rows(columns)

	// A row without a matching column is an error, except in a triangle without its diagonal. There, the rows lack
	// the label at one end, and the columns lack the label at the other end.
	isTriangle := isShiftedByOne(rowAt, columnAt)
	for i, row := range rowAt {
		if !isTriangle && !slices.Contains(columnAt, row) {
			return nil, nil, nil, fmt.Errorf("line %d: the row %s has no column; the columns are %s",
				g.body[i].Line, quoted(rows[i]), someLabels(columns))
		}
	}
	return m, rowAt, columnAt, nil
}

// isShiftedByOne reports whether one list equals the other shifted by one position, such as 1, 2, 3 and 0, 1, 2.
func isShiftedByOne(a, b []int32) bool {
	n := len(a)
	if n < 2 || len(b) != n {
		return false
	}
	return slices.Equal(a[1:], b[:n-1]) || slices.Equal(a[:n-1], b[1:])
}

// rows returns the index of the row for each label. The matrix must have all the labels.
func (m *Matrix) rows(labels []string) []int32 {
	rows := make([]int32, len(labels))
	for i, label := range labels {
		rows[i], _ = m.row(label)
	}
	return rows
}
