package topology

import (
	"slices"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/gonum/graph/topo"
	"pgregory.net/rapid"
)

func TestCut(t *testing.T) {
	apart, err := NewGraphWithIDs([]int{2, 3, 5, 7, 11}, [][2]int32{{2, 5}, {3, 7}, {7, 11}})
	require.NoError(t, err)
	tests := []struct {
		name       string
		g          *Graph
		components [][]int
		cutNodes   []int
	}{
		{"nothing", shape(t, 0), nil, nil},
		{"one node", shape(t, 1), [][]int{{1}}, nil},
		{"two nodes", pathShape(t, 2), [][]int{{1, 2}}, nil},
		{"path", pathShape(t, 4), [][]int{{1, 2, 3, 4}}, []int{2, 3}},
		{"cycle", cycleShape(t, 4), [][]int{{1, 2, 3, 4}}, nil},
		{"star", starShape(t, 4), [][]int{{1, 2, 3, 4}}, []int{1}},
		{"two triangles", twoTrianglesShape(t), [][]int{{1, 2, 3, 4, 5, 6}}, []int{3, 4}},
		{"complete", completeGraph(4), [][]int{{1, 2, 3, 4}}, nil},
		{"apart, with gaps", apart, [][]int{{2, 5}, {3, 7, 11}}, []int{7}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			assert.Equal(t, test.components, Components(test.g))
			assert.Equal(t, len(test.components) <= 1, connected(test.g))
			assert.Equal(t, test.cutNodes, CutNodes(test.g))
		})
	}
}

// A recursive search would overflow the stack here.
func TestCutNodesOfALongPath(t *testing.T) {
	g := pathShape(t, 1_000_000)
	assert.Len(t, CutNodes(g), 999_998)
}

func TestCutAgainstGonum(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		g := drawGraph(t, 0, 10)
		got := Components(g)
		require.ElementsMatch(t, componentsByGonum(g), got)
		require.Equal(t, len(got) <= 1, connected(g))
		require.True(t, slices.IsSortedFunc(got, func(a, b []int) int { return a[0] - b[0] }))

		var cuts []int
		for id := range g.IDs() {
			if len(componentsByGonum(withoutNode(t, g, id))) > len(got) {
				cuts = append(cuts, id)
			}
		}
		require.Equal(t, cuts, CutNodes(g))
	})
}

func componentsByGonum(g *Graph) [][]int {
	var all [][]int
	for _, c := range topo.ConnectedComponents(g) {
		var ids []int
		for _, n := range c {
			ids = append(ids, int(n.ID()))
		}
		slices.Sort(ids)
		all = append(all, ids)
	}
	return all
}

func withoutNode(t require.TestingT, g *Graph, id int) *Graph {
	pairs := slices.DeleteFunc(pairList(g), func(e [2]int) bool { return e[0] == id || e[1] == id })
	ids := slices.DeleteFunc(slices.Collect(g.IDs()), func(other int) bool { return other == id })
	return fromPairs(t, ids, pairs)
}

func TestSplits(t *testing.T) {
	g, err := NewGraphWithIDs([]int{2, 3, 5, 7, 11, 13}, [][2]int32{{2, 5}, {3, 7}, {7, 11}})
	require.NoError(t, err)
	for id, want := range map[int][][]int{7: {{3}, {11}}, 3: {{7, 11}}, 2: {{5}}, 13: nil, 4: nil} {
		assert.Equal(t, want, Splits(g, id), id)
	}
	assert.Equal(t, [][]int{{1, 3}}, Splits(completeGraph(3), 2))
	assert.Nil(t, Splits(completeGraph(1), 1))
}
