package graphfile

import (
	"slices"
	"strconv"

	"gossip/internal/files/table"
)

const layoutHint = "add --graph-format adjlist if each line has a node and its neighbors, or " +
	"--graph-format edgelist if each line has one edge"

// chooseLayout sets the format of a table, unless the format is already known.
func (t *textTable) chooseLayout() error {
	if t.format != "" {
		return nil
	}

	hasNodeTitles := t.header != nil && t.header.recognized
	hasChosenNumbers := t.opts.EdgeColumn != "" && t.opts.EdgeColumn != NoColumn
	switch {
	case t.hints.konect, t.opts.NodeColumns != "", hasNodeTitles:
		t.format = EdgeList
	case t.mayHaveTimes && !t.isMatrix():
		t.format = EdgeList
	case t.hints.adjacency, t.hasColons, t.isMultiline():
		t.format = AdjacencyList
	case hasChosenNumbers:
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

// detectAdjacencyList changes the format to AdjacencyList if the table is not an edge list with further columns. It
// returns an error if the table can be either. A table of up to three columns is an edge list, unless that is very
// unlikely.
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
	if neighbors == nil {
		return nil
	}

	closed, symmetric := false, false // only the whole file can show these properties
	if t.complete {
		closed, symmetric = checkNeighbors(neighbors)
	}
	ragged := least < most
	hasIDs := isInteger(records[0].fields[0])

	if most > 3 {
		switch {
		case symmetric, ragged && closed, ragged && hasIDs && !t.complete:
			t.format = AdjacencyList
			t.remark("each line has a node and its neighbors (if it has one edge, add --graph-format edgelist)")
		case !ragged && hasCommonThirdField(records): // an edge list with weights
		case ragged, closed, !t.complete:
			return errAdjacencyOrEdges()
		}
		return nil
	}

	isLikely := (closed && least == 1) || (symmetric && len(records) > 3)
	if isLikely && !isSimpleEdgeList(records) {
		return errAdjacencyOrEdges()
	}
	thirdMayBeNeighbor := ragged && hasIDs && (!t.complete || thirdFieldsAreNodes(records))
	if isLikely || symmetric || thirdMayBeNeighbor {
		t.remark("the third column has the numbers of the edges (if it has further neighbors, add " +
			"--graph-format adjlist)")
	}
	return nil
}

func errAdjacencyOrEdges() error {
	return table.Hinted(layoutHint, "the file can be an adjacency list, or an edge list with further columns")
}

// checkNeighbors examines an adjacency list. The list is closed if every neighbor has its own line. It is symmetric if
// that line also lists the node in return.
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
// weights. Exported graphs have this form, so it is never refused.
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
// In an adjacency list with equal degrees, no node is the neighbor of more nodes than a line has fields.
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

// thirdFieldsAreNodes reports whether each third field could be the ID of another node.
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
		isTooLarge := !nodes[third] && id > len(nodes)+len(records)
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

// firstColumnCounts reports whether there are at least three records, and their first fields are first, first+1 and
// so on.
func firstColumnCounts(records []record, first int) bool {
	for i, r := range records {
		if r.fields[0] != strconv.Itoa(first+i) {
			return false
		}
	}
	return len(records) >= 3
}
