package graphfile

import (
	"maps"
	"slices"
	"strconv"

	"gossip/internal/files/table"
)

// planColumns decides what the fields are, given the first rows.
func (l *edgeList) planColumns(rows []record) error {
	if l.header != nil {
		if l.header.isOfNodes() && l.opts.NodeColumns == "" && l.opts.Format == "" {
			return table.Hinted("use the table of the edges, or choose the columns of their ends with --node-columns",
				"the file is a table of nodes, with the columns %s", quoteAll(l.header.titles))
		}
		if l.header.confirm(rows); l.header.certain {
			l.plan.titles = l.header.titles
		}
	}
	if err := l.plan.findEnds(l.opts.NodeColumns); err != nil {
		return err
	}
	if l.plan.titles == nil {
		return l.planUntitled(rows)
	}
	l.maxFields = len(l.plan.titles)
	remark, err := l.plan.findTitled(&l.numbers, l.header.line)
	l.remark("%s", remark)
	return err
}

// planUntitled takes the column after the nodes for the numbers, and ignores further ones.
func (l *edgeList) planUntitled(rows []record) error {
	least, most := widths(rows)
	knowsEnds := l.opts.Format == EdgeList || l.opts.NodeColumns != "" || l.hints.konect
	if l.opts.NodeColumns == "" && least >= 3 && !columnHas(l.sample, 1, isNoConnector) {
		l.plan.ends, knowsEnds = [2]int{0, 2}, true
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
	decided := knowsEnds || l.opts.EdgeColumn != ""
	if !decided {
		if l.maxFields = 3; least == most && !l.mayHaveBlanks(rows) {
			l.maxFields = max(most, 3)
		}
	}
	return l.planNumberColumn(rows, decided)
}

// planNumberColumn chooses the column of the numbers. It ignores a column of text if the layout is decided, or
// if the nodes have IDs, so that the text cannot be a further node.
func (l *edgeList) planNumberColumn(rows []record, decided bool) error {
	_, most := widths(rows)
	index := slices.Max(l.plan.ends[:]) + 1
	used := index
	switch chosen, err := strconv.Atoi(l.opts.EdgeColumn); {
	case err == nil && (chosen < 1 || chosen > most):
		return errNoColumn("--edge-column", l.opts.EdgeColumn, nil)
	case err == nil:
		l.plan.numbers = []numberField{{chosen - 1, l.numbers.positional()}}
		return nil
	case l.opts.EdgeColumn == "" && columnHas(rows, index, isWord) && !columnHas(rows, index, isValue) &&
		(decided || !columnHas(rows, 0, isWord) && !columnHas(rows, 1, isWord)): // a column of text
	default:
		l.plan.numbers, used = []numberField{{index, l.numbers.positional()}}, index+1
	}
	if most > used && l.opts.EdgeColumn != NoColumn {
		l.remark("ignored the columns from %d on", used+1)
	}
	return nil
}

func isNoConnector(field string) bool {
	return !slices.Contains([]string{"-", "--", "->", "<->"}, field)
}

// hasRelationColumn reports whether words that are no nodes stand between two nodes, as in "1 pp 2". Either it is
// always the same word, or the columns beside it share nodes.
func hasRelationColumn(rows []record) bool {
	rows = slices.DeleteFunc(slices.Clone(rows), func(r record) bool { return len(r.fields) == 1 })
	if least, _ := widths(rows); least < 3 || len(rows) < 2 || columnHas(rows, 1, isValue) {
		return false
	}
	source, target := rows[0].fields[0], rows[0].fields[2]
	if len(columnSet(rows, 1)) == 1 {
		return isID(source) && isID(target) || isWord(source) && isWord(target)
	}
	return overlap(rows, 0, 1) == 0 && overlap(rows, 1, 2) == 0 &&
		(overlap(rows, 0, 2) >= 0.5 || isWord(target) && overlap(rows, 0, 2) > 0)
}

func errRelationColumn(rows []record) error {
	flag := "--node-columns 1,3"
	least, most := widths(rows)
	if least >= 4 && overlap(rows, 2, 3) > max(overlap(rows, 0, 2), 1.0/3) { // as the ONE simulator writes contacts
		return table.Hinted("add --node-columns 3,4 if each line has a time, a kind of event and two nodes",
			"the second column can have kinds of events, such as %s", table.Quote(rows[0].fields[1]))
	}
	if least < most {
		flag = "--graph-format sif"
	}
	return table.Hinted("add "+flag+" if it has kinds of edges, or --node-columns 1,2 if it has nodes",
		"the second column can have kinds of edges, such as %s", quoteAll(slices.Sorted(maps.Keys(columnSet(rows, 1)))))
}

// mayHaveBlanks reports whether the further columns may be parts of names that contain spaces.
func (l *edgeList) mayHaveBlanks(rows []record) bool {
	return l.splitter.separator == ' ' && slices.ContainsFunc(rows, func(r record) bool {
		return len(r.fields) > 2 && isWord(r.fields[0]) && slices.ContainsFunc(r.fields[2:], isWord)
	})
}

// hasIndexColumn reports whether the first column may be the index of pandas or R, which count from 0 and 1.
// A path has such a column, too.
func hasIndexColumn(rows []record) bool {
	least, _ := widths(rows)
	if least < 3 || columnHas(rows, 2, func(f string) bool { return isValue(f) && !isID(f) }) {
		return false
	}
	steps := 0
	for i := 1; i < len(rows); i++ {
		if rows[i].fields[0] == rows[i-1].fields[1] {
			steps++
		}
	}
	return 2*steps < len(rows) && (firstColumnCounts(rows, 0) || rows[0].quoted && firstColumnCounts(rows, 1))
}
