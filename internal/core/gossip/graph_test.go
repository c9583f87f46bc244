package gossip

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPeersInAGraph(t *testing.T) {
	for name, test := range map[string]struct {
		graph Graph
		want  [][]int // by node
	}{
		"complete": {Graph{}, [][]int{{2, 3, 4}, {1, 3, 4}, {1, 2, 4}, {1, 2, 3}}},
		"a line and an isolated node": {
			Graph{First: []int{0, 1, 3, 3, 4}, Neighbors: []int32{1, 0, 3, 1}}, [][]int{{2}, {1, 4}, {}, {2}},
		},
	} {
		arena := &Arena{cfg: ArenaConfig{MaxNodes: len(test.want), Graph: test.graph}}
		for i, want := range test.want {
			node := &Node{id: NodeID(i + 1), arena: arena}
			assert.Equal(t, want, PeerIDs(arena.PeersOf(node)), "%s, node %d", name, i+1)
		}
	}
}
