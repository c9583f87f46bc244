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

	maxDepth = 100           // the nesting of XML elements, brackets and braces
	maxLine  = table.MaxLine // the length of a line or a token, in bytes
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

// title names the format in a sentence. It returns "" for an unknown format.
func (f Format) title() string {
	titles := map[Format]string{
		EdgeList:      "an edge list",
		AdjacencyList: "an adjacency list",
		Matrix:        "an adjacency matrix",
		GraphML:       "GraphML",
		GEXF:          "GEXF",
		GML:           "GML",
		DOT:           "DOT",
		Pajek:         "Pajek",
		MatrixMarket:  "Matrix Market",
		NodeLink:      "node-link JSON",
		SIF:           "SIF",
	}
	return titles[f]
}

// The values of Options.Header and Options.EdgeColumn that have a special meaning.
const (
	HeaderYes = "yes"
	HeaderNo  = "no"
	NoColumn  = "none"
)

// Options decide how a file is read. If an option is empty, Read detects it.
type Options struct {
	Format Format

	// Header says whether the first line of a table has titles or counts: HeaderYes or HeaderNo.
	Header string

	// NodeColumns names the two columns that hold the ends of the edges. In an edge list, these are two titles, or two
	// column numbers counted from 1, such as "2,3". In JSON, they are two keys.
	NodeColumns string

	// EdgeColumn names the column or attribute that has the weights and values of the edges, by its title or its
	// number. NoColumn means that the edges get no numbers.
	EdgeColumn string
}

// A Graph is a simple, undirected graph. The nodes with integer IDs come first, in ascending order. The nodes with
// names follow, in the order of compareNames.
type Graph struct {
	Format Format
	Nodes  int // the number of nodes

	// These slices are indexed by node.
	IDs       []int        // nil unless all nodes have IDs that fit an int
	Names     []string     // "" for a node without a name; nil if no node has a name
	TextIDs   []string     // nil unless the nodes have IDs that are not all ints, and labels replace some in Names
	Positions [][2]float64 // latitude and longitude, NaN if missing; nil if no node has a position

	// Edges holds pairs of node indexes a < b, in ascending order.
	Edges [][2]int32

	// Weights holds the weight of each edge, or NaN if the edge has none. A weight may be 0 or negative. The slice is
	// nil if no edge has a weight.
	Weights []float64

	// Values holds the milliseconds that each edge has for --latency edges, or NaN if the edge has none. The slice is
	// nil if no edge has such a number. The numbers come from the attribute that valueRank prefers. If that attribute
	// also gives the weights, and needs no conversion, Values is the same slice as Weights.
	Values []float64
	Units  SealedUnits // how the file has written the values

	// Reverse is nil unless some edge has different values in its two directions. Then Reverse holds the values from
	// b to a, and Values holds the values from a to b. An edge still has only one weight, the smallest that the file
	// gives it.
	Reverse []float64

	Remarks    []string // what was dropped or assumed
	IsDoubtful bool     // one of the remarks says that the file may be incomplete, or may have been misread

	// HasGuessedColumns says that only their position chose the columns of the nodes, while others were ignored.
	HasGuessedColumns bool

	valuesAreWeights bool // the values and the weights are the same numbers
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
	b.format = opts.Format
	if b.format == "" {
		b.format = detect(src.beginning, path)
	}

	if err := parse(src, b); err != nil {
		if src.failure != nil { // a read error is the cause; the parser has only seen the text end early
			return nil, src.failure
		}
		return nil, err
	}

	if src.text.HasLatin1() {
		b.remark("the text is not UTF-8 and was read as Latin-1")
	}
	return b.graph()
}

// parse runs the parser of b.format. If the format is still "", the file is a table.
func parse(src *source, b *builder) error {
	parsers := map[Format]func(*source, *builder) error{
		GraphML:      parseXML,
		GEXF:         parseXML,
		GML:          parseGML,
		DOT:          parseDOT,
		Pajek:        parsePajek,
		MatrixMarket: parseMatrixMarket,
		NodeLink:     parseNodeLink,
	}
	parser, isStructured := parsers[b.format]
	if !isStructured {
		return parseTable(src, b)
	}

	misusesNodeColumns := b.opts.NodeColumns != "" && b.format != NodeLink
	if b.opts.Header != "" || misusesNodeColumns {
		return table.Hinted("omit --graph-header and --node-columns",
			"the file is %s, which has no header line and no columns", b.format.title())
	}

	if err := parser(src, b); err != nil {
		return b.withFormatHint(err)
	}
	return nil
}

// withFormatHint adds a hint that names the format in which the file was read, unless the error already has a hint.
func (b *builder) withFormatHint(err error) error {
	if _, hasHint := errors.AsType[*table.HintedError](err); hasHint {
		return err
	}

	ifOtherFormat := "if it has another format, name that with --graph-format"
	if b.opts.Format != "" {
		ifOtherFormat = "if it has another format, omit --graph-format"
	}
	hint := "the file was read as " + b.format.title() + "; correct it, or convert it to an edge list; " + ifOtherFormat
	return table.Hinted(hint, "%w", err)
}

// Validate checks what can be checked without the file.
func (o Options) Validate() error {
	columns := strings.Split(o.NodeColumns, ",")
	namesTwoColumns := len(columns) == 2 && !slices.Contains(columns, "") && columns[0] != columns[1]

	switch {
	case o.Format != "" && o.Format.title() == "":
		return fmt.Errorf("%q is not a graph format", string(o.Format))
	case o.Header != "" && o.Header != HeaderYes && o.Header != HeaderNo:
		return fmt.Errorf("the header option must be %s or %s, not %q", HeaderYes, HeaderNo, o.Header)
	case o.NodeColumns != "" && !namesTwoColumns:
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
	const maxShown = 8
	var list []string
	for _, text := range texts[:min(len(texts), maxShown)] {
		list = append(list, table.Quote(text))
	}
	if len(texts) > maxShown {
		list = append(list, "...")
	}
	return strings.Join(list, ", ")
}
