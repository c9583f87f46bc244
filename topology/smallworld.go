package topology

import "fmt"

// SmallWorld is the small-world graph of Watts and Strogatz: a ring in which every node is joined to its k
// nearest nodes, and each edge is then rewired at random with probability p.
//
// See D. J. Watts and S. H. Strogatz: Collective dynamics of 'small-world' networks, Nature 393, 1998, and
// networkx's connected_watts_strogatz_graph(n, k, p).
//
// Each node u is joined to u+1, ..., u+k/2 around the ring. Then the edges are rewired lap by lap: first all edges
// from u to u+1, then all edges from u to u+2, and so on. A rewired edge keeps the end u, and its other end becomes a
// node drawn uniformly among those that are not yet neighbors of u. If there is no such node, the edge is unchanged.
//
// The parameter k is even and from 2 to n-1, and p is from 0 to 1.
const SmallWorld = "smallworld"

func smallWorldKind() Kind {
	return Kind{
		Name:    SmallWorld,
		Summary: "a small-world graph (Watts and Strogatz): a ring with random shortcuts",
		Nodes:   "at least k + 1, so 5 or more by default",
		Params: []Param{{
			Name:       "k",
			Type:       Int,
			Default:    "4",
			Doc:        "number of nearest ring neighbors per node",
			Bounds:     "2 to n-1, even",
			min:        2,
			max:        MaxNodes - 1,
			defaultFor: constant(4),
		}, {
			Name:       "rewire_probability",
			Flag:       "rewire-probability",
			Type:       Float,
			Default:    "0.1",
			Doc:        "probability that an edge is rewired",
			Bounds:     "0 to 1",
			min:        0,
			max:        1,
			defaultFor: constant(0.1),
		}},
		Random:   true,
		aliases:  []string{"watts-strogatz"},
		related:  []string{"ws", "watts"},
		check:    checkSmallWorld,
		edges:    func(s Spec) float64 { return float64(s.N) * s.float("k") / 2 },
		generate: generateSmallWorld,
		whyDisconnected: func(s Spec, attempts int) *ParamError {
			return refuse("k", fmt.Sprintf("none of %d attempts gave a connected graph", attempts),
				set("k", s.float("k")+2), set("rewire_probability", 0))
		},
	}
}

func checkSmallWorld(s Spec) *ParamError {
	n, k := s.N, s.int("k")
	switch {
	case k%2 == 1:
		return refuse("k", "must be even, because a node has k/2 neighbors on each side",
			set("k", float64(k-1)), set("k", float64(k+1)))
	case k >= n:
		largestEven := ((n - 1) / 2) * 2
		return refuse("k", fmt.Sprintf("must be below the number of nodes, %d", n),
			set("k", float64(largestEven)), set(nodesParam, float64(k+1)))
	}
	return nil
}

func generateSmallWorld(s Spec, rng *randomSource) (*Graph, error) {
	n := s.N
	laps := s.int("k") / 2

	// Build the ring. In each lap, counted from 0, every node u gets an edge to u+lap+1. That edge has the number
	// e = lap*n+u, so it starts at the node e%n, and far[e] is its other end.
	far := make([]int32, laps*n)
	linked := newEdgeSet(n, len(far))
	for lap := range laps {
		for u := range n {
			v := (u + lap + 1) % n
			far[lap*n+u] = int32(v)
			linked.add(int32(u), int32(v))
		}
	}
	degree := make([]int32, n)
	for u := range degree {
		degree[u] = int32(2 * laps)
	}

	rewire := chanceOf(s.float("rewire_probability"))
	for e, v := range far {
		u := int32(e % n)
		if !rng.happens(rewire) {
			continue
		}
		if int(degree[u]) == n-1 {
			continue // u has no other node to connect to
		}

		w := drawNonNeighbor(linked, n, u, int(degree[u]), rng)
		linked.remove(u, v)
		linked.add(u, w)
		degree[v]--
		degree[w]++
		far[e] = w
	}
	return fromEdges(n, len(far), func(e int) (a, b int32) { return int32(e % n), far[e] }), nil
}
