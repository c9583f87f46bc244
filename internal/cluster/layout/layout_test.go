package layout

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/topology"
)

func TestPeersOnRecord(t *testing.T) {
	t.Parallel()
	s := &record.Network{Nodes: make([]record.Node, 6), NextID: 7}
	for i := range s.Nodes {
		s.Nodes[i] = record.Node{ID: i + 1, Addr: "a:1"}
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
	SetGraph(s, topology.Spec{}, g, []int{1, 2, 3, 6})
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

func TestDirectionsOnRecord(t *testing.T) {
	t.Parallel()
	s := &record.Network{Format: record.PlainFormat, NextID: 8,
		Nodes: []record.Node{{ID: 1}, {ID: 2}, {ID: 4}, {ID: 6}, {ID: 7}}}
	spec, err := topology.Spec{Kind: topology.Dial, N: 4, Values: map[string]float64{"reachable": 3}}.Resolved()
	require.NoError(t, err)
	g, err := topology.Generate(spec)
	require.NoError(t, err)
	SetGraph(s, spec, g, []int{1, 2, 4, 6})
	assert.Equal(t, 1, s.Topology.Outbound())
	assert.Equal(t, []bool{true, false}, []bool{s.AcceptsLinks(4), s.AcceptsLinks(6)})
	assert.Equal(t, wire.Outbound, s.Peers(6)[0].Direction)

	s.Dial(7, 1)
	s.Dial(1, 7)
	s.Dial(2, 7)
	s.Connect(4, 7)
	assert.Equal(t, []wire.Peer{{ID: 1, Direction: wire.Outbound}, {ID: 2, Direction: wire.Inbound}, {ID: 4}},
		s.Peers(7), "an edge keeps its direction")
	require.NoError(t, s.CheckPeers())
	s.Disconnect(1, 7)
	assert.Equal(t, record.Node{ID: 7, Peers: "2 4", Inbound: "2", Pending: record.Pending{Peers: "1 2 4"}},
		s.Nodes[4])
	s.Nodes[4].Outbound = "2"
	assert.ErrorContains(t, s.CheckPeers(), "malformed")
}

// Packages record and wire repeat these constants, because they must not import topology.
func TestConstantsAreThoseOfTopology(t *testing.T) {
	t.Parallel()
	assert.True(t, TopologyOf(topology.Spec{Kind: topology.Zones}).HasZones())
	assert.True(t, record.Network{Topology: TopologyOf(topology.Spec{Kind: topology.Dial})}.HasDialTopology())
	assert.Equal(t, []float64{topology.MinWeight, topology.MaxWeight}, []float64{wire.MinWeight, wire.MaxWeight})
}
