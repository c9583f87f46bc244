package topology

import (
	"math"
	"slices"
	"strings"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestWithWeights(t *testing.T) {
	g, err := NewGraphWithIDs([]int{2, 5, 9}, [][2]int32{{9, 2}, {5, 9}})
	require.NoError(t, err)
	assert.False(t, g.Weighted())
	assert.Equal(t, 1.0, g.Weight(2, 0), "without weights an edge weighs 1")

	var asked [][2]int
	weighted, err := g.WithWeights(func(a, b int) float64 {
		asked = append(asked, [2]int{a, b})
		return float64(10*a + b)
	})
	require.NoError(t, err)
	assert.Equal(t, [][2]int{{2, 9}, {5, 9}}, asked)
	assert.True(t, weighted.Weighted())
	assert.False(t, g.Weighted(), "the graph itself does not change")
	assert.Equal(t, []edge{{2, 9, 29}, {5, 9, 59}}, slices.Collect(weighted.edges()))
	assert.Equal(t, 29.0, weighted.Weight(2, 0))
	assert.Equal(t, 59.0, weighted.Weight(2, 1))
	assert.Equal(t, 59.0, weighted.Weight(1, 0))

	plain, err := weighted.WithWeights(func(int, int) float64 { return 1 })
	require.NoError(t, err)
	assert.False(t, plain.Weighted(), "weights of 1 are none")
}

func TestWithWeightsRefuses(t *testing.T) {
	g := pathShape(t, 3)
	for _, bad := range []float64{0, -1, MinWeight / 2, MaxWeight * 2, math.NaN(), math.Inf(1),
		math.Inf(-1)} {
		_, err := g.WithWeights(func(a, _ int) float64 { return []float64{1, bad}[a-1] })
		assert.ErrorContains(t, err, "edge 2-3: ")
		assert.ErrorContains(t, err, "is not a weight: weights are numbers from 0.000001 to 1000000")
	}
	_, err := completeGraph(MaxNodes).WithWeights(func(int, int) float64 { return 2 })
	assert.ErrorContains(t, err, "a weighted graph cannot have")
}

// An edge has the same weight from both ends, by Weight and by edges. A complete graph with weights is still
// complete.
func TestWeightsAreSymmetric(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		g := drawGraph(t, 0, 10)
		if rapid.Bool().Draw(t, "complete") {
			g = completeGraph(g.Len())
		}
		weights := map[[2]int]float64{}
		weighted, err := g.WithWeights(func(a, b int) float64 {
			w := rapid.Float64Range(MinWeight, MaxWeight).Draw(t, "weight")
			weights[[2]int{a, b}] = w
			return w
		})
		require.NoError(t, err)
		require.Equal(t, pairList(g), pairList(weighted))
		require.Len(t, weights, g.EdgeCount())
		for i := range weighted.Len() {
			ns := weighted.Neighbors(i)
			require.Equal(t, g.Degree(i), ns.Len())
			for k := range ns.Len() {
				a, b := weighted.ID(i), weighted.ID(ns.At(k))
				require.Equal(t, weights[[2]int{min(a, b), max(a, b)}], weighted.Weight(i, k))
			}
		}
	})
}

