package graphfile

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
)

// This file writes the tables for TestATableIsReadAsWrittenOrRefused.

// A tableForm is one way to write a graph as a table.
type tableForm struct {
	layout    layout
	names     string // a key of nameStyles
	header    string // one of the constants below
	cells     string // a key of cellStyles; "" unless the table is a matrix
	separator string
}

const (
	noTitles     = "no header"
	usualTitles  = "usual titles" // above a matrix, these are the names of the nodes
	pandasTitles = "pandas"
	titlesV      = "V"
	titlesX      = "X"
)

// A layout says which fields a table has.
type layout struct {
	format Format

	lead       string // an edge list's column before the nodes: "index0", "index1", a keyword, or ""
	hasWeights bool   // an edge list has a column of weights

	hasColons   bool // an adjacency list has a colon after each node
	omitsLeaves bool // an adjacency list has no line for a node without further neighbors
	isOneWay    bool // an adjacency list names each edge only once, as NetworkX does

	labels    string // a matrix's first column: "none", or the text of the corner above it, which may be "omitted"
	sizeCount int    // how often the line above a matrix has its size
}

func (l layout) hasKeyword() bool { return l.lead != "" && !strings.HasPrefix(l.lead, "index") }

func layouts() (all []layout) {
	for _, lead := range []string{"", "index0", "index1", "link", "e"} {
		all = append(all, layout{format: EdgeList, lead: lead}, layout{format: EdgeList, lead: lead, hasWeights: true})
	}
	for _, hasColons := range []bool{false, true} {
		all = append(all, layout{format: AdjacencyList, hasColons: hasColons})
		all = append(all, layout{format: AdjacencyList, hasColons: hasColons, isOneWay: true})
		all = append(all, layout{format: AdjacencyList, hasColons: hasColons, isOneWay: true, omitsLeaves: true})
	}
	for _, labels := range []string{"none", "", "id", "omitted"} {
		all = append(all, layout{format: Matrix, labels: labels})
	}
	for _, sizeCount := range []int{1, 2} {
		all = append(all, layout{format: Matrix, labels: "none", sizeCount: sizeCount})
	}
	return all
}

// nameStyles gives the name of node i, counted from 0.
var nameStyles = map[string]func(i int) string{
	"from 0":  strconv.Itoa,
	"from 1":  func(i int) string { return strconv.Itoa(i + 1) },
	"letters": func(i int) string { return string(rune('a' + i)) },
	"node1":   func(i int) string { return fmt.Sprint("node", i+1) },
	"node-0":  func(i int) string { return fmt.Sprint("node-", i) },
	"V1":      func(i int) string { return fmt.Sprint("V", i+1) },
	"hosts":   func(i int) string { return fmt.Sprint("10.0.0.", i+1) },
	"ports":   func(i int) string { return fmt.Sprint("127.0.0.1:", 7001+i) },
	"Host 1":  func(i int) string { return fmt.Sprint("Host ", i+1) },
	"cities": func(i int) string {
		return []string{"Oslo", "New York", "Paris", "São Paulo", "St. Louis", "Lima", "Rio de Janeiro", "Rome",
			"Cape Town"}[i]
	},
}

// cellStyles gives the cells of a matrix for no edge and for an edge, where "" for an edge stands for its weight.
var cellStyles = map[string][2]string{
	"0 and 1":       {"0", "1"},
	"0.0 and 1.0":   {"0.0", "1.0"},
	"True":          {"False", "True"},
	"1 and nothing": {"", "1"},
	"x and nothing": {"", "x"},
	"weights":       {"0", ""},
}

// tableForms returns every sensible combination, in a fixed order.
func tableForms() (forms []tableForm) {
	for _, l := range layouts() {
		cellKeys := []string{""}
		if l.format == Matrix {
			cellKeys = sortedKeys(cellStyles)
		}
		for _, cells := range cellKeys {
			for _, names := range sortedKeys(nameStyles) {
				for _, header := range []string{noTitles, usualTitles, pandasTitles, titlesV, titlesX} {
					for _, separator := range []string{" ", "\t", ",", ", ", ";", "|"} {
						forms = append(forms, tableForm{l, names, header, cells, separator})
					}
				}
			}
		}
	}
	return slices.DeleteFunc(forms, tableForm.isSenseless)
}

