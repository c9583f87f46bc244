package graphfile

import (
	"cmp"
	"encoding/xml"
)

// gexfElement reads a child of the root element of GEXF 1.1 to 1.3. Times are ignored, so a dynamic graph gets
// all the nodes and edges that it ever has.
func (p *xmlParser) gexfElement(graph xml.StartElement) error {
	if graph.Name.Local != "graph" {
		return nil
	}
	if err := p.beginGraph(); err != nil {
		return err
	}

	defaultType := xmlAttribute(graph, "defaultedgetype")
	var visit func(xml.StartElement) error
	visit = func(e xml.StartElement) error {
		switch e.Name.Local {
		case "attributes":
			return p.gexfAttributes(e)
		case "nodes", "edges":
			return p.eachChild(visit)
		case "node":
			return p.gexfNode(e, visit)
		case "edge":
			edgeType := cmp.Or(xmlAttribute(e, "type"), defaultType)
			return p.gexfEdge(e, edgeType == "directed")
		}
		return nil
	}
	return p.eachChild(visit)
}

// gexfAttributes reads the declarations of the attributes of nodes or of edges.
func (p *xmlParser) gexfAttributes(list xml.StartElement) error {
	keys := &p.nodeKeys
	if xmlAttribute(list, "class") == "edge" {
		keys = &p.edgeKeys
	}

	return p.eachChild(func(e xml.StartElement) error {
		id := xmlAttribute(e, "id")
		title := cmp.Or(xmlAttribute(e, "title"), id)
		return p.declareKey(id, title, keys)
	})
}

// gexfNode reads a node, and passes the nodes and edges within it to visit.
func (p *xmlParser) gexfNode(element xml.StartElement, visit func(xml.StartElement) error) error {
	node, err := p.beginNode(element)
	if err != nil {
		return err
	}

	return p.eachChild(func(e xml.StartElement) error {
		if e.Name.Local != "attvalues" {
			return visit(e)
		}
		return p.gexfValues(p.nodeKeys, func(name, text string) error {
			p.nodes.setAttribute(node, name, text)
			return nil
		})
	})
}

func (p *xmlParser) gexfEdge(element xml.StartElement, isDirected bool) error {
	if err := p.beginEdge(element, isDirected); err != nil {
		return err
	}
	return p.eachChild(func(e xml.StartElement) error {
		if e.Name.Local != "attvalues" {
			return nil
		}
		return p.gexfValues(p.edgeKeys, p.setEdgeAttribute)
	})
}

// gexfValues reads the content of attvalues. Early files have "id" instead of "for".
func (p *xmlParser) gexfValues(keys xmlKeys, set func(name, text string) error) error {
	return p.eachChild(func(e xml.StartElement) error {
		id := cmp.Or(xmlAttribute(e, "for"), xmlAttribute(e, "id"))
		return set(keys.title(id), xmlAttribute(e, "value"))
	})
}
