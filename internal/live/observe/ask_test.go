package observe

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/cluster"
	"gossip/internal/core/wire"
)

// squareWithTail is a square 1-2-3-4 with a tail 3-5.
func squareWithTail() []cluster.NodeInfo {
	var nodes []cluster.NodeInfo
	for i, peers := range [][]int{{2, 4}, {1, 3}, {2, 4, 5}, {1, 3}, {3}} {
		node := cluster.NodeInfo{ID: i + 1}
		for _, id := range peers {
			node.Status.Peers = append(node.Status.Peers, wire.PeerStatus{Peer: wire.Peer{ID: id}, Link: wire.LinkUp})
		}
		nodes = append(nodes, node)
	}
	return nodes
}

func TestDeepen(t *testing.T) {
	for depth, want := range map[int]string{
		1: "2 4",
		2: "2(3) 4(3)",
		3: "2(3(4 5)) 4(3…)",
		4: "2(3(4… 5)) 4(3…)",
		9: "2(3(4… 5)) 4(3…)",
	} {
		tree := PeerTree{Node: 1, Peers: []*Peer{{ID: 2, parent: 1}, {ID: 4, parent: 1}}}
		tree.addLevels(squareWithTail(), depth)
		assert.Equal(t, want, sketch(tree.Peers), "depth %d", depth)
	}
}

// sketch writes a tree in one line.
func sketch(peers []*Peer) string {
	parts := make([]string, len(peers))
	for i, p := range peers {
		parts[i] = fmt.Sprint(p.ID)
		if p.Shown {
			parts[i] += "…"
		}
		if len(p.Peers) > 0 {
			parts[i] += "(" + sketch(p.Peers) + ")"
		}
	}
	return strings.Join(parts, " ")
}
