package graphfile

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"math"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"gossip/internal/base/problem"
)

// graphText writes the edges and then the nodes without any, by their names or else their IDs. A value follows
// a colon, that of the other direction a "<", and a weight that differs from the value a slash.
func graphText(g *Graph) string {
	var parts []string
	hasEdge := make([]bool, g.Nodes)
	for k, e := range g.Edges {
		text := nodeText(g, e[0]) + "-" + nodeText(g, e[1])
		hasEdge[e[0]], hasEdge[e[1]] = true, true
		if g.Values != nil && !math.IsNaN(g.Values[k]) {
			text += fmt.Sprint(":", g.Values[k])
			if g.Reverse != nil && g.Reverse[k] != g.Values[k] {
				text += fmt.Sprint("<", g.Reverse[k])
			}
			if g.Weights == nil {
				text += "/-"
			} else if g.Weights[k] != g.Values[k] {
				text += fmt.Sprint("/", g.Weights[k])
			}
		}
		parts = append(parts, text)
	}
	for i := range g.Nodes {
		if !hasEdge[i] {
			parts = append(parts, nodeText(g, int32(i)))
		}
	}
	return strings.Join(parts, " | ")
}

// nodeText returns the name of a node, or else its ID.
func nodeText(g *Graph, i int32) string {
	if g.Names != nil && (g.Names[i] != "" || g.IDs == nil) {
		return g.Names[i]
	}
	return fmt.Sprint(g.IDs[i])
}

type graphCase struct{ text, graph, remarks string }

func checkGraphs(t *testing.T, opts Options, cases map[string]graphCase) {
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			g, err := Read(strings.NewReader(test.text), "", opts)
			require.NoError(t, err)
			assert.Equal(t, test.graph, graphText(g))
			assert.Equal(t, test.remarks, strings.Join(g.Remarks, "; "))
		})
	}
}

type refusalCase struct{ text, err, hint string }

func checkRefusals(t *testing.T, opts Options, cases map[string]refusalCase) {
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			_, err := Read(strings.NewReader(test.text), "", opts)
			require.ErrorContains(t, err, test.err)
			if test.hint != "" {
				assert.Contains(t, problem.HintOf(err), test.hint)
			}
		})
	}
}

// samples returns the same graph in each format that has names, weights and positions.
func samples() map[Format]string {
	return map[Format]string{
		EdgeList: "source,target,weight,source_lat,source_lon\nBern,Zürich,2.5,47,7.5\n",
		GraphML: `<?xml version="1.0" encoding="ISO-8859-1"?>
			<graphml xmlns="http://graphml.graphdrawing.org/xmlns">
			<key id="d0" for="node" attr.name="Latitude"/><key id="d1" for="node" attr.name="Longitude"/>
			<key id="d2" for="node" attr.name="label"/><key id="d3" for="edge" attr.name="weight"/>
			<graph edgedefault="undirected">
			<node id="0"><data key="d0">47</data><data key="d1">7.5</data><data key="d2">Bern</data></node>
			<node id="1"><data key="d2">Zürich</data></node>
			<edge source="1" target="0"><data key="d3"> 2.5 </data></edge></graph></graphml>`,
		GEXF: `<gexf xmlns="http://gexf.net/1.3" version="1.3"><graph>
			<attributes class="node"><attribute id="0" title="lat"/><attribute id="1" title="lng"/></attributes>
			<nodes><node id="a" label="Bern"><attvalues>
			<attvalue for="0" value="47"/><attvalue id="1" value="7.5"/></attvalues></node>
			<node id="b" label="Zürich"/></nodes><edges><edge source="a" target="b" weight="2.5"/></edges>
			</graph></gexf>`,
		GML: "Creator \"x [y]\"\ngraph\n[\n node [ id 0 label \"Bern\" Longitude 7.5 Latitude 47 ]\n" +
			" node [ id 1 label \"Zürich\" graphics [ label \"no\" ] ]\n edge [ source 0 target 1 weight 2.5 ]\n]\n",
		DOT:   "/* a map */\ngraph \"a b\" {\n Bern [lat=47, lon=\"7.5\"]\n Bern -- Zürich [weight=2.5] // near\n}\n",
		Pajek: "% a map\n*Vertices 2\n1 \"Bern\" 0.1 0.2 box lat 47 lon 7.5\n2 Zürich\n*Edges\n1 2 2.5 c Blue\n",
		NodeLink: `{"nodes": [{"id": "Bern", "LAT": 47, "LON": 7.5}, {"id": "Zürich", "lat": NaN}],
			"links": [{"source": "Bern", "target": "Zürich", "weight": 2.5}]}`,
	}
}

func gzipped(text string) string {
	var file bytes.Buffer
	w, _ := gzip.NewWriterLevel(&file, gzip.BestSpeed)
	_, _ = io.WriteString(w, text)
	_ = w.Close()
	return file.String()
}

