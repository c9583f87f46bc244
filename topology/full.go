package topology

// Full is the complete graph: all nodes are neighbors of each other.
//
// It is K_n (Diestel: Graph Theory, section 1.1), and networkx's complete_graph(n). A single node is
// complete. The n(n-1)/2 edges are not stored, so the graph takes a few bytes for any n.
const Full = "full"

func fullKind() Kind {
	return Kind{
		Name:     Full,
		Summary:  "a complete graph: every node is connected to every other node",
		Nodes:    "any number",
		aliases:  []string{"complete", "clique"},
		related:  []string{"mesh"},
		implicit: true,
		edges:    func(s Spec) float64 { return pairCount(s.N) },
		generate: func(s Spec, _ *randomSource) (*Graph, error) { return completeGraph(s.N), nil },
	}
}

// pairCount returns the number of pairs of n nodes.
func pairCount(n int) float64 { return float64(n) * float64(n-1) / 2 }
