package topology

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// nodeLink is a graph in the JSON of d3 and of networkx's node_link_data. Reading uses the ids, the weights
// and the two booleans.
type nodeLink struct {
	Directed   bool       `json:"directed"`
	Multigraph bool       `json:"multigraph"`
	Graph      any        `json:"graph"`
	Nodes      []jsonNode `json:"nodes"`
	Links      []jsonLink `json:"links"`
	Edges      []jsonLink `json:"edges,omitempty"` // another name for the links, read only
}

type jsonNode struct {
	ID    any `json:"id"` // ids and weights may be strings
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
	var nodes []int
	for i, node := range file.Nodes {
		id, err := parseID(jsonText(node.ID))
		if err != nil {
			return nil, fmt.Errorf(`element %d of "nodes": %w`, i+1, err)
		}
		nodes = append(nodes, int(id))
	}
	var edges []edge
	for i, link := range append(file.Links, file.Edges...) {
		if link.Weight == nil {
			link.Weight = 1
		}
		e, err := parseEdge(jsonText(link.Source), jsonText(link.Target), jsonText(link.Weight))
		if err != nil {
			return nil, fmt.Errorf(`element %d of "links": %w`, i+1, err)
		}
		edges = append(edges, e)
	}
	return assemble(nodes, edges)
}

// jsonText returns a string or number as text, "" if it is missing.
func jsonText(value any) string {
	if value == nil {
		return ""
	}
	return fmt.Sprint(value)
}

// writeNodeLink writes JSON that networkx reads with node_link_graph(data, edges="links").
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
	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	return encoder.Encode(file)
}
