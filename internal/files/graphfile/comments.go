package graphfile

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// commentHints holds what the comments above the first record say about the file.
type commentHints struct {
	konect    bool // the file is from the KONECT collection
	bipartite bool // KONECT declares the graph bipartite
	edges     int  // the number of edges that KONECT or SNAP declares; 0 if unknown
	adjacency bool // the file is an adjacency list that networkx has written
}

// readComment examines a line without fields, which may describe a node or have a hint about the file.
func (t *textTable) readComment(line string) error {
	if !beginsComment(line) {
		return nil
	}
	if rest, found := strings.CutPrefix(line, NodeComment); found {
		return t.readNodeComment(rest)
	}

	mayHaveNames := t.splitter.separator != 0 // a plain list of IDs has no fixed separator
	if mayHaveNames && isGlued(line) {
		t.doubtfulComment = cmp.Or(t.doubtfulComment, t.lines.Number())
	}
	if t.sample == nil {
		t.readHint(line)
	}
	return nil
}

// readHint updates t.hints from a comment above the first record.
func (t *textTable) readHint(line string) {
	words := strings.Fields(strings.TrimLeft(line, "#%"))
	if len(words) == 0 {
		return
	}

	switch {
	case line[0] == '%' && len(words) <= 3 && slices.Contains([]string{"sym", "asym", "bip"}, words[0]):
		// The first line of KONECT, such as "% sym unweighted", says if the graph is undirected, directed or bipartite.
		t.hints.konect = true
		t.hints.bipartite = words[0] == "bip"
		t.directed = words[0] == "asym"
	case t.hints.konect && len(words) == 3 && isInteger(words[0]): // KONECT's counts begin with the number of edges
		t.hints.edges, _ = strconv.Atoi(words[0])
	case len(words) == 4 && words[0] == "Nodes:" && words[2] == "Edges:": // SNAP
		t.hints.edges, _ = strconv.Atoi(words[3])
	case strings.HasPrefix(line, "# GMT ") && t.lines.Number() == 2: // networkx dates its adjacency lists this way
		t.hints.adjacency = true
	case strings.HasPrefix(line, "# Directed graph"): // SNAP
		t.directed = true
	}
}

// NodeComment is the prefix of a comment that describes a node in an edge list. The ID follows, and then the
// attributes as name="value", with each value quoted as in Go:
//
//	# node 1 label="New York" latitude="40.7" longitude="-74"
const NodeComment = "# node "

// readNodeComment reads the text after NodeComment. It ignores any text that does not have the expected form.
func (t *textTable) readNodeComment(text string) error {
	id, text, _ := strings.Cut(text, " ")
	if !isInteger(id) {
		return nil
	}

	for {
		name, rest, _ := strings.Cut(strings.TrimSpace(text), "=")
		literal, err := strconv.QuotedPrefix(rest)
		isAttribute := err == nil && slices.Contains([]string{"label", "latitude", "longitude"}, name)
		if !isAttribute {
			return nil
		}

		node, err := t.node(id)
		if err != nil {
			return err
		}
		value, _ := strconv.Unquote(literal)
		t.nodes.setAttribute(node, name, value)
		text = rest[len(literal):]
	}
}