func TestReadWeights(t *testing.T) {
	tests := []struct {
		name   string
		format Format
		text   string
		want   []edge
	}{
		{"column", EdgeList, "1 2 0.5\n2;3;1e3\n3, 4 ,7 # seven\n4 5\n",
			[]edge{{1, 2, 0.5}, {2, 3, 1000}, {3, 4, 7}, {4, 5, 1}}},
		{"both directions", EdgeList, "1 2 0.5\n2 1 .5\n", []edge{{1, 2, 0.5}}},
		{"late weights", EdgeList, "3 4\n2 3\n1 2 2\n", []edge{{1, 2, 2}, {2, 3, 1}, {3, 4, 1}}},
		{"dictionaries", EdgeList, "1 2 {'weight': 0.5}\n" +
			"2 3 {\"a\": {'weight': 9}, 'b': 'weight', 'c': (1, 2), 'weight': 3, 'd': 4}\n3 4 {}\n" +
			"4 5 {'it\\'s, ': 'weight: 3'}", []edge{{1, 2, 0.5}, {2, 3, 3}, {3, 4, 1}, {4, 5, 1}}},
		{"numbers and strings", NodeLink, `{"links":[{"source":1,"target":2,"weight":0.5},
			{"source":3,"target":1,"weight":"2e1"}, {"source":2,"target":3,"weight":null}],
			"nodes":[{"id":1},{"id":2},{"id":3}]}`,
			[]edge{{1, 2, 0.5}, {1, 3, 20}, {2, 3, 1}}},
	}
	for _, test := range tests {
		t.Run(string(test.format)+"/"+test.name, func(t *testing.T) {
			g, err := read(test.text, test.format)
			require.NoError(t, err)
			assert.Equal(t, test.want, slices.Collect(g.edges()))
		})
	}
}

// Only those who use the weights are stopped by numbers that cannot be weights.
func TestUnusableWeights(t *testing.T) {
	for text, value := range map[string]float64{"0": 0, "-2": -2, "1e-07": 1e-7, "1.1e+09": 1100000000} {
		g, err := read("a b 2\nb c "+text, EdgeList)
		require.NoError(t, err)
		assert.False(t, g.Weighted())
		assert.Equal(t, []float64{2, 2, value, value}, g.value)
		assert.EqualError(t, g.WeightError(), `edge "b"-"c": "`+text+
			`" is not a weight: weights are numbers from 0.000001 to 1000000, such as 2.5`)
	}
}

// Only the attribute weight changes how often a peer is chosen.
func TestValuesAreNoWeights(t *testing.T) {
	g, err := read(`{"links": [{"source": 1, "target": 2, "value": 8}]}`, NodeLink)
	require.NoError(t, err)
	value, _ := g.EdgeValue(0, 0)
	assert.Equal(t, 8.0, value)
	assert.False(t, g.Weighted())
}

// Weights are written where other programs look for them.
func TestWriteWeights(t *testing.T) {
	g, err := pathShape(t, 3).WithWeights(func(a, _ int) float64 { return []float64{MinWeight, 1}[a-1] })
	require.NoError(t, err)
	for format, want := range map[Format]string{
		EdgeList: "1 2 0.000001\n2 3 1\n",
		NodeLink: `{"source":1,"target":2,"weight":0.000001}`,
		DOT:      "1 -- 2 [weight=\"0.000001\"];\n\t2 -- 3 [weight=\"1\"];",
		GEXF:     `<edge id="1" source="2" target="3" weight="1">`,
		CSV:      "source,target,weight\n1,2,0.000001\n",
		GML:      "target 2\n    weight 0.000001\n",
		GraphML:  `<data key="edge_weight">0.000001</data>`,
	} {
		var text strings.Builder
		require.NoError(t, Write(&text, g, format, WriteOptions{}))
		assert.Contains(t, text.String(), want, format)
	}
}

// If the ids in a file have gaps, the nodes get new ids. Their edges keep the weights, and the graph keeps
// the old ids.
func TestFileKeepsWeights(t *testing.T) {
	g, err := Generate(Spec{Kind: File, Path: writeEdges(t, "2 9 0.5\n9 5 2\n40 5\n")})
	require.NoError(t, err)
	assert.Equal(t, []edge{{1, 3, 0.5}, {2, 3, 2}, {2, 4, 1}}, slices.Collect(g.edges()))
	assert.Equal(t, []int{2, 5, 9, 40}, g.FileIDs())

	g, err = Generate(Spec{Kind: File, Path: writeEdges(t, "1 2 3\n")})
	require.NoError(t, err)
	assert.Nil(t, g.FileIDs(), "there were no gaps")
}
