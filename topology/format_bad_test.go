package topology

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// read reads a graph in one of the formats that can be read.
func read(text string, format Format) (*Graph, error) {
	return Read(strings.NewReader(text), format)
}

func TestReadAccepts(t *testing.T) {
	tests := []struct {
		name   string
		format Format
		text   string
		ids    []int
		edges  [][2]int
	}{
		{"comments", EdgeList, "# SNAP\n% KONECT\n\n1\t2 # here\n 2  3\r\n", []int{1, 2, 3},
			[][2]int{{1, 2}, {2, 3}}},
		{"both directions", EdgeList, "1 2\n2 1\n1 2\n", []int{1, 2}, [][2]int{{1, 2}}},
		{"weights", EdgeList, "1 2 0.5\n2;3;1e3\n3, 4 ,7\n4, 5 2\n", []int{1, 2, 3, 4, 5},
			[][2]int{{1, 2}, {2, 3}, {3, 4}, {4, 5}}},
		{"dictionaries", EdgeList, "1 2 {}\n2 3 {'color': '#fff', 'weight': 3}\n", []int{1, 2, 3},
			[][2]int{{1, 2}, {2, 3}}},
		{"isolated nodes", EdgeList, "7\n1 2\n1000000000\n7\n2", []int{1, 2, 7, 1000000000},
			[][2]int{{1, 2}}},
		{"zeros in front", EdgeList, "007 1", []int{1, 7}, [][2]int{{1, 7}}},

		{"strings", NodeLink, `{"nodes":[{"id":"1"},{"id":2}],"links":[{"source":"2","target":1}]}`,
			[]int{1, 2}, [][2]int{{1, 2}}},
		{"edges first", NodeLink, `{"edges":[{"source":1,"target":2,"value":[[{}]]}],"multigraph":false,
			"nodes":[{"id":2,"x":{"y":[1,2]}},{"id":1}],"graph":{"a":[{"b":[]}]},"directed":false,"z":null}`,
			[]int{1, 2}, [][2]int{{1, 2}}},
		{"no links", NodeLink, `{"nodes":[{"id":4}]}`, []int{4}, nil},
	}
	for _, test := range tests {
		t.Run(string(test.format)+"/"+test.name, func(t *testing.T) {
			g, err := read(test.text, test.format)
			require.NoError(t, err)
			var ids []int
			for id := range g.IDs() {
				ids = append(ids, id)
			}
			assert.Equal(t, test.ids, ids)
			assert.Equal(t, test.edges, pairList(g))
		})
	}
}

