package topology

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gossip/internal/test/property"
	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func allFormats() []Format { return []Format{EdgeList, CSV, TSV, NodeLink, DOT, GEXF, GraphML, GML} }

func TestFormatFromPath(t *testing.T) {
	for path, want := range map[string]Format{
		"a.txt": EdgeList, "a.edges": EdgeList, "dir.json/a.CSV": CSV, "a.tsv": TSV, "a.gml": GML,
		"net.json": NodeLink, "x.y.dot": DOT, "x.gv": DOT, "/tmp/X.GEXF": GEXF, "x.graphml": GraphML,
	} {
		got, err := FormatFromPath(path)
		require.NoError(t, err)
		assert.Equal(t, want, got, path)
	}
	_, err := FormatFromPath("net.xlsx")
	assert.EqualError(t, err,
		`unknown graph file extension ".xlsx": use .txt, .csv, .tsv, .json, .dot, .gexf, .gml or .graphml`)
}

// Reading a written graph returns the same graph.
func TestRoundTrip(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		g, opts := drawAttributes(t, drawWeights(t, drawGraph(t, 1, 8))), drawOptions(t)
		for _, format := range allFormats() {
			var file bytes.Buffer
			require.NoError(t, Write(&file, g, format, opts))
			back, err := read(file.String(), format)
			require.NoError(t, err, file.String())
			requireSameGraph(t, g, back, file.String())
			for i := range g.Len() {
				name := ""
				if names := back.FileInfo().Names; names != nil {
					name = names[i]
				}
				require.Equal(t, opts.contents(g, format).nodeName(g.ID(i)), name, file.String())
			}
		}
	})
}

func requireSameGraph(t require.TestingT, g, back *Graph, file string) {
	require.Equal(t, slices.Collect(g.IDs()), slices.Collect(back.IDs()), file)
	require.Equal(t, slices.Collect(g.edges()), slices.Collect(back.edges()), file)
	require.Equal(t, g.Weighted(), back.Weighted(), file)
	for i := range g.Len() {
		require.Equal(t, g.coordinates(g.ID(i)), back.coordinates(g.ID(i)), file)
		for k := range g.Degree(i) {
			if value, ok := g.EdgeValue(i, k); ok {
				again, _ := back.EdgeValue(i, k)
				require.Equal(t, value, again, file)
			}
		}
	}
}

// drawAttributes returns the graph with or without edge values and positions, of which some are missing.
func drawAttributes(t *rapid.T, g *Graph) *Graph {
	number := rapid.SampledFrom([]float64{0, 1, -2.5, 1.0 / 3, math.NaN()})
	if rapid.Bool().Draw(t, "values") {
		g = g.WithEdgeValues(func(int, int) float64 { return number.Draw(t, "value") })
	}
	if rapid.Bool().Draw(t, "directions") {
		g = g.WithDirectedEdgeValues(func(int, int) float64 { return float64(rapid.IntRange(0, 2).Draw(t, "value")) })
	}
	if rapid.Bool().Draw(t, "positions") {
		positions := make([]Position, g.Len())
		for i := range positions {
			positions[i] = Position{number.Draw(t, "latitude"), -74.25}
		}
		g = g.WithPositions(positions)
	}
	return g
}

func TestWriteCSV(t *testing.T) {
	g, err := NewGraph(3, [][2]int32{{1, 2}})
	require.NoError(t, err)
	labels := []string{"=1+1", `a, "b"`, "Gossip-Node-3"}
	opts := WriteOptions{Name: "net", Node: func(id int) NodeInfo { return NodeInfo{Label: labels[id-1]} }}
	for format, want := range map[Format]string{
		CSV: "source,target,source_label,target_label\n3,,,\n1,2,'=1+1,\"a, \"\"b\"\"\"\n",
		TSV: "source\ttarget\tsource_label\ttarget_label\n3\t\t\t\n1\t2\t'=1+1\t\"a, \"\"b\"\"\"\n",
	} {
		var file strings.Builder
		require.NoError(t, Write(&file, g, format, opts))
		assert.Equal(t, want, file.String())
	}
}

