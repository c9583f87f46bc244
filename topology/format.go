package topology

import (
	"bufio"
	"encoding/hex"
	"fmt"
	"io"
	"path/filepath"
	"strings"
)

// A Format is a file format for graphs. [Read] can read every format that [Write] writes. All formats preserve the
// IDs, labels and positions of the nodes, isolated nodes, and the weights and values of the edges.
type Format string

// The formats.
const (
	// EdgeList is text with two node IDs on each line. The labels and positions are in comments.
	EdgeList Format = "edge list"
	// CSV is a table with a header and a row for each edge, which Gephi, pandas and spreadsheets read.
	CSV Format = "CSV"
	// TSV is CSV with tabs.
	TSV Format = "TSV"
	// NodeLink is the JSON of d3 and of networkx's node_link_data.
	NodeLink Format = "node-link JSON"
	// DOT is the language of Graphviz.
	DOT Format = "DOT"
	// GEXF is Gephi's format, version 1.2.
	GEXF Format = "GEXF"
	// GraphML is the XML format of networkx, igraph and yEd.
	GraphML Format = "GraphML"
	// GML is the Graph Modelling Language, which the Internet Topology Zoo uses.
	GML Format = "GML"
)

// FormatFromPath returns the format that the extension of a file name stands for.
func FormatFromPath(path string) (Format, error) {
	switch extension := strings.ToLower(filepath.Ext(path)); extension {
	case ".txt", ".edges", ".edgelist", ".el":
		return EdgeList, nil
	case ".csv":
		return CSV, nil
	case ".tsv":
		return TSV, nil
	case ".gml":
		return GML, nil
	case ".json":
		return NodeLink, nil
	case ".dot", ".gv":
		return DOT, nil
	case ".gexf":
		return GEXF, nil
	case ".graphml":
		return GraphML, nil
	default:
		return "", fmt.Errorf(
			"unknown graph file extension %q: use .txt, .csv, .tsv, .json, .dot, .gexf, .gml or .graphml",
			extension)
	}
}

// WriteOptions says what a file contains besides nodes and edges. Every field may be empty.
type WriteOptions struct {
	// Name is the name of the graph.
	Name string
	// Facts are strings and numbers that describe the graph, such as its kind and seed.
	Facts map[string]any
	// Node returns the attributes of a node. Edge lists, CSV and TSV use only the label.
	Node func(id int) NodeInfo

	// Attributes are facts about the graph as a whole. Every format but JSON keeps their order.
	//
	// Deprecated: Use Facts.
	Attributes []Attribute
	// Label returns the label of a node.
	//
	// Deprecated: Use Node.
	Label func(id int) string
	// Group returns the number of the group of a node.
	//
	// Deprecated: Use Node.
	Group func(id int) int
	// Color returns the color of a node, such as "#0072B2", or "" for none.
	//
	// Deprecated: Use Node.
	Color func(id int) string
}

// NodeInfo describes a node in the attributes that Gephi, Graphviz and networkx read.
type NodeInfo struct {
	Label string
	Color string // such as "#0072B2"
	Group any    // the number of the node's group; nil if it is in no group
}

// Write writes a graph. Node-link JSON, DOT and GEXF are built in memory first.
func Write(w io.Writer, g *Graph, format Format, opts WriteOptions) error {
	c := opts.contents(g, format)
	if err := c.addDeprecated(g, opts); err != nil {
		return err
	}

	buffered := bufio.NewWriter(w)
	var err error
	switch format {
	case EdgeList:
		err = writeEdgeList(buffered, g, c)
	case CSV:
		err = writeCSV(buffered, g, c, ',')
	case TSV:
		err = writeCSV(buffered, g, c, '\t')
	case GML:
		err = writeGML(buffered, g, c)
	case NodeLink:
		err = writeNodeLink(buffered, g, c)
	case DOT:
		err = writeDOT(buffered, g, c)
	case GEXF:
		err = writeGEXF(buffered, g, c)
	case GraphML:
		err = writeGraphML(buffered, g, c)
	default:
		err = unknownFormat(format)
	}
	if err != nil {
		return err
	}
	return buffered.Flush()
}

func unknownFormat(format Format) error {
	return fmt.Errorf("%q is not a graph format", string(format))
}

// parseColor returns the red, green and blue bytes of a color such as "#0072B2".
func parseColor(text string) ([]byte, error) {
	rgb, err := hex.DecodeString(strings.TrimPrefix(text, "#"))
	if err != nil || len(rgb) != 3 || text[0] != '#' {
		return nil, fmt.Errorf("%q is not a color such as #0072B2", text)
	}
	return rgb, nil
}
