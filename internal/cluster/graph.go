package cluster

import (
	"cmp"
	"context"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/layout"
	"gossip/topology"
)

// Graph returns the graph of the live nodes, as they report it now. It also lists the silent nodes, ascending. A node
// is silent if it is stalled or unreachable.
//
// An edge exists if both ends report it. One report is enough if the other end is silent, or if the network has a
// membership. The graph has the positions and edge values from the topology's file.
func (n *Network) Graph(ctx context.Context) (g *topology.Graph, silent []int, err error) {
	if err := n.reloadRecord(); err != nil {
		return nil, nil, err
	}
	infos, err := n.snapshots(ctx, n.record.IDs())
	if err != nil {
		return nil, nil, err
	}

	for _, node := range infos {
		if node.State.isSilent() {
			silent = append(silent, node.ID)
		}
	}

	if g, err = graphOf(infos); err != nil {
		return nil, nil, err
	}
	return layout.WithFile(g, n.record.File), silent, nil
}

// components returns the connected components of the live nodes (see topology.Components), and whether the given
// nodes are spread over several components. It works even if ctx has ended, because it reports on a change that has
// been made already.
func (n *Network) components(ctx context.Context, ids []int) (parts [][]int, split bool, err error) {
	infos, err := n.snapshots(context.WithoutCancel(ctx), n.record.IDs())
	if err != nil {
		return nil, false, err
	}

	parts, err = n.Components(infos)
	return parts, countWithAny(parts, ids) > 1, err
}

// Components returns the connected components of the live nodes, for a caller that has the result of Nodes. Without a
// membership, a silent node has the peers that Current gives it, so that a pause splits nothing.
func (n *Network) Components(infos []NodeInfo) ([][]int, error) {
	if !n.record.HasMembership() {
		rec := n.RecordWith(infos)
		infos = slices.Clone(infos)
		for i, info := range infos {
			if info.State.isSilent() {
				infos[i].Status.Peers = withoutLinks(rec.Peers(info.ID))
			}
		}
	}

	g, err := graphOf(infos)
	if err != nil {
		return nil, err
	}
	return topology.Components(g), nil
}

// countWithAny counts the components that have at least one of the given nodes.
func countWithAny(components [][]int, ids []int) (count int) {
	for _, component := range components {
		if slices.ContainsFunc(component, func(id int) bool { return slices.Contains(ids, id) }) {
			count++
		}
	}
	return count
}

// graphOf builds the graph of the live nodes from the peers that they report. Network.Graph has the rules for edges.
func graphOf(infos []NodeInfo) (*topology.Graph, error) {
	states := make(map[int]NodeStatus, len(infos))
	weights := make(map[[2]int]float64) // weights[{a, b}] is set if node a has b as a peer
	var ids []int
	for _, node := range infos {
		states[node.ID] = node.State
		if node.State == NodeDead {
			continue
		}

		ids = append(ids, node.ID)
		for _, p := range node.Status.Peers {
			weights[[2]int{node.ID, p.ID}] = cmp.Or(p.Weight, 1) // a peer without a weight has the weight 1
		}
	}

	hasMembership := slices.ContainsFunc(infos, func(node NodeInfo) bool { return node.Members != nil })
	var edges [][2]int32
	for pair := range weights {
		a, b := pair[0], pair[1]
		isMutual := weights[[2]int{b, a}] != 0
		if isMutual && a >= b {
			continue // the reverse pair adds this edge
		}
		oneReportIsEnough := states[b].isSilent() || (hasMembership && states[b] == NodeRunning)
		if isMutual || oneReportIsEnough {
			edges = append(edges, [2]int32{int32(a), int32(b)})
		}
	}

	g, err := topology.NewGraphWithIDs(ids, edges)
	if err == nil {
		g, err = g.WithWeights(func(a, b int) float64 {
			return cmp.Or(weights[[2]int{a, b}], weights[[2]int{b, a}]) // only one end may have reported the edge
		})
	}
	if err != nil {
		return nil, problem.Wrap(err, "build a graph from the peers that the nodes report")
	}
	return g, nil
}

// EdgeReport says what Connect or Disconnect did.
type EdgeReport struct {
	A         int   `json:"a"`
	B         int   `json:"b"`
	Connected bool  `json:"connected"` // A and B are connected now
	Changed   bool  `json:"changed"`   // false if they were in that state already
	Dead      []int `json:"dead"`      // the ends that have died; only the other end was informed

	// Only Disconnect sets these fields.
	Components [][]int `json:"components,omitempty"` // the connected components, see topology.Components
	Split      bool    `json:"-"`                    // the change has put A and B into different components
}

// Connect makes two nodes peers of each other, as if a had dialed b, and waits for the link. If one of them is
// stalled, nothing is changed. A dead node gets the link when it restarts.
func (n *Network) Connect(ctx context.Context, a, b int) (EdgeReport, error) {
	return n.changeEdge(ctx, a, b, true)
}

// Disconnect makes two nodes forget each other. One of them may be dead; EdgeReport.Dead says so.
func (n *Network) Disconnect(ctx context.Context, a, b int) (EdgeReport, error) {
	return n.changeEdge(ctx, a, b, false)
}

// changeEdge adds the edge between two nodes if connect is true, and otherwise removes it.
func (n *Network) changeEdge(ctx context.Context, a, b int, connect bool) (report EdgeReport, err error) {
	report = EdgeReport{A: a, B: b, Connected: connect}
	if a == b {
		return report, problem.Usagef("a node cannot be its own peer").WithHint("name two different nodes")
	}
	if err := n.checkStatic(); err != nil {
		return report, err
	}

	ends := []int{a, b}
	err = n.update(ctx, func() (err error) {
		if _, report.Dead, err = n.checkReplies(ctx, ends, allowDead); err != nil {
			return err
		}

		next := n.record.Clone()
		if connect {
			next.Dial(a, b)
		} else {
			next.Disconnect(a, b)
		}
		err = n.changeOrRevert(ctx, func() (err error) {
			report.Changed, err = n.changePeers(ctx, next, ends)
			return err
		})
		if err != nil {
			return err
		}
		if connect {
			return nil // a new edge cannot split the network
		}

		report.Components, report.Split, err = n.components(ctx, ends)
		report.Split = report.Split && report.Changed
		return err
	})
	return report, err
}
