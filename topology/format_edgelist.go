package topology

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// readEdgeList reads a text with one edge on each line: two nodes, separated by blanks, a comma or a
// semicolon (see splitter). The first line may be a header.
//
//	# a comment, up to the end of the line; % begins one, too
//	1 2
//	3,4
//	7          a line with one ID is a node, which may have no neighbors
//	1 5 0.25   a third column is the weight of the edge; the default is 1
//	1 6 {'weight': 0.25, 'color': 'red'}   the weight may be in a dictionary, as networkx writes it
//
// Nodes may have names instead of IDs, such as Berlin, "New York" or (0, 1). An edge may be repeated, in
// either order, if its weight is the same each time.
func readEdgeList(r io.Reader) (*Graph, error) {
	var l edgeList
	lines := bufio.NewScanner(r)
	for l.line = 1; lines.Scan(); l.line++ {
		if err := l.addLine(lines.Text()); err != nil {
			return nil, fmt.Errorf("line %d: %w", l.line, err)
		}
		if len(l.edges) > MaxEdges {
			return nil, fmt.Errorf("the file exceeds the limit of %d edges", MaxEdges)
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return nil, fmt.Errorf("line %d is longer than %d bytes: this is not an edge list",
			l.line, bufio.MaxScanTokenSize)
	}
	if lines.Err() != nil {
		return nil, lines.Err()
	}
	if h := l.header; h != nil {
		if err := l.resolveHeader(); err != nil {
			return nil, cmp.Or(l.checkNames(), fmt.Errorf("line %d: %w", h.line, err))
		}
	}
	if err := cmp.Or(l.checkNames(), l.checkLayout(), l.checkZeros()); err != nil {
		return nil, err
	}
	return l.graph()
}

// An edgeList is an edge list that is being read.
type edgeList struct {
	splitter splitter
	line     int
	header   *header // nil if there is none

	nodes nodeTable
	keys  []int // of the nodes in the order of the file, with repetitions
	edges []edge

	words     int   // how often a node was given by a name that is not a number
	strayText error // for the first node that is an error in a file of numbers

	padded map[string]int // how often each ID with leading zeros occurs

	doubtfulComment int // the first comment line that could begin with a name, such as #go; 0 if none

	hasLoneNode, hasLoneDictionary, hasThirdField, hasDictionary bool // in any line so far
}

const blanksHint = "if names contain blanks, put them in double quotes, or separate them with commas or tabs"

func (l *edgeList) addLine(text string) error {
	if strings.IndexByte(strings.TrimSpace(text), '\r') >= 0 { // further edges could hide in a comment
		return errors.New("a line ends with CR alone: save the file with LF or CRLF line ends")
	}
	fields, dictionary, err := l.splitter.split(text)
	switch {
	case err != nil:
		return err
	case len(fields) == 0 && dictionary == "":
		if l.splitter.separator != 0 && beginsComment(text) && isGlued(text) {
			l.doubtfulComment = cmp.Or(l.doubtfulComment, l.line)
		}
		return nil
	case l.header == nil && len(l.keys) == 0 && dictionary == "":
		if l.header = newHeader(l.line, fields); l.header != nil {
			if !l.header.mayBeEdge() {
				l.splitter.columns = len(fields)
			}
			return l.header.check()
		}
	case l.header != nil && !l.header.mayBeEdge():
		if fields, err = l.header.pick(fields); err != nil {
			return err
		}
	}
	return l.addFields(fields, dictionary)
}

// addFields adds a node, or an edge with an optional weight.
func (l *edgeList) addFields(fields []string, dictionary string) error {
	weight, hasWeight := dictionaryWeight(dictionary)
	hasNames := l.splitter.separator != 0
	l.hasDictionary = l.hasDictionary || dictionary != ""
	switch {
	case len(fields) > 3, len(fields) == 3 && (hasWeight || hasNames && dictionary != ""):
		text := "too many fields: write one edge per line, as two IDs and an optional weight"
		if hasNames {
			text += "; " + blanksHint
		}
		return errors.New(text)
	case len(fields) < 2 && hasWeight:
		return errors.New("a node ID is missing before the dictionary")
	case len(fields) < 2:
		l.hasLoneDictionary = l.hasLoneDictionary || dictionary != ""
		return l.addLoneNode(fields)
	case len(fields) == 3:
		weight, l.hasThirdField = fields[2], true
	case !hasWeight:
		weight = "1"
	}
	a, errA := l.key(fields[0], dictionary != "")
	b, errB := l.key(fields[1], dictionary != "")
	if errA != nil || errB != nil {
		return cmp.Or(errA, errB)
	}
	e, err := l.nodes.edge(a, b, withoutNumPyType(weight))
	l.keys, l.edges = append(l.keys, int(a), int(b)), append(l.edges, e)
	return err
}

// addLoneNode refuses a name: a single word is more likely a title or part of another format than a node.
func (l *edgeList) addLoneNode(fields []string) error {
	if len(fields) == 0 {
		return nil
	}
	id, ok := parseID(fields[0])
	switch {
	case ok:
		l.keys, l.hasLoneNode = append(l.keys, int(id)), true
		return nil
	case isNumber(fields[0]):
		return badID(fields[0])
	}
	return fmt.Errorf("%s is not a node ID or an edge: write two nodes per line, with the same separator "+
		"in every line, and begin other text with #", quoted(fields[0]))
}

// key returns the key of a node. Before a dictionary, a name is certainly not stray text.
func (l *edgeList) key(text string, beforeDictionary bool) (int32, error) {
	if id, ok := parseID(text); ok {
		if len(text) > 1 && text[0] == '0' {
			if l.padded == nil {
				l.padded = make(map[string]int)
			}
			l.padded[text]++
		}
		return id, nil
	}
	number := isNumber(text)
	if text == "" || number && strings.Contains(text, ".") { // 2.0 would not be the same node as 2
		return 0, badID(text)
	}
	if err := checkName(text); err != nil {
		return 0, err
	}
	if !number {
		l.words++
	}
	switch {
	case l.strayText != nil:
	case number:
		l.strayText = fmt.Errorf("line %d: %w", l.line, badID(text))
	case !beforeDictionary:
		l.strayText = fmt.Errorf("line %d: %s is not a node ID, but at least half of the nodes in the file are "+
			"numbers: correct it, or use node-link JSON to mix names and numbers", l.line, quoted(text))
	}
	return l.nodes.nameKey(text)
}

// checkName refuses binary data, other encodings, and the elements of a JSON array.
func checkName(text string) error {
	switch {
	case !utf8.ValidString(text):
		return fmt.Errorf("%s is not a node ID, and not UTF-8 text: save the file as UTF-8", quoted(text))
	case strings.ContainsFunc(text, unicode.IsControl):
		return fmt.Errorf("%s is not a node ID: a name cannot contain control characters", quoted(text))
	case strings.Count(text, "[") != strings.Count(text, "]"):
		return fmt.Errorf("%s is not a node ID: write the edges without brackets", quoted(text))
	}
	return nil
}

// checkNames refuses names among mostly numbers, where they are more likely typing errors, missing values
// such as NA, or a repeated header than nodes.
func (l *edgeList) checkNames() error {
	if 2*l.words > len(l.keys) {
		return nil
	}
	return l.strayText
}

// checkLayout refuses two layouts that are common among files with names or with IDs from 0, and that would
// give a wrong graph as an edge list: adjacency lists, and a first line of counts.
func (l *edgeList) checkLayout() error {
	if len(l.keys) == 0 || slices.Min(l.keys) > 0 {
		return nil
	}
	if l.hasLoneDictionary || l.hasLoneNode && l.hasThirdField {
		return errors.New("the file appears to be an adjacency list, because it has both lines with one node " +
			"and further fields: write one edge per line")
	}
	if l.splitter.separator == 0 && !l.hasLoneNode && len(l.edges) > 1 &&
		l.keys[0] == slices.Max(l.keys[2:])+1 && l.keys[1] == len(l.edges)-1 && !l.hasDictionary {
		return fmt.Errorf("the first line, \"%d %d\", is either an edge or the numbers of nodes and edges: "+
			"delete the numbers, or move the edge to the end", l.keys[0], l.keys[1])
	}
	return nil
}

// checkZeros refuses a file that has both 01 and 1, which may be codes of two nodes. In a plain list of IDs
// from 1 they are the same node.
func (l *edgeList) checkZeros() error {
	if len(l.padded) == 0 || l.splitter.separator == 0 && slices.Min(l.keys) > 0 {
		return nil
	}
	ends := make(map[int32]int)
	for _, e := range l.edges {
		ends[e.a]++
		ends[e.b]++
	}
	for _, text := range slices.Sorted(maps.Keys(l.padded)) {
		if id, _ := parseID(text); ends[id] != l.padded[text] {
			return fmt.Errorf("the ID %d is written both as %s and in another way: use one spelling, or "+
				"begin the names of different nodes with a letter", id, truncated(text))
		}
	}
	return nil
}

// graph merges repeated edges, and returns the graph.
func (l *edgeList) graph() (*Graph, error) {
	slices.Sort(l.keys)
	slices.SortFunc(l.edges, compareEdges)
	edges := slices.Compact(l.edges)
	for i := 1; i < len(edges); i++ {
		last, e := edges[i-1], edges[i]
		if last.a == e.a && last.b == e.b {
			return nil, fmt.Errorf("edge %s appears twice, with the weights %s and %s: use the same "+
				"weight both times (the default is 1)",
				l.nodes.edgeLabel(e), weightText(last.weight), weightText(e.weight))
		}
	}
	g, err := l.nodes.graph(slices.Compact(l.keys), edges)
	if err == nil {
		g.file.Remark = l.remark()
	}
	return g, err
}

// remark names the lines that were not read as edges, but might have been.
func (l *edgeList) remark() string {
	var remarks []string
	if l.header != nil {
		remarks = append(remarks, l.header.remark())
	}
	if l.doubtfulComment > 0 {
		remarks = append(remarks, fmt.Sprintf("lines that begin with # or %%, such as line %d, were read as "+
			"comments (put such a name in double quotes)", l.doubtfulComment))
	}
	return strings.Join(remarks, "; ")
}

// writeEdgeList writes the name and the facts as comments, then the nodes without neighbors, then the
// edges.
func writeEdgeList(w io.Writer, g *Graph, c contents) error {
	oneLine := strings.NewReplacer("\n", " ", "\r", " ").Replace
	if c.name != "" {
		fmt.Fprintln(w, oneLine("# name "+c.name))
	}
	for _, f := range c.facts {
		fmt.Fprintln(w, oneLine(fmt.Sprintf("# %s %v", f.key, f.value)))
	}
	for i := range g.Len() {
		if g.Degree(i) == 0 {
			fmt.Fprintln(w, g.ID(i))
		}
	}
	for e := range g.edges() {
		weight := ""
		if g.Weighted() {
			weight = " " + weightText(e.weight)
		}
		if _, err := fmt.Fprintf(w, "%d %d%s\n", e.a, e.b, weight); err != nil {
			return err // do not format millions of further edges
		}
	}
	return nil // other errors come back from the buffered writer's Flush
}
