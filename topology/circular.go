package topology

import "gonum.org/v1/gonum/graph/graphs/gen"

// Circular is the ring: node i is a neighbor of node i+1, and node n of node 1.
//
// It is the cycle graph C_n (Diestel: Graph Theory, section 1.3), and networkx's cycle_graph(n). The number of nodes,
// n, must be at least 3. (Two nodes with one edge are a [Line].)
const Circular = "circular"

func circularKind() Kind {
	return Kind{
		Name:    Circular,
		Summary: "a ring: every node has two neighbors",
		Nodes:   "3 or more",
		aliases: []string{"ring", "cycle", "circle"},
		check: func(s Spec) *ParamError {
			if s.N < 3 {
				return refuse(nodesParam, "a ring needs at least 3 nodes", set(nodesParam, 3))
			}
			return nil
		},
		edges: func(s Spec) float64 { return float64(s.N) },
		generate: func(s Spec, _ *randomSource) (*Graph, error) {
			generate := func(b *gonumBuilder) { gen.Cycle(b, b.allNodes()) }
			edge := func(k int) (a, b int32) { return int32(k), int32((k + 1) % s.N) }
			return byGonum(s.N, generate, s.N, edge)
		},
	}
}
