package topology

import (
	"fmt"
	"io"
	"strings"

	"gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/encoding"
	"gonum.org/v1/gonum/graph/encoding/dot"
	"gonum.org/v1/gonum/graph/simple"
)

// maxDOTEdges bounds the memory of gonum's encoder, which needs several hundred bytes per edge.
const maxDOTEdges = 10_000_000

func writeDOT(w io.Writer, g *Graph, c contents) error {
	if g.EdgeCount() > maxDOTEdges {
		return fmt.Errorf("%d edges are too many for DOT, whose limit is %d: write an edge list or GraphML",
			g.EdgeCount(), maxDOTEdges)
	}

	var facts dotFacts
	for _, f := range c.facts {
		facts.add(f.key, f.value)
	}

	var d dotBuilder
	if c.directed {
		d = dotDigraph{simple.NewDirectedGraph(), facts}
	} else {
		d = dotGraph{simple.NewUndirectedGraph(), facts}
	}

	for id := range g.IDs() {
		d.AddNode(newDOTNode(id, g, c))
	}

	for e := range c.edges(g) {
		from, to := d.Node(int64(e.a)), d.Node(int64(e.b))
		edge := dotEdge{Edge: simple.Edge{F: from, T: to}}
		for _, n := range e.numbers {
			edge.add(n.name, n.text())
		}
		d.SetEdge(edge)
	}

	text, err := dot.Marshal(d, dotString(c.name), "", "\t")
	if err != nil {
		return fmt.Errorf("encode DOT: %w", err)
	}
	_, err = fmt.Fprintf(w, "%s\n", text)
	return err
}

func newDOTNode(id int, g *Graph, c contents) dotNode {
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
	for _, n := range g.coordinates(id) {
		node.add(n.name, n.text())
	}
	return node
}

// A dotBuilder is a dotGraph or a dotDigraph.
type dotBuilder interface {
	graph.Graph
	graph.Builder
}

// dotGraph, dotDigraph, dotNode and dotEdge add the attributes that gonum's DOT encoder asks for.
type dotGraph struct {
	*simple.UndirectedGraph
	dotFacts
}

type dotDigraph struct {
	*simple.DirectedGraph
	dotFacts
}

// dotFacts holds the attributes of the whole graph.
type dotFacts struct{ attributes }

type dotNode struct {
	simple.Node
	attributes
}

type dotEdge struct {
	simple.Edge
	attributes
}

// DOTAttributers implements dot.Attributers.
func (f dotFacts) DOTAttributers() (graph, node, edge encoding.Attributer) {
	return f.attributes, nil, nil
}

type attributes []encoding.Attribute

// Attributes implements encoding.Attributer.
func (a attributes) Attributes() []encoding.Attribute { return a }

// add appends an attribute. It quotes the value, because the encoder would treat text in angle brackets as HTML.
func (a *attributes) add(key string, value any) {
	*a = append(*a, encoding.Attribute{Key: key, Value: dotString(fmt.Sprint(value))})
}

// dotString returns text as a quoted DOT string. It escapes only backslashes, quotes and newlines, because DOT lacks
// Go's other escapes.
func dotString(text string) string {
	text = strings.ReplaceAll(text, `\`, `\\`)
	text = strings.ReplaceAll(text, `"`, `\"`)
	text = strings.ReplaceAll(text, "\n", `\n`)
	return `"` + text + `"`
}
