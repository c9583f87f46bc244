package web

import (
	"encoding/json"
	"net/http"

	"gossip/internal/base/problem"
	"gossip/internal/study/render"
	"gossip/internal/web/recording"
	"gossip/topology"
)

// mapSize is the length of the longer side of a nodeMap.
const mapSize = 10_000

// nodeMap has the positions of the nodes, by index. Coordinates range from -mapSize/2 to mapSize/2 on the longer
// side, and y points down.
type nodeMap struct {
	X []float64 `json:"x"`
	Y []float64 `json:"y"`
}

func serveMap(r *http.Request) (nodeMap, error) {
	var network recording.Recording // the page sends only the fields that describe the graph
	if err := json.NewDecoder(r.Body).Decode(&network); err != nil {
		return nodeMap{}, problem.Usagef("invalid graph in the request: %v", err)
	}
	return placeNodes(&network)
}

// placeNodes lays out the nodes of a recording as gossip plot does.
func placeNodes(network *recording.Recording) (placed nodeMap, err error) {
	edges := make([][2]int32, len(network.Edges)/2) // network.Edges is a flat list with two nodes for each edge
	for i := range edges {
		from, to := network.Edges[2*i], network.Edges[2*i+1]
		edges[i] = [2]int32{int32(from) + 1, int32(to) + 1} // a recording counts nodes from 0, and a graph from 1
	}
	graph, err := topology.NewGraph(len(network.IDs), edges)
	if err != nil {
		return nodeMap{}, problem.AsUsage(err)
	}

	options := render.Options{Kind: network.Kind, Groups: network.Groups, Seed: network.Seed}
	placed.X, placed.Y, err = render.Positions(graph, options, mapSize)
	return placed, problem.AsUsage(err)
}
