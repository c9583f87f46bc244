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

// A grid is the lines of a matrix, with its labels taken off.
type grid struct {
	corner        string   // the cell above the labels of the rows
	columns, rows []string // the labels; nil if there are none
	body          []table.Row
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
		for j, cell := range l.Cells {
			if m.times[rowAt[i]][columnAt[j]], err = format.parse(l.Line, cell); err != nil {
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
		g.columns, g.body = lines[0].Cells, lines[1:]
	}
	if len(g.body) == 0 {
		return g, errors.New("the file has a header, but no times")
	}
	width := len(g.body[len(g.body)-1].Cells)
	if width == 1 && len(g.body) > 1 && len(g.body[0].Cells) == 1 {
		return g, errors.New("the file has only one column; separate the cells with commas, semicolons or blanks")
	}
	if g.hasRowLabels(width) {
		if len(g.columns) >= width {
			g.corner, g.columns = g.columns[0], g.columns[1:]
		}
		for i, l := range g.body {
			g.rows, g.body[i].Cells = append(g.rows, l.Cells[0]), l.Cells[1:]
		}
	}
	if first := g.body[0].Cells; g.rows == nil && g.columns == nil && len(first) == 1 && width > 1 {
		if x, unit, ok := splitTime(first[0]); ok && (x > 0 || x == 0 && unit > 0) {
			return g, errors.New("the first cell of the triangle can be the time within the first region, or " +
				"that between the first two; add labels, or a diagonal of zeros")
		}
	}
	return g, g.checkShape()
}

// withoutFinalSeparators removes the empty last cells of a table whose lines all end with a separator.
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
	corner, rest := lines[0].Cells[0], lines[0].Cells[1:]
	if slices.ContainsFunc(rest, isLabel) {
		// One word among numbers is a typing error, for which parse has the better message.
		return !slices.ContainsFunc(lines[0].Cells, isNumber) || slices.Equal(rest, firstColumn(lines[1:]))
	}
	if len(lines) == len(rest)+2 && len(rest) > 0 { // numbers above a matrix, without a corner
		return isSequence(lines[0].Cells)
	}
	if len(rest) == 0 || isNumber(corner) || !allIntegers(rest) || !slices.Equal(rest, firstColumn(lines[1:])) {
		return false
	}
	// The first row of a symmetric matrix with an empty diagonal equals its first column, too.
	return len(lines[1].Cells) > 1 && lines[1].Cells[1] != corner || isSequence(rest)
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

// hasRowLabels reports whether the first cell of each line of the body is a label.
func (g *grid) hasRowLabels(width int) bool {
	first, rows := firstColumn(g.body), len(g.body)
	labels := len(slices.DeleteFunc(slices.Clone(first), func(cell string) bool { return !isLabel(cell) }))
	switch {
	case 2*labels > rows:
		return true
	case width != rows+1:
		return false
	case g.columns != nil:
		return slices.Equal(first, g.columns[max(len(g.columns)-rows, 0):])
	}
	return isSequence(first)
}

// checkShape refuses lines with too few or too many cells: in those, no cell has a certain column.
func (g *grid) checkShape() error {
	columns := len(g.body)
	if g.columns != nil {
		columns = len(g.columns)
	}
	isTriangle := len(g.body) > 1 && len(g.body[0].Cells) == 1 && len(g.body[1].Cells) == 2 ||
		len(g.body[0].Cells) == 0
	for i, l := range g.body {
		wanted := columns
		if isTriangle {
			wanted = min(len(g.body[0].Cells)+i, columns)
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

// emptyMatrix returns a matrix of gaps, and where the rows and the columns of the grid belong in it.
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
	// A triangle without its diagonal lacks one label at each side. Any other unmatched label is an error.
	isTriangle := len(rows) > 1 && len(rows) == len(columns) && (slices.Equal(rowAt[1:], columnAt[:len(columns)-1]) ||
		slices.Equal(rowAt[:len(rows)-1], columnAt[1:]))
	for i, row := range rowAt {
		if !isTriangle && !slices.Contains(columnAt, row) {
			return nil, nil, nil, fmt.Errorf("line %d: the row %s has no column; the columns are %s",
				g.body[i].Line, quoted(rows[i]), someLabels(columns))
		}
	}
	return m, rowAt, columnAt, nil
}

// rows returns the rows with some labels, which the matrix must have.
func (m *Matrix) rows(labels []string) []int32 {
	rows := make([]int32, len(labels))
	for i, label := range labels {
		rows[i], _ = m.row(label)
	}
	return rows
}
