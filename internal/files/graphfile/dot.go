package graphfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/files/table"
)

// maxGroupEdges limits the edges to and from groups of nodes, as in {a b} -- {c d}, where a few bytes stand for many
// edges.
const maxGroupEdges = 10_000_000

// A dotParser reads DOT, the language of Graphviz. Ports and the attributes of graphs are ignored.
type dotParser struct {
	*builder
	scanner

	ahead      token // the next token
	depth      int   // the number of open blocks
	groupEdges int   // the number of edges to and from groups so far; see maxGroupEdges

	// strictEdges holds the index of each edge by its ends. It is nil unless the graph is declared "strict", which
	// means that a repeated edge is the same edge.
	strictEdges map[[2]int32]int
}

// A subgraph is a block in braces, or the list of nodes at one end of an edge. A named block continues any earlier
// block that has the same name and the same parent.
type subgraph struct {
	// nodes lists the nodes of the subgraph and of the subgraphs within it, with repetitions. The root graph keeps
	// only the nodes of its current statement.
	nodes []int32

	own       defaults             // the defaults that the subgraph itself has set
	subgraphs map[string]*subgraph // the named subgraphs directly within this one
}

// defaults are the attributes that new nodes and new edges get.
type defaults struct{ node, edge []attribute }

func parseDOT(src *source, b *builder) error {
	p := dotParser{builder: b, scanner: scanner{src: src, line: 1}}
	p.nodes.idsAreStrings = true
	p.next() // scan the first token
	err := p.file()
	return p.finalError(err)
}

func (p *dotParser) file() error {
	if p.ahead.is("strict") {
		p.next()
		p.strictEdges = make(map[[2]int32]int)
	}
	kind := p.next()
	p.directed = kind.is("digraph")
	if !p.directed && !kind.is("graph") {
		return kind.unexpected("graph or digraph")
	}
	if p.ahead.isText() {
		p.next() // skip the name of the graph
	}

	if err := p.block(new(subgraph), defaults{}); err != nil {
		return err
	}
	p.accept(';')
	if !p.directed {
		p.markUndirected(0)
	}

	switch {
	case p.ahead.is("strict") || p.ahead.is("graph") || p.ahead.is("digraph"):
		return errSeveralGraphs()
	case p.ahead.kind != 0: // 0 is the end of the text
		return p.ahead.unexpected("the end of the file")
	}
	return nil
}

// block reads the statements of g, which are in braces. The defaults that g has set override the inherited defaults.
func (p *dotParser) block(g *subgraph, inherited defaults) (err error) {
	if !p.accept('{') {
		return p.ahead.unexpected("an opening brace")
	}
	p.depth++
	if p.depth > maxDepth {
		return errTooDeep()
	}

	current := defaults{
		node: overridden(inherited.node, g.own.node),
		edge: overridden(inherited.edge, g.own.edge),
	}
	for err == nil && !p.accept('}') {
		switch {
		case p.accept(';'), p.accept(','): // skip a separator
		case p.ahead.is("edge"):
			err = p.changeDefaults(&g.own.edge, &current.edge)
		case p.ahead.is("node"):
			err = p.changeDefaults(&g.own.node, &current.node)
		case p.ahead.is("graph"): // skip the attributes of the graph
			p.next()
			_, err = p.attributes()
		default:
			err = p.statement(g, current)
		}

		if p.depth == 1 { // the root graph is never an end of an edge, so it needs no list of nodes
			g.nodes = g.nodes[:0]
		}
	}

	p.depth--
	return err
}

// changeDefaults reads a statement such as "edge [weight=2]". It applies the statement to own, the defaults that the
// subgraph itself has set, and to current, which also includes the inherited defaults.
func (p *dotParser) changeDefaults(own, current *[]attribute) error {
	p.next() // skip the keyword
	changes, err := p.attributes()
	*own = overridden(*own, changes)
	*current = overridden(*current, changes)
	return cmp.Or(err, checkAttributeCount(*current))
}

// statement reads a list of nodes, a subgraph, a chain of edges between such operands, or an attribute of the graph.
func (p *dotParser) statement(g *subgraph, d defaults) error {
	beginsWithNodes := p.ahead.isText() && !p.ahead.is("subgraph")
	var chain []*subgraph
	for {
		operand, err := p.operand(g, d)
		if err != nil || operand == nil {
			return err
		}
		chain = append(chain, operand)
		if !p.accept('-') { // the token of -- and ->
			break
		}
	}

	attributes, err := p.attributes()
	if err != nil {
		return err
	}

	if beginsWithNodes && len(chain) == 1 {
		for _, node := range chain[0].nodes {
			p.setNodeAttributes(node, attributes)
		}
	}
	for i := 1; i < len(chain); i++ {
		if err := p.joinAll(chain[i-1], chain[i], d.edge, attributes); err != nil {
			return err
		}
	}
	return nil
}

// operand reads a subgraph or a list of nodes, and also adds its nodes to the parent. It returns nil if it finds
// name=value instead, which is an attribute of the graph.
func (p *dotParser) operand(parent *subgraph, d defaults) (*subgraph, error) {
	if p.ahead.kind == '{' || p.ahead.is("subgraph") {
		return p.innerGraph(parent, d)
	}
	return p.nodeList(parent, d)
}

// innerGraph reads a block in braces, which may begin with the keyword subgraph and a name.
func (p *dotParser) innerGraph(parent *subgraph, d defaults) (*subgraph, error) {
	inner := new(subgraph)
	if p.ahead.is("subgraph") {
		p.next()
		if p.ahead.isText() {
			name := p.next()
			inner = parent.named(name.text)
		}
	}

	// A named subgraph may already have nodes from an earlier block. The parent gets only the nodes of this block.
	earlier := len(inner.nodes)
	err := p.block(inner, d)
	parent.nodes = append(parent.nodes, inner.nodes[earlier:]...)
	return inner, err
}

