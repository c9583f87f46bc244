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
	depth int // the number of open lists, including the top level
}

func parseGML(src *source, b *builder) error {
	p := gmlParser{builder: b, scanner: scanner{src: src, line: 1}}
	graphs := 0
	err := p.list(nil, func(key string) error { // the file itself is a list, without brackets
		if key != "graph" {
			return p.skipList()
		}
		graphs++
		if graphs > 1 {
			return errSeveralGraphs()
		}
		return p.list(p.graphAttribute, p.element)
	})

	if !p.directed {
		p.markUndirected(0) // marks all edges
	}
	return p.finalError(err)
}

// graphAttribute handles a plain value of the graph. Only "directed" has an effect.
func (p *gmlParser) graphAttribute(a attribute) {
	if strings.EqualFold(a.name, "directed") && a.text == "1" {
		p.directed = true
	}
}

func (p *gmlParser) next() token {
	p.skipBlanks()
	switch c := p.peek(0); c {
	case endOfText:
		return token{}
	case '[', ']':
		p.take()
		return token{byte(c), string(rune(c))}
	case '"':
		text := p.takeEnclosed(func(c int) bool { return c != '"' })
		return token{stringToken, html.UnescapeString(text)}
	}

	word := p.takeWhile(func(c int) bool { return c > ' ' && c != '[' && c != ']' && c != '"' })
	return token{wordToken, word}
}

// list reads the rest of a list, whose opening bracket has been read. For each number or string, it calls visit. For
// each inner list, it reads the opening bracket and calls enter with the key in lower case; enter must read the rest of
// the inner list. If visit or enter is nil, list skips the corresponding values.
func (p *gmlParser) list(visit func(attribute), enter func(key string) error) error {
	p.depth++
	if p.depth > maxDepth {
		return errTooDeep()
	}

	for {
		key := p.next()
		endsInnerList := key.kind == ']' && p.depth > 1
		endsFile := key.kind == 0 && p.depth == 1 // the kind 0 is the end of the text
		if endsInnerList || endsFile {
			p.depth--
			return nil
		}
		if key.kind != wordToken {
			return key.unexpected("a key or a closing bracket")
		}

		var err error
		value := p.next()
		switch {
		case value.kind == '[' && enter != nil:
			err = enter(strings.ToLower(key.text))
		case value.kind == '[':
			err = p.skipList()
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

// skipList reads the rest of a list, and ignores its content.
func (p *gmlParser) skipList() error { return p.list(nil, nil) }

// element reads a list within the graph, and adds it if it is a node or an edge. kind is the key of the list.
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
		case len(attributes) <= maxAttributes: // one attribute too many is kept, for the check below
			attributes = append(attributes, a)
		}
	}, nil)
	if err != nil {
		return err
	}

	switch {
	case kind != "node" && kind != "edge":
		return nil
	case len(attributes) > maxAttributes:
		return errTooManyAttributes()
	case kind == "node":
		return p.addNode(id, attributes)
	}

	if err := p.edge(source, target); err != nil {
		return err
	}
	return p.setEdgeAttributes(attributes)
}

func (p *gmlParser) addNode(id string, attributes []attribute) error {
	node, err := p.declare(id)
	if err != nil {
		return err
	}

	for _, a := range attributes {
		p.nodes.setAttribute(node, a.name, a.text)
		if a.name == "isGroup" && a.text == "1" { // yEd marks its groups this way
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
