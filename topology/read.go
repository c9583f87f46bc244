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

// FileOptions control how a graph file is read. An option that is left empty is detected from the file.
// doc/reference/topologies.md lists the formats.
type FileOptions struct {
	// Format is one of FileFormats.
	Format string `json:"graph_format,omitempty"`
	// Header is "yes" if the first line of a table holds titles or counts, and "no" if it holds data.
	Header string `json:"graph_header,omitempty"`
	// NodeColumns selects the two columns of an edge list that hold the nodes, by their titles or by their numbers
	// counted from 1, such as "2,3". For a JSON file, it names two keys of the edge objects.
	NodeColumns string `json:"node_columns,omitempty"`
	// EdgeColumn selects the column or attribute that holds the weights and values of the edges, by its title, number
	// or name. The value "none" ignores all weights and values.
	EdgeColumn string `json:"edge_column,omitempty"`
	// LargestComponent keeps only the largest connected component; see the function [LargestComponent].
	LargestComponent bool `json:"largest_component,omitempty"`
}

// FileFormats returns the names of the formats that can be read, for FileOptions.Format.
func FileFormats() (names []string) {
	for _, format := range graphfile.Formats() {
		names = append(names, string(format))
	}
	return names
}

// A FileSetting is one field of [FileOptions]: its name in JSON, and its value as text.
type FileSetting struct{ Name, Value string }

// Settings returns the options that are set.
func (o FileOptions) Settings() []FileSetting {
	all := []FileSetting{
		{"graph_format", o.Format},
		{"graph_header", o.Header},
		{"node_columns", o.NodeColumns},
		{"edge_column", o.EdgeColumn},
	}
	if o.LargestComponent {
		all = append(all, FileSetting{"largest_component", "true"})
	}
	return slices.DeleteFunc(all, func(s FileSetting) bool { return s.Value == "" })
}

// Validate checks the options as far as that is possible without the file.
func (o FileOptions) Validate() error { return o.parserOptions().Validate() }

func (o FileOptions) parserOptions() graphfile.Options {
	return graphfile.Options{
		Format:      graphfile.Format(o.Format),
		Header:      o.Header,
		NodeColumns: o.NodeColumns,
		EdgeColumn:  o.EdgeColumn,
	}
}

// Read reads a graph, which need not be connected and may be compressed with gzip. It drops self-loops and merges
// repeated edges. It ignores the direction of edges, except that each direction keeps its own [Graph.EdgeValue]. If
// format is EdgeList, CSV or TSV, the actual format is detected from the content.
//
// If all nodes have IDs from 1 to MaxID, they keep these IDs. Otherwise all nodes are renumbered from 1. The nodes with
// integer IDs come first, in ascending order. The nodes with names follow in byte order, except that digits compare
// as numbers (n2 comes before n10). [Graph.FileInfo] returns what the nodes were called in the file.
func Read(r io.Reader, format Format) (*Graph, error) {
	const detect = ""
	parsers := map[Format]graphfile.Format{
		EdgeList: detect,
		CSV:      detect,
		TSV:      detect,
		NodeLink: graphfile.NodeLink,
		DOT:      graphfile.DOT,
		GEXF:     graphfile.GEXF,
		GraphML:  graphfile.GraphML,
		GML:      graphfile.GML,
	}
	parser, known := parsers[format]
	if !known {
		return nil, unknownFormat(format)
	}

	file, err := graphfile.Read(r, "", graphfile.Options{Format: parser})
	if err != nil {
		return nil, err
	}
	return fromFile(file), nil
}

// ReadFile is like [Read] for a file in any of the [FileFormats]. It detects the format from the content of the file,
// or else from its extension.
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

