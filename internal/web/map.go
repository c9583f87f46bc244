package web

import (
	"encoding/json"
	"net/http"

	"gossip/internal/base/problem"
	"gossip/internal/study/render"
	"gossip/internal/web/recording"
	"gossip/topology"
)

// nodeMap says where nodes are: from -5000 to 5000 on the longer side, y downward.
type nodeMap struct {
	X []float64 `json:"x"`
	Y []float64 `json:"y"`
}

func serveMap(r *http.Request) (nodeMap, error) {
	var network recording.Recording // without what happened
	if err := json.NewDecoder(r.Body).Decode(&network); err != nil {
		return nodeMap{}, problem.Usagef("invalid graph in the request: %v", err)
	}
	return placeNodes(&network)
}

// placeNodes puts the nodes of a recording where gossip plot does.
func placeNodes(network *recording.Recording) (placed nodeMap, err error) {
	edges := make([][2]int32, len(network.Edges)/2)
	for i := range edges {
		edges[i] = [2]int32{int32(network.Edges[2*i]) + 1, int32(network.Edges[2*i+1]) + 1}
	}
	graph, err := topology.NewGraph(len(network.IDs), edges)
	if err == nil {
		placed.X, placed.Y, err = render.Positions(graph,
			render.Options{Kind: network.Kind, Groups: network.Groups, Seed: network.Seed}, 10_000)
	}
	return placed, problem.AsUsage(err)
}
