package topology

import (
	"bytes"
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The figures are those of NetworkX. Both formats give the same graph, with the same numbering.
func TestReadNetworkX(t *testing.T) {
	for name, want := range map[string]struct {
		nodes, edges     int
		diameter, weight float64
		note             string
	}{
		"karate": {34, 78, 5, 231, "the node IDs in the file start at 0, so the nodes were renumbered: " +
			"0 is now 1, 1 is now 2, 2 is now 3, 3 is now 4, and so on (see file_ids in"},
		"cycle":      {6, 6, 3, 6, "0 is now 1"},
		"florentine": {15, 20, 5, 20, `have names, so the nodes were renumbered: "Acciaiuoli" is now 1`},
		"grid":       {12, 17, 5, 17, `"(0, 3)" is now 4, and so on (see file_names in`},
	} {
		t.Run(name, func(t *testing.T) {
			g, err := Generate(Spec{Kind: File, Path: "testdata/networkx/" + name + ".edgelist"})
			require.NoError(t, err)
			weight := 0.0
			for e := range g.edges() {
				weight += e.weight
			}
			assert.Equal(t, want.nodes, g.Len())
			assert.Equal(t, want.edges, g.EdgeCount())
			assert.Equal(t, want.diameter, Describe(g, true).Diameter.Value)
			assert.Equal(t, want.weight, weight)
			assert.Contains(t, g.FileInfo().Note(), want.note)

			same, err := Generate(Spec{Kind: File, Path: "testdata/networkx/" + name + ".json"})
			require.NoError(t, err)
			assert.Equal(t, g, same)
		})
	}
}

func TestReadNodeLinkNames(t *testing.T) {
	const nodes = `{"nodes": [{"id": "b"}, {"id": [1, "x"]}, {"id": 7}, {"id": 0}], "edges": `
	g, err := read(nodes+`[{"source": "b", "target": 7}, {"source": [1, "x"], "target": "0"}]}`, NodeLink)
	require.NoError(t, err)
	assert.Equal(t, FileInfo{Names: []string{"0", "7", "(1, 'x')", "b"}}, g.FileInfo())
	assert.Equal(t, [][2]int{{1, 3}, {2, 4}}, pairList(g))
	assert.ErrorContains(t, g.disconnectedError("f"), `which contain the nodes "0" and "7"`)

	_, err = read(nodes+`[{"source": "b", "target": "c"}]}`, NodeLink)
	assert.EqualError(t, err, `an edge names the node "c", which does not exist`)
}

// NetworkX reads "edges" from 3.6 on, and "links" before.
func TestLinksAndEdges(t *testing.T) {
	var file bytes.Buffer
	require.NoError(t, Write(&file, pathShape(t, 2), NodeLink, WriteOptions{}))
	var keys map[string]json.RawMessage
	require.NoError(t, json.Unmarshal(file.Bytes(), &keys))
	assert.JSONEq(t, `[{"source": 1, "target": 2}]`, string(keys["links"]))
	assert.JSONEq(t, `[{"source": 1, "target": 2}]`, string(keys["edges"]))

	const text = `{"nodes": [{"id": 1}, {"id": 2}, {"id": 3}], "edges": [%s],
		"links": [{"source": 1, "target": 2}, {"source": 2, "target": 3}]}`
	for _, edges := range []string{"", `{"source": 3, "target": 2}, {"source": 1, "target": 2, "weight": 1}`} {
		g, err := read(fmt.Sprintf(text, edges), NodeLink)
		require.NoError(t, err)
		assert.Equal(t, [][2]int{{1, 2}, {2, 3}}, pairList(g))
	}
	for _, edges := range []string{"", `, {"source": 2, "target": 3, "weight": 2}`} {
		_, err := read(fmt.Sprintf(text, `{"source": 1, "target": 2}`+edges), NodeLink)
		assert.EqualError(t, err, `"links" and "edges" differ`)
	}
}

// Read keeps IDs with gaps, so the names belong to these IDs, and nothing was renumbered.
func TestLabelsOfIDsWithGaps(t *testing.T) {
	g, err := read("graph { 2 [label=Rome] 7 [label=Oslo] 2 -- 7 }", DOT)
	require.NoError(t, err)
	info := g.FileInfo()
	assert.Empty(t, info.Note())
	assert.Equal(t, []string{"", "Rome", "Oslo"}, []string{info.Name(1), info.Name(2), info.Name(7)})

	g, err = read("graph { a; b -- c }", DOT)
	require.NoError(t, err)
	info = LargestComponent(g).FileInfo()
	assert.Equal(t, []string{"", "b", "c"}, []string{info.Name(1), info.Name(2), info.Name(3)})
	assert.Contains(t, info.Note(), `"b" is now 2, "c" is now 3`)
}
