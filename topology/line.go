package topology

import "gonum.org/v1/gonum/graph/graphs/gen"

// Line is the path: node i is a neighbor of node i+1.
//
// It is the path graph P_n (Diestel: Graph Theory, section 1.3), and networkx's path_graph(n). A single node
// is a line.
const Line = "line"

func lineKind() Kind {
	return Kind{
		Name:    Line,
		Summary: "a path from the first node to the last",
		Nodes:   "any number",
		aliases: []string{"path", "chain"},
		edges:   func(s Spec) float64 { return float64(s.N - 1) },
		generate: func(s Spec, _ *randomSource) (*Graph, error) {
			generate := func(b *gonumBuilder) { gen.Path(b, b.allNodes()) }
			edge := func(k int) (a, b int32) { return int32(k), int32(k + 1) }
			edgeCount := s.N - 1
			return byGonum(s.N, generate, edgeCount, edge)
		},
	}
}
