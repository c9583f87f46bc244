package graphfile

import (
	"cmp"
	"encoding/xml"

	"gossip/internal/files/table"
)

// graphMLElement reads an element within graphml.
func (p *xmlParser) graphMLElement(e xml.StartElement) error {
	switch e.Name.Local {
	case "key":
		owners := map[string][]*xmlKeys{
			"node": {&p.nodeKeys}, "edge": {&p.edgeKeys}, "all": {&p.nodeKeys, &p.edgeKeys},
		}[cmp.Or(xmlAttribute(e, "for"), "all")]
		id := xmlAttribute(e, "id")
		return p.declareKey(id, cmp.Or(xmlAttribute(e, "attr.name"), id), owners...)
	case "graph":
		if err := p.beginGraph(); err != nil {
			return err
		}
		return p.graphMLGraph(e)
	}
	return nil
}

// graphMLGraph reads a graph, which may be within a node.
func (p *xmlParser) graphMLGraph(graph xml.StartElement) error {
	directed := xmlAttribute(graph, "edgedefault") == "directed"
	return p.each(func(e xml.StartElement) error {
		switch e.Name.Local {
		case "node":
			return p.graphMLNode(e)
		case "edge":
			own := xmlAttribute(e, "directed")
			return p.graphMLEdge(e, own == "true" || directed && own == "")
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
	var findLabel func(xml.StartElement) error // yEd has the label within the description of the shape
	findLabel = func(e xml.StartElement) error {
		text, err := p.children(findLabel)
		if e.Name.Local == "NodeLabel" {
			p.nodes.setAttribute(node, "name", text)
		}
		return err
	}
	return p.each(func(e xml.StartElement) error {
		switch e.Name.Local {
		case "graph":
			p.groups = append(p.groups, node)
			return p.graphMLGraph(e)
		case "data":
			text, err := p.children(findLabel)
			p.nodes.setAttribute(node, p.nodeKeys.title(xmlAttribute(e, "key")), text)
			return err
		}
		return nil
	})
}

func (p *xmlParser) graphMLEdge(element xml.StartElement, isDirected bool) error {
	if err := p.beginEdge(element, isDirected); err != nil {
		return err
	}
	return p.each(func(e xml.StartElement) error {
		if e.Name.Local == "graph" {
			return errSeveralGraphs()
		}
		text, err := p.children(nil)
		if err != nil || e.Name.Local != "data" {
			return err
		}
		return p.setEdgeAttribute(p.edgeKeys.title(xmlAttribute(e, "key")), text)
	})
}
