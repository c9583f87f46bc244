package cluster

import (
	"context"
	"encoding/json"
	"maps"

	"gossip/internal/human"
	"gossip/internal/problem"
	"gossip/topology"
)

// GenerateGraph generates the graph of a network. It estimates the size first, so that a graph which is
// too large for this machine, or for this number of other hosts, is not generated at all.
func GenerateGraph(spec topology.Spec, hosts int) (*topology.Graph, error) {
	if spec.Kind != topology.File { // a file would be read twice, which a pipe does not allow
		edges, err := topology.EstimateEdges(spec)
		if err != nil {
			return nil, problem.AsUsage(err)
		}
		cost, available := Cost{Nodes: spec.N, Links: int(edges)}, thisMachine()
		if hosts > 0 { // each checks its own limits later
			cost, available = Cost{Nodes: spec.N / hosts, Links: int(edges) / hosts}, noLimits
		}
		if err := cost.check(available); err != nil {
			return nil, err
		}
	}
	graph, err := topology.Generate(spec)
	return graph, problem.AsUsage(err)
}

// TopologyOf returns the topology in the form of the state file and of JSON.
func TopologyOf(spec topology.Spec) Topology {
	t := Topology{Kind: spec.Kind, Seed: spec.Seed, Params: make(map[string]any)}
	for name, value := range spec.Values {
		t.Params[name] = value
	}
	if spec.Path != "" {
		t.Params["path"] = spec.Path
	}
	return t
}

// Topology says how the graph of a network was made.
type Topology struct {
	Kind   string
	Seed   uint64
	Params map[string]any // by the names of topology.Param
}

// MarshalJSON writes kind, seed and the parameters into one flat object.
func (t Topology) MarshalJSON() ([]byte, error) {
	flat := maps.Collect(maps.All(t.Params))
	flat["kind"], flat["seed"] = t.Kind, t.Seed
	return json.Marshal(flat)
}

// UnmarshalJSON reads what MarshalJSON wrote. Numbers among the parameters become float64.
func (t *Topology) UnmarshalJSON(data []byte) error {
	var named struct {
		Kind string `json:"kind"`
		Seed uint64 `json:"seed"`
	}
	if err := json.Unmarshal(data, &named); err != nil {
		return err
	}
	t.Kind, t.Seed, t.Params = named.Kind, named.Seed, nil
	if err := json.Unmarshal(data, &t.Params); err != nil {
		return err
	}
	delete(t.Params, "kind")
	delete(t.Params, "seed")
	return nil
}

// RestructureReport says what Restructure did.
type RestructureReport struct {
	Network  string     `json:"network"`
	Topology Topology   `json:"topology"`
	Nodes    []NewPeers `json:"nodes"` // the living ones
	Dead     []int      `json:"dead"`  // nodes that have died and were left out, ascending

	File topology.FileInfo `json:"-"` // of the new graph
}

// NewPeers are the new peers of a node.
type NewPeers struct {
	ID    int   `json:"id"`
	Peers []int `json:"peers"` // ascending
}

// Restructure gives the living nodes a new topology without restarting them: all of them, or none. Node k
// of the new graph is the k-th living node by id; spec.N is ignored. Restructure waits for the new links.
func (n *Network) Restructure(ctx context.Context, spec topology.Spec) (RestructureReport, error) {
	var report RestructureReport
	if err := n.state.checkStatic(); err != nil {
		return report, err
	}
	err := n.update(ctx, func(s *State) error {
		living, dead, err := s.checkReplies(ctx, s.ids(), true)
		if err != nil {
			return err
		}
		next, file, err := s.restructured(spec, living)
		if err != nil {
			return err
		}
		report = RestructureReport{Network: next.Network, Topology: next.Topology, Dead: dead, File: file}
		for _, id := range living {
			report.Nodes = append(report.Nodes, NewPeers{id, next.PeerIDs(id)})
		}
		return n.changeOrRevert(ctx, func() error {
			_, err := n.changePeers(ctx, next, living)
			return err
		})
	})
	return report, err
}

// restructured returns the state with the new topology. Dead nodes have no peers in it.
func (s *State) restructured(spec topology.Spec, living []int) (State, topology.FileInfo, error) {
	spec.N = len(living)
	spec, err := spec.Resolved()
	if err != nil {
		return State{}, topology.FileInfo{}, problem.AsUsage(err)
	}
	g, err := GenerateGraph(spec, len(s.Hosts))
	if err != nil {
		return State{}, topology.FileInfo{}, err
	}
	if g.Len() != len(living) {
		return State{}, topology.FileInfo{}, problem.Usagef("the graph has %s, but the network has %s running",
			human.Amount(g.Len(), "node"), human.Amount(len(living), "node")).
			WithHint("add or remove nodes, or use a graph of the same size")
	}
	next := s.clone()
	for i, node := range next.Nodes {
		next.Nodes[i].Group = NoGroup
		next.setPeers(node.ID, nil)
	}
	next.setGraph(spec, g, living)
	for _, sh := range next.shares(living) { // other hosts are taken to be like this machine
		if err := next.costOf(idsOf(sh.nodes)).checkLinks(thisMachine()); err != nil {
			return State{}, topology.FileInfo{}, err
		}
	}
	return next, g.FileInfo(), nil
}
