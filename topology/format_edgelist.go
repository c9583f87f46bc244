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

// writeEdgeList writes the name, the facts and the attributes of the nodes as comments, then the nodes without
// neighbors, then the edges. A weight is the third column, unless there is a value for networkx's dictionary.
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

// edgeListNumbers returns what follows the nodes of an edge. If only some edges have a weight, a third column
// would look like an adjacency list.
func edgeListNumbers(e numberedEdge, c contents) string {
	switch {
	case len(e.numbers) == 0:
		return ""
	case c.valueName == "" && !c.hasGaps:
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
	edgeTitles := c.edgeAttributes()
	nodeTitles, nodeCells := csvNodeColumns(g, c)
	header := slices.Concat([]string{"source", "target"}, edgeTitles)
	for _, title := range nodeTitles {
		header = append(header, "source_"+title, "target_"+title)
	}
	write := func(e numberedEdge) error {
		row := make([]string, len(header))
		for end, id := range []int{e.a, e.b} {
			if i, exists := g.Index(id); exists {
				row[end] = strconv.Itoa(id)
				for k, cells := range nodeCells {
					row[2+len(edgeTitles)+2*k+end] = cells[i]
				}
			}
		}
		for _, n := range e.numbers {
			row[2+slices.Index(edgeTitles, n.name)] = n.text()
		}
		return out.Write(row)
	}
	_ = out.Write(header) // the writer keeps its error
	for i := range g.Len() {
		if g.Degree(i) == 0 {
			_ = write(numberedEdge{a: g.ID(i)})
		}
	}
	for e := range c.edges(g) {
		if err := write(e); err != nil {
			return err
		}
	}
	out.Flush()
	return out.Error()
}

// csvNodeColumns returns the attributes that some node has, and the cells of each by the index of the node.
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
			titles, cells = append(titles, title), append(cells, byTitle[title])
		}
	}
	return titles, cells
}
