package graphfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/files/table"
)

// maxGroupEdges limits the edges to and from groups in braces, where a few bytes stand for many edges.
const maxGroupEdges = 10_000_000

// A dotParser reads DOT, the language of Graphviz. Ports and the attributes of graphs are ignored.
type dotParser struct {
	*builder
	scanner
	ahead       token
	depth       int
	groupEdges  int
	strictEdges map[[2]int32]int // the index of each edge by its ends; nil unless the graph is strict
}

// A subgraph is a block in braces, or the list of nodes at one end of an edge. A block with a name continues the
// earlier ones of that name within the same parent.
type subgraph struct {
	nodes     []int32 // with repetitions, and with those of its own subgraphs; the root keeps none
	own       defaults
	subgraphs map[string]*subgraph
}

// defaults are the attributes of the nodes and edges that are created later.
type defaults struct{ node, edge []attribute }

func parseDOT(src *source, b *builder) error {
	p := dotParser{builder: b, scanner: scanner{src: src, line: 1}}
	p.nodes.idsAreStrings = true
	p.next()
	return p.result(p.file())
}

func (p *dotParser) file() error {
	if p.ahead.is("strict") {
		p.next()
		p.strictEdges = make(map[[2]int32]int)
	}
	kind := p.next()
	if p.directed = kind.is("digraph"); !p.directed && !kind.is("graph") {
		return kind.unexpected("graph or digraph")
	}
	if p.ahead.isText() {
		p.next()
	}
	if err := p.block(new(subgraph), defaults{}); err != nil {
		return err
	}
	if p.accept(';'); !p.directed {
		p.markUndirected(0)
	}
	switch {
	case p.ahead.is("strict") || p.ahead.is("graph") || p.ahead.is("digraph"):
		return errSeveralGraphs()
	case p.ahead.kind != 0:
		return p.ahead.unexpected("the end of the file")
	}
	return nil
}

// block reads statements in braces. It inherits the defaults of the enclosing block, unless it has its own.
func (p *dotParser) block(g *subgraph, inherited defaults) (err error) {
	if !p.accept('{') {
		return p.ahead.unexpected("an opening brace")
	}
	if p.depth++; p.depth > maxDepth {
		return errTooDeep()
	}
	d := defaults{overridden(inherited.node, g.own.node), overridden(inherited.edge, g.own.edge)}
	for err == nil && !p.accept('}') {
		switch {
		case p.accept(';'), p.accept(','):
		case p.ahead.is("edge"):
			err = p.changeDefaults(&g.own.edge, &d.edge)
		case p.ahead.is("node"):
			err = p.changeDefaults(&g.own.node, &d.node)
		case p.ahead.is("graph"):
			p.next()
			_, err = p.attributes()
		default:
			err = p.statement(g, d)
		}
		if p.depth == 1 {
			g.nodes = g.nodes[:0]
		}
	}
	p.depth--
	return err
}

// changeDefaults reads a statement such as "edge [weight=2]".
func (p *dotParser) changeDefaults(own, current *[]attribute) error {
	p.next()
	changes, err := p.attributes()
	*own, *current = overridden(*own, changes), overridden(*current, changes)
	return cmp.Or(err, checkAttributeCount(*current))
}

// statement reads nodes, a subgraph, a chain of edges between these, or an attribute of the graph.
func (p *dotParser) statement(g *subgraph, d defaults) error {
	beginsWithNodes := p.ahead.isText() && !p.ahead.is("subgraph")
	var chain []*subgraph
	for more := true; more; more = p.accept('-') {
		operand, err := p.operand(g, d)
		if err != nil || operand == nil {
			return err
		}
		chain = append(chain, operand)
	}
	attributes, err := p.attributes()
	if beginsWithNodes && len(chain) == 1 {
		for _, node := range chain[0].nodes {
			p.setNodeAttributes(node, attributes)
		}
	}
	for i := 1; i < len(chain) && err == nil; i++ {
		err = p.joinAll(chain[i-1], chain[i], d.edge, attributes)
	}
	return err
}

