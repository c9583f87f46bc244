package graphfile

import (
	"errors"
	"fmt"
	"slices"

	"gossip/internal/files/table"
)

// A builder collects the nodes and edges in the order of the file, and makes the Graph at the end. It refers to
// nodes by their handles; see nodeTable.
type builder struct {
	src       *source
	opts      Options
	format    Format
	extension string // the extension of the file name, in lower case

	nodes   nodeTable
	edges   [][2]int32 // pairs of node handles, including self-loops and repeated edges
	numbers edgeNumbers

	// undirected[i] reports whether the file says that edge i has no direction. Missing elements are false.
	undirected []bool

	groups   []int32 // the nodes that contain other nodes
	mentions int64   // how often the file has named a node; see countMention
	directed bool    // the file says that some edge has a direction

	remarks           []string
	isDoubtful        bool // see Graph.IsDoubtful
	hasGuessedColumns bool // see Graph.HasGuessedColumns
}

func newBuilder(src *source, opts Options) *builder {
	return &builder{src: src, opts: opts, numbers: edgeNumbers{chosen: opts.EdgeColumn}}
}

func (b *builder) remark(format string, args ...any) {
	b.remarks = append(b.remarks, fmt.Sprintf(format, args...))
}

// doubt adds a remark that the file may be incomplete, or may have been misread.
func (b *builder) doubt(format string, args ...any) {
	b.remark(format, args...)
	b.isDoubtful = true
}

// node returns the handle of the node with an ID or a name, and adds the node if it is new.
func (b *builder) node(text string) (int32, error) {
	b.countMention()
	return b.nodes.add(text)
}

// countMention records that the file has named a node. A mention counts as progress (see maxIdleBytes), unless the
// mentions far outnumber the nodes and edges, as in a file that repeats its nodes endlessly.
func (b *builder) countMention() {
	const maxPerElement = 8
	b.mentions++
	elements := int64(b.nodes.len() + len(b.edges))
	if b.mentions/maxPerElement <= elements {
		b.src.idleBytes = 0
	}
}

// declare is like node, but for the element that defines a node. A file may define each node only once.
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
	if isDirected {
		b.directed = true
	} else {
		b.markUndirected(len(b.edges) - 1)
	}
}

// markUndirected records that the edges in b.edges[start:] have no direction, so their numbers apply to both
// directions.
func (b *builder) markUndirected(start int) {
	b.undirected = extended(b.undirected, start, false)
	b.undirected = extended(b.undirected, len(b.edges), true)
}

// doubled returns the list with room for one more element, and doubles the capacity if the list is full. append grows
// a large slice by only a quarter, and thus copies each element about four times instead of once.
func doubled[T any](list []T) []T {
	if len(list) < cap(list) {
		return list
	}
	return slices.Grow(list, len(list)+1)
}

// setEdgeAttribute sets an attribute of the last edge.
func (b *builder) setEdgeAttribute(name, text string) error {
	column := b.numbers.column(name, text)
	return b.numbers.set(column, len(b.edges)-1, text)
}

// setEdgeAttributes sets attributes of the last edge.
func (b *builder) setEdgeAttributes(attributes []attribute) error {
	return b.setAttributesOf(len(b.edges)-1, attributes)
}

func (b *builder) setAttributesOf(edge int, attributes []attribute) error {
	for _, a := range attributes {
		column := b.numbers.column(a.name, a.text)
		if err := b.numbers.set(column, edge, a.text); err != nil {
			return err
		}
	}
	return nil
}

// setEdgeNumber gives the last edge a number that has no title, such as the third column of a line.
func (b *builder) setEdgeNumber(text string) error {
	return b.numbers.set(b.numbers.positional(), len(b.edges)-1, text)
}

// graph makes the Graph: it sorts the nodes, chooses the numbers of the edges, and removes self-loops and repeated
// edges.
func (b *builder) graph() (*Graph, error) {
	b.removeGroups()
	if b.nodes.len() == 0 {
		return nil, errors.New("the file has no nodes")
	}

	g := &Graph{Format: b.format, IsDoubtful: b.isDoubtful, HasGuessedColumns: b.hasGuessedColumns}
	indexes := b.nodes.assignIndexes(g)
	if err := b.checkDeclared(indexes, g.Nodes); err != nil {
		return nil, err
	}
	ignored := b.nodes.setPositions(g, indexes)
	if ignored > 0 {
		b.remark("ignored the incomplete or impossible coordinates of %s", amount(ignored, "node"))
	}

	numberRemarks, err := b.numbers.choose(g, len(b.edges))
	if err != nil {
		return nil, err
	}
	b.remarks = append(b.remarks, numberRemarks...)

	for k, e := range b.edges {
		b.edges[k] = [2]int32{indexes[e[0]], indexes[e[1]]}
	}
	g.Edges = b.edges
	mergeRemarks := g.simplify(b.undirected)

	switch {
	case g.Reverse != nil:
		b.remark("each direction of an edge keeps its own number for --latency edges")
	case b.directed:
		b.remark("ignored the direction of the edges")
	}
	g.Remarks = append(b.remarks, mergeRemarks...)
	return g, nil
}

// removeGroups removes the nodes that only contain other nodes, as the groups of yEd do. A group with an edge stays.
func (b *builder) removeGroups() {
	if len(b.groups) == 0 {
		return
	}

	isEdgelessGroup := make([]bool, b.nodes.len())
	for _, node := range b.groups {
		isEdgelessGroup[node] = true
	}
	for _, e := range b.edges {
		isEdgelessGroup[e[0]], isEdgelessGroup[e[1]] = false, false
	}

	before := b.nodes.len()
	b.removeNodes(func(node int32) bool { return isEdgelessGroup[node] })
	if removed := before - b.nodes.len(); removed > 0 {
		b.remark("left out %s without edges", amount(removed, "group"))
	}
}

// removeNodes removes the nodes for which isRemoved is true, which must have no edges. The other nodes get new handles.
func (b *builder) removeNodes(isRemoved func(node int32) bool) {
	var handles []int32
	b.nodes, handles = b.nodes.without(isRemoved)
	for k, e := range b.edges {
		b.edges[k] = [2]int32{handles[e[0]], handles[e[1]]}
	}
}

// checkDeclared refuses a node that occurs in an edge but is missing from the file's list of nodes, if the file has
// such a list. In GraphML and GEXF, a missing node causes only a remark, because networkx accepts such files too.
// indexes maps each handle to the index of its node.
func (b *builder) checkDeclared(indexes []int32, nodeCount int) error {
	if !slices.Contains(b.nodes.declared, true) {
		return nil
	}

	declared := make([]bool, nodeCount) // by index, because a node may have several spellings, each with a handle
	for node, i := range indexes {
		if b.nodes.declared[node] {
			declared[i] = true
		}
	}

	missing := 0
	for node, i := range indexes {
		if declared[i] {
			continue
		}
		if b.format != GraphML && b.format != GEXF {
			name := b.nodes.text(int32(node))
			return table.Hinted("add the node to the list of nodes, or correct the edge",
				"an edge names the node %s, which does not exist", table.Quote(name))
		}
		missing++
	}
	if missing > 0 {
		b.remark("added %s that only edges name", amount(missing, "node"))
	}
	return nil
}
