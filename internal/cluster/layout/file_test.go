package layout

import (
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/record"
	"gossip/topology"
)

func fileGraph(t *testing.T, edges string) (topology.Spec, *topology.Graph) {
	t.Helper()
	spec := topology.Spec{Kind: topology.File, Path: filepath.Join(t.TempDir(), "edges.txt")}
	require.NoError(t, os.WriteFile(spec.Path, []byte(edges), 0o600))
	g, err := topology.Generate(spec)
	require.NoError(t, err)
	return spec, g
}

func TestNamesAfterRestructuring(t *testing.T) {
	for _, tt := range []struct {
		name, edges string
		names       map[int]string
		peersOf3    []int
	}{
		{"matching names stay", "D Aa\nAa C\n", map[int]string{1: "Aa", 2: "B", 3: "C", 4: "D"}, []int{1}},
		{"a name that would move stays", "C X\nX Y\n", map[int]string{1: "X", 2: "B", 3: "C", 4: "Y"}, []int{1}},
		{"a removed node gives up its name", "A B\nB Z\n", map[int]string{1: "A", 3: "B", 4: "Z"}, []int{1, 4}},
		{"a file without names", "0 1\n1 2\n", map[int]string{1: "A", 2: "B", 3: "C", 4: "D"}, []int{1, 4}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := record.Network{NextID: 5, Nodes: []record.Node{{ID: 1}, {ID: 3}, {ID: 4}}}
			r.File.Names = []string{"A", "B", "C", "D"}
			spec, g := fileGraph(t, tt.edges)
			next := r.Clone()
			SetGraph(&next, spec, g, AssignNodes(&next, g, next.IDs()))
			assert.Equal(t, tt.names, next.File.ByID())
			assert.Equal(t, tt.peersOf3, next.PeerIDs(3))
			assert.Contains(t, next.File.Note, "list-nodes shows", "the nodes are not numbered 1 to 3")
			assert.Equal(t, []string{"A", "B", "C", "D"}, r.File.Names, "a failed change can be reverted")
		})
	}
}

func TestPositionsAndEdgeValuesSurviveTheStateFile(t *testing.T) {
	spec, g := fileGraph(t, "A B\nB C\n")
	g = g.WithEdgeValues(func(a, _ int) float64 { return []float64{0, math.NaN()}[a-1] }).
		WithPositions([]topology.Position{{Latitude: math.NaN()}, {Latitude: 52.5, Longitude: 13.4}, {}})
	r := record.Network{NextID: 4, Nodes: []record.Node{{ID: 1}, {ID: 2}, {ID: 3}}}
	SetGraph(&r, spec, g, r.IDs())
	stored, err := json.Marshal(r)
	require.NoError(t, err)
	var read record.Network
	require.NoError(t, json.Unmarshal(stored, &read))

	live, err := topology.NewGraphWithIDs([]int{1, 2, 4}, [][2]int32{{1, 2}, {1, 4}})
	require.NoError(t, err)
	live = WithFile(live, read.File)
	position, _ := live.Position(1)
	assert.Equal(t, topology.Position{Latitude: 52.5, Longitude: 13.4}, position)
	_, hasPosition := live.Position(2)
	assert.False(t, hasPosition, "an added node")
	value, hasValue := live.EdgeValue(0, 0)
	assert.True(t, hasValue)
	assert.Zero(t, value)
	_, hasValue = live.EdgeValue(0, 1)
	assert.False(t, hasValue, "an added edge")
}
