package graphfile

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"gossip/internal/files/table"
)

// A matrixShape says where the numbers of a table are if it is a matrix.
type matrixShape struct {
	titleRows    int      // 1 if the first row has the titles of the columns, else 0
	labelColumns int      // 1 if the first column has the labels of the rows, else 0
	titles       []string // the titles of the columns of numbers; nil if there are none
	corner       string   // the cell to the left of the titles; "" if there is none
	size         int      // the number of columns of numbers
}

// matrixShape returns the shape that the table has if it is a matrix. The corner is the cell that is above the labels
// of the rows, and to the left of the titles of the columns.
func (t *textTable) matrixShape() (m matrixShape) {
	first := t.sample[0].fields
	second := first
	if len(t.sample) > 1 {
		second = t.sample[1].fields
	}

	// The first cell is a named corner if it is a word, and the second cell equals the label of the next row. An
	// example is "rtt" in the row "rtt,fra,iad" above "fra,2,90".
	hasNamedCorner := isWord(first[0]) && len(first) > 1 && first[1] == second[0]
	hasCorner := first[0] == "" || hasNamedCorner
	hasTitles := hasCorner || slices.ContainsFunc(first[1:], isWord)
	if t.opts.Header == HeaderYes || (t.opts.Header == "" && hasTitles) {
		m.titleRows = 1
		m.titles = first
	}

	// The rows have labels if they begin with words, or if the first column has no title above it.
	_, width := widths(t.sample[m.titleRows:])
	firstColumnLacksTitle := m.titleRows == 1 && (hasCorner || width > len(first))
	if isWord(second[0]) || firstColumnLacksTitle {
		m.labelColumns = 1
	}

	// Drop the corner from the titles, unless the file omits the corner, as R does.
	omitsCorner := first[0] == second[0] || width > len(first)
	if m.titles != nil && m.labelColumns == 1 && !omitsCorner {
		m.corner = first[0]
		m.titles = first[1:]
	}
	m.size = max(width-m.labelColumns, len(m.titles))
	return m
}

// isMatrix reports whether the table is a matrix of numbers. Either its rows and columns must have the same labels, or
// it must be square with the smallest numbers on the diagonal.
func (t *textTable) isMatrix() bool {
	m := t.matrixShape()
	rows := t.sample[m.titleRows:]
	titled := 0  // the number of rows whose label is also the title of a column
	fitting := 0 // the number of rows for which fitsDiagonal holds
	for i, r := range rows {
		cells := r.fields[m.labelColumns:]
		if r.dictionary != "" || slices.ContainsFunc(cells, isWord) {
			return false
		}
		if m.labelColumns == 1 && slices.Contains(m.titles, r.fields[0]) && isWord(r.fields[0]) {
			titled++
		}
		if fitsDiagonal(cells, i, m.size) {
			fitting++
		}
	}

	if titled >= 2 && 2*titled >= len(rows) {
		return true
	}

	mostRowsFit := m.size >= 8 && 2*fitting > len(rows) // measurements have outliers
	hasDiagonal := fitting == len(rows) || mostRowsFit
	couldBeSquare := len(rows) == m.size || (!t.sampleIsWholeFile && len(rows) < m.size)
	return m.size >= 3 && hasDiagonal && couldBeSquare
}

// fitsDiagonal reports whether cells could be the given row of a matrix of distances. The cell on the diagonal is the
// distance from a node to itself, so it must be missing, not positive, or the smallest positive number of the row.
func fitsDiagonal(cells []string, row, size int) bool {
	isFullRow := len(cells) >= size-1 // one cell may be missing, because split drops an empty cell at the end
	if row >= len(cells) {            // the cell on the diagonal is missing
		return isFullRow
	}
	isRowOfTriangle := len(cells) == row+1
	if !isFullRow && !isRowOfTriangle {
		return false
	}

	diagonal, _ := parseNumber(cells[row])
	if diagonal <= 0 || math.IsNaN(diagonal) {
		return true
	}
	if size <= 3 { // so short a row could be a line of an edge list: two nodes and a weight
		return false
	}
	isSmaller := func(cell string) bool {
		x, _ := parseNumber(cell)
		return x > 0 && x < diagonal
	}
	return !slices.ContainsFunc(cells, isSmaller)
}

// readMatrix reads an adjacency matrix.
func (t *textTable) readMatrix() error {
	m := t.matrixShape()
	t.numbers.corner = m.corner
	columns, err := t.matrixColumns(m)
	if err != nil {
		return table.AtLine(t.sample[0].line, err)
	}

	// If both the rows and the columns are named, the label of a row identifies its node. Otherwise the node of row i
	// is the node of column i.
	byLabel := m.titles != nil && m.labelColumns == 1
	rows := 0
	err = t.eachRecord(m.titleRows, func(r record) error {
		rows++
		cells := r.fields[m.labelColumns:]
		if len(cells) > len(columns) {
			return fmt.Errorf("the matrix has %s, but this line has %d", amount(len(columns), "column"), len(cells))
		}

		if byLabel {
			from, err := t.node(r.fields[0])
			if err != nil {
				return err
			}
			return t.addMatrixRow(from, columns, cells)
		}

		if rows > len(columns) {
			return nil // the extra rows are reported below
		}
		from := columns[rows-1]
		if m.labelColumns == 1 {
			t.nodes.setAttribute(from, "label", r.fields[0])
		}
		return t.addMatrixRow(from, columns, cells)
	})
	if err != nil {
		return err
	}

	if !byLabel && rows != len(columns) {
		hint := "give it as many rows as columns, or give the rows and the columns different names"
		if m.titleRows == 0 && t.opts.Header == "" {
			hint = "if the first line has titles, add --graph-header yes; otherwise " + hint
		}
		return table.Hinted(hint, "the matrix has %s, but %s", amount(rows, "row"), amount(len(columns), "column"))
	}
	return nil
}

// addMatrixRow adds the edges of the node from. columns holds the node of each cell.
func (t *textTable) addMatrixRow(from int32, columns []int32, cells []string) error {
	for i, cell := range cells {
		if err := t.addCell(from, columns[i], cell); err != nil {
			return err
		}
	}
	return nil
}

// matrixColumns adds a node for each column, and returns their handles. Columns without titles get IDs from 1.
func (t *textTable) matrixColumns(m matrixShape) ([]int32, error) {
	titles := m.titles
	if titles == nil {
		for id := 1; id <= m.size; id++ {
			titles = append(titles, strconv.Itoa(id))
		}
	}

	columns := make([]int32, len(titles))
	for i, title := range titles {
		if _, found := t.nodes.find(title); found {
			hint := "give each column its own title"
			if t.opts.Header == "" {
				hint += "; if the first line has no titles, add --graph-header no"
			}
			return nil, table.Hinted(hint, "the column %s appears twice", table.Quote(title))
		}
		var err error
		if columns[i], err = t.node(title); err != nil {
			return nil, err
		}
	}
	return columns, nil
}
