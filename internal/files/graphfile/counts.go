package graphfile

import (
	"slices"
	"strconv"

	"gossip/internal/files/table"
)

// counts holds the numbers of nodes and edges that a file declares in a line.
type counts struct{ line, nodes, edges int }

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

// resolveCounts decides whether the held numbers are the counts of the nodes and edges, or data. The held lines are
// "NODES EDGES", "NODES NODES EDGES", or "NODES" with an optional second line "EDGES".
func (l *edgeList) resolveCounts(held []record) (isData bool) {
	last := held[len(held)-1]
	c := counts{line: last.line}
	c.nodes, _ = strconv.Atoi(held[0].fields[0])
	c.edges, _ = strconv.Atoi(last.fields[len(last.fields)-1])

	// A line with the number n alone could also be the node n, the last of the nodes 1 to n. So the number is a count
	// only if it does not look like the other nodes: they have names, or the IDs 0 to n-1.
	isLine := len(last.fields) > 1
	isUnlikeNodes := !l.hasNode(held[0].fields[0]) && (l.hasNode("0") || l.spellings.hasNames())
	if !isLine && (!l.nodesMatch(c) || !isUnlikeNodes) {
		return true
	}

	// The count of the nodes may include nodes without edges.
	hasEdgeCount := isLine || len(held) == 2
	matches := c.nodes >= l.nodes.len() && (!hasEdgeCount || l.edgesMatch(c))

	switch {
	case matches && (!isLine || l.isUnlikeEdge(last, c)):
		l.remark("skipped the counts of nodes and edges in line %d (to read them as data, add --graph-header no)",
			c.line)
		if unlisted := c.nodes - l.nodes.len(); unlisted > 0 {
			l.remark("left out %s that no line names", amount(unlisted, "node"))
		}
		return false
	case matches:
		l.doubt("line %d was read as an edge (if it has the counts of nodes and edges, add --graph-header yes)", c.line)
	case !isLine, l.hasLineOfCounts(), l.endsFarAboveIDs(c):
		l.doubt("line %d was read as an edge; as counts, it would not match the other lines", c.line)
		if !isLine || l.hasWrongCounts(last, c) {
			l.wrongCounts = l.errWrongCounts(c)
		}
	}
	return true
}

func (l *edgeList) errWrongCounts(c counts) error {
	err := table.Hinted("check that the file is complete, and that each of its other lines is an edge; if the first "+
		"numbers are nodes and not counts, add --graph-header no",
		"the file declares %s and %s, but its other lines have %s and %s", amount(c.nodes, "node"),
		amount(c.edges, "edge"), amount(l.nodes.len(), "node"), amount(len(l.edges), "edge"))
	return table.AtLine(c.line, err)
}

// isUnlikeEdge reports whether a line of numbers has another form than the other lines, or would add a self-loop or a
// node that no other line has.
func (l *edgeList) isUnlikeEdge(r record, c counts) bool {
	// If the larger number is the next unused ID, the line may well be an edge to one more node.
	isNextID := max(c.nodes, c.edges) == l.nodes.len()+1 && !l.hasNode("0")
	if isNextID && !l.nodesMatch(c) {
		return false
	}

	wouldAddLoop := r.fields[0] == r.fields[1]
	return l.hasLineOfCounts() || wouldAddLoop || !l.hasBothAsNodes(r)
}

// hasWrongCounts reports whether numbers that do not match the other lines are counts nevertheless.
func (l *edgeList) hasWrongCounts(r record, c counts) bool {
	mayAddNextID := len(r.fields) == 2 && max(c.nodes, c.edges) == l.spellings.largestID+1

	switch {
	case l.listsNodesBeforeEdges(r, c):
		return true
	case !l.idsFit(c), l.hasBothAsNodes(r), mayAddNextID:
		return false
	case l.hasLineOfCounts() && len(l.edges) < c.edges: // the file is truncated
		return true
	}
	return l.endsFarAboveIDs(c) && (l.nodesMatch(c) || !l.hasNode(r.fields[0]))
}

// listsNodesBeforeEdges reports whether the counts of a connected graph precede a numbered line for each node, as in
// the format of Inet. The coordinates in these lines have been read as IDs, so the IDs need not fit the counts.
func (l *edgeList) listsNodesBeforeEdges(r record, c counts) bool {
	canBeConnected := c.edges >= c.nodes-1
	if !l.hasLineOfCounts() || !canBeConnected || len(l.edges) <= c.nodes {
		return false
	}

	rows := l.sample[1:]
	nodeRows := rows[:min(c.nodes, len(rows))]
	areNumbered := firstColumnCountsFrom(nodeRows, 0) || firstColumnCountsFrom(nodeRows, 1)
	linesAddUp := len(l.edges) == c.nodes+c.edges
	return areNumbered && (linesAddUp || !l.hasBothAsNodes(r))
}

// idsFit reports whether the other lines have edges, and no ID above the count of the nodes.
func (l *edgeList) idsFit(c counts) bool { return len(l.edges) > 0 && l.spellings.largestID <= c.nodes }

func (l *edgeList) nodesMatch(c counts) bool { return l.idsFit(c) && c.nodes == l.nodes.len() }

// edgesMatch reports whether the other lines have the counted edges, either once or in both directions.
func (l *edgeList) edgesMatch(c counts) bool {
	if !l.idsFit(c) {
		return false
	}
	return len(l.edges) == c.edges || (len(l.edges) == 2*c.edges && listsBothDirections(l.edges))
}

// listsBothDirections reports whether the edges stay the same if each of them is reversed.
func listsBothDirections(edges [][2]int32) bool {
	var ascending, descending []int64 // each edge as one number, with its smaller node in the upper half
	for _, e := range edges {
		from, to := int64(e[0]), int64(e[1])
		if from <= to {
			ascending = append(ascending, from<<32|to)
		}
		if from >= to {
			descending = append(descending, to<<32|from)
		}
	}

	slices.Sort(ascending)
	slices.Sort(descending)
	return slices.Equal(ascending, descending)
}

// endsFarAboveIDs reports whether the numbers, read as an edge, would end far above all other IDs.
func (l *edgeList) endsFarAboveIDs(c counts) bool { return l.idsFit(c) && c.edges > c.nodes+1 }

// hasBothAsNodes reports whether both numbers of a line are IDs in other lines.
func (l *edgeList) hasBothAsNodes(r record) bool {
	return l.hasNode(r.fields[0]) && l.hasNode(r.fields[len(r.fields)-1])
}

func (l *edgeList) hasNode(text string) bool {
	_, found := l.nodes.find(text)
	return found
}
