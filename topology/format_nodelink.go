package topology

import (
	"encoding/json"
	"io"
)

// nodeLink is a graph in the JSON of d3 and of networkx's node_link_data.
type nodeLink struct {
	Directed   bool       `json:"directed"`
	Multigraph bool       `json:"multigraph"`
	Graph      any        `json:"graph"`
	Nodes      []jsonNode `json:"nodes"`
	Links      []jsonLink `json:"links"`

	// Edges is the same list as Links. From version 3.6 on, networkx reads the key "edges" instead of "links".
	Edges []jsonLink `json:"edges"`
}

// The optional fields of jsonNode and jsonLink have the type any, so that omitempty omits only nil, and not 0 or "".
type jsonNode struct {
	ID    int `json:"id"`
	Label any `json:"label,omitempty"`
	Group any `json:"group,omitempty"`
	Color any `json:"color,omitempty"`

	Latitude  any `json:"latitude,omitempty"`
	Longitude any `json:"longitude,omitempty"`
}

type jsonLink struct {
	Source  int `json:"source"`
	Target  int `json:"target"`
	Weight  any `json:"weight,omitempty"`
	Value   any `json:"value,omitempty"`
	Latency any `json:"latency,omitempty"`
}

// writeNodeLink writes JSON that networkx's node_link_graph reads with its defaults.
func writeNodeLink(w io.Writer, g *Graph, c contents) error {
	facts := make(map[string]any)
	for _, f := range c.facts {
		facts[f.key] = f.value
	}
	facts["name"] = c.name
	file := nodeLink{Directed: c.directed, Graph: facts, Nodes: []jsonNode{}, Links: []jsonLink{}}

	for id := range g.IDs() {
		info := c.node(id)
		node := jsonNode{ID: id, Group: info.Group}
		if c.labeled {
			node.Label = info.Label
		}
		if info.Color != "" {
			node.Color = info.Color
		}
		if position := g.coordinates(id); position != nil {
			node.Latitude = position[0].value
			node.Longitude = position[1].value
		}
		file.Nodes = append(file.Nodes, node)
	}

	for e := range c.edges(g) {
		link := jsonLink{Source: e.a, Target: e.b}
		for _, n := range e.numbers {
			switch n.name {
			case "weight":
				link.Weight = n.value
			case "latency":
				link.Latency = n.value
			default:
				link.Value = n.value
			}
		}
		file.Links = append(file.Links, link)
	}
	file.Edges = file.Links

	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	return encoder.Encode(file)
}
