package topology

import (
	"encoding/csv"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/graphfile"
	"gossip/internal/files/textfile"
)

// writeEdgeList writes an edge list. Comments with the name of the graph, its facts and the node attributes come
// first, then the nodes without neighbors, and then the edges.
func writeEdgeList(w io.Writer, g *Graph, c contents) error {
	oneLine := strings.NewReplacer("\n", " ", "\r", " ").Replace
	if c.name != "" {
		fmt.Fprintln(w, oneLine("# name "+c.name))
	}
	for _, f := range c.facts {
		fmt.Fprintln(w, oneLine(fmt.Sprintf("# %s %v", f.key, f.value)))
	}
	writeNodeComments(w, g, c)

	for i := range g.Len() {
		if g.Degree(i) == 0 {
			fmt.Fprintln(w, g.ID(i))
		}
	}
	for e := range c.edges(g) {
		if _, err := fmt.Fprintf(w, "%d %d%s\n", e.a, e.b, edgeListNumbers(e, c)); err != nil {
			return err // do not format millions of further edges
		}
	}
	return nil // other errors come back from the buffered writer's Flush
}

// writeNodeComments writes a comment line for each node that has a name or a position.
func writeNodeComments(w io.Writer, g *Graph, c contents) {
	for id := range g.IDs() {
		attributes := ""
		if name := c.nodeName(id); name != "" {
			attributes = fmt.Sprintf(" label=%q", name)
		}
		for _, n := range g.coordinates(id) {
			attributes += fmt.Sprintf(" %s=%q", n.name, n.text())
		}
		if attributes != "" {
			fmt.Fprintf(w, "%s%d%s\n", graphfile.NodeComment, id, attributes)
		}
	}
}

// edgeListNumbers returns the text that follows the two nodes of an edge. If every edge has a weight and nothing else,
// the text is a third column. Otherwise it is a networkx dictionary, such as {'weight': 2, 'latency': 30}. Weights on
// only some edges need the dictionary too, because lines of different lengths would look like an adjacency list.
func edgeListNumbers(e edgeEntry, c contents) string {
	if len(e.numbers) == 0 {
		return ""
	}
	allHaveOnlyWeights := c.valueName == "" && !c.partlyWeighted
	if allHaveOnlyWeights {
		return " " + e.numbers[0].text()
	}

	var entries []string
	for _, n := range e.numbers {
		entries = append(entries, fmt.Sprintf("'%s': %s", n.name, n.text()))
	}
	return " {" + strings.Join(entries, ", ") + "}"
}

// writeCSV writes a header, a row without a target for each node without neighbors, and a row for each edge.
// The nodes are given by their IDs, because names may be missing or repeated.
func writeCSV(w io.Writer, g *Graph, c contents, separator rune) error {
	out := csv.NewWriter(w)
	out.Comma = separator

	// The columns are the two ends, the edge attributes, and a pair of columns for each node attribute.
	edgeTitles := c.edgeAttributes()
	nodeTitles, nodeCells := csvNodeColumns(g, c)
	header := slices.Concat([]string{"source", "target"}, edgeTitles)
	for _, title := range nodeTitles {
		header = append(header, "source_"+title, "target_"+title)
	}
	const firstEdgeColumn = 2
	firstNodeColumn := firstEdgeColumn + len(edgeTitles)

	writeRow := func(e edgeEntry) error {
		row := make([]string, len(header))
		for end, id := range []int{e.a, e.b} { // end is 0 for the source and 1 for the target
			i, exists := g.Index(id)
			if !exists {
				continue // the row of a node without neighbors has no target
			}
			row[end] = strconv.Itoa(id)
			for k, cells := range nodeCells {
				sourceColumn := firstNodeColumn + 2*k
				row[sourceColumn+end] = cells[i]
			}
		}

		for _, n := range e.numbers {
			column := firstEdgeColumn + slices.Index(edgeTitles, n.name)
			row[column] = n.text()
		}
		return out.Write(row)
	}

	_ = out.Write(header) // out remembers an error, and out.Error returns it below
	for i := range g.Len() {
		if g.Degree(i) == 0 {
			_ = writeRow(edgeEntry{a: g.ID(i)})
		}
	}
	for e := range c.edges(g) {
		if err := writeRow(e); err != nil {
			return err
		}
	}
	out.Flush()
	return out.Error()
}

// csvNodeColumns returns the titles of the attributes that at least one node has. The cell for the attribute titles[k]
// of the node with index i is cells[k][i].
func csvNodeColumns(g *Graph, c contents) (titles []string, cells [][]string) {
	byTitle := make(map[string][]string)
	set := func(title string, i int, text string) {
		if byTitle[title] == nil {
			byTitle[title] = make([]string, g.Len())
		}
		byTitle[title][i] = textfile.EscapeCell(text)
	}

	for i := range g.Len() {
		if name := c.nodeName(g.ID(i)); name != "" {
			set("label", i, name)
		}
		for _, n := range g.coordinates(g.ID(i)) {
			set(n.name, i, n.text())
		}
	}

	for _, title := range []string{"label", "latitude", "longitude"} {
		if byTitle[title] != nil {
			titles = append(titles, title)
			cells = append(cells, byTitle[title])
		}
	}
	return titles, cells
}