// operand reads a subgraph or a list of nodes within g. For name=value it returns nil.
func (p *dotParser) operand(g *subgraph, d defaults) (*subgraph, error) {
	if p.ahead.kind == '{' || p.ahead.is("subgraph") {
		inner := new(subgraph)
		if p.ahead.kind != '{' && p.next().isText() && p.ahead.isText() {
			inner = g.named(p.next().text)
		}
		earlier := len(inner.nodes)
		err := p.block(inner, d)
		g.nodes = append(g.nodes, inner.nodes[earlier:]...)
		return inner, err
	}
	list := new(subgraph)
	for more := true; more; more = p.accept(',') && p.ahead.isText() {
		id := p.next()
		if !id.isText() {
			return nil, id.unexpected("a node or a closing brace")
		}
		if p.accept('=') {
			p.next()
			return nil, nil
		}
		node, err := p.nodeWithDefaults(id, d.node)
		if err != nil {
			return nil, err
		}
		if list.nodes, g.nodes = append(list.nodes, node), append(g.nodes, node); len(g.nodes) > MaxEdges {
			return nil, fmt.Errorf("a statement names more than %d nodes", MaxEdges)
		}
		for p.accept(':') {
			p.next()
		}
	}
	return list, nil
}

// named returns the subgraph of g with a name, which may be new.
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
	known := p.nodes.len()
	node, err := p.node(id.text)
	if err == nil && int(node) == known {
		p.nodes.setAttribute(node, "name", shown(id))
		p.setNodeAttributes(node, defaults)
	}
	return node, err
}

func (p *dotParser) setNodeAttributes(node int32, attributes []attribute) {
	for _, a := range attributes {
		if a.name == "label" {
			a.text = strings.Replace(cmp.Or(a.text, ownID), ownID, p.nodes.text(node), 1)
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
		if float64(p.groupEdges)+float64(len(left.nodes))*float64(len(right.nodes)) > maxGroupEdges {
			return fmt.Errorf("the edges between groups exceed the limit of %d", maxGroupEdges)
		}
		p.groupEdges += len(left.nodes) * len(right.nodes)
	}
	all := overridden(defaults, attributes)
	for _, from := range left.nodes {
		for _, to := range right.nodes {
			if err := p.addEdge(from, to, all, attributes); err != nil {
				return err
			}
		}
	}
	return nil
}

// addEdge adds an edge with all attributes. If a strict graph has the edge already, it changes only the own ones.
func (p *dotParser) addEdge(from, to int32, all, own []attribute) error {
	if p.strictEdges != nil {
		ends := [2]int32{from, to}
		if !p.directed {
			ends = [2]int32{min(from, to), max(from, to)}
		}
		if edge, exists := p.strictEdges[ends]; exists {
			return p.setAttributesOf(edge, own)
		}
		p.strictEdges[ends] = len(p.edges)
	}
	if err := p.join(from, to); err != nil {
		return err
	}
	return p.setEdgeAttributes(all)
}

// attributes reads any number of lists in brackets.
func (p *dotParser) attributes() (list []attribute, _ error) {
	for p.accept('[') {
		for !p.accept(']') {
			if p.accept(',') || p.accept(';') {
				continue
			}
			name, value := p.next(), token{kind: wordToken}
			if !name.isText() {
				return nil, name.unexpected("an attribute or a closing bracket")
			}
			if p.accept('=') {
				if value = p.next(); !value.isText() {
					return nil, value.unexpected("a value for " + table.Quote(name.text))
				}
			}
			list = overridden(list, []attribute{{name.text, shown(value)}})
			if err := checkAttributeCount(list); err != nil {
				return nil, err
			}
		}
	}
	return list, nil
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
	const most = 200 // Graphviz defines fewer, and each takes time for every node or edge
	if len(list) > most {
		return fmt.Errorf("a node or an edge has more than %d attributes", most)
	}
	return nil
}
