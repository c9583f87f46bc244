package record

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/wire"
	"gossip/topology"
)

func TestPeersOnRecord(t *testing.T) {
	t.Parallel()
	s := &Network{Nodes: make([]Node, 6), NextID: 7}
	for i := range s.Nodes {
		s.Nodes[i] = Node{ID: i + 1, Addr: "a:1"}
	}
	text := func() (all []string) {
		for _, node := range s.Nodes {
			all = append(all, node.Peers)
		}
		return all
	}
	g, err := topology.NewGraph(4, [][2]int32{{1, 2}, {1, 3}, {1, 4}, {3, 4}})
	require.NoError(t, err)
	g, err = g.WithWeights(func(a, b int) float64 {
		return map[int]float64{3: 1, 4: 1e-6, 5: 1e-6, 7: 2.5}[a+b]
	})
	require.NoError(t, err)
	s.SetGraph(topology.Spec{}, g, []int{1, 2, 3, 6})
	assert.Equal(t, []string{"2 3@1e-06 6@1e-06", "1", "1@1e-06 6@2.5", "", "", "1@1e-06 3@2.5"}, text())
	assert.Equal(t, []wire.Peer{{ID: 1, Addr: "a:1", Weight: 1e-6}, {ID: 6, Addr: "a:1", Weight: 2.5}},
		s.Peers(3))

	s.Connect(5, 1)
	s.Connect(4, 1)
	s.Connect(3, 1)
	assert.Equal(t, []string{"2 3@1e-06 4-5 6@1e-06", "1", "1@1e-06 6@2.5", "1", "1", "1@1e-06 3@2.5"},
		text(), "an edge keeps its weight")
	assert.Equal(t, []int{2, 3, 4, 5, 6}, s.PeerIDs(1))
	s.Disconnect(1, 3)
	s.Disconnect(2, 3)
	assert.Equal(t, []string{"2 4-5 6@1e-06", "1", "6@2.5", "1", "1", "1@1e-06 3@2.5"}, text())
}
