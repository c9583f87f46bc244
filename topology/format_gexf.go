package topology

import (
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/gonum/graph/formats/gexf12"
)

// writeGEXF writes GEXF 1.2. Facts go into the description, because GEXF has no attributes for a whole
// graph.
func writeGEXF(w io.Writer, g *Graph, c contents) error {
	about := []string{"name=" + c.name}
	for _, f := range c.facts {
		about = append(about, fmt.Sprintf("%s=%v", f.key, f.value))
	}
	file := gexf12.Content{
		Version: "1.2",
		Meta:    &gexf12.Meta{Creator: "gossip", Description: strings.Join(about, " ")},
		Graph: gexf12.Graph{
			DefaultEdgeType: c.edgeType(),
			Mode:            "static",
			IDType:          "integer",
			Nodes:           gexf12.Nodes{Count: g.Len()},
		},
	}

	nodeKeys := gexfKeys{Class: "node"}
	for id := range g.IDs() {
		node, err := nodeKeys.node(id, c.node(id), g.coordinates(id))
		if err != nil {
			return err
		}
		file.Graph.Nodes.Nodes = append(file.Graph.Nodes.Nodes, node)
	}

	edgeKeys := gexfKeys{Class: "edge"}
	var edges []gexf12.Edge
	for e := range c.edges(g) {
		id := len(edges) // the edges are numbered from 0
		edges = append(edges, edgeKeys.edge(id, e))
	}
	file.Graph.Edges.Edges = edges
	file.Graph.Edges.Count = len(edges)

	for _, keys := range []gexfKeys{nodeKeys, edgeKeys} {
		if keys.Attributes != nil {
			file.Graph.Attributes = append(file.Graph.Attributes, gexf12.Attributes(keys))
		}
	}
	return writeXML(w, file)
}

// gexfKeys collects the declarations of the node attributes, or of the edge attributes. A GEXF file must declare each
// attribute that it uses.
type gexfKeys gexf12.Attributes

// add appends the value of the named attribute to *list, and first creates the list if *list is nil. It also declares
// the attribute, unless that was done before.
func (k *gexfKeys) add(list **gexf12.AttValues, name, kind, text string) {
	if !slices.ContainsFunc(k.Attributes, func(a gexf12.Attribute) bool { return a.ID == name }) {
		k.Attributes = append(k.Attributes, gexf12.Attribute{ID: name, Title: name, Type: kind})
	}

	if *list == nil {
		*list = new(gexf12.AttValues)
	}
	(*list).AttValues = append((*list).AttValues, gexf12.AttValue{For: name, Value: text})
}

// node returns the GEXF element of a node, and declares the attributes that the node uses.
func (k *gexfKeys) node(id int, info NodeInfo, coordinates []number) (gexf12.Node, error) {
	node := gexf12.Node{ID: strconv.Itoa(id), Label: info.Label}
	if info.Group != nil {
		k.add(&node.AttValues, "group", "integer", fmt.Sprint(info.Group))
	}
	for _, n := range coordinates {
		k.add(&node.AttValues, n.name, "double", n.text())
	}

	if info.Color != "" {
		rgb, err := parseColor(info.Color)
		if err != nil {
			return node, err
		}
		node.Color = &gexf12.Color{R: rgb[0], G: rgb[1], B: rgb[2]}
	}
	return node, nil
}

// edge returns the GEXF element of an edge, and declares the attributes that the edge uses.
func (k *gexfKeys) edge(id int, e edgeEntry) gexf12.Edge {
	edge := gexf12.Edge{ID: fmt.Sprint(id), Source: fmt.Sprint(e.a), Target: fmt.Sprint(e.b)}
	for _, n := range e.numbers {
		if n.name == "weight" {
			edge.Weight = n.value
		} else {
			k.add(&edge.AttValues, n.name, "double", n.text())
		}
	}
	return edge
}

func writeXML(w io.Writer, file any) error {
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	encoder := xml.NewEncoder(w)
	encoder.Indent("", "  ")
	return encoder.Encode(file)
}