func (f tableForm) isSenseless() bool {
	hasDefaultTitles := f.header != noTitles && f.header != usualTitles
	hasEmptyCells := f.layout.format == Matrix && cellStyles[f.cells][0] == ""
	hasCorner := f.layout.labels == "id" || f.layout.labels == "omitted"

	switch {
	case f.layout.format == AdjacencyList && hasDefaultTitles: // pandas and R write no lines of different lengths
		return true
	case f.layout.sizeCount > 0 && f.header != noTitles:
		return true
	case hasCorner && f.header == noTitles:
		return true
	case f.names == "V1" && f.header == titlesV && f.layout.format == EdgeList: // the titles would be nodes
		return true
	}
	return hasEmptyCells && f.separator == " "
}

func (f tableForm) hasIDs() bool { return strings.HasPrefix(f.names, "from") }

// A drawnGraph is a small connected graph. Its nodes count from 0.
type drawnGraph struct {
	nodes   int
	edges   [][2]int
	weights []string
}

// drawGraph draws a path, a ring, a star or a tree, with any number of further edges, in sorted or in random order.
func drawGraph(random *rand.Rand) drawnGraph {
	g := drawnGraph{nodes: 3 + random.IntN(7)}
	shape := []string{"path", "ring", "star", "tree", "tree"}[random.IntN(5)]
	density := []float64{0, 0, 0.1, 0.3, 0.6, 1}[random.IntN(6)]
	for b := 1; b < g.nodes; b++ {
		parent := map[string]int{"path": b - 1, "ring": b - 1, "star": 0, "tree": random.IntN(b)}[shape]
		for a := range b {
			closesRing := shape == "ring" && a == 0 && b == g.nodes-1
			if a == parent || closesRing || random.Float64() < density {
				g.edges = append(g.edges, [2]int{a, b})
			}
		}
	}

	switch random.IntN(3) {
	case 0:
		slices.SortFunc(g.edges, func(a, b [2]int) int { return slices.Compare(a[:], b[:]) })
	case 1:
		random.Shuffle(len(g.edges), func(i, j int) { g.edges[i], g.edges[j] = g.edges[j], g.edges[i] })
		for i := range g.edges {
			if random.IntN(2) == 0 {
				slices.Reverse(g.edges[i][:])
			}
		}
	}

	largest := []int{3, 9, 99}[random.IntN(3)]
	fraction := []string{"", "", ".5"}[random.IntN(3)]
	for range g.edges {
		g.weights = append(g.weights, fmt.Sprint(1+random.IntN(largest), fraction))
	}
	return g
}

// weight returns the weight of the edge between two nodes, or "" if there is no such edge.
func (g drawnGraph) weight(a, b int) string {
	for i, e := range g.edges {
		if e == [2]int{a, b} || e == [2]int{b, a} {
			return g.weights[i]
		}
	}
	return ""
}

// A writtenTable is a graph in one form.
type writtenTable struct {
	tableForm
	graph     drawnGraph
	extension string
	nodeNames []string   // the names by which the table identifies the nodes
	titles    []string   // the first line, unless it is one of the rows
	rows      [][]string // the other lines
}

func writeTable(form tableForm, random *rand.Rand) writtenTable {
	w := writtenTable{tableForm: form, graph: drawGraph(random)}
	extensions := []string{"", ".txt", ".csv", ".tsv", ".edges", ".net", ".adj", ".adjlist"}
	w.extension = extensions[random.IntN(len(extensions))]
	for i := range w.graph.nodes {
		w.nodeNames = append(w.nodeNames, nameStyles[form.names](i))
	}

	switch form.layout.format {
	case EdgeList:
		w.writeEdges()
	case AdjacencyList:
		w.writeNeighbors()
	default:
		w.writeMatrix()
	}
	return w
}

