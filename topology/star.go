package topology

import "gonum.org/v1/gonum/graph/graphs/gen"

// Star is a hub, node 1, with all other nodes as its neighbors. The hub is their only neighbor.
//
// It is the complete bipartite graph K_{1,n-1} (Diestel: Graph Theory, section 1.6), and networkx's
// star_graph(n-1). A single node is a star without leaves.
const Star = "star"

func starKind() Kind {
	return Kind{
		Name:    Star,
		Summary: "a star: all other nodes are connected only to the hub, node 1",
		Nodes:   "any number",
		edges:   func(s Spec) float64 { return float64(s.N - 1) },
		generate: func(s Spec, _ *randomSource) (*Graph, error) {
			leaves := gen.IDRange{First: 1, Last: int64(s.N - 1)}
			generate := func(b *gonumBuilder) { gen.Star(b, 0, leaves) }
			edge := func(k int) (hub, leaf int32) { return 0, int32(k + 1) }
			return byGonum(s.N, generate, s.N-1, edge)
		},
	}
}
