package graphfile

import (
	"cmp"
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
	if l.hasGuessedColumns && l.header.hasDefaultTitles() && l.plan.ends[0] == 0 && l.opts.Format == "" {
		return cmp.Or(err, l.checkFirstColumn(rows))
	}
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

	if !knowsEnds || l.mayHaveTimes {
		if err := cmp.Or(l.checkFirstColumn(rows), l.checkLaterColumns(rows)); err != nil {
			return err
		}
	}

	l.hasGuessedColumns = !knowsEnds && least > 3
	if !knowsEnds && l.opts.EdgeColumn == "" {
		// Without other evidence, a line may have two nodes and a number. It may have more fields if all rows are
		// equally wide.
		l.maxFields = 3
		if l.hasLineOfCounts() { // the counts are not one of the rows
			least, _ = widths(rows[1:])
		}
		if least == most {
			l.maxFields = max(most, 3)
		}
	}
	return l.planNumberColumn(rows)
}

// planNumberColumn chooses the column of the numbers.
func (l *edgeList) planNumberColumn(rows []record) error {
	_, most := widths(rows)
	if chosen, err := strconv.Atoi(l.opts.EdgeColumn); err == nil {
		if chosen < 1 || chosen > most {
			return errNoColumn("--edge-column", l.opts.EdgeColumn, nil)
		}
		l.plan.numbers = []numberField{{chosen - 1, l.numbers.positional()}}
		return nil
	}

	// The column after the nodes usually has the numbers. If it has text instead, it is ignored.
	afterNodes := slices.Max(l.plan.ends[:]) + 1
	isIgnored := l.opts.EdgeColumn == "" && hasOnlyWords(rows, afterNodes)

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
