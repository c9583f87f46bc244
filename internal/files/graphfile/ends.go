package graphfile

import (
	"maps"
	"slices"

	"gossip/internal/files/table"
)

// This file refuses an edge list without known titles if its nodes may be in other columns than the first two.

// checkFirstColumn refuses a column that may precede the nodes.
func (l *edgeList) checkFirstColumn(rows []record) error {
	wide := slices.DeleteFunc(slices.Clone(rows), func(r record) bool { return len(r.fields) < 3 })
	isFraction := func(field string) bool { return isAnyNumber(field) && !isID(field) }
	mayHaveThirdNode := 2*len(wide) > len(rows) && !columnHas(rows, 2, isFraction)

	var content string
	switch {
	case mayHaveThirdNode && l.hasKeywordColumn(wide): // the other lines may have other keywords
		content = "a keyword"
	case mayHaveThirdNode && len(wide) == len(rows) && hasIndexColumn(rows):
		content = "an index"
	case l.mayHaveTimes:
		content = "times"
	default:
		return nil
	}
	return table.Hinted("add --node-columns 2,3 if it has "+content+", or --node-columns 1,2 if it has nodes",
		"the first column can have %s or nodes", content)
}

// hasKeywordColumn reports whether all rows begin with the same word, followed by two IDs or two names.
func (l *edgeList) hasKeywordColumn(rows []record) bool {
	first := rows[0].fields
	recurs := len(rows) > 1 || (len(l.sample) > 1 && l.sample[0].fields[0] == first[0]) // the header may be an edge
	return recurs && len(columnSet(rows, 0)) == 1 && isWord(first[0]) && isWord(first[1]) == isWord(first[2])
}

// hasIndexColumn reports whether the first column may be a row index. pandas counts rows from 0. R counts them from 1,
// and quotes the numbers. Any other count shows only in its reading as edges, which has a self-loop or a third name.
func hasIndexColumn(rows []record) bool {
	if !columnHas(rows, 0, isWord) && hasOnlyWords(rows, 1) && hasOnlyWords(rows, 2) { // a number before two names
		return true
	}

	// The first column of a path graph counts up too, but there each edge begins where the previous edge ends.
	pathSteps := 0
	for i := 1; i < len(rows); i++ {
		if rows[i].fields[0] == rows[i-1].fields[1] {
			pathSteps++
		}
	}
	isPath := 2*pathSteps >= len(rows)
	hasLoop := countLoops(rows, 0) > 0
	if firstColumnCountsFrom(rows, 0) {
		return hasLoop || (len(rows) > 2 && !isPath)
	}
	return firstColumnCountsFrom(rows, 1) && (hasLoop || (rows[0].quoted && !isPath))
}

// checkLaterColumns refuses kinds of edges between the nodes, and names after the second column.
func (l *edgeList) checkLaterColumns(rows []record) error {
	nodesHaveNames := len(rows) == 0 || columnHas(rows, 0, isWord) || columnHas(rows, 1, isWord)
	hasThirdName := hasOnlyWords(l.sample, 2) || (l.splitter.separator == ' ' && hasOnlyWords(l.sample, 3))

	switch {
	case hasRelationColumn(l.sample):
		return errRelationColumn(l.sample)
	case nodesHaveNames && hasThirdName && l.opts.EdgeColumn == "" && l.sample[0].dictionary == "":
		at := slices.IndexFunc(l.sample, func(r record) bool { return isWord(r.field(2)) || isWord(r.field(3)) })
		return table.Hinted("add --graph-format adjlist if they have neighbors, --node-columns 2,3 if the first "+
			"column has no nodes, or --node-columns 1,2 to ignore them\n"+blanksHint,
			"line %d: the columns after the second can have nodes too", l.sample[at].line)
	}
	return nil
}

// hasRelationColumn reports whether the second column has kinds of edges instead of nodes, such as pp in "1 pp 2". It
// looks for one of two signs:
//
//   - The second column has the same word in every row.
//   - The first and third columns share nodes with each other, but share none with the second column.
func hasRelationColumn(rows []record) bool {
	rows = slices.DeleteFunc(slices.Clone(rows), func(r record) bool { return len(r.fields) == 1 })
	least, _ := widths(rows)
	if least < 3 || len(rows) < 2 || columnHas(rows, 1, isAnyNumber) {
		return false
	}

	source, target := rows[0].fields[0], rows[0].fields[2]
	hasOneRelation := len(columnSet(rows, 1)) == 1
	if hasOneRelation {
		return (isID(source) && isID(target)) || (isWord(source) && isWord(target))
	}

	if overlap(rows, 0, 1) > 0 || overlap(rows, 1, 2) > 0 {
		return false
	}
	shared := overlap(rows, 0, 2)
	return shared >= 0.5 || (isWord(target) && shared > 0)
}

// errRelationColumn returns the error for rows for which hasRelationColumn holds.
func errRelationColumn(rows []record) error {
	least, most := widths(rows)

	// The simulator called "The ONE" writes a contact as a time, a kind of event and two nodes. In such a file, the
	// third column shares more fields with the fourth column than with the first.
	if shared := overlap(rows, 2, 3); least >= 4 && shared > max(1.0/3, overlap(rows, 0, 2)) {
		return table.Hinted("add --node-columns 3,4 if each line has a time, a kind of event and two nodes",
			"the second column can have kinds of events, such as %s", table.Quote(rows[0].fields[1]))
	}

	hint := "add --node-columns 1,3 if it has kinds of edges, or --node-columns 1,2 if it has nodes"
	if least < most { // in SIF, a line can have several targets
		hint = "add --graph-format sif if it has kinds of edges, or --graph-format adjlist if it has nodes"
	}
	examples := slices.Sorted(maps.Keys(columnSet(rows, 1)))
	return table.Hinted(hint, "the second column can have kinds of edges, such as %s", quoteAll(examples))
}
