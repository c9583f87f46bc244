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
	name    string
	facts   []fact
	node    func(id int) NodeInfo
	labeled bool // the labels are written; GEXF always has them

	directed  bool   // each edge is written in both directions, because their values differ
	weighted  bool   // the edges have the attribute weight
	hasGaps   bool   // only some edges have it
	valueName string // the attribute of their values, unless these are the weights; else ""
}

type fact struct {
	key   string
	value any
}

// contents sorts the facts by key. If there is no Node, it labels the nodes with their names or else their
// IDs. GraphML begins with the kind and the seed, and has no IDs as labels.
func (o WriteOptions) contents(g *Graph, format Format) contents {
	c := contents{name: o.Name, node: o.Node, labeled: o.Node != nil || format != GraphML || g.file.Names != nil}
	if c.node == nil {
		c.node = func(id int) NodeInfo {
			if i, _ := g.Index(id); g.file.Names != nil && g.file.Names[i] != "" {
				return NodeInfo{Label: g.file.Names[i]}
			}
			return NodeInfo{Label: fmt.Sprint(id)}
		}
	}
	var first, others []fact
	for _, key := range slices.Sorted(maps.Keys(o.Facts)) {
		if format == GraphML && (key == "kind" || key == "seed") {
			first = append(first, fact{key, o.Facts[key]})
		} else {
			others = append(others, fact{key, o.Facts[key]})
		}
	}
	c.facts, c.directed = append(first, others...), g.HasDirectedEdgeValues()
	switch c.weighted = g.Weighted(); {
	case g.valuesAreWeights():
		c.weighted, c.hasGaps = true, slices.ContainsFunc(g.value, math.IsNaN)
	case g.value != nil && c.weighted:
		c.valueName = "latency" // readers take it for the value although there is a weight
	case g.value != nil:
		c.valueName = "value"
	}
	return c
}

// valuesAreWeights reports whether the graph has edge values, and reading them as weights gives its weights.
func (g *Graph) valuesAreWeights() bool {
	for at, value := range g.value {
		weight := 1.0
		if g.weight != nil {
			weight = g.weight[at]
		}
		if value != weight && !(math.IsNaN(value) && weight == 1) {
			return false
		}
	}
	return g.value != nil
}

// A number is a numeric attribute of a node or an edge.
type number struct {
	name  string
	value float64
}

func (n number) text() string { return weightText(n.value) }

// A numberedEdge joins the nodes with the IDs a < b, or leads from a to b if the contents are directed.
type numberedEdge struct {
	a, b    int
	numbers []number // the weight comes first
}

// edges yields the edges in ascending order. Their numbers are valid until the next one.
func (c contents) edges(g *Graph) iter.Seq[numberedEdge] {
	return func(yield func(numberedEdge) bool) {
		var numbers []number
		for i := range g.n {
			ns := g.Neighbors(i)
			for k := range ns.Len() {
				if ns.At(k) < i && !c.directed {
					continue
				}
				numbers = numbers[:0]
				value, hasValue := g.EdgeValue(i, k)
				if c.weighted && (hasValue || !c.hasGaps) {
					numbers = append(numbers, number{"weight", g.Weight(i, k)})
				}
				if hasValue && c.valueName != "" {
					numbers = append(numbers, number{c.valueName, value})
				}
				if !yield(numberedEdge{g.ID(i), g.ID(ns.At(k)), numbers}) {
					return
				}
			}
		}
	}
}

// edgeType returns the word that GraphML and GEXF have for the edges.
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

// nodeName returns the label of a node as a reader would name it, or "" if that says no more than its ID.
func (c contents) nodeName(id int) string {
	name := graphfile.CleanName(c.node(id).Label)
	if name == strconv.Itoa(id) || graphfile.IsDefaultLabel(name) {
		return ""
	}
	return name
}
