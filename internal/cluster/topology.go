package cluster

import (
	"context"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/layout"
	"gossip/internal/cluster/record"
	"gossip/topology"
)

// CheckSize refuses a graph that is too large, without generating it. hosts is the number of other hosts among which
// the nodes are divided; 0 means that they run on this machine.
func CheckSize(spec topology.Spec, hosts int) error {
	if spec.Kind == topology.File {
		return nil // an estimate would have to read the file, which may be a pipe that can be read only once
	}

	edges, err := topology.EstimateEdges(spec)
	if err != nil {
		return problem.AsUsage(err)
	}
	if hosts > 0 { // each host checks its own limits later
		return host.Cost{Nodes: spec.N / hosts, Links: int(edges) / hosts}.CheckSize()
	}
	return host.Cost{Nodes: spec.N, Links: int(edges)}.Check()
}

func generateGraph(spec topology.Spec, hosts int) (*topology.Graph, error) {
	if err := CheckSize(spec, hosts); err != nil {
		return nil, err
	}
	graph, err := topology.Generate(spec)
	return graph, problem.AsUsage(err)
}

// RestructureReport says what Restructure did.
type RestructureReport struct {
	Network  string          `json:"network"`
	Topology record.Topology `json:"topology"`
	Nodes    []NewPeers      `json:"nodes"` // the nodes of the new graph
	Dead     []int           `json:"dead"`  // the dead nodes, ascending

	// AreDeadLeftOut says that the topology fits only the number of the live nodes, so the dead ones have no peers.
	AreDeadLeftOut bool `json:"-"`
	// Components has the connected components of the live nodes. It is set only if the new graph has dead nodes.
	Components [][]int `json:"-"`
}

// NewPeers are the new peers of a node.
type NewPeers struct {
	ID    int   `json:"id"`
	Peers []int `json:"peers"` // ascending
}

// Restructure gives the nodes a new topology without restarting them, and waits for the new links. Either all of
// the nodes change, or none. Node k of the new graph is the node with the k-th lowest ID, except that nodes with
// matching names are paired first (see layout.AssignNodes). spec.N is ignored.
//
// A dead node gets its new peers when it restarts. It is left out only if the topology is impossible with it.
func (n *Network) Restructure(ctx context.Context, spec topology.Spec) (RestructureReport, error) {
	var report RestructureReport
	if err := n.checkStatic(); err != nil {
		return report, err
	}

	err := n.update(ctx, func() error {
		live, dead, err := n.checkReplies(ctx, n.record.IDs(), allowDead)
		if err != nil {
			return err
		}

		next, placed, err := n.restructuredWithDead(spec, live)
		if err != nil {
			return err
		}

		report = RestructureReport{Network: next.Network, Topology: next.Topology, Dead: dead}
		report.AreDeadLeftOut = len(placed) < len(next.Nodes)
		for _, id := range placed {
			report.Nodes = append(report.Nodes, NewPeers{ID: id, Peers: next.PeerIDs(id)})
		}

		return n.changeOrRevert(ctx, func() error {
			_, err := n.changePeers(ctx, next, live)
			return err
		})
	})

	if err == nil && len(report.Dead) > 0 && !report.AreDeadLeftOut {
		report.Components, _, err = n.components(ctx, nil)
	}
	return report, err
}

// restructuredWithDead returns the record with the new topology among all nodes or, if that is impossible, among the
// live ones. placed lists the nodes of the new graph.
func (n *Network) restructuredWithDead(spec topology.Spec, live []int) (_ record.Network, placed []int, _ error) {
	all := n.record.IDs()
	next, err := n.restructured(spec, all)
	if err == nil || len(live) == len(all) {
		return next, all, err
	}

	onlyLive, liveErr := n.restructured(spec, live)
	if liveErr != nil {
		return record.Network{}, nil, err
	}
	return onlyLive, live, nil
}

// restructured returns the record with the new topology among some nodes. All other nodes have no peers in it.
func (n *Network) restructured(spec topology.Spec, ids []int) (record.Network, error) {
	spec.N = len(ids)
	spec, err := spec.Resolved()
	if err != nil {
		return record.Network{}, problem.AsUsage(err)
	}

	g, err := generateGraph(spec, len(n.record.Hosts))
	if err != nil {
		return record.Network{}, err
	}
	if err := layout.CheckWeights(&n.record, g); err != nil {
		return record.Network{}, err
	}
	if g.Len() != len(ids) {
		return record.Network{}, problem.Usagef(
			"the graph has %s, but the network has %s",
			text.Amount(g.Len(), "node"), text.Amount(len(ids), "node")).
			WithHint("add or remove nodes, or use a graph of the same size")
	}

	next := n.record.Clone()
	for i, node := range next.Nodes {
		next.Nodes[i].Group = record.NoGroup
		next.SetPeers(node.ID, nil)
	}
	layout.SetGraph(&next, spec, g, layout.AssignNodes(&next, g, ids))

	for _, group := range n.groupByHost(&next, ids) { // other hosts are assumed to have the limits of this machine
		cost := host.CostOf(&next, record.IDsOf(group.nodes))
		if err := cost.CheckLinks(); err != nil {
			return record.Network{}, err
		}
	}
	return next, nil
}
