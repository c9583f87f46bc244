package topology

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDeprecatedWrappers(t *testing.T) {
	g, err := Generate(Spec{Kind: File, Path: writeEdges(t, "2 9 0.5\n9 5 2\n")})
	require.NoError(t, err)
	assert.Equal(t, []int{2, 5, 9}, g.Renumbered())
	for pair, want := range map[[2]int]float64{{1, 3}: 0.5, {3, 2}: 2, {1, 2}: 0, {1, 1}: 0, {1, 9}: 0} {
		weight, ok := g.WeightBetween(pair[0], pair[1])
		assert.Equal(t, want, weight, pair)
		assert.Equal(t, want > 0, ok, pair)
	}
	weight, _ := completeGraph(3).WeightBetween(1, 3)
	assert.Equal(t, 1.0, weight)
	assert.True(t, Connected(g))
	assert.False(t, Connected(shape(t, 2)))
	assert.Equal(t, "float", Float.String())
	assert.Equal(t, Describe(g, true), DescribeWith(g, DescribeOptions{Exact: true, Workers: 1}))

	plan, err := json.Marshal(Plan{[][2]int{{1, 2}}, [][2]int{{3, 4}}, []int{5}, []int{6}})
	require.NoError(t, err)
	assert.JSONEq(t, `{"add": [[1,2]], "remove": [[3,4]], "unrestored": [5], "raised": [6],
		"Add": [[1,2]], "Unrestored": [5], "Raised": [6]}`, string(plan))
	plan, err = json.Marshal(PlanRewire(g, nil))
	require.NoError(t, err)
	assert.JSONEq(t, `{"add": [], "remove": [], "unrestored": [], "raised": [],
		"Add": null, "Unrestored": null, "Raised": null}`, string(plan))
}

func written(t *testing.T, g *Graph, format Format, opts WriteOptions) string {
	t.Helper()
	var text strings.Builder
	require.NoError(t, Write(&text, g, format, opts))
	return text.String()
}

// The deprecated options give the same files as those in TestWrite.
func TestDeprecatedWriteOptions(t *testing.T) {
	g, err := NewGraphWithIDs([]int{1, 3, 4}, [][2]int32{{1, 4}})
	require.NoError(t, err)
	opts := WriteOptions{
		Name:       "default",
		Attributes: []Attribute{{"kind", "file"}, {"seed", uint64(7)}},
		Label:      func(id int) string { return fmt.Sprint("Gossip-Node-", id) },
		Group:      func(id int) int { return id % 2 },
		Color:      func(int) string { return "#0072b2" },
	}
	for _, format := range allFormats() {
		want, err := os.ReadFile("testdata/formats/written." + strings.ReplaceAll(string(format), " ", "-"))
		require.NoError(t, err)
		assert.Equal(t, string(want), written(t, g, format, opts))
	}

	slices.Reverse(opts.Attributes)
	assert.Contains(t, written(t, g, EdgeList, opts), "# seed 7\n# kind file\n")
	opts.Label = nil
	for _, format := range []Format{NodeLink, DOT, GraphML} {
		assert.NotContains(t, written(t, g, format, opts), "label")
	}
	opts.Name = "a\n5 6"
	assert.Contains(t, written(t, g, EdgeList, opts), "# name a 5 6\n")
}

func TestDeprecatedWriteOptionsAreChecked(t *testing.T) {
	for want, opts := range map[string]WriteOptions{
		"a key is letters":            {Attributes: []Attribute{{"a b", 1}}},
		`"a" appears twice`:           {Attributes: []Attribute{{"a", 1}, {"a", 2}}},
		"neither text nor number":     {Attributes: []Attribute{{"a", []int{1}}}},
		"not a number that files can": {Attributes: []Attribute{{"a", math.NaN()}}},
		"control character":           {Label: func(int) string { return "\x00" }},
		`"red" is not a color`:        {Color: func(int) string { return "red" }},
	} {
		assert.ErrorContains(t, Write(&strings.Builder{}, pathShape(t, 2), EdgeList, opts), want)
	}
}
