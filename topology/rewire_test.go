package topology

import (
	"slices"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestPlanRewire(t *testing.T) {
	tests := []struct {
		name   string
		before *Graph
		gone   int
		want   Plan
	}{
		{"ring", cycleShape(t, 5), 3, Plan{Add: [][2]int{{2, 4}}}},
		{"end of a line", pathShape(t, 4), 4, Plan{Unrestored: []int{3}}},
		{"middle of a line", pathShape(t, 5), 3, Plan{Add: [][2]int{{2, 4}}}},
		{"triangle: they are joined already", cycleShape(t, 3), 1, Plan{Unrestored: []int{2, 3}}},
		{"complete", completeGraph(5), 2, Plan{Unrestored: []int{1, 3, 4, 5}}},
		{"two nodes", pathShape(t, 2), 1, Plan{Unrestored: []int{2}}},
		{"one node", shape(t, 1), 1, Plan{}},
		{"star of three", starShape(t, 3), 1, Plan{Add: [][2]int{{2, 3}}}},
		{"star of five", starShape(t, 5), 1,
			Plan{Add: [][2]int{{2, 3}, {2, 4}, {3, 5}}, Raised: []int{2, 3}}},
		{"a part with many takes the others",
			shape(t, 7, [2]int32{7, 1}, [2]int32{7, 4}, [2]int32{7, 5}, [2]int32{7, 6},
				[2]int32{7, 2}, [2]int32{4, 5}, [2]int32{5, 6}), 7,
			Plan{Add: [][2]int{{1, 5}, {2, 4}}, Unrestored: []int{6}}},
		// 4 is a neighbor of 2 and 3, so it must get 1.
		{"the least choice first",
			shape(t, 5, [2]int32{5, 1}, [2]int32{5, 2}, [2]int32{5, 3}, [2]int32{5, 4}, [2]int32{4, 2},
				[2]int32{4, 3}), 5, Plan{Add: [][2]int{{1, 4}, {2, 3}}}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			got := PlanRewire(withoutNode(t, test.before, test.gone), test.before.NeighborIDs(test.gone))
			assert.Equal(t, test.want, got)
		})
	}
}

func TestPlanRewireIgnoresStrangers(t *testing.T) {
	g := shape(t, 3, [2]int32{1, 2})
	assert.Equal(t, Plan{Add: [][2]int{{2, 3}}}, PlanRewire(g, []int{3, 2, 77, -1, 3}))
}

// A connected network stays connected, and no node has more than one neighbor more than before.
func TestPlanRewireProperties(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		before := drawGraph(t, 1, 12)
		gone := before.ID(rapid.IntRange(0, before.Len()-1).Draw(t, "gone"))
		g, orphans := withoutNode(t, before, gone), before.NeighborIDs(gone)
		plan := PlanRewire(g, orphans)

		edges := pairList(g)
		for _, e := range plan.Add {
			require.NotContains(t, edges, e, "it is there already")
			edges = append(edges, e)
		}
		after := fromPairs(t, slices.Collect(g.IDs()), edges)
		require.LessOrEqual(t, len(Components(after)), max(1, len(Components(before))),
			"what was one stays one")
		for id := range g.IDs() {
			gained := len(after.NeighborIDs(id)) - len(g.NeighborIDs(id))
			switch {
			case !slices.Contains(orphans, id), slices.Contains(plan.Unrestored, id):
				require.Zero(t, gained, "node %d", id)
			case slices.Contains(plan.Raised, id):
				require.Equal(t, 2, gained, "node %d lost one peer", id)
			default:
				require.Equal(t, 1, gained, "node %d lost one peer", id)
			}
		}
		require.False(t, len(plan.Raised) > 0 && len(plan.Unrestored) > 0)
		for i, a := range plan.Unrestored {
			for _, b := range plan.Unrestored[:i] {
				require.True(t, g.HasEdgeBetween(int64(a), int64(b)), "%d and %d could be joined", a, b)
			}
		}
	})
}

// fromPairs returns the graph with these nodes and edges.
func fromPairs(t require.TestingT, ids []int, pairs [][2]int) *Graph {
	edges := make([][2]int32, len(pairs))
	for i, e := range pairs {
		edges[i] = [2]int32{int32(e[0]), int32(e[1])}
	}
	g, err := NewGraphWithIDs(ids, edges)
	require.NoError(t, err)
	return g
}
