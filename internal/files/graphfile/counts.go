package graphfile

import "strconv"

// counts holds the numbers of nodes and edges that a file declares in a line.
type counts struct{ line, nodes, edges int }

// A contradiction holds the counts that a file declares, and the numbers of nodes and edges in its other lines.
type contradiction struct {
	declared     counts
	nodes, edges int
}

// hasLineOfCounts reports whether the form of the first record shows that it has the counts of nodes and edges. For a
// count of n nodes, the next n records must have another number of fields, and no record may begin with an ID above n.
func (t *textTable) hasLineOfCounts() bool {
	first, rows := t.sample[0], t.sample[1:]
	isTwoIntegers := len(first.fields) == 2 && isInteger(first.fields[1])
	hasOnlyCounts := isTwoIntegers || isSquareSize(first.fields)
	if !hasOnlyCounts || t.opts.Header != "" {
		return false
	}

	nodeCount, _ := strconv.Atoi(first.fields[0])
	hasSmallerID := false // without a smaller ID, the records may be the edges of a star
	for i, r := range rows {
		id, err := strconv.Atoi(r.fields[0])
		isUnlikeFirst := len(r.fields) > 1 && len(r.fields) != len(first.fields)
		if err != nil || id > nodeCount || (i < nodeCount && !isUnlikeFirst) {
			return false
		}
		hasSmallerID = hasSmallerID || id < nodeCount
	}
	return hasSmallerID
}

// A countsVerdict says what the numbers at the top of an edge list are.
type countsVerdict int

const (
	areData        countsVerdict = iota // an edge, or single nodes
	mayBeCounts                         // probably an edge, but the numbers fit the other lines too
	areRightCounts                      // counts that match the other lines
	areWrongCounts                      // counts that the other lines contradict
)

// resolveCounts decides whether the held numbers are the counts of the nodes and edges, or data. The held lines are
// "NODES EDGES", "NODES NODES EDGES", or "NODES" with an optional second line "EDGES".
func (l *edgeList) resolveCounts(held []record) (isData bool) {
	last := held[len(held)-1]
	c := counts{line: last.line}
	c.nodes, _ = strconv.Atoi(held[0].fields[0])
	c.edges, _ = strconv.Atoi(last.fields[len(last.fields)-1])

	var verdict countsVerdict
	if len(last.fields) == 1 {
		verdict = l.judgeLoneNumbers(held, c)
	} else {
		verdict = l.judgeLine(last, c)
	}

	switch verdict {
	case areRightCounts:
		l.remark("skipped the counts of nodes and edges in line %d (to read them as data, add --graph-header no)",
			c.line)
		if unlisted := c.nodes - l.nodes.len(); unlisted > 0 {
			l.remark("left out %s that no line names", amount(unlisted, "node"))
		}
	case mayBeCounts:
		l.doubt("line %d was read as an edge (if it has the counts of nodes and edges, add --graph-header yes)", c.line)
	case areWrongCounts:
		l.contradiction = &contradiction{declared: c, nodes: l.nodes.len(), edges: len(l.edges)}
		if l.opts.Format != "" { // checkPlausible accepts the file, so the user needs a warning
			l.doubt("the other lines contradict any counts in line %d, so it was read as data", c.line)
		}
	}
	return verdict != areRightCounts
}

// compareCounts compares counts with the rest of the file, which may list each edge in both directions. Nothing matches
// unless the IDs fit, that is, unless the file has edges and no ID is above the count of the nodes.
func (l *edgeList) compareCounts(c counts) (idsFit, nodesMatch, edgesMatch bool) {
	edges := len(l.edges)
	if edges == 0 || l.spellings.largestID > c.nodes {
		return false, false, false
	}
	return true, c.nodes == l.nodes.len(), c.edges == edges || 2*c.edges == edges
}

// judgeLoneNumbers judges one or two lines with a single number each. A line with the number n could also be the node
// n, the last of the nodes 1 to n. So the number is taken as a count only if it does not look like the other nodes:
// they have names, or the IDs 0 to n-1.
func (l *edgeList) judgeLoneNumbers(held []record, c counts) countsVerdict {
	_, nodesMatch, edgesMatch := l.compareCounts(c)
	isUnlikeNodes := !l.hasNode(held[0].fields[0]) && (l.hasNode("0") || l.spellings.hasNames())

	switch {
	case !nodesMatch || !isUnlikeNodes:
		return areData
	case len(held) == 1 || edgesMatch:
		return areRightCounts
	}
	return areWrongCounts
}

// judgeLine judges a line with both numbers. They are right counts if both of these hold:
//
//   - They match the rest of the file. The count of the nodes may include nodes without edges.
//   - The line is unlike an edge: it has another form, or would add a self-loop or a node that no other line has.
func (l *edgeList) judgeLine(r record, c counts) countsVerdict {
	idsFit, nodesMatch, edgesMatch := l.compareCounts(c)
	nodeCountIsID := l.hasNode(r.fields[0])
	edgeCountIsID := l.hasNode(r.fields[len(r.fields)-1])
	hasOtherForm := l.hasLineOfCounts()

	// If the larger number is the next unused ID, the line may well be an edge to one more node.
	nodes := l.nodes.len()
	isNextID := max(c.nodes, c.edges) == nodes+1 && !l.hasNode("0") && !hasOtherForm
	countsUnlistedNodes := c.nodes > nodes && !isNextID
	wouldAddLoop := r.fields[0] == r.fields[1]
	isUnlikeEdge := hasOtherForm || wouldAddLoop || !nodeCountIsID || !edgeCountIsID

	// As an edge, such a line would end far above all other IDs.
	isFarFromIDs := idsFit && !edgeCountIsID && c.edges > c.nodes+1

	switch {
	case edgesMatch && (nodesMatch || countsUnlistedNodes) && isUnlikeEdge:
		return areRightCounts
	case edgesMatch && c.nodes >= nodes:
		return mayBeCounts
	case hasOtherForm, isFarFromIDs && (nodesMatch || !nodeCountIsID):
		return areWrongCounts
	}
	return areData
}

func (l *edgeList) hasNode(text string) bool {
	_, found := l.nodes.find(text)
	return found
}
