package layout

import (
	"fmt"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/topology"
)

// SetGraph records a graph and its spec. Node i of the graph gets the ID ids[i].
func SetGraph(r *record.Network, spec topology.Spec, g *topology.Graph, ids []int) {
	r.Topology = TopologyOf(spec)
	setFile(r, spec, g, ids)

	groups := topology.Groups(spec, g)
	for i, id := range ids {
		if groups != nil {
			at, _ := r.Position(id)
			r.Nodes[at].Group = groups[i]
		}

		neighbors := g.Neighbors(i)
		peers := make([]wire.Peer, neighbors.Len())
		for k := range peers {
			neighbor := neighbors.At(k)
			peers[k] = wire.Peer{
				ID:        ids[neighbor],
				Weight:    g.Weight(i, k),
				Direction: directionIn(g, g.ID(i), g.ID(neighbor)),
			}
		}
		r.SetPeers(id, peers)
	}
}

// directionIn returns the direction of the link from a node of a graph to a neighbor.
func directionIn(g *topology.Graph, id, neighbor int) wire.Direction {
	switch g.Dialer(id, neighbor) {
	case id:
		return wire.Outbound
	case neighbor:
		return wire.Inbound
	}
	return ""
}

// TopologyOf returns a spec in the form that the state file and JSON output use.
func TopologyOf(spec topology.Spec) record.Topology {
	t := record.Topology{Kind: spec.Kind, Seed: spec.Seed, Params: make(map[string]any)}
	for name, value := range spec.Values {
		t.Params[name] = value
	}

	if spec.Path != "" {
		t.Params["path"] = spec.Path
	}
	if len(spec.ZoneSizes) > 0 {
		sizes := strings.Trim(fmt.Sprint(spec.ZoneSizes), "[]") // separated by spaces
		t.Params[record.ZoneSizesParam] = strings.ReplaceAll(sizes, " ", ",")
	}
	for _, option := range spec.File.Settings() {
		t.Params[option.Name] = option.Value
	}
	return t
}

// CheckWeights refuses a graph whose file has unusable weights, if the protocol of the network uses weights.
func CheckWeights(r *record.Network, g *topology.Graph) error {
	for name, value := range r.Params {
		if gossip.SelectsWeights(name, value) {
			return problem.AsUsage(g.WeightError())
		}
	}
	return nil
}
