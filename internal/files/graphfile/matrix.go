package graphfile

import (
	"fmt"
	"math"
	"slices"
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
			return nil, table.Hinted("give each column its own title", "two columns are called %s", table.Quote(title))
		}
		var err error
		if columns[i], err = t.node(title); err != nil {
			return nil, err
		}
	}
	return columns, nil
}

// checkMatrix refuses a matrix that may be something other than the adjacency matrix of one set of nodes.
func (t *textTable) checkMatrix(m matrixShape) error {
	var cells []string
	for _, r := range m.rows {
		cells = append(cells, r.fields[m.labelColumns:]...)
	}
	if at := slices.IndexFunc(cells, isWord); at >= 0 {
		return table.Hinted("write 1 for an edge, and 0 for no edge",
			"the file is a matrix, but the cell %s is not a number", table.Quote(cells[at]))
	}

	if labels := m.otherLabels(); labels != nil && len(m.rows) <= m.size {
		hint := "give each column the label of its row as its title"
		if !m.hasEmptyDiagonal() {
			hint += "; if the rows and the columns are different nodes, add --graph-format matrix"
		}
		return table.Hinted(hint, "the file is a matrix, but no column has the title %s", table.Quote(labels[0]))
	}

	if slices.ContainsFunc(cells, isNotBinary) {
		return table.Hinted("pass round-trip times with --rtt-matrix FILE or latencies with --latency-matrix "+
			"FILE, and choose a topology such as full; if each number other than 0 is an edge, add "+
			"--graph-format matrix", "the file is a matrix of numbers, not a list of edges")
	}
	t.remark("each 1 is an edge")
	return nil
}

// checkCells refuses an edge list whose nodes are the cells of a matrix that findMatrix has not recognized, such as a
// table that says which people have attended which events.
func (t *textTable) checkCells() error {
	hasChosenColumns := t.opts.NodeColumns != "" && !t.beginsWithTimes
	hasCommentOfEdgeList := t.hints.konect || t.hints.edges > 0 || t.directed
	if t.format != EdgeList || hasChosenColumns || hasCommentOfEdgeList || t.hasNodeTitles() {
		return nil
	}

	hasLoop := countLoops(t.sample, t.ends[0]) > 0
	mayBeCells := hasLoop || !columnHas(t.sample[1:], t.ends[0], isNotBinary) // otherwise the edges are repeated
	switch {
	case isBinaryTable(t.sample):
		ifMatrix := "give the rows and the columns different names, and add --graph-format matrix"
		if m := t.apparentShape(); len(m.otherLabels()) == len(m.rows) {
			ifMatrix = "add --graph-format matrix"
		}
		return table.Hinted("if each 1 links its row to its column, "+ifMatrix,
			"the file is a table of 0 and 1, not a list of edges")
	case t.nodes.len() == 2 && len(t.edges) > 2 && mayBeCells: // two nodes have one edge in each direction
		hint := "write one edge per line, or a square matrix of 0 and 1"
		if !hasLoop {
			hint += "; if the graph has only two nodes, add --graph-format edgelist"
		}
		return table.Hinted(hint, "the file has %d edges, but only the nodes %s", len(t.edges),
			quoteAll([]string{t.nodes.text(0), t.nodes.text(1)}))
	}
	return nil
}

// isBinaryTable reports whether the rows have only 0 and 1 after their first column, which may have labels. The first
// row may have titles, and the last row totals. A table that could be the edge list of a star does not count.
func isBinaryTable(rows []record) bool {
	if hasOtherCells(rows[0]) {
		rows = rows[1:]
	}
	if last := len(rows) - 1; last >= 0 && len(rows[last].fields) > 3 && hasOtherCells(rows[last]) {
		rows = rows[:last]
	}
	if len(rows) < 2 || slices.ContainsFunc(rows, hasOtherCells) {
		return false
	}

	// Three columns may be edges with weights, if the first column has other numbers than 0 and 1.
	isOtherNumber := func(field string) bool { return isAnyNumber(field) && isNotBinary(field) }
	_, width := widths(rows)
	isWide := width > 3 || (width == 3 && !columnHas(rows, 0, isOtherNumber))

	differsFromFirst := func(r record) bool { return !slices.Equal(leadingCells(r), leadingCells(rows[0])) }
	return isWide && slices.ContainsFunc(rows, differsFromFirst)
}

// leadingCells returns up to three cells after the first column. Later columns may have totals or remarks.
func leadingCells(r record) []string { return r.fields[1:min(len(r.fields), 4)] }

func hasOtherCells(r record) bool {
	return r.dictionary != "" || slices.ContainsFunc(leadingCells(r), isNotBinary)
}

// isNotBinary reports whether a cell is anything but 0, 1 or a missing value.
func isNotBinary(cell string) bool {
	x, err := parseNumber(cell)
	return err != nil || (x != 0 && x != 1 && !math.IsNaN(x))
}
