package topology

import (
	"fmt"
	"math"
	"slices"
)

// Dial is a peer-to-peer network like Bitcoin's: each node opens links to the same number of others, and only
// some nodes accept links. The graph remembers who dialed whom, see Graph.Dialer.
//
// The reachable nodes are those with the lowest IDs. The parameter reachable is their fraction, rounded to the
// nearest number of nodes, or above 1 their number. The nodes take turns. Each dials a node drawn uniformly among
// the reachable ones that are not yet its neighbors. If there is none, it takes over a link that another node
// has dialed, and that node dials again.
//
// A pair of nodes has at most one link, so at least 2*outbound+1 nodes must be reachable.
const Dial = "dial"

func dialKind() Kind {
	return Kind{
		Name:    Dial,
		Summary: "each node dials some of the reachable nodes at random, as in Bitcoin",
		Nodes:   "more than twice outbound",
		Params: []Param{{
			Name: "outbound", Type: Int, Default: "8, or fewer below 17 nodes",
			Doc:    "number of nodes that each node dials",
			Bounds: "1 to (reachable nodes - 1) / 2",
			min:    1, max: MaxNodes, fallback: func(n int) float64 { return float64(max(1, min(8, (n-1)/2))) },
		}, {
			Name: "reachable", Flag: "reachable", Type: Float, Default: "1",
			Doc:    "fraction of the nodes that accept links, or above 1 their number",
			Bounds: "0 to 1, or a whole number up to n",
			min:    0, max: MaxNodes, fallback: constant(1),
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

func checkDial(s Spec) *ParamError {
	given, reachable, outbound := s.float("reachable"), reachableCount(s), s.int("outbound")
	needed := 2*outbound + 1
	fewerLinks := set("outbound", float64(max(1, (reachable-1)/2)))
	switch {
	case given > 1 && given != math.Trunc(given):
		return refuse("reachable", "must be a fraction up to 1, or a whole number of nodes",
			set("reachable", 1), set("reachable", math.Ceil(given)))
	case reachable > s.N:
		return refuse("reachable", fmt.Sprintf("must be at most the number of nodes, %d", s.N),
			set("reachable", float64(s.N)), set(nodesParam, given))
	case s.N < needed:
		return refuse("outbound", fmt.Sprintf("needs at least %d nodes, because two nodes have at most one link",
			needed), fewerLinks, set(nodesParam, float64(needed)))
	case reachable < needed:
		return refuse("reachable", fmt.Sprintf("makes %d of %s reachable, but outbound %d needs at least %d",
			reachable, nodesText(s.N), outbound, needed), set("reachable", float64(needed)), fewerLinks)
	}
	return nil
}

func generateDial(s Spec, rng *randomSource) (*Graph, error) {
	reachable, outbound := reachableCount(s), s.int("outbound")
	dialed := make([]int32, s.N*outbound) // node u has dialed dialed[u*outbound:][:outbound]
	dialAmongReachable(dialed[:reachable*outbound], outbound, rng)
	lastDialer := make([]int32, reachable)
	for e := reachable * outbound; e < len(dialed); e++ {
		u, v := int32(e/outbound), rng.below(reachable)
		for lastDialer[v] == u {
			v = rng.below(reachable)
		}
		dialed[e], lastDialer[v] = int32(v), u
	}
	g := fromEdges(s.N, len(dialed), func(e int) (a, b int32) { return int32(e / outbound), dialed[e] })
	g.direction = slices.Repeat([]direction{inboundEdge}, len(g.adj))
	for e, v := range dialed {
		g.direction[g.edgeAt(e/outbound, int(v))] = outboundEdge
	}
	return g, nil
}

// dialAmongReachable fills in the nodes that the reachable nodes dial; see generateDial for the list.
func dialAmongReachable(dialed []int32, outbound int, rng *randomSource) {
	const nobody = -1
	n := len(dialed) / outbound
	for e := range dialed {
		dialed[e] = nobody
	}
	known, degree := newEdgeSet(n, len(dialed)), make([]int, n)
	for turn := range dialed {
		u := turn % n
		e := u*outbound + turn/n
		for degree[u] == n-1 { // more than half of the others have dialed u
			v := rng.below(n)
			if k := slices.Index(dialed[v*outbound:][:outbound], int32(u)); k >= 0 {
				dialed[e] = int32(v)
				u, e = v, v*outbound+k
				dialed[e] = nobody
			}
		}
		v := drawNonNeighbor(known, n, int32(u), degree[u], rng)
		known.add(int32(u), v)
		dialed[e] = v
		degree[u]++
		degree[v]++
	}
}

// direction says which end of an edge has dialed, as one of its ends sees it.
type direction uint8

const (
	outboundEdge direction = iota + 1 // this end
	inboundEdge                       // the other end
)

// HasDialers reports whether the graph knows who dialed whom. Only those of kind Dial do.
func (g *Graph) HasDialers() bool { return g.direction != nil }

// Dialer returns the ID of the node that opened the link between the nodes with the IDs a and b. It returns 0 if
// they have no link, or if the graph does not know.
func (g *Graph) Dialer(a, b int) int {
	i, okA := g.Index(a)
	j, okB := g.Index(b)
	if g.direction == nil || !okA || !okB {
		return 0
	}
	switch at := g.edgeAt(i, j); {
	case at < 0:
		return 0
	case g.direction[at] == outboundEdge:
		return a
	}
	return b
}

// edgeAt returns the position in g.adj of the stored edge from index i to index j, or -1.
func (g *Graph) edgeAt(i, j int) int {
	if k, found := slices.BinarySearch(g.row(i), int32(j)); found {
		return g.first[i] + k
	}
	return -1
}
