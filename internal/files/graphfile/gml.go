package graphfile

import (
	"errors"
	"html"
	"strings"

	"gossip/internal/files/table"
)

// A gmlParser reads GML (M. Himsolt, GML: a portable graph file format, 1997): lists of keys and values,
// where a value is a number, a string, or a list in brackets.
type gmlParser struct {
	*builder
	scanner
	depth int
}

func parseGML(src *source, b *builder) error {
	p := gmlParser{builder: b, scanner: scanner{src: src, line: 1}}
	graphs := 0
	err := p.list(nil, func(key string) error {
		if key != "graph" {
			return p.list(nil, nil)
		}
		if graphs++; graphs > 1 {
			return errSeveralGraphs()
		}
		return p.list(func(a attribute) {
			p.directed = p.directed || strings.EqualFold(a.name, "directed") && a.text == "1"
		}, p.element)
	})
	if !p.directed {
		p.markUndirected(0)
	}
	return p.result(err)
}

func (p *gmlParser) next() token {
	p.skipBlanks()
	switch c := p.peek(0); c {
	case endOfText:
		return token{}
	case '[', ']':
		return token{byte(p.take()), string(rune(c))}
	case '"':
		return token{stringToken, html.UnescapeString(p.takeEnclosed(func(c int) bool { return c != '"' }))}
	}
	return token{wordToken, p.takeWhile(func(c int) bool { return c > ' ' && c != '[' && c != ']' && c != '"' })}
}

// list reads the rest of a list. It passes plain values to visit, and calls enter after the opening bracket of
// an inner list, with its key in lower case. Either may be nil.
func (p *gmlParser) list(visit func(attribute), enter func(key string) error) error {
	if p.depth++; p.depth > maxDepth {
		return errTooDeep()
	}
	for {
		key := p.next()
		if key.kind == ']' && p.depth > 1 || key.kind == 0 && p.depth == 1 {
			p.depth--
			return nil
		}
		if key.kind != wordToken {
			return key.unexpected("a key or a closing bracket")
		}
		var err error
		switch value := p.next(); {
		case value.kind == '[' && enter != nil:
			err = enter(strings.ToLower(key.text))
		case value.kind == '[':
			err = p.list(nil, nil)
		case !value.isText():
			err = value.unexpected("a value for " + table.Quote(key.text))
		case visit != nil:
			visit(attribute{key.text, value.text})
		}
		if err != nil {
			return err
		}
	}
}

// element reads a list within the graph.
func (p *gmlParser) element(kind string) error {
	var id, source, target string
	var attributes []attribute
	err := p.list(func(a attribute) {
		switch {
		case strings.EqualFold(a.name, "id") && id == "":
			id = a.text
		case strings.EqualFold(a.name, "source") && source == "":
			source = a.text
		case strings.EqualFold(a.name, "target") && target == "":
			target = a.text
		case len(attributes) <= maxAttributes:
			attributes = append(attributes, a)
		}
	}, nil)
	switch {
	case err != nil || kind != "node" && kind != "edge":
		return err
	case len(attributes) > maxAttributes:
		return errTooManyAttributes()
	case kind == "edge":
		if err := p.edge(source, target); err != nil {
			return err
		}
		return p.setEdgeAttributes(attributes)
	}
	node, err := p.declare(id)
	if err != nil {
		return err
	}
	for _, a := range attributes {
		if p.nodes.setAttribute(node, a.name, a.text); a == (attribute{"isGroup", "1"}) { // yEd
			p.groups = append(p.groups, node)
		}
	}
	return nil
}

// maxAttributes limits the attributes of a node or an edge in the formats that hold them in memory.
const maxAttributes = 10_000

func errTooManyAttributes() error {
	return errors.New("a node or an edge has more than 10000 attributes")
}