// nodeList reads nodes that are separated by commas. It returns nil for name=value.
func (p *dotParser) nodeList(parent *subgraph, d defaults) (*subgraph, error) {
	list := new(subgraph)
	for {
		id := p.next()
		if !id.isText() {
			return nil, id.unexpected("a node or a closing brace")
		}
		if p.accept('=') {
			p.next() // skip the value
			return nil, nil
		}

		node, err := p.nodeWithDefaults(id, d.node)
		if err != nil {
			return nil, err
		}
		list.nodes = append(list.nodes, node)
		parent.nodes = append(parent.nodes, node)
		if len(parent.nodes) > MaxEdges {
			return nil, fmt.Errorf("a statement names more than %d nodes", MaxEdges)
		}

		for p.accept(':') {
			p.next() // skip the port
		}
		hasComma := p.accept(',')
		if !hasComma || !p.ahead.isText() {
			return list, nil
		}
	}
}

// named returns the subgraph of g that has the given name, and creates it if it is new.
func (g *subgraph) named(name string) *subgraph {
	if g.subgraphs == nil {
		g.subgraphs = make(map[string]*subgraph)
	}
	if g.subgraphs[name] == nil {
		g.subgraphs[name] = new(subgraph)
	}
	return g.subgraphs[name]
}

// nodeWithDefaults returns the node with an ID. Only a new node gets the defaults.
func (p *dotParser) nodeWithDefaults(id token, defaults []attribute) (int32, error) {
	nextHandle := p.nodes.len()
	node, err := p.node(id.text)
	isNew := err == nil && int(node) == nextHandle
	if isNew {
		p.nodes.setAttribute(node, "name", asDisplayed(id))
		p.setNodeAttributes(node, defaults)
	}
	return node, err
}

func (p *dotParser) setNodeAttributes(node int32, attributes []attribute) {
	for _, a := range attributes {
		if a.name == "label" {
			// The placeholder ownID marks the escape \N, which stands for the ID of the node. An empty label means \N.
			label := cmp.Or(a.text, ownID)
			a.text = strings.Replace(label, ownID, p.nodes.text(node), 1)
		}
		p.nodes.setAttribute(node, a.name, a.text)
	}
}

// joinAll adds an edge from each node of one subgraph to each of another.
func (p *dotParser) joinAll(left, right *subgraph, defaults, attributes []attribute) error {
	if len(left.nodes) == 0 || len(right.nodes) == 0 {
		return nil
	}

	if len(left.nodes) > 1 || len(right.nodes) > 1 {
		for _, g := range []*subgraph{left, right} {
			slices.Sort(g.nodes)
			g.nodes = slices.Compact(g.nodes)
		}

		newEdges := float64(len(left.nodes)) * float64(len(right.nodes)) // a 32-bit int could overflow
		if float64(p.groupEdges)+newEdges > maxGroupEdges {
			return fmt.Errorf("the edges between groups exceed the limit of %d", maxGroupEdges)
		}
		p.groupEdges += len(left.nodes) * len(right.nodes)
	}

	withDefaults := overridden(defaults, attributes)
	for _, from := range left.nodes {
		for _, to := range right.nodes {
			if err := p.addEdge(from, to, withDefaults, attributes); err != nil {
				return err
			}
		}
	}
	return nil
}

// addEdge adds an edge. explicit holds the attributes that the statement lists, and withDefaults holds these plus the
// defaults. A new edge gets withDefaults. If a strict graph already has the edge, that edge gets only explicit.
func (p *dotParser) addEdge(from, to int32, withDefaults, explicit []attribute) error {
	if p.strictEdges != nil {
		ends := [2]int32{from, to}
		if !p.directed {
			ends = [2]int32{min(from, to), max(from, to)}
		}
		if edge, exists := p.strictEdges[ends]; exists {
			return p.setAttributesOf(edge, explicit)
		}
		p.strictEdges[ends] = len(p.edges)
	}

	if err := p.join(from, to); err != nil {
		return err
	}
	return p.setEdgeAttributes(withDefaults)
}

// attributes reads any number of lists in brackets.
func (p *dotParser) attributes() (list []attribute, _ error) {
	for p.accept('[') {
		for !p.accept(']') {
			if p.accept(',') || p.accept(';') {
				continue
			}

			a, err := p.attribute()
			if err != nil {
				return nil, err
			}
			list = overridden(list, []attribute{a})
			if err := checkAttributeCount(list); err != nil {
				return nil, err
			}
		}
	}
	return list, nil
}

// attribute reads name=value, or a name without a value.
func (p *dotParser) attribute() (attribute, error) {
	name := p.next()
	if !name.isText() {
		return attribute{}, name.unexpected("an attribute or a closing bracket")
	}
	if !p.accept('=') {
		return attribute{name: name.text}, nil
	}

	value := p.next()
	if !value.isText() {
		return attribute{}, value.unexpected("a value for " + table.Quote(name.text))
	}
	return attribute{name: name.text, text: asDisplayed(value)}, nil
}

// overridden returns a list of attributes with some changes. It modifies neither argument.
func overridden(list, changes []attribute) []attribute {
	if len(changes) == 0 {
		return list
	}
	kept := slices.DeleteFunc(slices.Clone(list), func(a attribute) bool {
		return slices.ContainsFunc(changes, func(change attribute) bool { return change.name == a.name })
	})
	return append(kept, changes...)
}

func checkAttributeCount(list []attribute) error {
	const limit = 200 // Graphviz defines fewer attributes, and each attribute takes time for every node or edge
	if len(list) > limit {
		return fmt.Errorf("a node or an edge has more than %d attributes", limit)
	}
	return nil
}
