package topology

import (
	"bufio"
	"encoding/hex"
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/gonum/graph/encoding"
	"gonum.org/v1/gonum/graph/encoding/dot"
	"gonum.org/v1/gonum/graph/formats/gexf12"
	"gonum.org/v1/gonum/graph/simple"
)

// A Format is a way to write a graph into a file. Edge lists and node-link JSON can also be read (see
// Read), and keep ids, isolated nodes and weights.
type Format string

// The formats.
const (
	// EdgeList is text with two ids a line, see readEdgeList.
	EdgeList Format = "edge list"
	// NodeLink is the JSON of d3 and of networkx's node_link_data.
	NodeLink Format = "node-link JSON"
	// DOT is the language of Graphviz.
	DOT Format = "DOT"
	// GEXF is Gephi's format, version 1.2.
	GEXF Format = "GEXF"
	// GraphML is the XML format of networkx, igraph and yEd.
	GraphML Format = "GraphML"
)

// FormatFromPath returns the format for the ending of a file name.
func FormatFromPath(path string) (Format, error) {
	switch ending := strings.ToLower(filepath.Ext(path)); ending {
	case ".txt", ".edges", ".edgelist", ".el", ".csv", ".tsv":
		return EdgeList, nil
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
			"unknown graph file extension %q: use .txt, .json, .dot, .gexf or .graphml", ending)
	}
}

// WriteOptions says what a file contains besides nodes and edges. Every field may be empty.
type WriteOptions struct {
	Name  string                // of the graph
	Facts map[string]any        // about the graph, such as its kind and seed: texts and numbers
	Node  func(id int) NodeInfo // about each node; an edge list leaves it out

	// Attributes are facts about the graph that are written in this order, except in JSON.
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
	Group any    // the number of its group; nil for none
}