// drawOptions draws texts that are hard to write, such as quotes and comment signs.
func drawOptions(t *rapid.T) WriteOptions {
	text := rapid.SampledFrom([]string{"", "plain", `"quoted"`, `back\slash\`, "<b>", "a & b", "}];",
		"größer", "🦀", "--", "->", "/* x */", "// y", "# z", "strict", "node", "3", "'", "]]>",
		"New York, NY", "#1", "=1+1", "'=x", "007", "(a", "b)", "{'a': 1}", "a;b\tc", "two\nlines", "&amp;",
		"no\u00a0break", `\n`, `\N`})
	if rapid.Bool().Draw(t, "nothing") {
		return WriteOptions{}
	}
	label, other := text.Draw(t, "label"), text.Draw(t, "other label")
	return WriteOptions{
		Name:  text.Draw(t, "name"),
		Facts: map[string]any{"kind": text.Draw(t, "kind"), "seed": uint64(1<<64 - 1), "p": 0.1},
		Node: func(id int) NodeInfo {
			return []NodeInfo{{}, {Label: label}, {Label: other, Color: "#0072b2", Group: id}}[id%3]
		},
	}
}

// drawWeights returns the graph with or without weights.
func drawWeights(t *rapid.T, g *Graph) *Graph {
	if rapid.Bool().Draw(t, "without weights") {
		return g
	}
	weight := rapid.OneOf(rapid.Float64Range(MinWeight, MaxWeight),
		rapid.SampledFrom([]float64{1, MinWeight, MaxWeight, 0.1, 1.0 / 3}))
	weighted, err := g.WithWeights(func(int, int) float64 { return weight.Draw(t, "weight") })
	require.NoError(t, err)
	return weighted
}

// The files as they are written: see testdata/formats.
func TestWrite(t *testing.T) {
	g, err := NewGraphWithIDs([]int{1, 3, 4}, [][2]int32{{1, 4}})
	require.NoError(t, err)
	opts := WriteOptions{
		Name:  "default",
		Facts: map[string]any{"kind": "file", "seed": uint64(7)},
		Node: func(id int) NodeInfo {
			return NodeInfo{Label: fmt.Sprintf("Gossip-Node-%d", id), Group: id % 2, Color: "#0072b2"}
		},
	}
	for _, format := range allFormats() {
		t.Run(string(format), func(t *testing.T) {
			var got bytes.Buffer
			require.NoError(t, Write(&got, g, format, opts))
			name := filepath.Join("testdata", "formats",
				"written."+strings.ReplaceAll(string(format), " ", "-"))
			want, err := os.ReadFile(name)
			require.NoError(t, err)
			assert.Equal(t, string(want), got.String())
		})
	}
}

func TestWriteRefuses(t *testing.T) {
	g := pathShape(t, 2)
	red := WriteOptions{Node: func(int) NodeInfo { return NodeInfo{Color: "red"} }}
	assert.ErrorContains(t, Write(&bytes.Buffer{}, g, GEXF, red), `"red" is not a color such as #0072B2`)
	assert.EqualError(t, Write(&bytes.Buffer{}, g, "SIF", WriteOptions{}), `"SIF" is not a graph format`)
	assert.ErrorContains(t, Write(&bytes.Buffer{}, completeGraph(5000), DOT, WriteOptions{}), "too many for DOT")
}

// Write reports a full disk, and stops early.
func TestWriteReportsAFullDisk(t *testing.T) {
	for _, format := range testenv.Sample(4, allFormats()) {
		assert.ErrorIs(t, Write(fullDisk{}, gridShape(t, 100, 100), format, WriteOptions{}),
			os.ErrClosed, format)
	}
	assert.ErrorIs(t, Write(fullDisk{}, completeGraph(1_000_000), EdgeList, WriteOptions{}), os.ErrClosed)
	assert.ErrorIs(t, Write(fullDisk{}, completeGraph(100_000), GraphML, WriteOptions{}), os.ErrClosed)
}

type fullDisk struct{}

func (fullDisk) Write([]byte) (int, error) { return 0, os.ErrClosed }

func TestReadFile(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) string {
		path := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		return path
	}
	const nodes = `{"nodes": [{"id": 1}, {"id": 2}, {"id": 3}], `
	const links = `[{"source": 1, "target": 2}, {"source": 3, "target": 2}]}`
	for name, text := range map[string]string{
		"a.txt":      "1 2\n2 3",
		"b.json":     nodes + `"edges": ` + links,
		"noending":   "1 2\n2 3",
		"json":       " \n" + nodes + `"links": ` + links,
		"other.dat":  "\ufeff1 2\n2 3",
		"marked.csv": "\ufeff1,2\r\n2,3\r\n",
	} {
		g, err := ReadFile(write(name, text))
		require.NoError(t, err, name)
		assert.Equal(t, [][2]int{{1, 2}, {2, 3}}, pairList(g), name)
	}

	_, err := ReadFile(filepath.Join(dir, "missing.txt"))
	assert.ErrorIs(t, err, os.ErrNotExist)
	assert.EqualError(t, err, "read graph: open "+dir+"/missing.txt: no such file or directory")
	_, err = ReadFile(dir)
	assert.ErrorContains(t, err, "is a directory")
	_, err = ReadFile(write("empty", ""))
	assert.EqualError(t, err, "read graph: "+dir+"/empty: the file is empty")
	_, err = ReadFile(write("empty.json", ""))
	assert.EqualError(t, err, "read graph: "+dir+"/empty.json: the file is empty")
	_, err = ReadFile(write("bad.txt", "1 2\n1,,1\n"))
	assert.EqualError(t, err,
		"read graph: "+dir+"/bad.txt: line 2: a node ID is missing")
}
