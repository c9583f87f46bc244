package topology

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
)

// readEdgeList reads a text with one edge on each line: two node ids, separated by blanks, a comma or a
// semicolon.
//
//	# a comment, up to the end of the line; % begins one, too
//	1 2
//	3,4
//	7          a line with one id is a node, which may have no neighbors
//	1 5 0.25   a third column is the weight of the edge; the default is 1
//	1 6 {'weight': 0.25, 'color': 'red'}   the weight may be in a dictionary, as networkx writes it
//
// An edge may be repeated, in either order, if its weight is the same each time.
func readEdgeList(r io.Reader) (*Graph, error) {
	var ids []int
	var edges []edge
	inDictionary := regexp.MustCompile(`(?:^{|,)\s*['"]weight['"]\s*:([^,}]*)`)
	lines := bufio.NewScanner(r)
	number := 1
	for ; lines.Scan(); number++ {
		columns := edgeColumns(lines.Text(), inDictionary)
		switch len(columns) {
		case 0:
		case 1:
			id, err := parseID(columns[0])
			if err != nil {
				return nil, fmt.Errorf("line %d: %w", number, err)
			}
			ids = append(ids, int(id))
		case 2, 3:
			e, err := parseEdge(columns[0], columns[1], append(columns, "1")[2])
			if err != nil {
				return nil, fmt.Errorf("line %d: %w", number, err)
			}
			ids = append(ids, int(e.a), int(e.b))
			edges = append(edges, e)
		default:
			return nil, fmt.Errorf("line %d: too many fields: write one edge per line, as two IDs "+
				"and an optional weight", number)
		}
		if len(edges) > MaxEdges {
			return nil, fmt.Errorf("the file exceeds the limit of %d edges", MaxEdges)
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return nil, fmt.Errorf("line %d is longer than %d bytes: this is not an edge list",
			number, bufio.MaxScanTokenSize)
	}
	if lines.Err() != nil {
		return nil, lines.Err()
	}
	slices.Sort(ids)
	slices.SortFunc(edges, compareEdges)
	edges = slices.Compact(edges)
	for i := 1; i < len(edges); i++ {
		last, e := edges[i-1], edges[i]
		if last.a == e.a && last.b == e.b {
			return nil, fmt.Errorf("edge %d-%d appears twice, with the weights %s and %s: use the same "+
				"weight both times (the default is 1)",
				e.a, e.b, weightText(last.weight), weightText(e.weight))
		}
	}
	return assemble(slices.Compact(ids), edges)
}

// edgeColumns returns the ids in a line, and the weight if there is one. inDictionary finds the weight in a
// Python dictionary.
func edgeColumns(line string, inDictionary *regexp.Regexp) []string {
	dictionary := ""
	if at := strings.IndexAny(line, "#%{"); at >= 0 {
		if line[at] == '{' {
			dictionary = line[at:]
		}
		line = line[:at]
	}
	line = strings.TrimRight(line, " \t\r,;")
	columns := strings.Fields(line)
	if strings.ContainsAny(line, ",;") {
		columns = nil
		for part := range strings.SplitSeq(strings.ReplaceAll(line, ";", ","), ",") {
			fields := strings.Fields(part)
			if len(fields) == 0 {
				fields = []string{""} // an id is missing
			}
			columns = append(columns, fields...)
		}
	}
	if dictionary != "" { // to search an empty text would take longer than all else here
		if weight := inDictionary.FindStringSubmatch(dictionary); weight != nil {
			columns = append(columns, strings.TrimSpace(weight[1]))
		}
	}
	return columns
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