// Write writes a graph. Node-link JSON, DOT and GEXF are built in memory first.
func Write(w io.Writer, g *Graph, format Format, opts WriteOptions) error {
	c := opts.contents(format)
	if err := c.addDeprecated(g, opts); err != nil {
		return err
	}
	buffered := bufio.NewWriter(w)
	var err error
	switch format {
	case EdgeList:
		err = writeEdgeList(buffered, g, c)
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

// contents is what the writers put into a file besides nodes and edges.
type contents struct {
	name    string
	facts   []fact
	node    func(id int) NodeInfo
	labeled bool // the labels are written; GEXF always has them
}

type fact struct {
	key   string
	value any
}

// contents sorts the facts by key, and labels the nodes with their IDs if there is no Node. GraphML begins
// with the kind and the seed, and has no default labels.
func (o WriteOptions) contents(format Format) contents {
	c := contents{name: o.Name, node: o.Node, labeled: o.Node != nil || format != GraphML}
	if c.node == nil {
		c.node = func(id int) NodeInfo { return NodeInfo{Label: fmt.Sprint(id)} }
	}
	var first, others []fact
	for _, key := range slices.Sorted(maps.Keys(o.Facts)) {
		if format == GraphML && (key == "kind" || key == "seed") {
			first = append(first, fact{key, o.Facts[key]})
		} else {
			others = append(others, fact{key, o.Facts[key]})
		}
	}
	c.facts = append(first, others...)
	return c
}

// parseColor returns the red, green and blue of a color.
func parseColor(text string) ([]byte, error) {
	rgb, err := hex.DecodeString(strings.TrimPrefix(text, "#"))
	if err != nil || len(rgb) != 3 || text[0] != '#' {
		return nil, fmt.Errorf("%q is not a color such as #0072B2", text)
	}
	return rgb, nil
}

// maxDOTEdges bounds the memory of gonum's encoder, which needs several hundred bytes an edge.
const maxDOTEdges = 10_000_000

func writeDOT(w io.Writer, g *Graph, c contents) error {
	if g.EdgeCount() > maxDOTEdges {
		return fmt.Errorf("%d edges are too many for DOT, whose limit is %d: write an edge list or GraphML",
			g.EdgeCount(), maxDOTEdges)
	}
	d := dotGraph{UndirectedGraph: simple.NewUndirectedGraph()}
	for _, f := range c.facts {
		d.facts.add(f.key, f.value)
	}
	for id := range g.IDs() {
		node := dotNode{Node: simple.Node(id)}
		info := c.node(id)
		if c.labeled {
			node.add("label", info.Label)
		}
		if info.Group != nil {
			node.add("group", info.Group)
		}
		if info.Color != "" {
			node.add("style", "filled")
			node.add("fillcolor", info.Color)
		}
		d.AddNode(node)
	}
	for e := range g.edges() {
		edge := dotEdge{Edge: simple.Edge{F: d.Node(int64(e.a)), T: d.Node(int64(e.b))}}
		if g.Weighted() {
			edge.add("weight", weightText(e.weight))
		}
		d.SetEdge(edge)
	}
	text, err := dot.Marshal(d, strconv.Quote(c.name), "", "\t")
	if err != nil {
		return fmt.Errorf("encode DOT: %w", err)
	}
	_, err = fmt.Fprintf(w, "%s\n", text)
	return err
}

// dotGraph, dotNode and dotEdge add the attributes that gonum's DOT encoder asks for.
type dotGraph struct {
	*simple.UndirectedGraph
	facts attributes
}

type dotNode struct {
	simple.Node
	attributes
}

type dotEdge struct {
	simple.Edge
	attributes
}

// DOTAttributers implements dot.Attributers.
func (d dotGraph) DOTAttributers() (graph, node, edge encoding.Attributer) { return d.facts, nil, nil }

type attributes []encoding.Attribute

// Attributes implements encoding.Attributer.
func (a attributes) Attributes() []encoding.Attribute { return a }

// add quotes the value, because the encoder takes text in angle brackets for HTML.
func (a *attributes) add(key string, value any) {
	*a = append(*a, encoding.Attribute{Key: key, Value: strconv.Quote(fmt.Sprint(value))})
}

// writeGEXF writes GEXF 1.2. Facts go into the description, because GEXF has no attributes for a whole
// graph.
func writeGEXF(w io.Writer, g *Graph, c contents) error {
	about := []string{"name=" + c.name}
	for _, f := range c.facts {
		about = append(about, fmt.Sprintf("%s=%v", f.key, f.value))
	}
	file := gexf12.Content{
		Version: "1.2",
		Meta:    &gexf12.Meta{Creator: "gossip", Description: strings.Join(about, " ")},
		Graph: gexf12.Graph{DefaultEdgeType: "undirected", Mode: "static", IDType: "integer",
			Nodes: gexf12.Nodes{Count: g.Len()}, Edges: gexf12.Edges{Count: g.EdgeCount()}},
	}
	groups := []gexf12.Attribute{{ID: "group", Title: "group", Type: "integer"}}
	for id := range g.IDs() {
		info := c.node(id)
		node := gexf12.Node{ID: strconv.Itoa(id), Label: info.Label}
		if info.Group != nil {
			file.Graph.Attributes = []gexf12.Attributes{{Class: "node", Attributes: groups}}
			value := gexf12.AttValue{For: "group", Value: fmt.Sprint(info.Group)}
			node.AttValues = &gexf12.AttValues{AttValues: []gexf12.AttValue{value}}
		}
		if info.Color != "" {
			node.Color = new(gexf12.Color)
			_, err := fmt.Sscanf(info.Color, "#%02x%02x%02x", &node.Color.R, &node.Color.G, &node.Color.B)
			if err != nil {
				return fmt.Errorf("%q is not a color such as #0072B2: %w", info.Color, err)
			}
		}
		file.Graph.Nodes.Nodes = append(file.Graph.Nodes.Nodes, node)
	}
	for e := range g.edges() {
		number := len(file.Graph.Edges.Edges)
		edge := gexf12.Edge{ID: fmt.Sprint(number), Source: fmt.Sprint(e.a), Target: fmt.Sprint(e.b)}
		if g.Weighted() {
			edge.Weight = e.weight
		}
		file.Graph.Edges.Edges = append(file.Graph.Edges.Edges, edge)
	}
	return writeXML(w, file)
}

func writeXML(w io.Writer, file any) error {
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	encoder := xml.NewEncoder(w)
	encoder.Indent("", "  ")
	return encoder.Encode(file)
}
