package topology

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
)

// A Plan says how to repair a network after a node was removed. Add holds the new edges, as pairs of node
// IDs a < b. All lists are in ascending order.
type Plan struct {
	Add [][2]int `json:"add"`
	// Remove lists edges to remove.
	//
	// Deprecated: PlanRewire removes no edges, so Add is the whole change.
	Remove     [][2]int `json:"remove"`
	Unrestored []int    `json:"unrestored"` // the removed node's former neighbors that get no new neighbor
	Raised     []int    `json:"raised"`     // the former neighbors that get two new neighbors, so their degree rises
}

// PlanRewire plans how to repair a network after a node was removed. The graph g is the network without that node,
// and orphans holds the IDs of its former neighbors. Repeated IDs and IDs that are not in g are ignored. Only
// orphans get new neighbors.
//
// First, new edges join the components that contain orphans. An orphan gets a second new neighbor only if there
// are too few orphans for these edges. Then the remaining orphans are joined in pairs, except for pairs that are
// already neighbors. An orphan is Raised only if no orphan remains for this second step, so a plan never has both
// Raised and Unrestored nodes.
func PlanRewire(g *Graph, orphans []int) Plan {
	orphans = slices.Sorted(slices.Values(orphans)) // a copy, so that the caller's slice is not changed
	orphans = slices.Compact(orphans)
	isNotInGraph := func(id int) bool { return g.Node(int64(id)) == nil }
	orphans = slices.DeleteFunc(orphans, isNotInGraph)

	orphanNeighbors := make(map[int]int) // for each orphan, the number of its neighbors that are orphans too
	for _, a := range orphans {
		for _, b := range orphans {
			if g.HasEdgeBetween(int64(a), int64(b)) {
				orphanNeighbors[a]++
			}
		}
	}

	// Orphans that are neighbors of many orphans come first, because they have the fewest possible partners.
	fewestPartnersFirst := func(a, b int) int {
		return cmp.Or(cmp.Compare(orphanNeighbors[b], orphanNeighbors[a]), cmp.Compare(a, b))
	}
	slices.SortFunc(orphans, fewestPartnersFirst)

	var p Plan
	unpaired := p.joinParts(orphanParts(g, orphans))
	slices.SortFunc(unpaired, fewestPartnersFirst)
	p.joinPairs(g, unpaired)

	slices.SortFunc(p.Add, func(a, b [2]int) int { return slices.Compare(a[:], b[:]) })
	slices.Sort(p.Unrestored)
	slices.Sort(p.Raised)
	return p
}

// orphanParts groups the orphans by component. It returns the nonempty groups, the largest first.
func orphanParts(g *Graph, orphans []int) [][]int {
	label, count := labelComponents(g)
	parts := make([][]int, count)
	for _, id := range orphans {
		i, _ := g.Index(id)
		parts[label[i]] = append(parts[label[i]], id)
	}

	parts = slices.DeleteFunc(parts, func(part []int) bool { return len(part) == 0 })
	slices.SortStableFunc(parts, func(a, b []int) int { return cmp.Compare(len(b), len(a)) })
	return parts
}

// joinParts connects the parts, which come from orphanParts. It adds one edge from each part to one of the parts
// before it. It returns the orphans that still lack a new neighbor.
func (p *Plan) joinParts(parts [][]int) (unpaired []int) {
	var restored []int // the orphans with exactly one new neighbor
	for i, part := range parts {
		if i == 0 {
			unpaired = append(unpaired, part...)
			continue
		}

		// Choose an orphan from the earlier parts, preferably one without a new neighbor.
		var partner int
		if len(unpaired) > 0 {
			partner, unpaired = unpaired[0], unpaired[1:]
			restored = append(restored, partner)
		} else {
			partner, restored = restored[0], restored[1:]
			p.Raised = append(p.Raised, partner)
		}

		p.add(partner, part[0])
		restored = append(restored, part[0])
		unpaired = append(unpaired, part[1:]...)
	}
	return unpaired
}

// joinPairs joins each unpaired orphan to the next one that is not already its neighbor. An orphan that finds no such
// partner goes into p.Unrestored.
func (p *Plan) joinPairs(g *Graph, unpaired []int) {
	for len(unpaired) > 0 {
		a, others := unpaired[0], unpaired[1:]
		i := slices.IndexFunc(others, func(b int) bool { return !g.HasEdgeBetween(int64(a), int64(b)) })
		if i < 0 {
			p.Unrestored = append(p.Unrestored, a)
			unpaired = others
			continue
		}
		p.add(a, others[i])
		unpaired = slices.Delete(others, i, i+1)
	}
}

func (p *Plan) add(a, b int) { p.Add = append(p.Add, [2]int{min(a, b), max(a, b)}) }

// PickPeers chooses degree peers for a new node, and returns their IDs in ascending order. To spread the load, it picks
// the nodes with the lowest degrees, and breaks ties at random. The same graph and generator state give the same
// nodes. The degree must be from 1 to the number of nodes.
func PickPeers(g *Graph, degree int, rng *rand.Rand) ([]int, error) {
	if degree < 1 {
		return nil, fmt.Errorf("a new node with %d peers would be isolated: the minimum is 1", degree)
	}
	if degree > g.Len() {
		return nil, fmt.Errorf("a new node cannot have %d peers in a network of %d: the maximum is %d",
			degree, g.Len(), g.Len())
	}

	order := rng.Perm(g.Len())
	// The sort is stable, so nodes of equal degree stay in their random order.
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(g.Degree(a), g.Degree(b)) })

	peers := make([]int, degree)
	for i, v := range order[:degree] {
		peers[i] = g.ID(v)
	}
	slices.Sort(peers)
	return peers, nil
}
