package graphfile

import (
	"math"
	"slices"

	"gossip/internal/files/table"
)

// This file recognizes tables of 0 and 1, such as a matrix that says which people have attended which events.

// checkBinaryTable refuses a table of 0 and 1 that is not square. Read as an edge list, it has the nodes 0 and 1.
func (t *textTable) checkBinaryTable() error {
	hasChosenColumns := t.opts.NodeColumns != "" && !t.beginsWithTimes
	hasCommentOfEdgeList := t.hints.konect || t.hints.edges > 0 || t.directed
	isCertainlyEdgeList := hasChosenColumns || hasCommentOfEdgeList || t.hasNodeTitles()
	if t.format != EdgeList || isCertainlyEdgeList || !t.isBinaryTable() {
		return nil
	}

	ifMatrix := "give the rows and the columns different names, and add --graph-format matrix"
	if t.hasTwoSetsOfLabels() {
		ifMatrix = "add --graph-format matrix"
	}
	hint := "if each 1 links its row to its column, " + ifMatrix + "; if each line is an edge, add " +
		"--graph-format edgelist"
	return table.Hinted(hint, "the file is a table of 0 and 1, not a list of edges")
}

// isBinaryTable reports whether the rows of the sample have only 0 and 1 after their first column, which may have
// labels. A table that could be the edge list of two nodes, or that of a star, does not count.
func (t *textTable) isBinaryTable() bool {
	rows := withoutTitlesAndTotals(t.sample)
	if len(rows) < 2 || slices.ContainsFunc(rows, hasOtherCells) {
		return false
	}

	_, width := widths(rows)
	hasOnlyTwoNodes := width > 1 && !columnHas(rows, t.ends[0], isNotBinary)
	if hasOnlyTwoNodes {
		return width > 2 || len(rows) > 2 // two nodes have one edge in each direction
	}

	// Three columns of numbers may be edges with weights.
	hasNoLabel := func(r record) bool { return !isWord(r.fields[0]) }
	isWide := width > 3 || (width == 3 && !slices.ContainsFunc(rows, hasNoLabel))

	differsFromFirst := func(r record) bool { return !slices.Equal(leadingCells(r), leadingCells(rows[0])) }
	return isWide && slices.ContainsFunc(rows, differsFromFirst)
}

// withoutTitlesAndTotals drops the first and the last row if they have other cells than 0 and 1, unless they look like
// edges.
func withoutTitlesAndTotals(rows []record) []record {
	first := rows[0]
	mayBeTitles := len(first.fields) > 3 || first.fields[0] == "" || slices.ContainsFunc(first.fields, isWord)
	if mayBeTitles && hasOtherCells(first) {
		rows = rows[1:]
	}
	if len(rows) == 0 {
		return nil
	}

	last := rows[len(rows)-1]
	mayBeTotals := len(last.fields) > 3 && isWord(last.fields[0])
	if mayBeTotals && hasOtherCells(last) {
		rows = rows[:len(rows)-1]
	}
	return rows
}

// leadingCells returns up to three cells after the first column. Later columns may have totals or remarks.
func leadingCells(r record) []string { return r.fields[1:min(len(r.fields), 4)] }

func hasOtherCells(r record) bool {
	return r.dictionary != "" || slices.ContainsFunc(leadingCells(r), isNotBinary)
}

// hasTwoSetsOfLabels reports whether both the rows and the columns have labels, and no row has the label of a column.
func (t *textTable) hasTwoSetsOfLabels() bool {
	m := t.matrixShape()
	if m.titles == nil || m.labelColumns == 0 {
		return false
	}

	labels := columnSet(t.sample[1:], 0)
	return !slices.ContainsFunc(m.titles, func(title string) bool { return labels[title] })
}

// isBinaryMatrix reports whether the sample has no numbers other than 0 and 1, and is therefore not a matrix of times.
func (t *textTable) isBinaryMatrix() bool {
	m := t.matrixShape()
	for _, r := range t.sample[m.titleRows:] {
		if slices.ContainsFunc(r.fields[m.labelColumns:], isNotBinary) {
			return false
		}
	}
	return true
}

// isNotBinary reports whether a cell is anything but 0, 1 or a missing value.
func isNotBinary(cell string) bool {
	x, err := parseNumber(cell)
	return err != nil || (x != 0 && x != 1 && !math.IsNaN(x))
}
