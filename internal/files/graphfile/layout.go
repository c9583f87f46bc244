package graphfile

import (
	"slices"
	"strconv"

	"gossip/internal/files/table"
)

// chooseLayout sets the format of a table, unless the format is already known.
func (t *textTable) chooseLayout() error {
	knowsColumns := t.hints.konect || t.opts.NodeColumns != "" || t.hasNodeTitles()
	hasEdgeColumn := t.opts.EdgeColumn != "" && t.opts.EdgeColumn != NoColumn
	shape, isMatrix := t.findMatrix()

	switch {
	case t.format == EdgeList && !knowsColumns:
		t.mayHaveTimes = t.findContacts()
	case t.format != "":
	case knowsColumns:
		t.format = EdgeList
	case t.hints.adjacency, t.isMultiline(), t.hasColons && (shape.labelColumns == 0 || !shape.hasEmptyDiagonal()):
		t.format = AdjacencyList
	case t.hasAdjacencyExtension() && !shape.hasEmptyDiagonal() && t.fitsAdjacency(isMatrix):
		t.format = AdjacencyList
	case isMatrix && !hasEdgeColumn && !examineAdjacency(t.sample).isSymmetric:
		t.format = Matrix
		return t.checkMatrix(shape)
	default:
		t.format = EdgeList
		t.mayHaveTimes = t.findContacts()
		if !t.beginsWithTimes && !hasEdgeColumn {
			return t.detectAdjacencyList()
		}
	}
	return nil
}

func (t *textTable) hasAdjacencyExtension() bool {
	return t.extension == ".adj" || t.extension == ".adjlist"
}

// fitsAdjacency reports whether the content leaves the choice of an adjacency list to the extension.
func (t *textTable) fitsAdjacency(isMatrix bool) bool {
	least, _ := widths(t.sample[1:]) // a shorter first line may have titles or counts
	_, most := widths(t.sample)
	if least < most && !isMatrix {
		return true
	}

	mayHaveTitles := t.header != nil && t.opts.Header == "" && !t.header.recurs && len(t.sample) > 1
	return examineAdjacency(t.sample[t.declaredHeaderRows():]).isPossible && !mayHaveTitles
}

// detectAdjacencyList checks whether a table that t.format calls an edge list is really an adjacency list. If so, it
// changes t.format. It returns an error if the table can be read both ways.
func (t *textTable) detectAdjacencyList() error {
	rows := t.sample[t.declaredHeaderRows():]
	least, most := widths(rows)
	list := examineAdjacency(rows)
	if most < 3 || !list.isPossible {
		return nil
	}
	first := rows[0].fields[0]
	hasIDs := isInteger(first)
	if !hasIDs && isAnyNumber(first) { // only the extension makes fractions nodes
		return nil
	}

	isRagged := least < most
	isLong := !t.sampleIsWholeFile
	isClosed, isSymmetric := list.isClosed && !isLong, list.isSymmetric && !isLong
	thirdMayBeWeight := hasIDs && most == 3
	hasStrongSigns := (isClosed && least == 1) || (isSymmetric && len(rows) > 3)

	// In a list whose lines are equally long, no node has more neighbors than a line has fields.
	mayBeRegular := (isClosed || isLong) && len(columnSet(rows, 2))*most >= len(rows)
	mayBeWideList := most > 3 && !t.mayHaveTimes && (isRagged || mayBeRegular)

	switch {
	case !isClosed && (t.hasLineOfCounts() || hasRelationColumn(t.sample)):
	case !thirdMayBeWeight && (isSymmetric || (isRagged && isClosed) || (isRagged && isLong && hasIDs)):
		t.format = AdjacencyList
		t.doubt("each line has a node and its neighbors (if it has one edge, add --graph-format edgelist)")
	case !isRagged && countLoops(rows, 0) > 0 && hasIndexColumn(rows): // checkFirstColumn refuses the table
	case mayBeWideList, thirdMayBeWeight && hasStrongSigns && !isSimpleEdgeList(rows):
		return table.Hinted("add --graph-format adjlist if each line has a node and its neighbors, or "+
			"--graph-format edgelist if each line has one edge",
			"the file can be an adjacency list, or an edge list with further columns")
	case thirdMayBeWeight && (isRagged || isSymmetric):
		t.doubt("the third column has the numbers of the edges (if it has further neighbors, add " +
			"--graph-format adjlist)")
	}
	return nil
}

// An adjacency describes the graph that records give as an adjacency list.
type adjacency struct {
	isPossible  bool // no node has two lines or a neighbor twice, and the fields are all IDs, fractions or names
	isClosed    bool // every neighbor has its own line
	isSymmetric bool // every neighbor has its own line, which lists the node in return
}

func examineAdjacency(records []record) adjacency {
	isUnlikeFirst := func(field string) bool {
		first := records[0].fields[0]
		return field == "" || isInteger(field) != isInteger(first) || isAnyNumber(field) != isAnyNumber(first)
	}

	hasLine := columnSet(records, 0)
	isListed := make(map[[2]string]bool) // by node and neighbor
	for _, r := range records {
		if len(hasLine) < len(records) || r.dictionary != "" || slices.ContainsFunc(r.fields, isUnlikeFirst) {
			return adjacency{}
		}
		for _, neighbor := range r.fields[1:] {
			pair := [2]string{r.fields[0], neighbor}
			if isListed[pair] {
				return adjacency{}
			}
			isListed[pair] = true
		}
	}

	a := adjacency{isPossible: true, isClosed: true, isSymmetric: true}
	for pair := range isListed {
		a.isClosed = a.isClosed && hasLine[pair[1]]
		a.isSymmetric = a.isSymmetric && isListed[[2]string{pair[1], pair[0]}]
	}
	return a
}

// isSimpleEdgeList reports whether records that begin with different IDs are a graph without the number 0, without
// self-loops and without repeated edges. Exported graphs have this form, so it is never refused.
func isSimpleEdgeList(records []record) bool {
	targets := make(map[string]string) // by source
	for _, r := range records {
		targets[r.fields[0]] = r.field(1)
		if targets[r.field(1)] == r.fields[0] || slices.Contains(r.fields, "0") {
			return false
		}
	}
	return true
}

// isWord reports whether a field is neither a number nor a missing value.
func isWord(field string) bool {
	_, err := parseNumber(field)
	return err != nil
}

// isMultiline reports whether the table is a multiline adjacency list of networkx: a node and its degree, and
// then a line for each neighbor, with a dictionary.
func (t *textTable) isMultiline() bool {
	first := t.sample[0]
	isNeighborLine := func(r record) bool { return len(r.fields) == 1 && r.dictionary != "" }
	return len(first.fields) == 2 && first.dictionary == "" && slices.ContainsFunc(t.sample, isNeighborLine)
}

// firstColumnCountsFrom reports whether there are at least two records, and their first fields are start, start+1
// and so on.
func firstColumnCountsFrom(records []record, start int) bool {
	for i, r := range records {
		if r.fields[0] != strconv.Itoa(start+i) {
			return false
		}
	}
	return len(records) >= 2
}

// widths returns the smallest and the largest number of fields.
func widths(records []record) (least, most int) {
	for i, r := range records {
		most = max(most, len(r.fields))
		if i == 0 || len(r.fields) < least {
			least = len(r.fields)
		}
	}
	return least, most
}
