package graphfile

import (
	"fmt"
	"strconv"

	"gossip/internal/files/table"
)

// readMatrix reads an adjacency matrix.
func (t *textTable) readMatrix() error {
	m, _ := t.findMatrix()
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
			return nil, table.Hinted("give each column its own title", "the column %s appears twice", table.Quote(title))
		}
		var err error
		if columns[i], err = t.node(title); err != nil {
			return nil, err
		}
	}
	return columns, nil
}
