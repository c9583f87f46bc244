package graphfile

import (
	"slices"
	"strconv"

	"gossip/internal/files/table"
)

const layoutHint = "add --graph-format adjlist if each line has a node and its neighbors, or " +
	"--graph-format edgelist if each line has one edge"

// chooseLayout sets the format of a table, unless it is known.
func (t *textTable) chooseLayout() error {
	if t.format != "" {
		return nil
	}
	t.format = EdgeList
	switch h := t.header; {
	case t.hints.konect, t.opts.NodeColumns != "", h != nil && h.recognized, t.mayHaveTimes && !t.isMatrix():
	case t.hints.adjacency, t.hasColons, t.isMultiline():
		t.format = AdjacencyList
	case t.opts.EdgeColumn != "" && t.opts.EdgeColumn != NoColumn:
	case t.isMatrix():
		if t.format = Matrix; !t.isBinaryMatrix() {
			return table.Hinted("pass round-trip times with --rtt-matrix FILE or latencies with --latency-matrix "+
				"FILE, and choose a topology such as full; if each number other than 0 is an edge, add "+
				"--graph-format matrix", "the file is a matrix of numbers, not a list of edges")
		}
		t.remark("each 1 is an edge")
	case hasRelationColumn(t.sample): // planUntitled refuses it
	default:
		return t.detectAdjacencyList()
	}
	return nil
}

// widths returns the smallest and the largest number of fields.
func widths(records []record) (least, most int) {
	for i, r := range records {
		if most = max(most, len(r.fields)); i == 0 || len(r.fields) < least {
			least = len(r.fields)
		}
	}
	return least, most
}

// detectAdjacencyList tells an adjacency list from an edge list with further columns. Up to three columns are
// an edge list unless that is very unlikely.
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
	closed, symmetric := t.complete, t.complete // every neighbor has a line; that line has the node
	for node, set := range neighbors {
		for other := range set {
			closed, symmetric = closed && neighbors[other] != nil, symmetric && neighbors[other][node]
		}
	}
	ragged := least < most
	isLikely := closed && least == 1 || symmetric && len(records) > 3
	switch {
	case most > 3 && (symmetric || ragged && (closed || !t.complete && isInteger(records[0].fields[0]))):
		t.format = AdjacencyList
		t.remark("each line has a node and its neighbors (if it has one edge, add --graph-format edgelist)")
	case most > 3 && !ragged && hasCommonThirdField(records):
	case most > 3 && (ragged || closed || !t.complete), isLikely && !isSimpleEdgeList(records):
		return table.Hinted(layoutHint, "the file can be an adjacency list, or an edge list with further columns")
	case isLikely, symmetric,
		ragged && isInteger(records[0].fields[0]) && (!t.complete || thirdFieldsAreNodes(records)):
		t.remark("the third column has the numbers of the edges (if it has further neighbors, add " +
			"--graph-format adjlist)")
	}
	return nil
}

// neighborSets reads records as an adjacency list. It returns nil if a node would have two lines or a
// neighbor twice, or if the fields are not all IDs or all names.
func neighborSets(records []record) map[string]map[string]bool {
	sets, hasIDs := make(map[string]map[string]bool), isInteger(records[0].fields[0])
	for _, r := range records {
		if sets[r.fields[0]] != nil || r.dictionary != "" {
			return nil
		}
		set := make(map[string]bool)
		for i, field := range r.fields {
			if set[field] || hasIDs && !isInteger(field) || !hasIDs && !isWord(field) {
				return nil
			}
			if i > 0 {
				set[field] = true
			}
		}
		sets[r.fields[0]] = set
	}
	return sets
}

// isSimpleEdgeList reports whether records of up to three fields are a simple graph with positive IDs and
// weights. Exports have this form, so it is never refused.
func isSimpleEdgeList(records []record) bool {
	weights := make(map[[2]int]int)
	for _, r := range records {
		numbers := [3]int{2: 1}
		for i, field := range r.fields {
			if numbers[i], _ = strconv.Atoi(field); numbers[i] < 1 {
				return false
			}
		}
		edge := [2]int{min(numbers[0], numbers[1]), max(numbers[0], numbers[1])}
		if earlier, found := weights[edge]; edge[0] == edge[1] || found && earlier != numbers[2] {
			return false
		}
		weights[edge] = numbers[2]
	}
	return true
}

// hasCommonThirdField reports whether most of many records have the same third field, as ratings and weights
// do. In an adjacency list with equal degrees, no node is the neighbor of so many others.
func hasCommonThirdField(records []record) bool {
	counts := make(map[string]int)
	for _, r := range records {
		if counts[r.fields[2]]++; counts[r.fields[2]] > max(len(records)/2, len(r.fields)) {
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
	return !slices.ContainsFunc(records, func(r record) bool {
		if len(r.fields) < 3 {
			return false
		}
		id, _ := strconv.Atoi(r.fields[2])
		return r.fields[2] == r.fields[0] || !nodes[r.fields[2]] && id > len(nodes)+len(records)
	})
}

// isWord reports whether a field is neither a number nor a missing value.
func isWord(field string) bool {
	_, err := parseNumber(field)
	return err != nil
}

// isMultiline reports whether the table is a multiline adjacency list of networkx: a node and its degree, and
// then a line for each neighbor, with a dictionary.
func (t *textTable) isMultiline() bool {
	return len(t.sample[0].fields) == 2 && t.sample[0].dictionary == "" &&
		slices.ContainsFunc(t.sample, func(r record) bool { return len(r.fields) == 1 && r.dictionary != "" })
}

// firstColumnCounts reports whether the first fields are first, first+1 and so on.
func firstColumnCounts(records []record, first int) bool {
	for i, r := range records {
		if r.fields[0] != strconv.Itoa(first+i) {
			return false
		}
	}
	return len(records) >= 3
}
