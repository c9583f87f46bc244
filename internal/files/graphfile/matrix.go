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
	titleRows, labelColumns int      // 0 or 1
	titles                  []string // of the columns of numbers; nil if there are none
	size                    int      // the number of these columns
}

func (t *textTable) matrixShape() (m matrixShape) {
	first, second := t.sample[0].fields, t.sample[min(1, len(t.sample)-1)].fields
	hasCorner := first[0] == "" || isWord(first[0]) && len(first) > 1 && first[1] == second[0]
	hasTitles := hasCorner || slices.ContainsFunc(first[1:], isWord)
	if t.opts.Header == HeaderYes || t.opts.Header == "" && hasTitles {
		m.titleRows, m.titles = 1, first
	}
	_, width := widths(t.sample[m.titleRows:])
	if isWord(second[0]) || m.titleRows == 1 && (hasCorner || width > len(first)) {
		m.labelColumns = 1
	}
	if m.titles != nil && m.labelColumns == 1 && first[0] != second[0] && width <= len(first) {
		m.titles = first[1:] // R writes no corner
	}
	m.size = max(width-m.labelColumns, len(m.titles))
	return m
}

// isMatrix reports whether the table has numbers, and either the same labels on its rows and columns, or a
// square shape with the smallest numbers on the diagonal.
func (t *textTable) isMatrix() bool {
	m := t.matrixShape()
	rows, titled, fitting := t.sample[m.titleRows:], 0, 0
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
	fits := fitting == len(rows) || m.size >= 8 && 2*fitting > len(rows) // measurements have outliers
	return fits && m.size >= 3 && (len(rows) == m.size || !t.complete && len(rows) < m.size)
}

// fitsDiagonal reports whether a row has no distance from its own node, or, unless it could be an edge with a
// weight, the smallest one.
func fitsDiagonal(cells []string, row, size int) bool {
	if row >= len(cells) {
		return len(cells) >= size-1 // the empty cell at the end is cut off
	}
	own, _ := parseNumber(cells[row])
	if len(cells) < size-1 && len(cells) != row+1 { // neither a full row nor one of a triangle
		return false
	}
	return !(own > 0) || size > 3 && !slices.ContainsFunc(cells, func(cell string) bool {
		x, _ := parseNumber(cell)
		return x > 0 && x < own
	})
}

// isBinaryMatrix reports whether the sample has only 0 and 1, and is therefore no matrix of times.
func (t *textTable) isBinaryMatrix() bool {
	m := t.matrixShape()
	return !slices.ContainsFunc(t.sample[m.titleRows:], func(r record) bool {
		return slices.ContainsFunc(r.fields[m.labelColumns:], func(cell string) bool {
			x, _ := parseNumber(cell)
			return x != 0 && x != 1 && !math.IsNaN(x)
		})
	})
}

// readMatrix reads an adjacency matrix.
func (t *textTable) readMatrix() error {
	m := t.matrixShape()
	columns, err := t.matrixColumns(m)
	if err != nil {
		return table.AtLine(t.sample[0].line, err)
	}
	rows, byLabel := 0, m.titles != nil && m.labelColumns == 1
	err = t.each(m.titleRows, func(r record) (err error) {
		var from int32
		cells := r.fields[m.labelColumns:]
		switch rows++; {
		case len(cells) > len(columns):
			return fmt.Errorf("the matrix has %s, but this line has %d", amount(len(columns), "column"),
				len(cells))
		case byLabel:
			from, err = t.node(r.fields[0])
		case rows > len(columns):
			return nil // reported below
		default:
			if from = columns[rows-1]; m.labelColumns == 1 {
				t.nodes.setAttribute(from, "label", r.fields[0])
			}
		}
		for i := 0; err == nil && i < len(cells); i++ {
			err = t.addCell(from, columns[i], cells[i])
		}
		return err
	})
	if err == nil && !byLabel && rows != len(columns) {
		return table.Hinted("if the first line has titles, add --graph-header yes", "the matrix has %s, but %s",
			amount(rows, "row"), amount(len(columns), "column"))
	}
	return err
}

// matrixColumns adds the node of each column.
func (t *textTable) matrixColumns(m matrixShape) ([]int32, error) {
	titles := m.titles
	for id := 1; m.titles == nil && id <= m.size; id++ {
		titles = append(titles, strconv.Itoa(id))
	}
	columns := make([]int32, len(titles))
	for i, title := range titles {
		if _, found := t.nodes.find(title); found {
			return nil, fmt.Errorf("the column %s appears twice", table.Quote(title))
		}
		var err error
		if columns[i], err = t.node(title); err != nil {
			return nil, err
		}
	}
	return columns, nil
}
