package topology

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
)

// A Plan says how to repair a network after a node was removed. Add holds the new edges, as pairs of node
// ids a < b. All lists are ascending.
type Plan struct {
	Add [][2]int `json:"add"`
	// Remove lists edges to remove.
	//
	// Deprecated: PlanRewire removes no edges, so Add is the whole change.
	Remove     [][2]int `json:"remove"`
	Unrestored []int    `json:"unrestored"` // former neighbors that get no new neighbor
	Raised     []int    `json:"raised"`     // former neighbors that get two, to keep the network connected
}

// PlanRewire plans how to repair a network after a node was removed. g is the graph without that node. The
// orphans are the ids of its former neighbors; repeated ids and those that are not in g are ignored. Only
// orphans get new neighbors.
//
// First, edges join the components that contain orphans. An orphan gets a second new neighbor only if there
// are too few orphans for these edges. Then the other orphans are paired, unless they are neighbors
// already. A plan never has both Unrestored and Raised nodes.
func PlanRewire(g *Graph, orphans []int) Plan {
	orphans = slices.Compact(slices.Sorted(slices.Values(orphans)))
	orphans = slices.DeleteFunc(orphans, func(id int) bool { return g.Node(int64(id)) == nil })
	orphanNeighbors := make(map[int]int) // by orphan: how many orphans are its neighbors
	for _, a := range orphans {
		for _, b := range orphans {
			if g.HasEdgeBetween(int64(a), int64(b)) {
				orphanNeighbors[a]++
			}
		}
	}
	// Orphans that are neighbors of many orphans come first, because they have the fewest possible partners.
	leastChoice := func(a, b int) int {
		return cmp.Or(cmp.Compare(orphanNeighbors[b], orphanNeighbors[a]), cmp.Compare(a, b))
	}
	slices.SortFunc(orphans, leastChoice)
	var p Plan
	unpaired := p.joinParts(orphanParts(g, orphans))
	slices.SortFunc(unpaired, leastChoice)
	p.joinPairs(g, unpaired)
	slices.SortFunc(p.Add, func(a, b [2]int) int { return slices.Compare(a[:], b[:]) })
	slices.Sort(p.Unrestored)
	slices.Sort(p.Raised)
	return p
}

// orphanParts returns the orphans of each component that has some, the largest group first.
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

// joinParts joins every other part to the first one. It returns the orphans that still lack a neighbor.
func (p *Plan) joinParts(parts [][]int) (unpaired []int) {
	var restored []int // orphans with one new neighbor
	for i, part := range parts {
		if i > 0 {
			var end int
			if len(unpaired) > 0 {
				end, unpaired = unpaired[0], unpaired[1:]
				restored = append(restored, end)
			} else {
				end, restored = restored[0], restored[1:]
				p.Raised = append(p.Raised, end)
			}
			p.add(end, part[0])
			restored = append(restored, part[0])
			part = part[1:]
		}
		unpaired = append(unpaired, part...)
	}
	return unpaired
}

// joinPairs joins two orphans at a time that are not neighbors.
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

// PickPeers returns the ids, ascending, of the peers for a new node. To spread the load it picks the nodes
// with the lowest degrees, at random among equals. The same graph and generator state give the same nodes.
// The degree must be from 1 to the number of nodes.
func PickPeers(g *Graph, degree int, rng *rand.Rand) ([]int, error) {
	if degree < 1 {
		return nil, fmt.Errorf("a new node with %d peers would be isolated: the minimum is 1", degree)
	}
	if degree > g.Len() {
		return nil, fmt.Errorf("a new node cannot have %d peers in a network of %d: the maximum is %d",
			degree, g.Len(), g.Len())
	}
	order := rng.Perm(g.Len())
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(g.Degree(a), g.Degree(b)) })
	peers := make([]int, degree)
	for i, v := range order[:degree] {
		peers[i] = g.ID(v)
	}
	slices.Sort(peers)
	return peers, nil
}
