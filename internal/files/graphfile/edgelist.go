package graphfile

import (
	"slices"

	"gossip/internal/files/table"
	"gossip/internal/files/textfile"
)

// An edgeList is a table with one edge in each record.
//
//	# a comment, up to the end of the line; % also begins a comment
//	1 2
//	3,4
//	7          a line with one ID is a node, which may have no neighbors
//	1 5 0.25   a third column is a number that belongs to the edge, such as its weight
//	1 6 {'weight': 0.25, 'color': 'red'}   the attributes may be a dictionary, as networkx writes it
//
// Nodes may have names instead of IDs, such as Berlin, "New York" or (0, 1).
type edgeList struct {
	*textTable
	plan      columnPlan
	maxFields int // the maximum number of fields in a record; 0 for no limit
	spellings spellings
	loneRows  int // the number of rows below a header that have no second node
}

const (
	blanksHint = "if names contain blanks, put them in double quotes, or separate them with commas or tabs"
	ifLoneHint = "if it is a node without edges, add --graph-format edgelist"
	headerHint = "add --graph-header yes if it has titles, or --graph-header no if it is an edge"
)

func (t *textTable) readEdgeList() error {
	l := &edgeList{textTable: t}
	rows := l.sample
	if l.header != nil || l.opts.Header == HeaderYes {
		rows = rows[1:]
	}
	if err := l.planColumns(rows); err != nil {
		return err
	}
	t.ends = l.plan.ends
	l.spellings = spellings{
		unchecked: t.opts.Format == EdgeList,
		hasHeader: l.plan.titles != nil || t.hasNodeTitles(),
	}

	// The first records may be a header or counts. Hold them back until the rest of the file shows what they are.
	held := l.sample[:l.countHeldRecords()]
	if err := l.eachRecord(len(held), l.addData); err != nil {
		return err
	}
	if err := l.resolveHeld(held); err != nil {
		return err
	}

	if l.hints.konect && !l.directed {
		l.markUndirected(0)
	}
	if l.hints.bipartite {
		l.remark("the graph is bipartite, so its nodes are named left1, right1 and so on")
	}

	// Compare the edges with the number that a comment declares. Extra edges deserve a remark only in a file from
	// KONECT, because a file from SNAP may count an edge once and list both directions.
	declared := l.hints.edges
	hasTooFew := len(l.edges) < declared
	hasTooMany := l.hints.konect && declared > 0 && len(l.edges) > declared
	if hasTooFew || hasTooMany {
		l.doubt("the file declares %s, but lists %d", amount(declared, "edge"), len(l.edges))
	}
	if l.loneRows > 0 {
		l.remark("found no second node in %s", amount(l.loneRows, "line"))
	}

	return l.spellings.check(&l.nodes, l.splitter.separator != 0)
}

// isID reports whether a text is an integer in any spelling that a node ID may have, such as 7, 007 or 7.0.
func isID(text string) bool {
	_, ok := integerDigits(text)
	return ok
}

// field returns field i, or "" beyond the end of the record.
func (r record) field(i int) string {
	if i >= len(r.fields) {
		return ""
	}
	return r.fields[i]
}

// add adds the edge or the single node of a record.
func (l *edgeList) add(r record) error {
	if err := l.checkWidth(r); err != nil {
		return err
	}

	isLoneNode := len(r.fields) == 1
	if l.plan.titles != nil {
		isLoneNode = r.field(l.plan.ends[1]) == ""
	}
	if isLoneNode {
		return l.addLoneNode(r)
	}

	from, err := l.addEnd(r, 0)
	if err != nil {
		return err
	}
	if err := l.addEdgeFrom(from, r); err != nil {
		return err
	}
	return l.setDictionary(r.dictionary)
}

// addEdgeFrom adds the target of a record, the edge to that target, and the numbers of the edge.
func (l *edgeList) addEdgeFrom(from int32, r record) error {
	to, err := l.addEnd(r, 1)
	if err != nil {
		return err
	}
	if err := l.join(from, to); err != nil {
		return err
	}

	for _, f := range l.plan.numbers {
		if f.index >= len(r.fields) {
			continue
		}
		if err := l.numbers.set(f.column, len(l.edges)-1, r.fields[f.index]); err != nil {
			return err
		}
	}
	return nil
}

// checkWidth refuses a record that has too many fields.
func (l *edgeList) checkWidth(r record) error {
	hasFieldsBeforeDictionary := r.dictionary != "" && len(r.fields) > 2
	switch {
	case hasFieldsBeforeDictionary && l.splitter.separator != 0 && l.plan.titles == nil:
		return table.Hinted(blanksHint, "more than two fields precede the dictionary")
	case l.maxFields == 0 || len(r.fields) <= l.maxFields:
		return nil
	case l.plan.titles != nil:
		return table.Hinted("give every column a title, and put fields that contain the separator in double quotes",
			"the header has %d fields, but this line has %d", l.maxFields, len(r.fields))
	}
	return table.Hinted("write one edge per line, with the same columns in every line; "+blanksHint+
		"\nto ignore further columns, add --graph-format edgelist; if they have neighbors, add --graph-format adjlist",
		"%d fields are too many for an edge and its number", len(r.fields))
}

// addLoneNode adds the node of a record that has no second node, unless the record is probably not a node.
func (l *edgeList) addLoneNode(r record) error {
	// A single name is more likely a title, a footer or part of another format than a node.
	isChecked := !l.spellings.unchecked
	isName := !isID(r.fields[0])
	isSuspect := r.dictionary != "" || (isName && isChecked)
	if isSuspect && l.plan.titles == nil {
		hint := "write two nodes per line, with the same separator in every line, and begin other text with #; " +
			"gossip help topologies lists the other formats"
		if r.dictionary == "" {
			hint += "\n" + ifLoneHint
		}
		return table.Hinted(hint, "%s is not a node ID or an edge", table.Quote(r.fields[0]))
	}

	// In CSV with a header, exports write a node without edges as an ID with empty cells after it, such as "7,,". So a
	// single cell is suspect if no empty cells follow it, or if it is a name.
	hasCSVHeader := l.header != nil && l.splitter.separator != ' '
	isStrayCell := len(r.fields) == 1 && (r.unpadded || isName)
	if hasCSVHeader && isChecked && isStrayCell {
		return table.Hinted("complete or delete the line, or begin it with #; "+ifLoneHint,
			"%s is the only cell of the line, but an edge needs two nodes", table.Quote(r.fields[0]))
	}

	hasNumber := slices.ContainsFunc(l.plan.numbers, func(f numberField) bool { return r.field(f.index) != "" })
	if hasNumber {
		return table.Hinted("correct or delete the line; if it is a node without edges, "+ignoreNumbersHint,
			"the line has a number, but no second node")
	}

	if l.plan.titles != nil || hasCSVHeader {
		l.loneRows++
	}
	_, err := l.addEnd(r, 0)
	return err
}

// addEnd adds the source (0) or the target (1) of a record, with its attributes.
func (l *edgeList) addEnd(r record, end int) (int32, error) {
	text := r.field(l.plan.ends[end])
	if l.hints.bipartite && text != "" { // KONECT numbers each side from 1, so the IDs alone are not unique
		side := []string{"left", "right"}[end]
		return l.node(side + text)
	}

	node, err := l.node(text)
	if err != nil {
		return 0, err
	}

	for _, f := range l.plan.attributes {
		value := r.field(f.index)
		if f.end == end && value != "" {
			l.nodes.setAttribute(node, f.name, textfile.UnescapeCell(value))
		}
	}
	return node, l.spellings.add(node, text, end, r)
}
