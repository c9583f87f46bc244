package graphfile

import (
	"math"
	"slices"
	"strconv"

	"golang.org/x/text/unicode/norm"
)

// This file recognizes a matrix, and finds its titles and labels.

// A matrixShape says where the cells of a table are if it is a matrix.
type matrixShape struct {
	titleRows    int      // 1 if the first row has the titles of the columns or the size of the matrix, else 0
	labelColumns int      // 1 if the first column has the labels of the rows, else 0
	titles       []string // the titles of the columns of cells; nil if there are none
	corner       string   // the field to the left of the titles; "" if there is none
	rows         []record // the rows of cells in the sample
	size         int      // the number of columns of cells
	isSquare     bool     // there are as many rows as columns, as far as the sample shows
}

// findMatrix reports whether the table is a matrix. If it is none, the shape is the one for --graph-format matrix.
func (t *textTable) findMatrix() (_ matrixShape, isMatrix bool) {
	apparent := t.apparentShape()
	for _, m := range []matrixShape{apparent, t.shape(1, 1), t.shape(0, 0), t.shape(1, 0), t.shape(0, 1)} {
		obeysFlag := t.opts.Header == "" || m.titleRows == apparent.titleRows
		if obeysFlag && m.hasEmptyDiagonal() {
			return m, true
		}
	}
	return apparent, apparent.hasDistances()
}

// apparentShape takes words for titles and labels.
func (t *textTable) apparentShape() matrixShape {
	first := t.sample[0].fields
	second := t.sample[min(1, len(t.sample)-1)].fields

	// The first field is a named corner if it is a word, and the second field equals the label of the next row. An
	// example is "rtt" in the row "rtt,fra,iad" above "fra,2,90".
	hasNamedCorner := isWord(first[0]) && len(first) > 1 && first[1] == second[0]
	hasCorner := first[0] == "" || hasNamedCorner
	hasTitles := hasCorner || slices.ContainsFunc(first[1:], isWord)
	titleRows := t.declaredHeaderRows()
	if t.opts.Header == "" && hasTitles {
		titleRows = 1
	}

	// The rows have labels if they begin with words, or if the first column has no title above it.
	_, width := widths(t.sample[titleRows:])
	firstColumnLacksTitle := titleRows == 1 && (hasCorner || width > len(first))
	if isWord(second[0]) || firstColumnLacksTitle {
		return t.shape(titleRows, 1)
	}
	return t.shape(titleRows, 0)
}

func (t *textTable) shape(titleRows, labelColumns int) matrixShape {
	m := matrixShape{titleRows: titleRows, labelColumns: labelColumns, rows: t.sample[titleRows:]}
	_, width := widths(m.rows)
	m.size = width - labelColumns

	first := t.sample[0].fields
	isSizeLine := len(first) < min(m.size, 3) && first[0] == strconv.Itoa(m.size)
	if titleRows == 1 && !isSizeLine {
		m.titles = first
		omitsCorner := width > len(first) || (len(m.rows) > 0 && first[0] == m.rows[0].fields[0]) // as R does
		if labelColumns == 1 && !omitsCorner {
			m.corner, m.titles = first[0], first[1:]
		}
	}

	m.size = max(m.size, len(m.titles))
	m.isSquare = len(m.rows) == m.size || (!t.sampleIsWholeFile && len(m.rows) < m.size)
	return m
}

// hasEmptyDiagonal reports whether the shape is that of a square matrix in which no node has an edge to itself. That is
// hardly ever so for a wrong shape or another kind of table, whatever the titles, labels and cells look like.
func (m matrixShape) hasEmptyDiagonal() bool {
	if !m.isSquare || m.size < 3 || len(m.rows) < 2 || !m.hasFittingTitles() {
		return false
	}

	// Only empty cells can be missing at the end of a row.
	empty := m.rows[0].field(m.labelColumns)
	least, most := widths(m.rows)
	if most < m.labelColumns+m.size || (least < most && empty != "") {
		return false
	}
	for i, r := range m.rows {
		if r.field(m.labelColumns+i) != empty || r.dictionary != "" {
			return false
		}
	}

	x, err := parseNumber(empty)
	if err != nil { // a word such as False
		return len(columnSet(m.rows, m.labelColumns)) <= 2
	}
	return x == 0 || math.IsNaN(x)
}

// hasFittingTitles reports whether each column has its own title, if any has one. A number in the corner is a cell.
func (m matrixShape) hasFittingTitles() bool {
	distinct := slices.Compact(slices.Sorted(slices.Values(m.titles)))
	return m.titles == nil || (len(distinct) == m.size && distinct[0] != "" && !isAnyNumber(m.corner))
}

// hasDistances reports whether the table is a matrix of numbers, such as measured times. Either its rows and columns
// must have the same labels, or it must be square with the smallest numbers on the diagonal.
func (m matrixShape) hasDistances() bool {
	titled := 0  // the number of rows whose label is also the title of a column
	fitting := 0 // the number of rows for which fitsDiagonal holds
	for i, r := range m.rows {
		cells := r.fields[m.labelColumns:]
		if r.dictionary != "" || slices.ContainsFunc(cells, isWord) {
			return false
		}
		if m.labelColumns == 1 && len(cells) > 0 && isWord(r.fields[0]) && slices.Contains(m.titles, r.fields[0]) {
			titled++
		}
		if fitsDiagonal(cells, i, m.size) {
			fitting++
		}
	}

	if titled >= 2 && 2*titled >= len(m.rows) {
		return true
	}

	mostRowsFit := m.size >= 8 && 2*fitting > len(m.rows) // measurements have outliers
	return m.size >= 3 && m.isSquare && (fitting == len(m.rows) || mostRowsFit)
}

// fitsDiagonal reports whether cells could be the given row of a matrix of distances. The cell on the diagonal is the
// distance from a node to itself, so it must be missing, not positive, or the smallest positive number of the row.
func fitsDiagonal(cells []string, row, size int) bool {
	isFullRow := len(cells) >= size-1 // one cell may be missing, because split drops an empty cell at the end
	isRowOfTriangle := len(cells) == row+1
	if !isFullRow && !isRowOfTriangle {
		return false
	}

	diagonal, _ := parseNumber(record{fields: cells}.field(row))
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

// otherLabels returns the labels of the rows that no column has as its title.
func (m matrixShape) otherLabels() (labels []string) {
	for _, r := range m.rows {
		isLabel := func(title string) bool { return norm.NFC.String(title) == norm.NFC.String(r.fields[0]) }
		if m.titles != nil && m.labelColumns == 1 && !slices.ContainsFunc(m.titles, isLabel) {
			labels = append(labels, r.fields[0])
		}
	}
	return labels
}
