package topology

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// nodeLink is a graph in the JSON of d3 and of networkx's node_link_data. Reading uses the ids, the weights
// and the two booleans.
type nodeLink struct {
	Directed   bool       `json:"directed"`
	Multigraph bool       `json:"multigraph"`
	Graph      any        `json:"graph"`
	Nodes      []jsonNode `json:"nodes"`
	Links      []jsonLink `json:"links"`
	Edges      []jsonLink `json:"edges"` // the same: networkx reads this key from 3.6 on, and "links" before
}

type jsonNode struct {
	ID    any `json:"id"` // a number, a string or a list; a weight may be a string, too
	Label any `json:"label,omitempty"`
	Group any `json:"group,omitempty"`
	Color any `json:"color,omitempty"`
}

type jsonLink struct {
	Source any `json:"source"`
	Target any `json:"target"`
	Weight any `json:"weight,omitempty"`
}

// jsonLimit is the largest JSON file that is read, in bytes. Reading takes several times as much memory.
const jsonLimit = 256 << 20

func readNodeLink(r io.Reader) (*Graph, error) {
	limited := &io.LimitedReader{R: r, N: jsonLimit}
	decoder := json.NewDecoder(limited)
	decoder.UseNumber()
	var file nodeLink
	err := decoder.Decode(&file)
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		err = fmt.Errorf("unexpected %s at %q", wrong.Value, wrong.Field)
	}
	switch {
	case limited.N == 0:
		return nil, fmt.Errorf("the file exceeds the limit of %d MiB for JSON: use an edge list instead",
			jsonLimit>>20)
	case err != nil:
		return nil, fmt.Errorf("expected node-link JSON such as %s: %w",
			`{"nodes": [{"id": 1}, {"id": 2}], "links": [{"source": 1, "target": 2}]}`, err)
	case decoder.More():
		return nil, errors.New("unexpected data after the graph")
	case file.Directed:
		return nil, errors.New("the graph is directed: only undirected graphs are supported")
	case file.Multigraph:
		return nil, errors.New("the graph is a multigraph: only simple graphs are supported")
	}
	return file.graph()
}

func (f *nodeLink) graph() (*Graph, error) {
	var nodes nodeTable
	var keys []int
	for i, node := range f.Nodes {
		key, err := nodes.jsonKey(node.ID)
		if err != nil {
			return nil, fmt.Errorf(`element %d of "nodes": %w`, i+1, err)
		}
		keys = append(keys, int(key))
	}
	links, err := nodes.jsonEdges("links", f.Links)
	if err != nil {
		return nil, err
	}
	edges, err := nodes.jsonEdges("edges", f.Edges)
	switch {
	case err != nil:
		return nil, err
	case len(edges) == 0:
		edges = links
	case len(links) > 0 && !slices.Equal(links, edges):
		return nil, fmt.Errorf(`"links" and "edges" differ at the edge %s: delete one of the two lists`,
			nodes.edgeLabel(firstDifference(links, edges)))
	}
	return nodes.graph(keys, edges)
}

// jsonEdges returns the edges of the list with the given name, ascending.
func (t *nodeTable) jsonEdges(name string, links []jsonLink) ([]edge, error) {
	edges := make([]edge, len(links))
	for i, link := range links {
		if link.Weight == nil {
			link.Weight = 1
		}
		a, errA := t.jsonKey(link.Source)
		b, errB := t.jsonKey(link.Target)
		err := cmp.Or(errA, errB)
		if err == nil {
			edges[i], err = t.edge(a, b, jsonText(link.Weight))
		}
		if err != nil {
			return nil, fmt.Errorf("element %d of %q: %w", i+1, name, err)
		}
	}
	slices.SortFunc(edges, compareEdges)
	return edges, nil
}

// firstDifference returns the first edge that only one of two different, ascending lists has.
func firstDifference(x, y []edge) edge {
	for len(x) > 0 && len(y) > 0 && x[0] == y[0] {
		x, y = x[1:], y[1:]
	}
	return slices.MinFunc(slices.Concat(x, y), compareEdges)
}

// jsonKey returns the key of a node.
func (t *nodeTable) jsonKey(value any) (int32, error) {
	if list, ok := value.([]any); ok {
		var name strings.Builder
		writeTuple(&name, list)
		return t.nameKey(name.String())
	}
	text := jsonText(value)
	if id, ok := parseID(text); ok {
		return id, nil
	}
	if _, ok := value.(string); ok && text != "" {
		return t.nameKey(text)
	}
	return 0, badID(text)
}

// writeTuple writes a list as Python prints the tuple that it stands for, so that a node has the same name as
// in an edge list.
func writeTuple(b *strings.Builder, list []any) {
	b.WriteByte('(')
	for i, element := range list {
		if i > 0 {
			b.WriteString(", ")
		}
		switch element := element.(type) {
		case []any:
			writeTuple(b, element)
		case string:
			b.WriteString("'" + strings.ReplaceAll(element, "'", `\'`) + "'")
		default:
			fmt.Fprint(b, element)
		}
	}
	if len(list) == 1 {
		b.WriteByte(',')
	}
	b.WriteByte(')')
}

// jsonText returns a string or number as text, "" if it is missing.
func jsonText(value any) string {
	if value == nil {
		return ""
	}
	return fmt.Sprint(value)
}

// writeNodeLink writes JSON that networkx's node_link_graph reads with its defaults.
func writeNodeLink(w io.Writer, g *Graph, c contents) error {
	facts := make(map[string]any)
	for _, f := range c.facts {
		facts[f.key] = f.value
	}
	facts["name"] = c.name
	file := nodeLink{Graph: facts, Nodes: []jsonNode{}, Links: []jsonLink{}}
	for id := range g.IDs() {
		info := c.node(id)
		node := jsonNode{ID: id, Group: info.Group}
		if c.labeled {
			node.Label = info.Label
		}
		if info.Color != "" {
			node.Color = info.Color
		}
		file.Nodes = append(file.Nodes, node)
	}
	for e := range g.edges() {
		link := jsonLink{Source: e.a, Target: e.b}
		if g.Weighted() {
			link.Weight = e.weight
		}
		file.Links = append(file.Links, link)
	}
	file.Edges = file.Links
	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	return encoder.Encode(file)
}
