package topology

import "gonum.org/v1/gonum/graph/graphs/gen"

// Tree is the complete b-ary tree with branching b. Node 1 is the root, and every level is filled from the
// left before the next one begins. The parent of node i > 1 is node floor((i-2)/b) + 1.
//
// It has the shape of a b-ary heap (Knuth: The Art of Computer Programming, volume 1, section 2.3.4.5,
// "complete t-ary tree"), and is networkx's full_rary_tree(b, n). With b = 1 it is a [Line], and with b >= n-1
// it is a [Star]. A single node is a tree.
const Tree = "tree"

func treeKind() Kind {
	return Kind{
		Name:    Tree,
		Summary: "a tree, filled level by level from its root, node 1",
		Nodes:   "any number",
		Params: []Param{{
			Name:       "branching",
			Type:       Int,
			Default:    "2",
			Doc:        "number of children per node",
			Bounds:     "1 or more",
			min:        1,
			max:        MaxNodes,
			defaultFor: constant(2),
		}},
		related: []string{"binary", "binarytree", "binary-tree", "heap"},
		edges:   func(s Spec) float64 { return float64(s.N - 1) },
		generate: func(s Spec, _ *randomSource) (*Graph, error) {
			branching := s.int("branching")

			// byGonum uses generate for a small tree, and edge for a large tree.
			generate := func(b *gonumBuilder) {
				fanOut := min(branching, s.N-1) // gonum panics above N-1, and a larger branching gives the same tree
				gen.Tree(b, fanOut, b.allNodes())
			}
			edge := func(k int) (parent, child int32) { return int32(k / branching), int32(k + 1) }
			return byGonum(s.N, generate, s.N-1, edge)
		},
	}
}
