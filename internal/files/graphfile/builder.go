package graphfile

import (
	"errors"
	"fmt"
	"slices"

	"gossip/internal/files/table"
)

// A builder collects the nodes and edges of a file as they come, and makes the Graph at the end.
type builder struct {
	src       *source
	opts      Options
	format    Format
	extension string // of the file, in lower case

	nodes   nodeTable
	edges   [][2]int32 // of node handles, with self-loops and repetitions
	numbers edgeNumbers

	undirected []bool // by edge: the file says that it has no direction; it may be shorter

	groups   []int32 // the nodes that contain others
	mentions int64   // of nodes, see countMention
	directed bool    // the file says that some edge has a direction
	remarks  []string
}

func newBuilder(src *source, opts Options) *builder {
	return &builder{src: src, opts: opts, numbers: edgeNumbers{chosen: opts.EdgeColumn}}
}

func (b *builder) remark(format string, args ...any) {
	b.remarks = append(b.remarks, fmt.Sprintf(format, args...))
}

// node returns the handle of the node with an ID or a name, and adds the node if it is new.
func (b *builder) node(text string) (int32, error) {
	b.countMention()
	return b.nodes.add(text)
}

// countMention tells the source that the file has named a node, unless it only repeats its nodes endlessly.
func (b *builder) countMention() {
	const perElement = 8
	if b.mentions++; b.mentions/perElement <= int64(b.nodes.len()+len(b.edges)) {
		b.src.idleBytes = 0
	}
}

// declare is node for the element that defines a node, which a file may have only once.
func (b *builder) declare(text string) (int32, error) {
	node, err := b.node(text)
	if err != nil {
		return 0, err
	}
	if b.nodes.declared[node] {
		return 0, fmt.Errorf("node %s appears twice", table.Quote(text))
	}
	b.nodes.declared[node] = true
	return node, nil
}

// edge adds an edge between two IDs or names.
func (b *builder) edge(source, target string) error {
	from, err := b.node(source)
	if err != nil {
		return err
	}
	to, err := b.node(target)
	if err != nil {
		return err
	}
	return b.join(from, to)
}

// join adds an edge between two handles.
func (b *builder) join(from, to int32) error {
	if len(b.edges) == MaxEdges {
		return fmt.Errorf("the file exceeds the limit of %d edges", MaxEdges)
	}
	b.src.idleBytes = 0
	b.edges = append(doubled(b.edges), [2]int32{from, to})
	return nil
}

// setDirected records whether the last edge has a direction.
func (b *builder) setDirected(isDirected bool) {
	if b.directed = b.directed || isDirected; !isDirected {
		b.markUndirected(len(b.edges) - 1)
	}
}

// markUndirected records that the edges from an index on have no direction, so their numbers hold for both.
func (b *builder) markUndirected(first int) {
	b.undirected = extended(extended(b.undirected, first, false), len(b.edges), true)
}

// doubled ensures capacity for one more element. Unlike append, it also doubles large slices, so that each element
// is copied about once instead of four times.
func doubled[T any](list []T) []T {
	if len(list) < cap(list) {
		return list
	}
	return slices.Grow(list, len(list)+1)
}

// setEdgeAttribute sets an attribute of the last edge.
func (b *builder) setEdgeAttribute(name, text string) error {
	return b.numbers.set(b.numbers.column(name, text), len(b.edges)-1, text)
}

// setEdgeAttributes sets attributes of the last edge.
func (b *builder) setEdgeAttributes(attributes []attribute) error {
	return b.setAttributesOf(len(b.edges)-1, attributes)
}

func (b *builder) setAttributesOf(edge int, attributes []attribute) error {
	for _, a := range attributes {
		if err := b.numbers.set(b.numbers.column(a.name, a.text), edge, a.text); err != nil {
			return err
		}
	}
	return nil
}

// setEdgeNumber sets the number that the last edge has by its position in a line, such as the third column.
func (b *builder) setEdgeNumber(text string) error {
	return b.numbers.set(b.numbers.positional(), len(b.edges)-1, text)
}

// graph numbers the nodes, and makes the graph simple.
func (b *builder) graph() (*Graph, error) {
	if b.removeGroups(); b.nodes.len() == 0 {
		return nil, errors.New("the file has no nodes")
	}
	g := &Graph{Format: b.format}
	indexes := b.nodes.number(g)
	if err := b.checkDeclared(indexes, g.Nodes); err != nil {
		return nil, err
	}
	if ignored := b.nodes.setPositions(g, indexes); ignored > 0 {
		b.remark("ignored the incomplete or impossible coordinates of %s", amount(ignored, "node"))
	}
	remarks, err := b.numbers.choose(g, len(b.edges))
	if err != nil {
		return nil, err
	}
	for k, e := range b.edges {
		b.edges[k] = [2]int32{indexes[e[0]], indexes[e[1]]}
	}
	g.Edges = b.edges
	merges := g.simplify(b.undirected)
	switch b.remarks = append(b.remarks, remarks...); {
	case g.Reverse != nil:
		b.remark("each direction of an edge keeps its own number for --latency edges")
	case b.directed:
		b.remark("ignored the direction of the edges")
	}
	g.Remarks = append(b.remarks, merges...)
	return g, nil
}

// removeGroups removes the nodes that only contain others, as the groups of yEd do. A group with an edge stays.
func (b *builder) removeGroups() {
	if len(b.groups) == 0 {
		return
	}
	isContainer, before := make([]bool, b.nodes.len()), b.nodes.len()
	for _, node := range b.groups {
		isContainer[node] = true
	}
	for _, e := range b.edges {
		isContainer[e[0]], isContainer[e[1]] = false, false
	}
	if b.removeNodes(func(node int32) bool { return isContainer[node] }); b.nodes.len() < before {
		b.remark("left out %s without edges", amount(before-b.nodes.len(), "group"))
	}
}

// removeNodes removes nodes that have no edges. The others get new handles.
func (b *builder) removeNodes(isRemoved func(node int32) bool) {
	var handles []int32
	b.nodes, handles = b.nodes.without(isRemoved)
	for k, e := range b.edges {
		b.edges[k] = [2]int32{handles[e[0]], handles[e[1]]}
	}
}

// checkDeclared looks for nodes that only an edge names, in a format that lists its nodes. XML may have them,
// as in networkx.
func (b *builder) checkDeclared(indexes []int32, nodes int) error {
	if !slices.Contains(b.nodes.declared, true) {
		return nil
	}
	declared := make([]bool, nodes) // a node may have several spellings
	for node, i := range indexes {
		declared[i] = declared[i] || b.nodes.declared[node]
	}
	missing := 0
	for node, i := range indexes {
		if declared[i] {
			continue
		}
		if b.format != GraphML && b.format != GEXF {
			return table.Hinted("add the node to the list of nodes, or correct the edge",
				"an edge names the node %s, which does not exist", table.Quote(b.nodes.text(int32(node))))
		}
		missing++
	}
	if missing > 0 {
		b.remark("added %s that only edges name", amount(missing, "node"))
	}
	return nil
}