func TestEveryFormatInEveryEncoding(t *testing.T) {
	for format, text := range samples() {
		utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
		latin1, _ := charmap.ISO8859_1.NewEncoder().String(text)
		for name, file := range map[string]string{
			"plain": text, "BOM": "\ufeff" + text, "UTF-16": utf16, "Latin-1": latin1, "gzip": gzipped(utf16),
			"CR": strings.ReplaceAll(text, "\n", "\r"), "CRLF": strings.ReplaceAll(text, "\n", "\r\n"),
		} {
			t.Run(string(format)+"/"+name, func(t *testing.T) {
				g, err := Read(iotest.OneByteReader(strings.NewReader(file)), "", Options{})
				require.NoError(t, err)
				assert.Equal(t, format, g.Format)
				assert.Equal(t, "Bern-Zürich:2.5", graphText(g))
				assert.Equal(t, "[[47 7.5] [NaN NaN]]", fmt.Sprint(g.Positions))
				assert.Equal(t, name == "Latin-1", strings.Contains(g.Summary(), "Latin-1"))
			})
		}
	}
}

func TestContentComesBeforeTheExtension(t *testing.T) {
	for _, test := range []struct{ path, text, graph string }{
		{"x.ADJLIST.gz", gzipped("1 2 4\n2 3\n"), "1-2 | 1-4 | 2-3"},
		{"x.gml", "1 2\n", "1-2"},
		{"x.mtx", "4 4 2\n2 1\n3 2\n", "1-2 | 2-3 | 4"},
		{"x.mtx", "2 1\n3 2\n", "1-2 | 2-3"},
		{"x.sif", "1 pp 2\n2 pd 3\n", "1-2 | 2-3"},
		{"x.net", "a b\n", "a-b"},
		{"x.json", "graph { a -- b }", "a-b"},
		{"x.dot", "graph{}", ""},
	} {
		g, err := Read(strings.NewReader(test.text), test.path, Options{})
		if test.graph == "" {
			assert.EqualError(t, err, "the file has no nodes")
		} else if assert.NoError(t, err, test.path) {
			assert.Equal(t, test.graph, graphText(g))
		}
	}
}

func TestDamagedFiles(t *testing.T) {
	whole := gzipped(strings.Repeat("1 2\n2 3\n", 10_000))
	checkRefusals(t, Options{}, map[string]refusalCase{
		"empty":     {"", "the file is empty", ""},
		"cut gzip":  {whole[:len(whole)-9], "the gzip data is damaged or incomplete", "again"},
		"gzip bomb": {gzipped("#" + strings.Repeat(" ", 2*(8<<20))), "expands by more", "decompress"},
		"ZIP":       {"PK\x03\x04....", "a ZIP archive or a spreadsheet", "CSV"},
		"bzip2":     {"BZh91AY&SY..", "compressed with bzip2", "decompress"},
		"binary":    {"\x7fELF\x02\x01\x01\x00", "the file is not text", ""},
	})
}

// endless returns a text that repeats its second part without end.
func endless(begin, repeated string) io.Reader {
	block, at := strings.Repeat(repeated, 1+4096/len(repeated)), 0
	return io.MultiReader(strings.NewReader(begin), readerFunc(func(p []byte) (int, error) {
		n := copy(p, block[at:])
		at = (at + n) % len(block)
		return n, nil
	}))
}

func TestEndlessInput(t *testing.T) {
	const tooDeep = "the nesting exceeds the limit of 100 levels"
	for _, test := range []struct{ begin, repeated, want string }{
		{"<graphml>", "<a>", tooDeep},
		{"<graphml><graph>", `<node id="1"><data>`, tooDeep},
		{"graph [", " a [", tooDeep},
		{"graph { ", "{", tooDeep},
		{"graph { ", "a -- subgraph {", tooDeep},
		{`{"a":`, "[", tooDeep},
		{"", "{}\n", "line 2: invalid JSON"},
		{`{"links": [`, `{"source": 1, "target": 2},`, "more than 32 MiB of text without a new node or edge"},
		{"1 2\n", "3 ", "line 2 is longer than the limit of 16 MiB"},
		{"*Vertices 1\n", "1 a" + strings.Repeat(" ", 4000) + "\n",
			"more than 32 MiB of text without a new node or edge"},
	} {
		_, err := Read(endless(test.begin, test.repeated), "", Options{})
		assert.ErrorContains(t, err, test.want, test.begin)
	}
}

// Lines and characters may cross the boundaries of the buffers, and the edges are sorted in several passes.
func TestLargeFile(t *testing.T) {
	const nodes = 12_000
	var text strings.Builder
	for i := nodes - 1; i > 0; i-- {
		fmt.Fprintf(&text, "größer-%d größer-%d %d\n", i, i/2, i)
	}
	g, err := Read(strings.NewReader(text.String()), "", Options{})
	require.NoError(t, err)
	require.Len(t, g.Edges, nodes-1)
	assert.Empty(t, g.Remarks)
	for k, e := range g.Edges {
		if e != [2]int32{int32(k+1) / 2, int32(k + 1)} || g.Values[k] != float64(k+1) {
			t.Fatalf("edge %d is %v with %v", k, e, g.Values[k])
		}
	}
}

func TestInfinityAtTheEndOfABlock(t *testing.T) {
	const begin, end = `{"links": [[1, 2, `, `-Infinity], [2, 3, -1]]}`
	for shift := range 3 {
		text := begin + strings.Repeat(" ", beginningSize-len(begin)-shift) + end
		g, err := Read(strings.NewReader(text), "", Options{})
		require.NoError(t, err)
		assert.Equal(t, "1-2 | 2-3:-1", graphText(g))
	}
}

type readerFunc func(p []byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }
