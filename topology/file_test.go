package topology

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func writeEdges(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "graph.edges")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

// The nodes of a file become 1 to n in the order of their ids.
func TestFileIsCompacted(t *testing.T) {
	s := Spec{Kind: File, Path: writeEdges(t, "2 9\n9 5\n40 5\n"), N: 99, Seed: 3}
	g, err := Generate(s)
	require.NoError(t, err)
	assert.Equal(t, [][2]int{{1, 3}, {2, 3}, {2, 4}}, pairList(g))
	assert.Nil(t, Groups(s, g))
	edges, err := EstimateEdges(s)
	require.NoError(t, err)
	assert.Equal(t, 3.0, edges)
}

func TestFileRefuses(t *testing.T) {
	var pieces strings.Builder
	for i := range 12 {
		fmt.Fprintln(&pieces, 10*i+1, 10*i+2)
	}
	for name, test := range map[string]struct{ text, err string }{
		"two components": {"1 2\n7 8\n",
			"is not connected: it has 2 components, which contain the nodes 1 and 7"},
		"three components": {"1 2\n7 8\n8 9\n4 5\n", "3 components, which contain the nodes 1, 4 and 7"},
		"twelve components": {pieces.String(),
			"12 components, which contain the nodes 1, 11, 21, 31, 41, 51, 61, 71, 81, 91, ..."},
		"nonsense": {"one two three\n", ""},
	} {
		t.Run(name, func(t *testing.T) {
			path := writeEdges(t, test.text)
			_, err := Generate(Spec{Kind: File, Path: path})
			assert.ErrorContains(t, err, test.err)
			assert.ErrorContains(t, err, path)
			_, err = EstimateEdges(Spec{Kind: File, Path: path})
			assert.Error(t, err)
		})
	}
	_, err := Generate(Spec{Kind: File, Path: filepath.Join(t.TempDir(), "missing")})
	assert.ErrorIs(t, err, os.ErrNotExist)
}

func TestNoHintHidesAMisreading(t *testing.T) {
	for name, text := range map[string]string{
		"no edges":          "1\n2\n3\n",
		"perhaps neighbors": "1 2 3\n4 5\n",
		"edges missing":     "# Nodes: 5 Edges: 10\n1 2\n2 3\n4 5\n",
		"perhaps counts":    "100 200\n1 2\n3 100\n",
		"perhaps names":     "a b\nb c\n#go c\n#go d\nd e\n",
	} {
		_, err := Generate(Spec{Kind: File, Path: writeEdges(t, text)})
		require.ErrorContains(t, err, "is not connected", name)
		var hinted hinter
		require.ErrorAs(t, err, &hinted)
		assert.NotContains(t, hinted.Hint(), "--largest-component", name)
	}
}

func TestGuessedColumnsAreHintedFirst(t *testing.T) {
	const links = "Link,Site A,Site B,Capacity\n7,1,2,10\n8,3,4,10\n"
	for _, test := range []struct{ text, columns, flag string }{
		{links, "", "--node-columns"},
		{"7 1 2 0.5\n9 3 4 0.5\n", "", "--node-columns"},
		{links, "2,3", "--largest-component"},
		{"u,v,weight\n1,2,5\n3,4,5\n", "", "--largest-component"},
		{"from,to,note\n1,2,a\n3,4,b\n", "", "--largest-component"},
	} {
		opts := FileOptions{NodeColumns: test.columns}
		_, err := Generate(Spec{Kind: File, Path: writeEdges(t, test.text), File: opts})
		require.ErrorContains(t, err, "is not connected", test.text)
		var hinted hinter
		require.ErrorAs(t, err, &hinted)
		assert.Contains(t, hinted.Hint(), test.flag, test.text)
	}
}

// The checks for implausible files accept every export, although the format is not given.
func TestUnusualExportsOpen(t *testing.T) {
	fractions := WriteOptions{Node: func(id int) NodeInfo { return NodeInfo{Label: fmt.Sprint(id, ".5")} }}
	for _, shape := range []struct {
		nodes int
		edges [][2]int32
	}{{1, nil}, {2, nil}, {3, nil}, {3, [][2]int32{{1, 2}}}} {
		g, err := NewGraph(shape.nodes, shape.edges)
		require.NoError(t, err)

		for _, format := range allFormats() {
			for _, opts := range []WriteOptions{{}, fractions} {
				var text strings.Builder
				require.NoError(t, Write(&text, g, format, opts))
				back, err := ReadFile(writeEdges(t, text.String()))
				require.NoError(t, err, text.String())
				requireSameGraph(t, g, back, text.String())
			}
		}
	}
}

// Reading a written file returns the same graph.
func TestFileReadsWhatWriteWrites(t *testing.T) {
	g, err := Generate(Spec{Kind: PowerLaw, N: 50, Seed: 1})
	require.NoError(t, err)
	for name, format := range map[string]Format{"graph.json": NodeLink, "graph.edges": EdgeList} {
		var text strings.Builder
		require.NoError(t, Write(&text, g, format, WriteOptions{}))
		path := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.WriteFile(path, []byte(text.String()), 0o600))
		again, err := Generate(Spec{Kind: File, Path: path})
		require.NoError(t, err)
		assert.Equal(t, edgeHash(g), edgeHash(again), name)
	}
}

// The smaller component has the lowest IDs and the only unusable weight.
const twoComponentsGML = `graph [
	node [ id 1 ] node [ id 2 ]
	node [ id 3 label "Rome" Latitude 42 Longitude 12.5 ] node [ id 4 ] node [ id 7 label "Oslo" ]
	edge [ source 1 target 2 weight 0 ]
	edge [ source 7 target 3 weight 2 delay 30 ] edge [ source 4 target 7 delay 0 ]
]`

func TestLargestComponentKeepsAttributes(t *testing.T) {
	spec := Spec{Kind: File, Path: writeEdges(t, twoComponentsGML)}
	_, err := Generate(spec)
	var hinted hinter
	require.ErrorAs(t, err, &hinted)
	assert.Contains(t, hinted.Hint(), "--largest-component to use the largest, which has 3 of the 5 nodes")

	whole, err := Load(spec.Path, spec.File)
	require.NoError(t, err)
	assert.False(t, whole.Weighted())
	assert.ErrorContains(t, whole.WeightError(), `edge 1-2: "0" is not a weight`)

	spec.File.LargestComponent = true
	g, err := Generate(spec)
	require.NoError(t, err)
	assert.Equal(t, []edge{{1, 3, 2}, {2, 3, 1}}, slices.Collect(g.edges()))
	assert.NoError(t, g.WeightError())
	assert.Equal(t, []float64{30, 0, 30, 0}, g.value)
	assert.Equal(t, []int{3, 4, 7}, g.FileIDs())
	assert.Equal(t, []string{"Rome", "", "Oslo"}, g.FileInfo().Names)
	assert.Contains(t, g.FileInfo().Note(),
		"kept the largest of 2 components, with 3 of 5 nodes and 2 of 3 edges")
	position, _ := g.Position(0)
	assert.Equal(t, Position{42, 12.5}, position)
	_, hasPosition := g.Position(1)
	assert.False(t, hasPosition)
}

func TestNoteOnRenumbering(t *testing.T) {
	const renumbered = ", so the nodes were renumbered: "
	for text, want := range map[string]string{
		"1 2\n":          "",
		"-1 5\n":         "the node IDs in the file start at -1" + renumbered + "-1 is now 1, 5 is now 2",
		"10 11\n":        "the node IDs in the file start at 10" + renumbered + "10 is now 1, 11 is now 2",
		"1 2000000000\n": "the node IDs in the file have gaps" + renumbered + "2000000000 is now 2",

		"graph { 1 [label=Rome] 1 -- 2 }": "",
		"graph { 0 [label=Rome] 0 -- 1 }": "the node IDs in the file start at 0" + renumbered +
			`0 ("Rome") is now 1, 1 is now 2`,
	} {
		g, err := Load(writeEdges(t, text), FileOptions{})
		require.NoError(t, err)
		assert.Equal(t, want, g.FileInfo().Note(), text)
	}
}