// chooseTitles returns the header that the form has in place of the usual one.
func (w *writtenTable) chooseTitles(usual []string) (titles []string) {
	for i, title := range usual {
		switch w.header {
		case usualTitles:
			titles = append(titles, title)
		case pandasTitles:
			titles = append(titles, strconv.Itoa(i))
		case titlesV, titlesX:
			titles = append(titles, fmt.Sprint(w.header, i+1))
		}
	}
	return titles
}

func (w *writtenTable) writeEdges() {
	titles := []string{"source", "target"}
	if w.layout.hasWeights {
		titles = append(titles, "weight")
	}

	// pandas and R leave the title of their own index empty, and have a title for any other column.
	switch {
	case w.layout.lead == "":
		w.titles = w.chooseTitles(titles)
	case w.hasOwnIndex():
		w.titles = append([]string{""}, w.chooseTitles(titles)...)
	default:
		w.titles = w.chooseTitles(append([]string{"id"}, titles...))
	}

	for i, e := range w.graph.edges {
		row := []string{w.nodeNames[e[0]], w.nodeNames[e[1]]}
		if w.layout.hasWeights {
			row = append(row, w.graph.weights[i])
		}
		if start, isIndex := map[string]int{"index0": 0, "index1": 1}[w.layout.lead]; isIndex {
			row = slices.Insert(row, 0, strconv.Itoa(start+i))
		} else if w.layout.lead != "" {
			row = slices.Insert(row, 0, w.layout.lead)
		}
		w.rows = append(w.rows, row)
	}
}

func (w *writtenTable) hasOwnIndex() bool {
	if w.header == pandasTitles {
		return w.layout.lead == "index0"
	}
	return w.header == titlesV && w.layout.lead == "index1"
}

func (w *writtenTable) writeNeighbors() {
	w.titles = w.chooseTitles([]string{"node", "neighbors"})
	for a, name := range w.nodeNames {
		row := []string{name}
		for b, other := range w.nodeNames {
			if w.graph.weight(a, b) != "" && (b > a || !w.layout.isOneWay) {
				row = append(row, other)
			}
		}
		if len(row) > 1 || !w.layout.omitsLeaves {
			w.rows = append(w.rows, row)
		}
	}
}

func (w *writtenTable) writeMatrix() {
	style := cellStyles[w.cells]
	for a, name := range w.nodeNames {
		var row []string
		if w.layout.labels != "none" {
			row = append(row, name)
		}
		for b := range w.nodeNames {
			cell := style[0]
			if weight := w.graph.weight(a, b); weight != "" {
				cell = cmp.Or(style[1], weight)
			}
			row = append(row, cell)
		}
		w.rows = append(w.rows, row)
	}

	w.titles = w.chooseTitles(w.nodeNames)
	switch {
	case w.layout.labels == "none" && w.titles != nil:
		w.nodeNames = w.titles
	case w.layout.labels == "none":
		w.titles = slices.Repeat([]string{strconv.Itoa(w.graph.nodes)}, w.layout.sizeCount)
		for i := range w.nodeNames {
			w.nodeNames[i] = strconv.Itoa(i + 1)
		}
	case w.layout.labels != "omitted" && w.titles != nil:
		w.titles = slices.Insert(w.titles, 0, w.layout.labels)
	}
}

// text joins the fields. If spaces separate them, it puts those in quotes that are empty or contain a space.
func (w writtenTable) text() string {
	var text strings.Builder
	for _, row := range append([][]string{w.titles}, w.rows...) {
		if len(row) == 0 {
			continue
		}

		fields := slices.Clone(row)
		for i, field := range fields {
			if w.separator == " " && (field == "" || strings.Contains(field, " ")) {
				fields[i] = `"` + field + `"`
			}
		}
		if w.layout.hasColons {
			text.WriteString(fields[0] + ": ")
			fields = fields[1:]
		}
		text.WriteString(strings.Join(fields, w.separator) + "\n")
	}
	return text.String()
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
