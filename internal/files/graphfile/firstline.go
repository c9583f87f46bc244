package graphfile

import (
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/files/table"
)

// countHeldRecords returns how many records at the top may be a header or the counts of nodes and edges. These records
// are held back until the rest of the file shows what they are.
func (l *edgeList) countHeldRecords() int {
	hasIntegers := func(r record, count int) bool {
		isOther := func(field string) bool { return !isInteger(field) }
		return len(r.fields) == count && r.dictionary == "" && !slices.ContainsFunc(r.fields, isOther)
	}

	first := l.sample[0]
	switch {
	case l.header != nil || l.opts.Header == HeaderYes:
		return 1
	case l.opts.Header == HeaderNo || l.hints.konect || len(l.sample) == 1:
		return 0
	case hasIntegers(first, 1) && hasIntegers(l.sample[1], 1): // each count has its own line
		return 2
	case hasIntegers(first, 1), hasIntegers(first, 2):
		return 1
	case hasIntegers(first, 3) && first.fields[0] == first.fields[1]: // the rows, columns and entries of a matrix
		return 1
	}
	return 0
}

// resolveHeld adds the held records if they turn out to be edges or nodes.
func (l *edgeList) resolveHeld(held []record) (err error) {
	isData := false
	switch {
	case len(held) == 0, l.plan.titles != nil: // the header has been read
	case l.opts.Header == HeaderYes:
		l.remark("line %d was read as a header", held[0].line)
	case l.header != nil:
		isData, err = l.resolveHeader()
	default:
		isData = l.resolveCounts(held)
	}

	if !isData {
		return err
	}
	return l.addAll(held, l.addData)
}

// resolveHeader reports whether a first line of names is an edge. The line is an edge if one of its names occurs
// again, or if it is the only line and has no known titles.
//
// Any other such line would be an edge that is disconnected from the rest of the graph. That line is a header if it has
// known titles, or if all other nodes have IDs. Otherwise it is ambiguous, which is an error.
func (l *edgeList) resolveHeader() (isEdge bool, err error) {
	h := l.header
	first := l.sample[0]
	source, target := first.field(l.plan.ends[0]), first.field(l.plan.ends[1])
	_, hasSource := l.nodes.find(source)
	_, hasTarget := l.nodes.find(target)
	isOnlyLine := l.nodes.len() == 0
	_, mostFields := widths(l.sample)

	switch {
	case hasSource, hasTarget, isOnlyLine && !h.recognized:
		return true, nil
	case !h.recognized && !h.hasDefaultTitles() && l.spellings.hasNames():
		err = table.Hinted(headerHint, "%s and %s occur in no other line, so this is either a header or an edge that "+
			"is not connected to the rest", table.Quote(source), table.Quote(target))
	case mostFields > len(h.titles):
		err = table.Hinted("give every column a title, such as source, target and weight",
			"the header has %d fields, but other lines have %d", len(h.titles), mostFields)
	}

	l.remark("line %d was read as a header", h.line)
	return false, table.AtLine(h.line, err)
}

// addData is like add. If the first record is refused, the hint also says how to skip it as a header.
func (l *edgeList) addData(r record) error {
	if r.line != l.sample[0].line || l.opts.Header != "" {
		return l.add(r)
	}

	hadStray := l.spellings.stray != nil // a held record is added after the others
	err := l.add(r)
	if !hadStray {
		l.spellings.stray = withHeaderHint(l.spellings.stray)
	}
	return withHeaderHint(err)
}

// withHeaderHint extends the hint of an error in the first record. It leaves nil as it is.
func withHeaderHint(err error) error {
	hint := problem.HintOf(err)
	if hint == "" {
		return err
	}
	return table.Hinted(hint+"\nif the line has titles, add --graph-header yes", "%w", err)
}
