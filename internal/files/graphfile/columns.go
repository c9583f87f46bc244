package graphfile

import (
	"maps"
	"slices"
	"strconv"

	"gossip/internal/files/table"
)

// planColumns decides from the first rows what each column holds.
func (l *edgeList) planColumns(rows []record) error {
	if l.header != nil {
		isTableOfNodes := l.header.isOfNodes() && l.opts.NodeColumns == "" && l.opts.Format == ""
		if isTableOfNodes {
			return table.Hinted("use the table of the edges, or choose the columns of their ends with --node-columns",
				"the file is a table of nodes, with the columns %s", quoteAll(l.header.titles))
		}
		l.header.confirm(rows)
		if l.header.certain {
			l.plan.titles = l.header.titles
		}
	}

	if err := l.plan.findEnds(l.opts.NodeColumns, rows); err != nil {
		return err
	}
	if l.plan.titles == nil {
		return l.planUntitled(rows)
	}

	l.maxFields = len(l.plan.titles)
	remark, err := l.plan.planOtherColumns(&l.numbers, l.header.line)
	l.remark("%s", remark)

	_, _, hasKnownTitles := findNodeTitles(l.plan.titles)
	l.hasGuessedColumns = !hasKnownTitles && l.opts.NodeColumns == "" && l.plan.ignored != nil
	return err
}

// planUntitled plans a table without a header. The column after the nodes has the numbers of the edges, and any
// further columns are ignored.
func (l *edgeList) planUntitled(rows []record) error {
	least, most := widths(rows)
	knowsEnds := l.opts.Format == EdgeList || l.opts.NodeColumns != "" || l.hints.konect
	if least >= 3 && hasConnectorColumn(l.sample) && l.opts.NodeColumns == "" {
		l.plan.ends = [2]int{0, 2}
		knowsEnds = true
	}

	if !knowsEnds && hasIndexColumn(rows) {
		return table.Hinted("add --node-columns 2,3 if it is an index, or --node-columns 1,2 if it has nodes",
			"the first column counts the lines, so it can be an index")
	}
	if l.mayHaveTimes {
		return errContactsOrEdges()
	}
	if !knowsEnds && hasRelationColumn(l.sample) {
		return errRelationColumn(l.sample)
	}

	l.hasGuessedColumns = !knowsEnds && least > 3

	decided := knowsEnds || l.opts.EdgeColumn != ""
	if !decided {
		// Without other evidence, a line may have two nodes and a number. It may have more fields if all rows are
		// equally wide, and if the extra fields cannot be parts of names with spaces.
		l.maxFields = 3
		if l.hasLineOfCounts() { // the counts are not one of the rows
			least, _ = widths(rows[1:])
		}
		if least == most && !l.mayHaveSpacesInNames(rows) {
			l.maxFields = max(most, 3)
		}
	}
	return l.planNumberColumn(rows, decided)
}

// planNumberColumn chooses the column of the numbers. decided reports whether the flags or the file have already
// determined the layout.
func (l *edgeList) planNumberColumn(rows []record, decided bool) error {
	_, most := widths(rows)
	if chosen, err := strconv.Atoi(l.opts.EdgeColumn); err == nil {
		if chosen < 1 || chosen > most {
			return errNoColumn("--edge-column", l.opts.EdgeColumn, nil)
		}
		l.plan.numbers = []numberField{{chosen - 1, l.numbers.positional()}}
		return nil
	}

	// The column after the nodes usually has the numbers. If it has text instead, it is ignored, unless the text may
	// name a third node. The text cannot name a node if the layout is decided, or if the nodes have IDs, not names.
	afterNodes := slices.Max(l.plan.ends[:]) + 1
	isText := columnHas(rows, afterNodes, isWord) && !columnHas(rows, afterNodes, isAnyNumber)
	nodesHaveNames := columnHas(rows, 0, isWord) || columnHas(rows, 1, isWord)
	isIgnored := l.opts.EdgeColumn == "" && isText && (decided || !nodesHaveNames)

	used := afterNodes // the number of leading columns that are read
	if !isIgnored {
		l.plan.numbers = []numberField{{afterNodes, l.numbers.positional()}}
		used++
	}
	if most > used && l.opts.EdgeColumn != NoColumn {
		l.remark("ignored the columns from %d on", used+1)
	}
	return nil
}

// hasConnectorColumn reports whether the second column has only arrows and dashes, as in "1 -> 2".
func hasConnectorColumn(rows []record) bool {
	isOther := func(field string) bool { return !slices.Contains([]string{"-", "--", "->", "<->"}, field) }
	return !columnHas(rows, 1, isOther)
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
	overlapAsEvents := overlap(rows, 2, 3)
	overlapAsRelations := overlap(rows, 0, 2)
	hasEvents := least >= 4 && overlapAsEvents > 1.0/3 && overlapAsEvents > overlapAsRelations
	if hasEvents {
		return table.Hinted("add --node-columns 3,4 if each line has a time, a kind of event and two nodes",
			"the second column can have kinds of events, such as %s", table.Quote(rows[0].fields[1]))
	}

	flag := "--node-columns 1,3"
	if least < most { // in SIF, a line can have several targets
		flag = "--graph-format sif"
	}
	relations := columnSet(rows, 1)
	examples := slices.Sorted(maps.Keys(relations))
	return table.Hinted("add "+flag+" if it has kinds of edges, or --node-columns 1,2 if it has nodes",
		"the second column can have kinds of edges, such as %s", quoteAll(examples))
}

// mayHaveSpacesInNames reports whether the columns after the second may be parts of names that contain spaces.
func (l *edgeList) mayHaveSpacesInNames(rows []record) bool {
	return l.splitter.separator == ' ' && slices.ContainsFunc(rows, func(r record) bool {
		return len(r.fields) > 2 && isWord(r.fields[0]) && slices.ContainsFunc(r.fields[2:], isWord)
	})
}

// hasIndexColumn reports whether the first column may be a row index. pandas counts rows from 0. R counts them from 1,
// and quotes the numbers.
func hasIndexColumn(rows []record) bool {
	// After an index, the second and third columns would be the nodes, and a node cannot be a fraction.
	least, _ := widths(rows)
	isFraction := func(field string) bool { return isAnyNumber(field) && !isID(field) }
	if least < 3 || columnHas(rows, 2, isFraction) {
		return false
	}

	// The first column of a path graph counts up too, but there each edge begins where the previous edge ends.
	pathSteps := 0
	for i := 1; i < len(rows); i++ {
		if rows[i].fields[0] == rows[i-1].fields[1] {
			pathSteps++
		}
	}
	if 2*pathSteps >= len(rows) {
		return false
	}
	return firstColumnCountsFrom(rows, 0) || (rows[0].quoted && firstColumnCountsFrom(rows, 1))
}
