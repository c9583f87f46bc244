package graphfile

import (
	"cmp"
	"encoding/xml"

	"gossip/internal/files/table"
)

// graphMLElement reads a child of the root element of GraphML.
func (p *xmlParser) graphMLElement(e xml.StartElement) error {
	switch e.Name.Local {
	case "key":
		id := xmlAttribute(e, "id")
		title := cmp.Or(xmlAttribute(e, "attr.name"), id)
		owners := p.keyOwners(xmlAttribute(e, "for"))
		return p.declareKey(id, title, owners...)
	case "graph":
		if err := p.beginGraph(); err != nil {
			return err
		}
		return p.graphMLGraph(e)
	}
	return nil
}

// keyOwners returns the sets of keys to which a key belongs, given the value of its attribute "for".
func (p *xmlParser) keyOwners(domain string) []*xmlKeys {
	switch domain {
	case "node":
		return []*xmlKeys{&p.nodeKeys}
	case "edge":
		return []*xmlKeys{&p.edgeKeys}
	case "all", "":
		return []*xmlKeys{&p.nodeKeys, &p.edgeKeys}
	}
	return nil
}

// graphMLGraph reads a graph, which may be within a node.
func (p *xmlParser) graphMLGraph(graph xml.StartElement) error {
	directedByDefault := xmlAttribute(graph, "edgedefault") == "directed"
	return p.eachChild(func(e xml.StartElement) error {
		switch e.Name.Local {
		case "node":
			return p.graphMLNode(e)
		case "edge":
			directed := xmlAttribute(e, "directed")
			isDirected := directed == "true" || (directed == "" && directedByDefault)
			return p.graphMLEdge(e, isDirected)
		case "hyperedge":
			return table.Hinted("replace it with edges between two nodes each", "hyperedges are not supported")
		}
		return nil
	})
}

func (p *xmlParser) graphMLNode(element xml.StartElement) error {
	node, err := p.beginNode(element)
	if err != nil {
		return err
	}

	// yEd nests the label of a node within the description of its shape. findLabel stores that text as the attribute
	// "name", because an explicit attribute "label" should win, and "label" takes precedence over "name".
	var findLabel func(xml.StartElement) error
	findLabel = func(e xml.StartElement) error {
		text, err := p.readContent(findLabel)
		if e.Name.Local == "NodeLabel" {
			p.nodes.setAttribute(node, "name", text)
		}
		return err
	}

	return p.eachChild(func(e xml.StartElement) error {
		switch e.Name.Local {
		case "graph":
			p.groups = append(p.groups, node)
			return p.graphMLGraph(e)
		case "data":
			text, err := p.readContent(findLabel)
			title := p.nodeKeys.title(xmlAttribute(e, "key"))
			p.nodes.setAttribute(node, title, text)
			return err
		}
		return nil
	})
}

func (p *xmlParser) graphMLEdge(element xml.StartElement, isDirected bool) error {
	if err := p.beginEdge(element, isDirected); err != nil {
		return err
	}

	return p.eachChild(func(e xml.StartElement) error {
		if e.Name.Local == "graph" {
			return errSeveralGraphs()
		}

		text, err := p.readContent(nil)
		if err != nil || e.Name.Local != "data" {
			return err
		}
		title := p.edgeKeys.title(xmlAttribute(e, "key"))
		return p.setEdgeAttribute(title, text)
	})
}
