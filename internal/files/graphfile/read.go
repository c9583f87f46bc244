package graphfile

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/table"
)

// The limits of a file.
const (
	MaxNodes = 10_000_000
	MaxEdges = 1 << 28 // before repeated edges are merged

	maxDepth = 100           // of XML elements, brackets and braces
	maxLine  = table.MaxLine // bytes of a line or a token
)

// A Format is the name of a file format, as --graph-format takes it.
type Format string

// The formats.
const (
	EdgeList      Format = "edgelist"
	AdjacencyList Format = "adjlist"
	Matrix        Format = "matrix"
	GraphML       Format = "graphml"
	GEXF          Format = "gexf"
	GML           Format = "gml"
	DOT           Format = "dot"
	Pajek         Format = "pajek"
	MatrixMarket  Format = "mtx"
	NodeLink      Format = "json"
	SIF           Format = "sif"
)

// Formats returns all formats.
func Formats() []Format {
	return []Format{EdgeList, AdjacencyList, Matrix, GraphML, GEXF, GML, DOT, Pajek, MatrixMarket, NodeLink, SIF}
}

// title names the format in a sentence.
func (f Format) title() string {
	return map[Format]string{
		EdgeList: "an edge list", AdjacencyList: "an adjacency list", Matrix: "an adjacency matrix",
		GraphML: "GraphML", GEXF: "GEXF", GML: "GML", DOT: "DOT", Pajek: "Pajek", MatrixMarket: "Matrix Market",
		NodeLink: "node-link JSON", SIF: "SIF",
	}[f]
}

// The values of Options.Header and Options.EdgeColumn that have a special meaning.
const (
	HeaderYes = "yes"
	HeaderNo  = "no"
	NoColumn  = "none"
)

// Options decide how a file is read. What is left empty is detected.
type Options struct {
	Format      Format
	Header      string // whether the first line of a table has titles or counts: HeaderYes or HeaderNo
	NodeColumns string // two titles or numbers from 1 in an edge list, such as "2,3", or two keys in JSON
	EdgeColumn  string // the title, number or attribute of the weights and values, or NoColumn
}

// A Graph is a simple, undirected graph. Nodes with integer IDs come first, ascending, and then those with
// names, in the order of compareNames.
type Graph struct {
	Format Format
	Nodes  int

	IDs       []int        // by index; nil unless all nodes have IDs that fit an int
	Names     []string     // by index, "" for a node without one; nil if no node has one
	Positions [][2]float64 // latitude and longitude by index, NaN for none; nil if no node has one

	Edges   [][2]int32 // indexes a < b, ascending
	Weights []float64  // by edge, NaN for none; nil if no edge has one. They may be 0 or negative.
	Values  []float64  // like Weights, and the same slice unless the edges have another number

	// Reverse is nil unless some edge has a value for each direction. Then it has the values from b to a, and Values
	// has those from a to b. An edge has one weight, the smallest that the file gives it.
	Reverse []float64

	Remarks []string // what was dropped or assumed

	valuesAreWeights bool
}

// Read reads a graph. The path may be empty; its extension is used if the content does not show the format.
func Read(r io.Reader, path string, opts Options) (*Graph, error) {
	if err := opts.Validate(); err != nil {
		return nil, err
	}
	src, err := openSource(r)
	if err != nil {
		return nil, err
	}
	b := newBuilder(src, opts)
	b.extension = extension(path)
	if b.format = opts.Format; b.format == "" {
		b.format = detect(src.beginning, path)
	}
	if err := parse(src, b); err != nil {
		if src.failure != nil { // the parser has only seen the text break off
			return nil, src.failure
		}
		return nil, err
	}
	if src.text.HasLatin1() {
		b.remark("the text is not UTF-8 and was read as Latin-1")
	}
	return b.graph()
}

func parse(src *source, b *builder) error {
	parser, isStructured := map[Format]func(*source, *builder) error{
		GraphML: parseXML, GEXF: parseXML, GML: parseGML, DOT: parseDOT, Pajek: parsePajek,
		MatrixMarket: parseMatrixMarket, NodeLink: parseNodeLink,
	}[b.format]
	if !isStructured {
		return parseTable(src, b)
	}
	if b.opts.Header != "" || b.opts.NodeColumns != "" && b.format != NodeLink {
		return table.Hinted("omit --graph-header and --node-columns",
			"the file is %s, which has no header line and no columns", b.format.title())
	}
	err := parser(src, b)
	if _, hasHint := errors.AsType[*table.HintedError](err); err != nil && !hasHint {
		alternative := "choose another format with --graph-format"
		if b.format == MatrixMarket {
			alternative = "add --graph-format edgelist to read each line as an edge, and --graph-header yes " +
				"if the first has the size"
		}
		return table.Hinted("the file was read as "+b.format.title()+"; correct it, or "+alternative, "%w", err)
	}
	return err
}

// Validate checks what can be checked without the file.
func (o Options) Validate() error {
	columns := strings.Split(o.NodeColumns, ",")
	switch {
	case o.Format != "" && o.Format.title() == "":
		return fmt.Errorf("%q is not a graph format", string(o.Format))
	case o.Header != "" && o.Header != HeaderYes && o.Header != HeaderNo:
		return fmt.Errorf("the header option must be %s or %s, not %q", HeaderYes, HeaderNo, o.Header)
	case o.NodeColumns != "" && (len(columns) != 2 || slices.Contains(columns, "") || columns[0] == columns[1]):
		return errors.New("it must name two different columns, like 2,3 or sender,receiver")
	}
	return nil
}

// Summary says in one line what was read and dropped, or returns "" if there are no remarks.
func (g *Graph) Summary() string {
	if len(g.Remarks) == 0 {
		return ""
	}
	return fmt.Sprintf("read %s with %s and %s; %s", g.Format.title(), amount(g.Nodes, "node"),
		amount(len(g.Edges), "edge"), strings.Join(g.Remarks, "; "))
}

func errTooDeep() error { return fmt.Errorf("the nesting exceeds the limit of %d levels", maxDepth) }

func amount(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return strconv.Itoa(n) + " " + noun + "s"
}

// quoteAll quotes the first few texts of a list.
func quoteAll(texts []string) string {
	const most = 8
	var list []string
	for _, text := range texts[:min(len(texts), most)] {
		list = append(list, table.Quote(text))
	}
	if len(texts) > most {
		list = append(list, "...")
	}
	return strings.Join(list, ", ")
}
