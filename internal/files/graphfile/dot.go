package graphfile

import (
	"fmt"
	"html"
	"regexp"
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
	ahead      token
	tags       *regexp.Regexp // of HTML
	escapes    *strings.Replacer
	depth      int
	members    []int32 // the nodes that the open subgraphs name, with repetitions
	groupEdges int
}

func parseDOT(src *source, b *builder) error {
	p := dotParser{builder: b, scanner: scanner{src: src, line: 1}, tags: regexp.MustCompile(`<[^>]*>`),
		escapes: strings.NewReplacer(`\"`, `"`, `\\`, `\`, "\\\n", "", `\n`, " ", `\l`, " ", `\r`, " ")}
	p.next()
	return p.result(p.file())
}

func (p *dotParser) file() error {
	if p.ahead.is("strict") {
		p.next()
	}
	kind := p.next()
	if p.directed = kind.is("digraph"); !p.directed && !kind.is("graph") {
		return kind.unexpected("graph or digraph")
	}
	if p.ahead.isText() {
		p.next()
	}
	if err := p.block(nil); err != nil {
		return err
	}
	p.accept(';')
	switch {
	case p.ahead.is("strict") || p.ahead.is("graph") || p.ahead.is("digraph"):
		return errSeveralGraphs()
	case p.ahead.kind != 0:
		return p.ahead.unexpected("the end of the file")
	}
	return nil
}

// block reads statements in braces. Its edges have the default attributes of the enclosing block.
func (p *dotParser) block(defaults []attribute) (err error) {
	if !p.accept('{') {
		return p.ahead.unexpected("an opening brace")
	}
	if p.depth++; p.depth > maxDepth {
		return errTooDeep()
	}
	for err == nil && !p.accept('}') {
		switch {
		case p.accept(';'), p.accept(','):
		case p.ahead.is("edge"):
			p.next()
			defaults, err = p.attributes(defaults)
		case p.ahead.is("node"), p.ahead.is("graph"):
			p.next()
			_, err = p.attributes(nil)
		default:
			err = p.statement(defaults)
		}
		if p.depth == 1 {
			p.members = p.members[:0]
		}
	}
	p.depth--
	return err
}

// statement reads a node, a subgraph, a chain of edges between these, or an attribute of the graph.
func (p *dotParser) statement(defaults []attribute) error {
	isNode := p.ahead.isText() && !p.ahead.is("subgraph")
	left, err := p.operand(defaults)
	if err != nil || isNode && left == nil {
		return err
	}
	var own []int // the edges of this statement, without those within its subgraphs
	for p.accept('-') {
		right, err := p.operand(defaults)
		if err != nil {
			return err
		}
		firstEdge := len(p.edges)
		if err := p.joinAll(left, right); err != nil {
			return err
		}
		for edge := firstEdge; edge < len(p.edges); edge++ {
			own = append(own, edge)
		}
		left, isNode = right, false
	}
	if isNode {
		return p.nodeAttributes(left)
	}
	return p.edgeAttributes(own, defaults)
}

// operand reads a subgraph or a list of nodes, and returns the nodes. For name=value it returns nil.
func (p *dotParser) operand(defaults []attribute) ([]int32, error) {
	start := len(p.members)
	if p.ahead.kind == '{' || p.ahead.is("subgraph") {
		if p.ahead.kind != '{' && p.next().isText() && p.ahead.isText() {
			p.next() // its name
		}
		err := p.block(defaults)
		members := slices.Compact(slices.Sorted(slices.Values(p.members[start:])))
		p.members = append(p.members[:start], members...)
		return members, err
	}
	for more := true; more; more = p.accept(',') && p.ahead.isText() {
		id := p.next()
		if !id.isText() {
			return nil, id.unexpected("a node or a closing brace")
		}
		if p.accept('=') {
			p.next()
			return nil, nil
		}
		node, err := p.node(id.text)
		if err != nil {
			return nil, err
		}
		if p.members = append(p.members, node); len(p.members) > MaxEdges {
			return nil, fmt.Errorf("a statement names more than %d nodes", MaxEdges)
		}
		for p.accept(':') {
			p.next()
		}
	}
	return slices.Clone(p.members[start:]), nil
}

func (p *dotParser) joinAll(left, right []int32) error {
	if len(left) > 1 || len(right) > 1 {
		if float64(p.groupEdges)+float64(len(left))*float64(len(right)) > maxGroupEdges {
			return fmt.Errorf("the edges between groups exceed the limit of %d", maxGroupEdges)
		}
		p.groupEdges += len(left) * len(right)
	}
	for _, from := range left {
		for _, to := range right {
			if err := p.join(from, to); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p *dotParser) nodeAttributes(nodes []int32) error {
	attributes, err := p.attributes(nil)
	for _, node := range nodes {
		for _, a := range attributes {
			p.nodes.setAttribute(node, a.name, a.text)
		}
	}
	return err
}

func (p *dotParser) edgeAttributes(edges []int, defaults []attribute) error {
	attributes, err := p.attributes(defaults)
	for _, a := range attributes {
		c := p.numbers.column(a.name, a.text)
		for i := 0; c != nil && i < len(edges) && err == nil; i++ {
			err = p.numbers.set(c, edges[i], a.text)
		}
	}
	return err
}

// attributes reads any number of lists in brackets, and returns the defaults with these changes.
func (p *dotParser) attributes(defaults []attribute) ([]attribute, error) {
	const most = 200 // Graphviz defines fewer, and each takes time for every edge
	if p.ahead.kind != '[' {
		return defaults, nil
	}
	list := slices.Clone(defaults)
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
			list = slices.DeleteFunc(list, func(a attribute) bool { return a.name == name.text })
			if list = append(list, attribute{name.text, value.text}); len(list) > most {
				return nil, fmt.Errorf("a node or an edge has more than %d attributes", most)
			}
		}
	}
	return list, nil
}

// accept moves past the next token if it is the given sign.
func (p *dotParser) accept(sign byte) bool {
	if p.ahead.kind != sign {
		return false
	}
	p.next()
	return true
}

// next returns the token ahead, and scans the one after it. Both edge operators have the kind '-'.
func (p *dotParser) next() (current token) {
	current = p.ahead
	p.skipBlanks()
	switch c := p.peek(0); {
	case c == endOfText:
		p.ahead = token{}
	case p.atEdgeOperator():
		p.take()
		p.ahead = token{'-', "-" + string(rune(p.take()))}
	case c == '"':
		p.ahead = token{stringToken, p.quoted()}
	case c == '<':
		p.ahead = token{stringToken, p.markup()}
	case isDOTLetter(c):
		word := p.takeWhile(func(c int) bool { return isDOTLetter(c) && !p.atEdgeOperator() })
		p.ahead = token{wordToken, word}
	default:
		p.ahead = token{byte(p.take()), string(rune(c))}
	}
	return current
}

func (p *dotParser) atEdgeOperator() bool {
	return p.peek(0) == '-' && (p.peek(1) == '-' || p.peek(1) == '>')
}

func isDOTLetter(c int) bool {
	return c >= 0x80 || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' ||
		c == '_' || c == '.' || c == '-'
}

// quoted reads strings in double quotes that plus signs join.
func (p *dotParser) quoted() string {
	var text strings.Builder
	for p.peek(0) == '"' {
		escaped := false
		raw := p.takeEnclosed(func(c int) bool {
			belongs := escaped || c != '"'
			escaped = !escaped && c == '\\'
			return belongs
		})
		if raw != `\N` { // the default label, which stands for the ID
			text.WriteString(p.escapes.Replace(raw))
		}
		if p.skipBlanks(); p.peek(0) != '+' {
			break
		}
		p.take()
		p.skipBlanks()
	}
	return text.String()
}

// markup reads a string in angle brackets, and returns it without its HTML tags.
func (p *dotParser) markup() string {
	open := 1
	text := p.takeEnclosed(func(c int) bool {
		switch c {
		case '<':
			open++
		case '>':
			open--
		}
		return open > 0
	})
	return strings.Join(strings.Fields(html.UnescapeString(p.tags.ReplaceAllString(text, " "))), " ")
}
