package inspect

import (
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/live/observe"
	"gossip/topology"
)

// withDeadNodes adds the dead nodes and their recorded links to the graph of the live nodes. It also returns their IDs.
// With a membership, the record has only the first contacts of a node, so a dead node gets no links.
func withDeadNodes(live *topology.Graph, rec record.Network) (all *topology.Graph, dead []int, err error) {
	edges := edgesOf(live)
	for _, id := range rec.IDs() {
		if _, isLive := live.Index(id); isLive {
			continue
		}
		dead = append(dead, id)
		if rec.HasMembership() {
			continue
		}

		for _, peer := range rec.PeerIDs(id) {
			_, isPeerLive := live.Index(peer)
			if isPeerLive || id < peer { // of two dead nodes, only the first adds their link
				edges = append(edges, [2]int32{int32(id), int32(peer)})
			}
		}
	}

	all, err = topology.NewGraphWithIDs(rec.IDs(), edges)
	if err != nil {
		return nil, nil, problem.Wrap(err, "add the dead nodes to the plot")
	}
	return all, dead, nil
}

// withRemovedNodes adds to a graph the other nodes that copies have visited, with the links that these copies crossed.
func withRemovedNodes(graph *topology.Graph, transits []observe.Transit) (*topology.Graph, error) {
	isRemoved := func(id int) bool {
		_, isPresent := graph.Index(id)
		return !isPresent
	}

	ids := slices.Collect(graph.IDs())
	edges := edgesOf(graph)
	isAdded := make(map[[2]int32]bool)
	for _, c := range transits {
		from, to := int(c.Path.Before()), int(c.Path.Last())
		if isRemoved(to) {
			ids = append(ids, to)
		}

		edge := [2]int32{int32(min(from, to)), int32(max(from, to))}
		isFromClient := from == 0
		if !isFromClient && (isRemoved(from) || isRemoved(to)) && !isAdded[edge] {
			isAdded[edge] = true
			edges = append(edges, edge)
		}
	}

	slices.Sort(ids)
	all, err := topology.NewGraphWithIDs(slices.Compact(ids), edges)
	if err != nil {
		return nil, problem.Wrap(err, "add the removed nodes to the plot")
	}
	return all, nil
}

// edgesOf lists the edges of a graph by the IDs of their ends.
func edgesOf(graph *topology.Graph) (edges [][2]int32) {
	for a, b := range graph.Pairs() {
		edges = append(edges, [2]int32{int32(a), int32(b)})
	}
	return edges
}