// fromFile converts the result of the parser to a Graph.
func fromFile(file *graphfile.Graph) *Graph {
	g := fromList(file.Nodes, file.Edges)
	g.file = FileInfo{Names: file.Names, TextIDs: file.TextIDs, Remark: file.Summary()}
	g.isDoubtful = file.IsDoubtful
	g.hasGuessedColumns = file.HasGuessedColumns

	switch ids := file.IDs; { // the IDs are in ascending order
	case ids == nil: // the nodes have no integer IDs, and get the IDs 1 to n
	case ids[0] < 1 || ids[g.n-1] > MaxID: // the IDs are out of range, so the nodes are renumbered
		g.file.IDs = ids
	case ids[g.n-1] != g.n: // the IDs are in range, but are not 1 to n
		g.ids = ids
		g.file.KeptIDs = file.Names != nil
		g.hasFileIDs = true
	default: // the IDs are 1 to n
		g.file.KeptIDs = file.Names != nil
		g.hasFileIDs = true
	}

	for _, p := range file.Positions {
		g.positions = append(g.positions, Position{Latitude: p[0], Longitude: p[1]})
	}

	g.value = g.toRows(file.Edges, file.Values, file.Reverse)
	g.valueUnits = file.Units

	// If the weights are the values, the parser returns one slice for both, and the graph shares one slice too.
	areSameSlice := file.Weights != nil && file.Values != nil && &file.Weights[0] == &file.Values[0]
	if areSameSlice {
		g.setFileWeights(g.value)
	} else {
		g.setFileWeights(g.toRows(file.Edges, file.Weights, nil))
	}
	return g
}

// toRows rearranges one number per edge into a list that is parallel to g.adj. The edges must be in ascending order,
// because each row is filled from left to right.
//
// For edges[k], numbers[k] applies from the lower to the higher node index, and reverse[k] in the other direction. If
// reverse is nil, numbers applies in both directions. If numbers is nil, the result is nil.
func (g *Graph) toRows(edges [][2]int32, numbers, reverse []float64) []float64 {
	if numbers == nil {
		return nil
	}
	if reverse == nil {
		reverse = numbers
	}

	rows := make([]float64, len(g.adj))
	next := slices.Clone(g.first) // the next free position in each row
	for k, e := range edges {
		a, b := e[0], e[1]
		rows[next[a]] = numbers[k]
		rows[next[b]] = reverse[k]
		next[a]++
		next[b]++
	}
	return rows
}

// setFileWeights sets the weights to numbers, which is parallel to g.adj. A NaN becomes the weight 1. If any number
// is out of range, the graph gets no weights, and keeps the numbers for WeightError.
func (g *Graph) setFileWeights(numbers []float64) {
	g.weight, g.unusableWeights = nil, nil
	if slices.ContainsFunc(numbers, isUnusableWeight) {
		g.unusableWeights = numbers
		return
	}

	isWeighted := slices.ContainsFunc(numbers, func(x float64) bool { return x != 1 && !math.IsNaN(x) })
	if !isWeighted {
		return
	}
	if !slices.ContainsFunc(numbers, math.IsNaN) {
		g.weight = numbers
		return
	}

	g.weight = slices.Clone(numbers) // numbers may be g.value, which must keep its NaNs
	for at, x := range numbers {
		if math.IsNaN(x) {
			g.weight[at] = 1
		}
	}
}

func isUnusableWeight(x float64) bool { return x < MinWeight || x > MaxWeight }

// WeightError returns an error if the graph has no weights because its file contains a weight that is out of range.
// Only callers that need the weights have to check it.
func (g *Graph) WeightError() error {
	at := slices.IndexFunc(g.unusableWeights, isUnusableWeight)
	if at < 0 {
		return nil
	}

	// Row i of g.adj begins at g.first[i]. Find the first row that begins after at; the row before it contains at.
	nextRow, _ := slices.BinarySearch(g.first, at+1)
	from := g.fileLabel(nextRow - 1)
	to := g.fileLabel(int(g.adj[at]))
	weight := strconv.FormatFloat(g.unusableWeights[at], 'g', -1, 64)

	err := fmt.Errorf("edge %s-%s: %w", from, to, badWeight(weight))
	hint := "correct the file, or choose another column with --edge-column; with none, all edges weigh the same"
	return &hintedError{err, hint}
}
