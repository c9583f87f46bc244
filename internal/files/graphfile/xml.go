package graphfile

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"gossip/internal/files/table"
)

// An xmlParser walks the elements of GraphML or GEXF. It ignores namespaces, which differ between versions.
type xmlParser struct {
	*builder
	decoder *xml.Decoder
	depth   int // the number of open elements
	graphs  int // the number of graphs at the top level

	nodeKeys, edgeKeys xmlKeys
}

// xmlKeys are the attributes that a file declares for its nodes or for its edges. GraphML calls them keys.
type xmlKeys struct {
	titles   map[string]string // the title of each attribute, by its ID
	defaults []attribute
}

// An attribute is a name and a value.
type attribute struct{ name, text string }

func parseXML(src *source, b *builder) error {
	p := xmlParser{builder: b, decoder: xml.NewDecoder(src)}
	p.nodeKeys.titles = make(map[string]string)
	p.edgeKeys.titles = make(map[string]string)

	p.decoder.Entity = xml.HTMLEntity
	p.decoder.CharsetReader = func(charset string, text io.Reader) (io.Reader, error) {
		if !regexp.MustCompile(`(?i)utf|ascii|8859.?1$|latin.?1$|1252`).MatchString(charset) {
			return nil, errors.New("save the file as UTF-8")
		}
		return text, nil // the source has already converted the text to UTF-8
	}

	_, err := p.readContent(p.root)
	if syntax, ok := errors.AsType[*xml.SyntaxError](err); ok {
		return fmt.Errorf("line %d: invalid XML: %s", syntax.Line, CleanName(syntax.Msg))
	}
	line, _ := p.decoder.InputPos()
	return table.AtLine(line, err)
}

func (p *xmlParser) root(e xml.StartElement) error {
	switch e.Name.Local {
	case "graphml":
		p.format = GraphML
		return p.eachChild(p.graphMLElement)
	case "gexf":
		p.format = GEXF
		return p.eachChild(p.gexfElement)
	}
	return table.Hinted("use GraphML or GEXF; if this is a web page, download the raw file",
		"the root element is %s, and not graphml or gexf", table.Quote(e.Name.Local))
}

// readContent reads the rest of the open element, and returns the text that is directly within it. If visit is not
// nil, it is called at the start of each child element. Whatever visit leaves unread of the child is skipped.
func (p *xmlParser) readContent(visit func(xml.StartElement) error) (string, error) {
	var text []byte

	// p.depth follows the decoder, also while visit reads a child. It falls below ownDepth at the element's end tag.
	ownDepth := p.depth
	childDepth := ownDepth + 1
	for p.depth >= ownDepth {
		token, err := p.decoder.Token()
		if errors.Is(err, io.EOF) { // the regular end; if an element were still open, err would be a syntax error
			break
		}

		switch token := token.(type) {
		case xml.StartElement:
			p.depth++
			if p.depth > maxDepth {
				err = errTooDeep()
			} else if p.depth == childDepth && visit != nil {
				err = visit(token)
			}
		case xml.EndElement:
			p.depth--
		case xml.CharData:
			if p.depth == ownDepth && len(text) <= maxName {
				text = append(text, token...)
			}
		}
		if err != nil {
			return "", err
		}
	}
	return strings.TrimSpace(string(text)), nil
}

// eachChild is like readContent, but discards the text.
func (p *xmlParser) eachChild(visit func(xml.StartElement) error) error {
	_, err := p.readContent(visit)
	return err
}

func xmlAttribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// beginGraph counts a graph at the top level.
func (p *xmlParser) beginGraph() error {
	p.graphs++
	if p.graphs > 1 {
		return errSeveralGraphs()
	}
	return nil
}

func errSeveralGraphs() error {
	return table.Hinted("save each graph in a file of its own", "the file has more than one graph")
}

// declareKey reads the declaration of an attribute, and adds its title and any default value to each of the owners,
// which are p.nodeKeys, p.edgeKeys or both.
func (p *xmlParser) declareKey(id, title string, owners ...*xmlKeys) error {
	const maxDefaults = 100 // each default takes time for every node or edge
	for _, keys := range owners {
		keys.titles[id] = title
	}

	return p.eachChild(func(e xml.StartElement) error {
		text, err := p.readContent(nil)
		if err != nil {
			return err
		}
		if e.Name.Local != "default" || text == "" {
			return nil
		}

		for _, keys := range owners {
			keys.defaults = append(keys.defaults, attribute{title, text})
			if len(keys.defaults) > maxDefaults {
				return fmt.Errorf("the file exceeds the limit of %d attributes with defaults", maxDefaults)
			}
		}
		return nil
	})
}

// title returns the title of an attribute, or its ID if it is not declared.
func (k xmlKeys) title(id string) string {
	if title := k.titles[id]; title != "" {
		return title
	}
	return id
}

// beginNode adds the node of an element, with the default attributes.
func (p *xmlParser) beginNode(e xml.StartElement) (int32, error) {
	node, err := p.declare(xmlAttribute(e, "id"))
	if err != nil {
		return 0, err
	}

	for _, a := range p.nodeKeys.defaults {
		p.nodes.setAttribute(node, a.name, a.text)
	}
	p.nodes.setAttribute(node, "label", xmlAttribute(e, "label"))
	return node, nil
}

// beginEdge adds the edge of an element, with the default attributes.
func (p *xmlParser) beginEdge(e xml.StartElement, isDirected bool) error {
	if err := p.edge(xmlAttribute(e, "source"), xmlAttribute(e, "target")); err != nil {
		return err
	}
	p.setDirected(isDirected)

	attributes := p.edgeKeys.defaults
	if weight := xmlAttribute(e, weightName); weight != "" {
		attributes = append(attributes, attribute{weightName, weight})
	}
	return p.setEdgeAttributes(attributes)
}
