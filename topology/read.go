package topology

import (
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strconv"

	"gossip/internal/files/graphfile"
)

// MaxID is the largest node ID that Read keeps.
const MaxID = 1_000_000_000

// FileOptions decide how a graph file is read. What is left empty is detected. doc/reference/topologies.md has the
// rules.
type FileOptions struct {
	// Format is one of FileFormats.
	Format string `json:"graph_format,omitempty"`
	// Header is "yes" if the first line of a table has titles or counts, and "no" if it has data.
	Header string `json:"graph_header,omitempty"`
	// NodeColumns are the two columns of an edge list that have the nodes, by their titles or their numbers
	// from 1, such as "2,3". In JSON they are two keys of the edges.
	NodeColumns string `json:"node_columns,omitempty"`
	// EdgeColumn is the title, number or attribute that has the weights and values of the edges, or "none".
	EdgeColumn string `json:"edge_column,omitempty"`
	// LargestComponent drops all other components, see LargestComponent.
	LargestComponent bool `json:"largest_component,omitempty"`
}

// FileFormats returns the names of the formats that can be read, for FileOptions.Format.
func FileFormats() (names []string) {
	for _, format := range graphfile.Formats() {
		names = append(names, string(format))
	}
	return names
}

// A FileSetting is one of the FileOptions, under its name in JSON.
type FileSetting struct{ Name, Value string }

// Settings returns the options that are set.
func (o FileOptions) Settings() []FileSetting {
	all := []FileSetting{{"graph_format", o.Format}, {"graph_header", o.Header}, {"node_columns", o.NodeColumns},
		{"edge_column", o.EdgeColumn}}
	if o.LargestComponent {
		all = append(all, FileSetting{"largest_component", "true"})
	}
	return slices.DeleteFunc(all, func(s FileSetting) bool { return s.Value == "" })
}

// Validate checks what can be checked without the file.
func (o FileOptions) Validate() error { return o.parserOptions().Validate() }

func (o FileOptions) parserOptions() graphfile.Options {
	return graphfile.Options{
		Format: graphfile.Format(o.Format), Header: o.Header, NodeColumns: o.NodeColumns,
		EdgeColumn: o.EdgeColumn,
	}
}

// Read reads a graph, which need not be connected and may be compressed with gzip. It drops self-loops and
// the direction of edges, except for [Graph.EdgeValue], and merges repeated edges. With EdgeList, CSV or TSV, the
// content decides the format.
//
// If all nodes have IDs from 1 to MaxID, they keep them. Otherwise all are numbered from 1: first those with
// integer IDs, ascending, then those with names, in the order of their bytes, except that digits compare as
// numbers (n2 comes before n10). [Graph.FileInfo] returns what they were called in the file.
func Read(r io.Reader, format Format) (*Graph, error) {
	parser, known := map[Format]graphfile.Format{
		EdgeList: "", CSV: "", TSV: "", NodeLink: graphfile.NodeLink, DOT: graphfile.DOT, GEXF: graphfile.GEXF,
		GraphML: graphfile.GraphML, GML: graphfile.GML,
	}[format]
	if !known {
		return nil, unknownFormat(format)
	}
	file, err := graphfile.Read(r, "", graphfile.Options{Format: parser})
	if err != nil {
		return nil, err
	}
	return fromFile(file), nil
}

// ReadFile is Read for a file in any of the FileFormats, which its content or else its extension shows.
func ReadFile(path string) (*Graph, error) { return readFile(path, FileOptions{}) }

func readFile(path string, opts FileOptions) (*Graph, error) {
	in, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("read graph: %w", err)
	}
	defer in.Close()
	file, err := graphfile.Read(in, path, opts.parserOptions())
	if err != nil {
		return nil, fmt.Errorf("read graph: %s: %w", path, err)
	}
	return fromFile(file), nil
}

func fromFile(file *graphfile.Graph) *Graph {
	g := fromList(file.Nodes, file.Edges)
	g.file = FileInfo{Names: file.Names, Remark: file.Summary()}
	switch ids := file.IDs; {
	case ids == nil:
	case ids[0] < 1 || ids[g.n-1] > MaxID:
		g.file.IDs = ids
	case ids[g.n-1] != g.n:
		g.ids, g.hasFileIDs = ids, true
	default:
		g.file.KeptIDs, g.hasFileIDs = file.Names != nil, true
	}
	for _, p := range file.Positions {
		g.positions = append(g.positions, Position{p[0], p[1]})
	}
	g.value = g.toRows(file.Edges, file.Values, file.Reverse)
	if file.Weights != nil && file.Values != nil && &file.Weights[0] == &file.Values[0] {
		g.setFileWeights(g.value)
	} else {
		g.setFileWeights(g.toRows(file.Edges, file.Weights, nil))
	}
	return g
}

// toRows returns the numbers of the ascending edges in the order of g.adj, or nil if there are none. reverse has those
// from the higher to the lower index, or is nil if they are the same.
func (g *Graph) toRows(edges [][2]int32, numbers, reverse []float64) []float64 {
	if numbers == nil {
		return nil
	}
	if reverse == nil {
		reverse = numbers
	}
	rows, next := make([]float64, len(g.adj)), slices.Clone(g.first)
	for k, e := range edges {
		rows[next[e[0]]], rows[next[e[1]]] = numbers[k], reverse[k]
		next[e[0]]++
		next[e[1]]++
	}
	return rows
}

// setFileWeights makes the numbers in the order of g.adj the weights, with 1 for NaN. If one cannot be a
// weight, the graph has no weights, and keeps the numbers for WeightError.
func (g *Graph) setFileWeights(numbers []float64) {
	g.weight, g.unusableWeights = nil, nil
	switch {
	case slices.ContainsFunc(numbers, isUnusableWeight):
		g.unusableWeights = numbers
	case !slices.ContainsFunc(numbers, func(x float64) bool { return x != 1 && !math.IsNaN(x) }):
	case !slices.ContainsFunc(numbers, math.IsNaN):
		g.weight = numbers
	default:
		g.weight = slices.Clone(numbers)
		for at, x := range numbers {
			if math.IsNaN(x) {
				g.weight[at] = 1
			}
		}
	}
}

func isUnusableWeight(x float64) bool { return x < MinWeight || x > MaxWeight }

// WeightError says why the graph has no weights although its file has some, or returns nil. Only those who
// need the weights have to ask.
func (g *Graph) WeightError() error {
	at := slices.IndexFunc(g.unusableWeights, isUnusableWeight)
	if at < 0 {
		return nil
	}
	after, _ := slices.BinarySearch(g.first, at+1)
	return &hintedError{
		fmt.Errorf("edge %s-%s: %w", g.fileLabel(after-1), g.fileLabel(int(g.adj[at])),
			badWeight(strconv.FormatFloat(g.unusableWeights[at], 'g', -1, 64))),
		"correct the file, or choose another column with --edge-column; with none, all edges weigh the same",
	}
}