func TestReadRefuses(t *testing.T) {
	tests := []struct {
		name   string
		format Format
		text   string
		want   string
	}{
		{"name among IDs", EdgeList, "1 2\n1 n3\n", `line 2: "n3" is not a node ID, but at least half`},
		{"fraction", EdgeList, "1 2.0", `line 1: "2.0" is not a node ID`},
		{"negative", EdgeList, "1 -3", "line 1: -3 is not a node ID: IDs are not negative"},
		{"huge", EdgeList, "1 1000000001",
			"line 1: 1000000001 is too large for a node ID: the maximum is 1000000000"},
		{"beyond 64 bits", EdgeList, "1 99999999999999999999", "line 1: 99999999999999999999 is too large"},
		{"very long", EdgeList, "1 " + strings.Repeat("9", 100),
			"line 1: " + strings.Repeat("9", 40) + "... is too large"},
		{"loop", EdgeList, "\n\n3 3", "line 3: edge 3-3 is a self-loop"},
		{"adjacency list", EdgeList, "1 2 3 4",
			"line 1: too many fields: write one edge per line, as two IDs and an optional weight"},
		{"word for weight", EdgeList, "1 2 heavy",
			`line 1: "heavy" is not a weight: weights are numbers from 0.000001 to 1000000, such as 2.5`},
		{"comma alone", EdgeList, "1,,2", "line 1: a node ID is missing"},
		{"comma first", EdgeList, ",1", "line 1: a node ID is missing"},
		{"comments only", EdgeList, "# nothing\n\n", "the file has no nodes"},
		{"binary", EdgeList, "1 2\n\x7fELF\x02\x00\x01", `line 2: "\x7fELF\x02\x00\x01" is not a node ID`},
		{"Latin 1", EdgeList, "gr\xfc 2", `line 1: "gr\xfc" is not a node ID`},
		{"XML", EdgeList, "<graphml>", `line 1: "<graphml>" is not a node ID`},
		{"one long line", EdgeList, strings.Repeat("1 ", 1<<20),
			"line 1 is longer than 65536 bytes: this is not an edge list"},

		{"not JSON", NodeLink, "graph {}", "invalid character 'g' looking for beginning of value"},
		{"binary", NodeLink, "\x00\x01\x02", "invalid character '\\x00'"},
		{"list", NodeLink, "[1, 2]",
			`expected node-link JSON such as {"nodes": [{"id": 1}, {"id": 2}], ` +
				`"links": [{"source": 1, "target": 2}]}: unexpected array`},
		{"other JSON", NodeLink, `{"id": 3}`, "the file has no nodes"},
		{"cut", NodeLink, `{"nodes": [{"id": 1}, {"id"`, "unexpected EOF"},
		{"cut at the end", NodeLink, `{"nodes": [{"id": 1}]`, "unexpected EOF"},
		{"more", NodeLink, `{"nodes": [{"id": 1}]} {}`, "unexpected data after the graph"},
		{"no nodes", NodeLink, `{"nodes": [], "links": []}`, "the file has no nodes"},
		{"nodes no list", NodeLink, `{"nodes": {}}`, `unexpected object at "nodes"`},
		{"node no object", NodeLink, `{"nodes": [{"id": 1}, 2]}`, `unexpected number at "nodes"`},
		{"no id", NodeLink, `{"nodes": [{"name": 1}]}`, `element 1 of "nodes": a node ID is missing`},
		{"null id", NodeLink, `{"nodes": [{"id": null}]}`, `element 1 of "nodes": a node ID is missing`},
		{"fraction", NodeLink, `{"nodes": [{"id": 1.5}]}`, `element 1 of "nodes": "1.5" is not a node ID`},
		{"huge", NodeLink, `{"nodes": [{"id": 5000000000}]}`,
			`element 1 of "nodes": 5000000000 is too large`},
		{"node twice", NodeLink, `{"nodes": [{"id": 1}, {"id": 1}]}`, "node 1 appears twice"},
		{"loop", NodeLink, `{"nodes": [{"id": 1}], "links": [{"source": 1, "target": 1}]}`,
			`element 1 of "links": edge 1-1 is a self-loop`},
		{"edge twice", NodeLink,
			`{"nodes": [{"id": 1}, {"id": 2}],
			"edges": [{"source": 1, "target": 2}, {"source": 2, "target": 1}]}`,
			"edge 1-2 appears twice"},
		{"no target", NodeLink, `{"nodes": [{"id": 1}], "links": [{"source": 1}]}`,
			`element 1 of "links": a node ID is missing`},
		{"unknown end", NodeLink, `{"nodes": [{"id": 1}], "links": [{"source": 1, "target": 2}]}`,
			"edge 1-2 names a node that does not exist"},
		{"directed", NodeLink, `{"directed": true}`,
			"the graph is directed: only undirected graphs are supported"},
		{"multigraph", NodeLink, `{"multigraph": true}`,
			"the graph is a multigraph: only simple graphs are supported"},
		{"directed?", NodeLink, `{"directed": "no"}`, `unexpected string at "directed"`},
		{"deep in a node", NodeLink, `{"nodes": [{"x": ` + strings.Repeat("[", 20000), "exceeded max depth"},
	}
	for _, test := range tests {
		t.Run(string(test.format)+"/"+test.name, func(t *testing.T) {
			_, err := read(test.text, test.format)
			assert.ErrorContains(t, err, test.want)
		})
	}
}
