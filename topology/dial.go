package topology

import (
	"fmt"
	"math"
	"slices"
)

// Dial is a peer-to-peer network like Bitcoin's: each node opens links to the same number of other nodes (the
// parameter outbound), and only the reachable nodes accept links. The graph records which node opened each link; see
// [Graph.Dialer].
//
// The reachable nodes are those with the lowest IDs, and the parameter reachable says how many there are. A value of up
// to 1 is a fraction of all nodes, and the resulting number is rounded. A larger value is the number itself.
//
// The nodes take turns. Each dials a node drawn uniformly among the reachable nodes that are not yet its neighbors.
// If no such node is left, the dialer takes over a link that another node has opened to it, and the other node dials
// again.
//
// A pair of nodes has at most one link, so at least 2*outbound+1 nodes must be reachable.
const Dial = "dial"

func dialKind() Kind {
	return Kind{
		Name:    Dial,
		Summary: "each node dials (opens links to) random nodes among those that accept links, as in Bitcoin",
		Nodes:   "at least 2 x outbound + 1",
		Params: []Param{{
			Name:       "outbound",
			Type:       Int,
			Default:    "8, or fewer below 17 nodes",
			Doc:        "number of nodes that each node dials",
			Bounds:     "1 to (reachable nodes - 1) / 2",
			min:        1,
			max:        MaxNodes,
			defaultFor: func(n int) float64 { return float64(min(8, maxOutbound(n))) },
		}, {
			Name:       "reachable",
			Flag:       "reachable",
			Type:       Float,
			Default:    "1",
			Doc:        "fraction of the nodes that accept links; a value above 1 is a number of nodes",
			Bounds:     "0 to 1, or a whole number up to n",
			min:        0,
			max:        MaxNodes,
			defaultFor: constant(1),
		}},
		Random:   true,
		related:  []string{"bitcoin", "outbound", "k-out", "kout"},
		check:    checkDial,
		edges:    func(s Spec) float64 { return float64(s.N) * s.float("outbound") },
		generate: generateDial,
		whyDisconnected: func(s Spec, attempts int) *ParamError {
			return refuse("outbound", fmt.Sprintf("none of %d attempts gave a connected graph", attempts),
				set("outbound", s.float("outbound")+1))
		},
	}
}

// reachableCount returns how many nodes of a resolved spec accept links.
func reachableCount(s Spec) int {
	if reachable := s.float("reachable"); reachable <= 1 {
		return int(math.Round(reachable * float64(s.N)))
	}
	return s.int("reachable")
}

// maxOutbound returns the largest value of outbound that the given number of reachable nodes allows, but at least 1.
func maxOutbound(reachable int) int { return max(1, (reachable-1)/2) }

func checkDial(s Spec) *ParamError {
	given := s.float("reachable") // a fraction or a number of nodes
	reachable := reachableCount(s)
	outbound := s.int("outbound")
	needed := 2*outbound + 1
	fewerLinks := set("outbound", float64(maxOutbound(reachable)))

	switch {
	case given > 1 && given != math.Trunc(given):
		return refuse("reachable", "must be a fraction up to 1, or a whole number of nodes",
			set("reachable", 1), set("reachable", math.Ceil(given)))
	case reachable > s.N:
		return refuse("reachable", fmt.Sprintf("must be at most the number of nodes, %d", s.N),
			set("reachable", float64(s.N)), set(nodesParam, given))
	case s.N < needed:
		bound := fmt.Sprintf("needs at least %d nodes, because two nodes have at most one link", needed)
		return refuse("outbound", bound, fewerLinks, set(nodesParam, float64(needed)))
	case reachable < needed:
		bound := fmt.Sprintf("makes %d of %s reachable, but outbound %d needs at least %d",
			reachable, nodesText(s.N), outbound, needed)
		return refuse("reachable", bound, set("reachable", float64(needed)), fewerLinks)
	}
	return nil
}

func generateDial(s Spec, rng *randomSource) (*Graph, error) {
	reachable := reachableCount(s)
	outbound := s.int("outbound")

	// Each node has outbound consecutive slots in dialed: slot e holds a node that node e/outbound has dialed.
	dialed := make([]int32, s.N*outbound)
	dialAmongReachable(dialed[:reachable*outbound], outbound, rng)

	// Nobody dials an unreachable node, so such a node only has to avoid dialing the same node twice. lastDialer[v] is
	// the last unreachable node that has dialed v. The initial value 0 means none, because node 0 is always reachable.
	lastDialer := make([]int32, reachable)
	for e := reachable * outbound; e < len(dialed); e++ {
		u := int32(e / outbound)
		v := rng.below(reachable)
		for lastDialer[v] == u {
			v = rng.below(reachable)
		}
		dialed[e] = int32(v)
		lastDialer[v] = u
	}

	g := fromEdges(s.N, len(dialed), func(e int) (a, b int32) { return int32(e / outbound), dialed[e] })
	g.direction = slices.Repeat([]direction{inboundEdge}, len(g.adj))
	for e, v := range dialed {
		g.direction[g.edgeAt(e/outbound, int(v))] = outboundEdge
	}
	return g, nil
}

// nobody marks a slot in dialed that is not filled yet.
const nobody = -1

// dialAmongReachable fills the slots of the reachable nodes with the nodes that they dial. See generateDial for the
// layout of dialed.
func dialAmongReachable(dialed []int32, outbound int, rng *randomSource) {
	n := len(dialed) / outbound
	for e := range dialed {
		dialed[e] = nobody
	}

	linked := newEdgeSet(n, len(dialed))
	degree := make([]int, n)
	for turn := range dialed {
		u := turn % n
		round := turn / n
		e := u*outbound + round // the slot to fill

		// A node that is linked to all others has nobody left to dial, and passes its turn to another node.
		for degree[u] == n-1 {
			u, e = takeOverLink(dialed, outbound, u, e, rng)
		}

		v := drawNonNeighbor(linked, n, int32(u), degree[u], rng)
		linked.add(int32(u), v)
		dialed[e] = v
		degree[u]++
		degree[v]++
	}
}

// takeOverLink fills a slot of node u without adding a link. It draws nodes until it finds one that has dialed u, as
// more than half of them have, and lets that link count as dialed by u. It returns that node and its freed slot.
func takeOverLink(dialed []int32, outbound, u, slot int, rng *randomSource) (node, freedSlot int) {
	n := len(dialed) / outbound
	for {
		v := rng.below(n)
		dialedByV := dialed[v*outbound : (v+1)*outbound]
		if k := slices.Index(dialedByV, int32(u)); k >= 0 {
			dialed[slot] = int32(v)
			dialedByV[k] = nobody
			return v, v*outbound + k
		}
	}
}

// A direction says which end of an edge opened the link, from the point of view of the node whose row holds the edge.
type direction uint8

const (
	outboundEdge direction = iota + 1 // this node dialed the neighbor
	inboundEdge                       // the neighbor dialed this node
)

// HasDialers reports whether the graph records which node opened each link. Only graphs of the kind [Dial] do.
func (g *Graph) HasDialers() bool { return g.direction != nil }

// Dialer returns the ID of the node that opened the link between the nodes with the IDs a and b. It returns 0 if
// the two nodes have no link, or if the graph does not record dialers.
func (g *Graph) Dialer(a, b int) int {
	i, okA := g.Index(a)
	j, okB := g.Index(b)
	if g.direction == nil || !okA || !okB {
		return 0
	}

	at := g.edgeAt(i, j)
	switch {
	case at < 0:
		return 0
	case g.direction[at] == outboundEdge:
		return a
	}
	return b
}
