package topology

import (
	"fmt"
	"iter"
	"maps"
	"math"
	"slices"
	"strconv"

	"gossip/internal/files/graphfile"
)

// contents is what the writers put into a file besides nodes and edges.
type contents struct {
	name    string                // the name of the graph
	facts   []fact                // the facts about the graph, in the order in which they are written
	node    func(id int) NodeInfo // returns the attributes of a node
	labeled bool                  // write the node labels; formats other than DOT, GraphML and JSON ignore this

	directed bool // each edge is written in both directions, because the two directions have different values
	weighted bool // the edges have the attribute "weight"

	// partlyWeighted is set if the values are written as the weights, and some edges have no value. These edges get no
	// attribute "weight".
	partlyWeighted bool

	// valueName is the name of the attribute that holds the edge values. It is empty if the edges have no values, or
	// if the values are written as the weights.
	valueName string
}

// A fact is an attribute of the whole graph.
type fact struct {
	key   string
	value any
}

// contents returns what to write for the graph in the given format. Without o.Node, the nodes get default labels.
func (o WriteOptions) contents(g *Graph, format Format) contents {
	labelsAreOnlyIDs := o.Node == nil && g.file.Names == nil
	omitsLabels := format == GraphML && labelsAreOnlyIDs
	c := contents{
		name:     o.Name,
		facts:    o.sortedFacts(format),
		node:     o.Node,
		labeled:  !omitsLabels,
		directed: g.HasDirectedEdgeValues(),
		weighted: g.Weighted(),
	}
	if c.node == nil {
		c.node = g.defaultNodeInfo
	}

	// Choose the attribute that holds the edge values.
	switch {
	case g.valuesAreWeights():
		c.weighted = true
		c.partlyWeighted = slices.ContainsFunc(g.value, math.IsNaN)
	case g.value != nil && c.weighted:
		c.valueName = "latency" // when the file is read, "latency" takes precedence over "weight" as the edge value
	case g.value != nil:
		c.valueName = "value"
	}
	return c
}

// sortedFacts returns the facts sorted by key, except that in GraphML the kind and the seed come first.
func (o WriteOptions) sortedFacts(format Format) []fact {
	var first, others []fact
	for _, key := range slices.Sorted(maps.Keys(o.Facts)) {
		if format == GraphML && (key == "kind" || key == "seed") {
			first = append(first, fact{key, o.Facts[key]})
		} else {
			others = append(others, fact{key, o.Facts[key]})
		}
	}
	return append(first, others...)
}

// defaultNodeInfo labels a node with its name, or with its ID if it has no name.
func (g *Graph) defaultNodeInfo(id int) NodeInfo {
	i, _ := g.Index(id)
	if g.file.Names != nil && g.file.Names[i] != "" {
		return NodeInfo{Label: g.file.Names[i]}
	}
	return NodeInfo{Label: fmt.Sprint(id)}
}

// valuesAreWeights reports whether the graph has edge values, and the value of each edge equals its weight. An edge
// without a value passes this test if it has the default weight, 1.
func (g *Graph) valuesAreWeights() bool {
	if g.value == nil {
		return false
	}

	for at, value := range g.value {
		weight := 1.0
		if g.weight != nil {
			weight = g.weight[at]
		}
		isDefault := math.IsNaN(value) && weight == 1
		if value != weight && !isDefault {
			return false
		}
	}
	return true
}

// A number is a numeric attribute of a node or an edge.
type number struct {
	name  string
	value float64
}

func (n number) text() string { return decimalText(n.value) }

// An edgeEntry is an edge as it is written to a file. It joins the nodes with the IDs a < b, or leads from a to b if
// the contents are directed.
type edgeEntry struct {
	a, b    int
	numbers []number // the attributes of the edge; the weight comes first
}

// edges yields the edges in ascending order. The slice of numbers is reused, so it is valid only until the next edge.
func (c contents) edges(g *Graph) iter.Seq[edgeEntry] {
	return func(yield func(edgeEntry) bool) {
		var numbers []number
		for i := range g.n {
			ns := g.Neighbors(i)
			for k := range ns.Len() {
				if ns.At(k) < i && !c.directed {
					continue // the edge was yielded at its other end
				}

				numbers = numbers[:0]
				value, hasValue := g.EdgeValue(i, k)
				omitsWeight := c.partlyWeighted && !hasValue
				if c.weighted && !omitsWeight {
					numbers = append(numbers, number{"weight", g.Weight(i, k)})
				}
				if hasValue && c.valueName != "" {
					numbers = append(numbers, number{c.valueName, value})
				}

				edge := edgeEntry{a: g.ID(i), b: g.ID(ns.At(k)), numbers: numbers}
				if !yield(edge) {
					return
				}
			}
		}
	}
}

// edgeType returns the word with which GraphML and GEXF say whether the edges are directed.
func (c contents) edgeType() string {
	if c.directed {
		return "directed"
	}
	return "undirected"
}

// edgeAttributes returns the names of the numbers that an edge may have.
func (c contents) edgeAttributes() (names []string) {
	if c.weighted {
		names = append(names, "weight")
	}
	if c.valueName != "" {
		names = append(names, c.valueName)
	}
	return names
}

// coordinates returns the position of a node as attributes, or nil if it has none.
func (g *Graph) coordinates(id int) []number {
	i, _ := g.Index(id)
	if p, ok := g.Position(i); ok {
		return []number{{"latitude", p.Latitude}, {"longitude", p.Longitude}}
	}
	return nil
}

// nodeName returns the label of a node, cleaned in the way that a reader of the file would clean it. It returns "" if
// the label says nothing: if it only repeats the ID, or has the form Gossip-Node-N.
func (c contents) nodeName(id int) string {
	name := graphfile.CleanName(c.node(id).Label)
	if name == strconv.Itoa(id) || graphfile.IsDefaultLabel(name) {
		return ""
	}
	return name
}
