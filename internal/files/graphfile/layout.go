package graphfile

import (
	"slices"
	"strconv"

	"gossip/internal/files/table"
)

// chooseLayout sets the format of a table, unless the format is already known.
func (t *textTable) chooseLayout() error {
	if t.format != "" {
		return nil
	}

	hasEdgeColumnOption := t.opts.EdgeColumn != "" && t.opts.EdgeColumn != NoColumn
	switch {
	case t.hints.konect, t.opts.NodeColumns != "", t.hasNodeTitles():
		t.format = EdgeList
	case t.mayHaveTimes && !t.isMatrix():
		t.format = EdgeList // without a header, planUntitled then asks whether the first column has times
	case t.hints.adjacency, t.hasColons, t.isMultiline():
		t.format = AdjacencyList
	case hasEdgeColumnOption:
		t.format = EdgeList
	case t.isMatrix():
		t.format = Matrix
		if !t.isBinaryMatrix() {
			return table.Hinted("pass round-trip times with --rtt-matrix FILE or latencies with --latency-matrix "+
				"FILE, and choose a topology such as full; if each number other than 0 is an edge, add "+
				"--graph-format matrix", "the file is a matrix of numbers, not a list of edges")
		}
		t.remark("each 1 is an edge")
	case hasRelationColumn(t.sample):
		t.format = EdgeList // planUntitled refuses the relation column, with a hint
	default:
		t.format = EdgeList
		return t.detectAdjacencyList()
	}
	return nil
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

// detectAdjacencyList checks whether a table that t.format calls an edge list is really an adjacency list. If so, it
// changes t.format. It returns an error if the table can be read both ways.
func (t *textTable) detectAdjacencyList() error {
	records := t.sample
	if t.opts.Header == HeaderYes {
		records = records[1:]
	}

	least, most := widths(records)
	if most < 3 {
		return nil
	}
	neighbors := neighborSets(records)
	if neighbors == nil { // the table cannot be an adjacency list
		return nil
	}

	signs := adjacencySigns{ragged: least < most, hasIDs: isInteger(records[0].fields[0]), hasLoneNode: least == 1}
	if t.sampleIsWholeFile {
		signs.closed, signs.symmetric = checkNeighbors(neighbors)
	}
	if !signs.closed && t.hasLineOfCounts() { // the counts explain why the lines differ in length
		return nil
	}
	if most == 3 {
		return t.checkThreeColumns(records, signs)
	}
	return t.chooseWideLayout(records, signs)
}

// adjacencySigns holds the properties of a table that suggest an adjacency list.
type adjacencySigns struct {
	ragged      bool // the lines have different numbers of fields
	hasIDs      bool // the fields are integers instead of names
	hasLoneNode bool // some line has a single field

	// Only the whole file can show these properties. They are false if the file is longer than the sample.
	closed    bool // every neighbor has its own line
	symmetric bool // every neighbor has its own line, which lists the node in return
}

// chooseWideLayout is detectAdjacencyList for a table in which some line has more than three fields.
func (t *textTable) chooseWideLayout(records []record, signs adjacencySigns) error {
	isLongRaggedListOfIDs := signs.ragged && signs.hasIDs && !t.sampleIsWholeFile
	isAdjacencyList := signs.symmetric || (signs.ragged && signs.closed) || isLongRaggedListOfIDs
	mayBeAdjacencyList := signs.ragged || signs.closed || !t.sampleIsWholeFile

	switch {
	case isAdjacencyList:
		t.format = AdjacencyList
		t.doubt("each line has a node and its neighbors (if it has one edge, add --graph-format edgelist)")
	case !signs.ragged && hasCommonThirdField(records): // the table stays an edge list, with weights
	case mayBeAdjacencyList:
		return errAdjacencyOrEdges()
	}
	return nil
}

// checkThreeColumns is detectAdjacencyList for a table whose longest lines have three fields. It never changes
// t.format, so the table stays an edge list with weights. If the table could also be an adjacency list, it adds a
// remark. If the signs of that are strong, it returns an error instead, unless the table is a simple edge list.
func (t *textTable) checkThreeColumns(records []record, signs adjacencySigns) error {
	hasStrongSigns := (signs.closed && signs.hasLoneNode) || (signs.symmetric && len(records) > 3)
	if hasStrongSigns && !isSimpleEdgeList(records) {
		return errAdjacencyOrEdges()
	}

	thirdMayBeNeighbor := signs.ragged && signs.hasIDs && (!t.sampleIsWholeFile || thirdFieldsAreNodes(records))
	if hasStrongSigns || signs.symmetric || thirdMayBeNeighbor {
		t.doubt("the third column has the numbers of the edges (if it has further neighbors, add " +
			"--graph-format adjlist)")
	}
	return nil
}

func errAdjacencyOrEdges() error {
	const hint = "add --graph-format adjlist if each line has a node and its neighbors, or " +
		"--graph-format edgelist if each line has one edge"
	return table.Hinted(hint, "the file can be an adjacency list, or an edge list with further columns")
}

// checkNeighbors reports whether an adjacency list is closed, and whether it is symmetric; see adjacencySigns.
func checkNeighbors(neighbors map[string]map[string]bool) (closed, symmetric bool) {
	symmetric = true
	for node, set := range neighbors {
		for other := range set {
			if neighbors[other] == nil {
				return false, false
			}
			if !neighbors[other][node] {
				symmetric = false
			}
		}
	}
	return true, symmetric
}

// neighborSets reads records as an adjacency list, and returns the neighbors of each node. It returns nil if a node
// would have two lines or the same neighbor twice, or if the fields are neither all IDs nor all names.
func neighborSets(records []record) map[string]map[string]bool {
	isNode := isWord
	if isInteger(records[0].fields[0]) {
		isNode = isInteger
	}

	sets := make(map[string]map[string]bool)
	for _, r := range records {
		node := r.fields[0]
		if !isNode(node) || sets[node] != nil || r.dictionary != "" {
			return nil
		}

		set := make(map[string]bool)
		for _, neighbor := range r.fields[1:] {
			if !isNode(neighbor) || set[neighbor] {
				return nil
			}
			set[neighbor] = true
		}
		sets[node] = set
	}
	return sets
}

// isSimpleEdgeList reports whether records of up to three fields are a simple graph with positive IDs and
// weights. Exported graphs have this form, so checkThreeColumns never refuses such records.
func isSimpleEdgeList(records []record) bool {
	weights := make(map[[2]int]int)
	for _, r := range records {
		numbers := [3]int{0, 0, 1} // the weight is 1 if the record has none
		for i, field := range r.fields {
			numbers[i], _ = strconv.Atoi(field)
			if numbers[i] < 1 {
				return false
			}
		}

		source, target, weight := numbers[0], numbers[1], numbers[2]
		edge := [2]int{min(source, target), max(source, target)}
		earlierWeight, isRepeated := weights[edge]
		if source == target || (isRepeated && earlierWeight != weight) {
			return false
		}
		weights[edge] = weight
	}
	return true
}

// hasCommonThirdField reports whether most records have the same third field, as is common with ratings and weights.
// The records must be equally long.
//
// The common field must also occur more often than a record has fields. This rules out an adjacency list: there, each
// node has fewer neighbors than a record has fields, and occurs only in the lines of these neighbors.
func hasCommonThirdField(records []record) bool {
	counts := make(map[string]int)
	for _, r := range records {
		third := r.fields[2]
		counts[third]++
		if counts[third] > max(len(records)/2, len(r.fields)) {
			return true
		}
	}
	return false
}

// thirdFieldsAreNodes reports whether each third field could be the ID of a neighbor of the node in the first field.
func thirdFieldsAreNodes(records []record) bool {
	nodes := make(map[string]bool)
	for _, r := range records {
		for _, field := range r.fields[:min(len(r.fields), 2)] {
			nodes[field] = true
		}
	}

	for _, r := range records {
		if len(r.fields) < 3 {
			continue
		}
		third := r.fields[2]
		id, _ := strconv.Atoi(third)
		maxNodes := len(nodes) + len(records) // the number of nodes if every third field added one
		isTooLarge := !nodes[third] && id > maxNodes
		if third == r.fields[0] || isTooLarge {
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

// firstColumnCountsFrom reports whether there are at least three records, and their first fields are start, start+1
// and so on.
func firstColumnCountsFrom(records []record, start int) bool {
	for i, r := range records {
		if r.fields[0] != strconv.Itoa(start+i) {
			return false
		}
	}
	return len(records) >= 3
}
