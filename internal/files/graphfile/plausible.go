package graphfile

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/table"
)

// convertHint is the next step for a file in a format that is not supported.
const convertHint = `convert it to GraphML, or to a list with one edge per line, such as "1 2"`

// checkPlausible refuses a table whose reading is implausible. Almost any text can be read as a table of names, so a
// reading without errors proves little. readErr is the error of the reading. Foreign syntax, tables of 0 and 1,
// lists of peers and fractions are reported in its place, because they are often its cause.
//
// --graph-format turns the checks off. A hint names a flag only if the reading that it chooses is plausible too,
// because the flag would otherwise accept a wrong graph.
func (t *textTable) checkPlausible(readErr error) error {
	if t.opts.Format != "" {
		return readErr
	}
	return cmp.Or(
		t.checkForeign(),
		t.checkCells(),
		t.checkPeerLists(),
		t.checkFractions(),
		readErr,
		t.wrongCounts,
		t.checkHasEdges(),
		t.checkUnsplitLines(),
	)
}

// checkForeign refuses a file with the syntax of another format.
func (t *textTable) checkForeign() error {
	if name := t.foreignFormat(); name != "" {
		return table.Hinted(convertHint, "the file is in the %s format, which is not supported", name)
	}
	return nil
}

// checkFractions refuses a decimal fraction as a node, because it is more likely a weight or a coordinate.
func (t *textTable) checkFractions() error {
	if t.fraction.text == "" || t.knowsNodeFields() {
		return nil
	}

	hint := "choose the columns of the nodes with --node-columns, or begin each name with a letter"
	if t.format != EdgeList {
		hint = `write edges with numbers one per line, as in "1 2 0.5"; if it is a name, add --graph-format ` +
			string(t.format)
	}
	return table.AtLine(t.fraction.line, errNotAnID(t.fraction.text, hint))
}

// knowsNodeFields reports whether it is certain which fields are nodes: the user has chosen them, the extension names
// the format, or they are the labels of a matrix.
func (t *textTable) knowsNodeFields() bool {
	isListOfFractions := t.hasAdjacencyExtension() && t.fraction.text == t.sample[0].fields[0]
	isNamedByExtension := t.format == SIF || isListOfFractions
	return t.opts.NodeColumns != "" || isNamedByExtension || t.format == Matrix
}

// checkHasEdges refuses nodes without any edge between them, unless they are written as an export writes them.
func (t *textTable) checkHasEdges() error {
	joinsTwoNodes := func(e [2]int32) bool { return e[0] != e[1] }
	if t.nodes.len() == 0 || slices.ContainsFunc(t.edges, joinsTwoNodes) {
		return nil
	}

	couldBeExport := len(t.edges) == 0 && (t.hasNodeTitles() || areAscendingIDs(t.sample))
	if couldBeExport {
		return nil
	}
	return t.errNoEdges()
}

// checkUnsplitLines refuses a table with few edges, because the separator of its first line does not split the others.
func (t *textTable) checkUnsplitLines() error {
	isUnsplit := func(r record) bool { return len(r.fields) == 1 && !r.quoted && strings.Contains(r.fields[0], " ") }
	at := slices.IndexFunc(t.sample, isUnsplit)
	if at < 0 || t.format != AdjacencyList || t.hasColons || 2*len(t.edges) >= t.nodes.len() {
		return nil
	}
	return table.AtLine(t.sample[at].line, table.Hinted("use the same separator in every line; "+blanksHint,
		"the whole line would be one node, and there are few edges"))
}

func (b *builder) errNoEdges() error {
	return table.Hinted(convertHint, "read as %s, the file has %s, but no edges", b.format.title(),
		amount(b.nodes.len(), "node"))
}

// areAscendingIDs reports whether each record is a single positive ID that is larger than the one before.
func areAscendingIDs(records []record) bool {
	previous := 0
	for _, r := range records {
		id, _ := strconv.Atoi(r.fields[0])
		if len(r.fields) > 1 || id <= previous {
			return false
		}
		previous = id
	}
	return true
}

// A cell is a field and the number of its line.
type cell struct {
	text string
	line int
}

// findFraction sets t.fraction to the first of the new nodes of a line that is a fraction, unless it is already set.
func (t *textTable) findFraction(newNodes []textEntry, line int) {
	for _, node := range newNodes {
		if t.fraction.text == "" && isFractionalName(node.text) {
			t.fraction = cell{text: node.text, line: line}
		}
	}
}

// isFractionalName reports whether a text is a number such as 2.5 or 1e-3. The ID 7.0 and the name 1e35 are not.
func isFractionalName(text string) bool {
	return isPlainNumber(text) && strings.ContainsAny(text, ".-") && !isID(text)
}

// A DisconnectedError says that a graph has several components, although nothing suggests that its file was misread.
type DisconnectedError string

func (e DisconnectedError) Error() string { return string(e) }
