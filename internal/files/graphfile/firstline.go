package graphfile

import (
	"slices"
	"strconv"

	"gossip/internal/files/table"
)

// countHeldRecords returns how many records at the top may be titles or counts, and wait for the end.
func (l *edgeList) countHeldRecords() int {
	isCount := func(r record, n int) bool {
		return len(r.fields) == n && r.dictionary == "" &&
			!slices.ContainsFunc(r.fields, func(f string) bool { return !isInteger(f) })
	}
	switch first := l.sample[0]; {
	case l.header != nil || l.opts.Header == HeaderYes:
		return 1
	case l.opts.Header == HeaderNo || l.hints.konect || len(l.sample) == 1:
		return 0
	case isCount(first, 1) && isCount(l.sample[1], 1):
		return 2
	case isCount(first, 1), isCount(first, 2), isCount(first, 3) && first.fields[0] == first.fields[1]:
		return 1
	}
	return 0
}

// resolveHeld adds the held records if they turn out to be edges or nodes.
func (l *edgeList) resolveHeld(held []record) (err error) {
	isData := false
	switch {
	case len(held) == 0 || l.plan.titles != nil:
	case l.opts.Header == HeaderYes:
		l.remark("line %d was read as a header", held[0].line)
	case l.header != nil:
		isData, err = l.resolveHeader()
	default:
		isData = l.resolveCounts(held)
	}
	for i := 0; isData && err == nil && i < len(held); i++ {
		l.numbers.line = held[i].line
		err = table.AtLine(held[i].line, l.add(held[i]))
	}
	return err
}

// resolveHeader reports whether a first line of names is an edge. It is if one of the names occurs again, or
// if it is the only line. Otherwise the edge would be disconnected from the rest: then it is a header if its
// titles are recognized or all nodes have IDs, and else ambiguous.
func (l *edgeList) resolveHeader() (isEdge bool, err error) {
	h := l.header
	source, target := l.sample[0].field(l.plan.ends[0]), l.sample[0].field(l.plan.ends[1])
	_, hasSource := l.nodes.find(source)
	_, hasTarget := l.nodes.find(target)
	_, most := widths(l.sample)
	switch {
	case hasSource || hasTarget || l.nodes.len() == 0 && !h.recognized:
		return true, nil
	case !h.recognized && l.spellings.hasWords():
		err = table.Hinted(headerHint, "%s and %s occur in no other line, so this is either a header or an edge that "+
			"is not connected to the rest", table.Quote(source), table.Quote(target))
	case most > len(h.titles):
		err = table.Hinted("give every column a title, such as source, target and weight",
			"the header has %d fields, but other lines have %d", len(h.titles), most)
	}
	l.remark("line %d was read as a header", h.line)
	return false, table.AtLine(h.line, err)
}

// resolveCounts reports whether the first numbers are an edge or nodes, and not the numbers of nodes and
// edges. They are counts if they are right, and if they would otherwise add a node or a self-loop. The number of
// nodes may include some without edges.
func (l *edgeList) resolveCounts(held []record) (isData bool) {
	last := held[len(held)-1]
	nodes, edges := held[0].fields[0], last.fields[len(last.fields)-1]
	n, _ := strconv.Atoi(nodes)
	m, _ := strconv.Atoi(edges)
	_, hasN := l.nodes.find(nodes)
	_, hasM := l.nodes.find(edges)
	inRange := l.spellings.largestID <= n && len(l.edges) > 0
	nodesMatch := inRange && n == l.nodes.len()
	edgesMatch := inRange && (m == len(l.edges) || 2*m == len(l.edges)) // the file may list both directions
	_, hasZero := l.nodes.find("0")
	isNextID := max(n, m) == l.nodes.len()+1 && !hasZero // then the line may well be an edge to one more node
	isCounts := edgesMatch && (nodesMatch || n > l.nodes.len() && !isNextID) &&
		(!hasN || !hasM || nodes == last.field(1))
	if len(last.fields) == 1 { // single IDs are nodes, unless the IDs are from 0 to n-1, or names
		isCounts = nodesMatch && !hasN && (hasZero || l.spellings.hasWords()) && (len(held) == 1 || edgesMatch)
	}
	switch {
	case isCounts:
		l.remark("skipped the counts of nodes and edges in line %d (to read them as data, add --graph-header no)",
			last.line)
		if n > l.nodes.len() {
			l.remark("left out %s that no line names", amount(n-l.nodes.len(), "node"))
		}
	case len(last.fields) > 1 && (edgesMatch && n >= l.nodes.len() || nodesMatch && !hasM && m > n+1):
		l.remark("line %d was read as an edge (if it has the counts of nodes and edges, add --graph-header yes)",
			last.line)
	}
	return !isCounts
}
