package graphfile

import (
	"math"
	"slices"

	"gossip/internal/files/table"
)

// checkCells refuses an edge list whose nodes are the cells of a matrix that findMatrix has not recognized, such as a
// table that says which people have attended which events.
func (t *textTable) checkCells() error {
	hasChosenColumns := t.opts.NodeColumns != "" && !t.beginsWithTimes
	hasCommentOfEdgeList := t.hints.konect || t.hints.edges > 0 || t.directed
	if t.format != EdgeList || hasChosenColumns || hasCommentOfEdgeList || t.hasNodeTitles() {
		return nil
	}

	switch {
	case isBinaryTable(t.sample):
		ifMatrix := "give the rows and the columns different names, and add --graph-format matrix"
		if m := t.apparentShape(); m.otherLabel() != "" {
			ifMatrix = "add --graph-format matrix"
		}
		return table.Hinted("if each 1 links its row to its column, "+ifMatrix,
			"the file is a table of 0 and 1, not a list of edges")
	case t.nodes.len() == 2 && len(t.edges) > 2: // two nodes have one edge in each direction
		hint := "write one edge per line, or a square matrix of 0 and 1"
		if countLoops(t.sample, t.ends[0]) == 0 { // the cells of a matrix would give self-loops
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
