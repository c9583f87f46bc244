package topology

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"iter"
	"math"
	"reflect"
	"slices"
	"strconv"
)

// graphML and the types below it are the elements of a GraphML file (U. Brandes and others, GraphML progress
// report: structural layer proposal, GD 2001).
type graphML struct {
	XMLName xml.Name     `xml:"http://graphml.graphdrawing.org/xmlns graphml"`
	Keys    []graphMLKey `xml:"key"`
	Graph   struct {
		EdgeDefault string        `xml:"edgedefault,attr"`
		Data        []graphMLData `xml:"data"`
		Nodes       []graphMLNode `xml:"node"`
		Edges       graphMLEdges  `xml:"edge"`
	} `xml:"graph"`
}

type graphMLKey struct {
	ID   string `xml:"id,attr"`
	For  string `xml:"for,attr"`
	Name string `xml:"attr.name,attr"`
	Type string `xml:"attr.type,attr"`
}

type graphMLData struct {
	Key   string `xml:"key,attr"`
	Value string `xml:",chardata"`
}

type graphMLNode struct {
	ID   int           `xml:"id,attr"`
	Data []graphMLData `xml:"data"`
}

type graphMLEdge struct {
	Source int           `xml:"source,attr"`
	Target int           `xml:"target,attr"`
	Data   []graphMLData `xml:"data"`
}

// graphMLEdges encodes the edges one at a time, because there may be too many to store.
type graphMLEdges struct {
	all iter.Seq[edgeEntry]
}

// MarshalXML implements xml.Marshaler.
func (edges graphMLEdges) MarshalXML(encoder *xml.Encoder, start xml.StartElement) error {
	for e := range edges.all {
		edge := graphMLEdge{Source: e.a, Target: e.b}
		for _, n := range e.numbers {
			edge.Data = append(edge.Data, graphMLData{Key: graphMLKeyID("edge", n.name), Value: n.text()})
		}
		if err := encoder.EncodeElement(edge, start); err != nil {
			return err
		}
	}
	return nil
}

func writeGraphML(w io.Writer, g *Graph, c contents) error {
	var file graphML
	file.Graph.EdgeDefault = c.edgeType()
	if c.name != "" {
		file.Graph.Data = append(file.Graph.Data, file.data("graph", "name", "string", c.name))
	}
	for _, f := range c.facts {
		if f.key == "name" && c.name != "" {
			continue // the name of the graph takes precedence
		}
		kind, text := graphMLValue(f.value)
		file.Graph.Data = append(file.Graph.Data, file.data("graph", f.key, kind, text))
	}

	for id := range g.IDs() {
		if err := file.addNode(id, c.node(id), c.labeled, g.coordinates(id)); err != nil {
			return err
		}
	}

	// The edges are encoded only while the file is written, but their keys come earlier in the file.
	file.Graph.Edges.all = c.edges(g)
	for _, name := range c.edgeAttributes() {
		file.declareKey("edge", name, "double")
	}

	if err := writeXML(w, file); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

// addNode adds a node to the file. It writes the color twice: as text, and as the numbers r, g and b, which Gephi
// reads.
func (f *graphML) addNode(id int, info NodeInfo, labeled bool, coordinates []number) error {
	node := graphMLNode{ID: id}
	add := func(name, kind, text string) { node.Data = append(node.Data, f.data("node", name, kind, text)) }

	if labeled {
		add("label", "string", info.Label)
	}
	if info.Group != nil {
		kind, text := graphMLValue(info.Group)
		add("group", kind, text)
	}
	for _, n := range coordinates {
		add(n.name, "double", n.text())
	}

	if info.Color != "" {
		rgb, err := parseColor(info.Color)
		if err != nil {
			return err
		}
		add("color", "string", info.Color)
		for i, name := range []string{"r", "g", "b"} {
			add(name, "int", strconv.Itoa(int(rgb[i])))
		}
	}

	f.Graph.Nodes = append(f.Graph.Nodes, node)
	return nil
}

// data returns the element for the value of an attribute, and declares its key. The arguments are as for declareKey.
func (f *graphML) data(owner, name, kind, text string) graphMLData {
	id := f.declareKey(owner, name, kind)
	return graphMLData{Key: id, Value: text}
}

// declareKey declares an attribute, unless that was done before, and returns the ID of its key. The owner is "graph",
// "node" or "edge", and kind is a GraphML type. An attribute that is declared with different types becomes a string.
func (f *graphML) declareKey(owner, name, kind string) (id string) {
	i := slices.IndexFunc(f.Keys, func(k graphMLKey) bool { return k.For == owner && k.Name == name })
	if i < 0 {
		id = graphMLKeyID(owner, name)
		f.Keys = append(f.Keys, graphMLKey{ID: id, For: owner, Name: name, Type: kind})
		return id
	}

	if f.Keys[i].Type != kind {
		f.Keys[i].Type = "string"
	}
	return f.Keys[i].ID
}

func graphMLKeyID(owner, name string) string { return owner + "_" + name }

// graphMLValue returns the GraphML type of a value, and its text.
func graphMLValue(value any) (kind, text string) {
	plain, err := plainValue(value)
	if err != nil {
		return "string", fmt.Sprint(value)
	}

	switch plain.(type) {
	case bool:
		kind = "boolean"
	case int64:
		kind = "long"
	case float64:
		kind = "double"
	default:
		kind = "string"
	}
	return kind, fmt.Sprint(plain)
}

// plainValue converts a value to a string, a bool, an int64 or a finite float64.
func plainValue(value any) (any, error) {
	v := reflect.ValueOf(value)
	switch {
	case !v.IsValid():
		return nil, errors.New("the value is missing")
	case v.Kind() == reflect.String:
		return v.String(), nil
	case v.Kind() == reflect.Bool:
		return v.Bool(), nil
	case v.CanInt():
		return v.Int(), nil
	case v.CanUint() && v.Uint() > math.MaxInt64:
		// Half of all seeds are this large, and other programs cannot hold them as numbers.
		return strconv.FormatUint(v.Uint(), 10), nil
	case v.CanUint():
		return int64(v.Uint()), nil
	case v.CanFloat() && (math.IsInf(v.Float(), 0) || math.IsNaN(v.Float())):
		return nil, fmt.Errorf("%v is not a number that files can hold", value)
	case v.CanFloat():
		return v.Float(), nil
	}
	return nil, fmt.Errorf("a %T is neither text nor number", value)
}
