package cluster

import (
	"slices"

	"gossip/topology"
)

// planRewire chooses the edges that replace those of a removed node. remaining lists all other nodes, and orphans the
// neighbors of the removed node. It plans for the live nodes first, so that their paths do not lead through a dead
// node. It then plans for the dead neighbors, which get their new links when they restart.
func (n *Network) planRewire(remaining, orphans []int) (topology.Plan, error) {
	dead := slices.DeleteFunc(slices.Clone(remaining), n.Alive)
	liveGraph, err := n.graphAmong(without(remaining, dead), nil)
	if err != nil {
		return topology.Plan{}, err
	}
	plan := topology.PlanRewire(liveGraph, orphans)

	liveOrphans := without(orphans, dead)
	deadOrphans := without(orphans, liveOrphans)
	if len(deadOrphans) == 0 {
		return plan, nil
	}
	wholeGraph, err := n.graphAmong(remaining, plan.Add)
	if err != nil {
		return topology.Plan{}, err
	}

	// If no node that still lacks a peer is connected to the live orphans, one of these has to take an extra peer.
	lacking := slices.Concat(plan.Unrestored, deadOrphans)
	components := topology.Components(wholeGraph)
	if countWithAny(components, lacking) < countWithAny(components, orphans) {
		lacking = append(lacking, liveOrphans[0])
		plan.Raised = append(plan.Raised, liveOrphans[0])
	}

	rest := topology.PlanRewire(wholeGraph, lacking)
	plan.Add = append(plan.Add, rest.Add...)
	plan.Raised = sortedSet(append(plan.Raised, rest.Raised...))
	plan.Unrestored = rest.Unrestored
	return plan, nil
}

// graphAmong returns the graph of some nodes, which must be ascending, with their recorded edges and the added ones.
func (n *Network) graphAmong(ids []int, added [][2]int) (*topology.Graph, error) {
	var edges [][2]int32
	for _, edge := range added {
		edges = append(edges, [2]int32{int32(edge[0]), int32(edge[1])})
	}
	for _, id := range ids {
		for _, peer := range n.record.PeerIDs(id) {
			if _, isAmong := slices.BinarySearch(ids, peer); isAmong && id < peer {
				edges = append(edges, [2]int32{int32(id), int32(peer)})
			}
		}
	}
	return topology.NewGraphWithIDs(ids, edges)
}
