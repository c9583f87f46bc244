package topology

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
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

// edgesInFile writes the edges with what the file calls their nodes.
func edgesInFile(g *Graph) string {
	var edges []string
	for e := range g.edges() {
		text := g.file.label(int(e.a)) + "-" + g.file.label(int(e.b))
		if e.weight != 1 {
			text += ":" + weightText(e.weight)
		}
		edges = append(edges, strings.ReplaceAll(strings.ReplaceAll(text, `\"`, "`"), `"`, ""))
	}
	return strings.Join(edges, " | ")
}

func TestReadNamesAndHeaders(t *testing.T) {
	const header = "line 1 was read as a header"
	for name, test := range map[string]struct{ text, edges, remark string }{
		"from zero":          {"0 1\n1 2\n2 0\n", "0-1 | 0-2 | 1-2", ""},
		"from zero, gaps":    {"9 0 2\n4 9\n", "0-9:2 | 4-9", ""},
		"names":              {"Paris Rome\nBerlin Paris 2\n", "Berlin-Paris:2 | Paris-Rome", ""},
		"one edge":           {"a b", "a-b", ""},
		"digits in names":    {"n10 n2\nn2 n1\n", "n1-n2 | n2-n10", ""},
		"names like titles":  {"node1 node2\nnode2 node3\n", "node1-node2 | node2-node3", ""},
		"flow network":       {"source target\nsource a\n", "a-source | source-target", ""},
		"names like numbers": {"Nan Inf\nInf 10.0.0.1\n", "10.0.0.1-Inf | Inf-Nan", ""},
		"a few numbers":      {"Dune 1984\nDune Emma\nEmma 1e35\n", "1984-Dune | 1e35-Emma | Dune-Emma", ""},
		"mixed by networkx":  {"1 2 {}\n2 hub {}\n", "1-2 | 2-hub", ""},
		"named like DOT":     {"graph theory {}\n", "graph-theory", ""},
		"comment signs":      {"C# F# # sharp\n% none\nC# 50%\n", "50%-C# | C#-F#", ""},
		"blanks in names":    {"New York, Los Angeles,2\r\n", "Los Angeles-New York:2", ""},
		"tabs":               {"Paris, TX\tRome, GA\t2\n", "Paris, TX-Rome, GA:2", ""},
		"comma and tab":      {"a,\tb\n", "a-b", ""},
		"quoted IDs":         {"\"1\",\"2\"\n\"2\",3,\"0.5\"\n", "1-2 | 2-3:0.5", ""},
		"quoted names":       {`"a, ""b""" "# c"`, "# c-a, `b`", ""},
		"tuples, commas":     {"(0, 0),(0, 1),{'weight': 2}\n", "(0, 0)-(0, 1):2", ""},
		"nested tuples":      {"((0, 1), 2) frozenset({1, 2}) 3\n", "((0, 1), 2)-frozenset({1, 2}):3", ""},
		"NumPy":              {"1 2 {'weight': np.float64(0.25)}\n2 3 np.int64(2)\n", "1-2:0.25 | 2-3:2", ""},
		"inner weight":       {"1 2 {'a': {'b': 1, 'weight': 9}, 'c': \", 'weight': 8\"}", "1-2", ""},

		"header":            {"Source,Target,Weight\n1,2,1\n2,3,2\n3,4,\n", "1-2 | 2-3:2 | 3-4", header},
		"any header of IDs": {"a b\n1 2\n", "1-2", header},
		"header of names":   {"\"from\";\"to\"\na;b\n;\n", "a-b", header},
		"header, weight":    {"x,y,weight\nx,b,2\n", "b-x:2", header},
		"after comments":    {"# net\n\nFromNodeId\tToNodeId\n0\t1\n", "0-1", "line 3 was read as a header"},
		"Gephi": {"Source,Target,Type,Id,Weight\n1,2,Undirected,0,2\n", "1-2:2",
			header + ` (ignored columns: "Type", "Id")`},
		"a color": {"from,to,color,weight\n1,2,#0072B2,3 # blue\n", "1-2:3",
			header + ` (ignored columns: "color")`},
		"hashtags": {"a,#go\n#go,b\n", "#go-a", "lines that begin with # or %, such as line 2, " +
			"were read as comments (put such a name in double quotes)"},
		"signs in other columns": {"from,to,label,weight\n1,2,{'a': 1},5\n2,3,slow (old,6\n3,4,# of hops,7\n4,5, #1,8\n",
			"1-2:5 | 2-3:6 | 3-4:7 | 4-5:8", header + ` (ignored columns: "label")`},
		"signs in names": {"Room #1,Hall\nHall,Room #2 # new\nHall,Room (a,3\nHall,Room {b}\n",
			"Hall-Room #1 | Hall-Room #2 | Hall-Room (a:3 | Hall-Room {b}", ""},
		"padded IDs":   {"00 01\n01 11\n", "0-1 | 1-11", ""},
		"pandas index": {",source,target\n0,5,6\n1,6,7\n", "5-6 | 6-7", header},
		"no weights":   {"node_1,node_2,year\n1,2,1999\n", "1-2", header + ` (ignored columns: "year")`},
	} {
		t.Run(name, func(t *testing.T) {
			g, err := read(test.text, EdgeList)
			require.NoError(t, err)
			assert.Equal(t, test.edges, edgesInFile(g))
			assert.Equal(t, test.remark, g.FileInfo().Remark)
		})
	}
}

// None of these may be taken for a list of names.
func TestReadRefusesOtherLayouts(t *testing.T) {
	for name, test := range map[string]struct{ text, want string }{
		"unknown header":   {"person,friend\na,b\n", `line 1: "person" and "friend" occur in no other line`},
		"unknown columns":  {"a,b,c\n1,2,3\n", "neither an edge nor a header"},
		"header alone":     {"source,target\n", "the file has no nodes"},
		"short header":     {"from to\n1 5 6\n", "line 1: the header has 2 fields, but other lines have 3"},
		"long line":        {"from,to,weight\n1,2,0,5\n", "line 2: the header has 3 fields, but this line has 4"},
		"short line":       {"id,from,to\n1,2\n", "line 2: the header has 3 fields, but this line has 2"},
		"repeated header":  {"from,to\n1,2\n2,3\nfrom,to\n", `line 4: "from" is not a node ID`},
		"missing value":    {"from,to\n1,2\n2,NA\n", `line 3: "NA" is not a node ID`},
		"two spellings":    {"\"01\",\"10\"\n\"10\",\"1\"\n", "the ID 1 is written both as 01 and"},
		"title":            {"Edges\n1 2\n", `line 1: "Edges" is not a node ID or an edge`},
		"two separators":   {"a,b\nb c\n", `line 2: "b c" is not a node ID or an edge`},
		"blanks in names":  {"Node 1 2 {}\n", "put them in double quotes"},
		"open quote":       {"\"a,b\n", "a closing quote is missing"},
		"loop":             {"a b\nb b\n", `line 2: edge "b"-"b" is a self-loop`},
		"two weights":      {"a b 1\nb a 2\n", `edge "b"-"a" appears twice`},
		"decimal IDs":      {"1.0 2.0\n2.0 3.0\n", `line 1: "1.0" is not a node ID`},
		"decimal comma":    {"1;2;0,5\n", "too many fields"},
		"matrix":           {",fra,iad\nfra,0,90\niad,91,0\n", "line 1: a node ID is missing"},
		"matrix, a corner": {"rtt,fra,iad\nfra,0,90\niad,91,0\n", "neither an edge nor a header"},
		"adjacency list":   {"0 1 3\n1 2\n2 3\n3\n", "appears to be an adjacency list"},
		"multiline list":   {"0 2\n1 {}\n2 {}\n", "appears to be an adjacency list"},
		"counts":           {"4 3\n0 1\n1 2\n2 3\n", `"4 3", is either an edge or the numbers of nodes`},
		"JSON array":       {"[1, 2],\n[1, 3]\n", "without brackets"},
		"GML":              {"graph [\n node [ id 0 ]\n]\n", "appears to be GML"},
		"Pajek":            {"*Vertices 2\n1 \"a\"\n2 \"b\"\n*Edges\n1 2\n", "appears to be a Pajek network"},
		"DOT":              {"strict graph {\n1 -- 2\n}\n", "appears to be DOT"},
		"XML":              {"<?xml version=\"1.0\"?>\n<graphml/>\n", "appears to be XML"},
		"UTF-16":           {"\xff\xfe1\x00 \x002\x00", "save it as UTF-8"},
		"UTF-16, no mark":  {"1\x00 \x002\x00", "control characters"},
		"CR line ends":     {"0 1 {}\r1 2 {}\r", "a line ends with CR alone"},
		"gzip":             {"\x1f\x8b\b\x00", "decompress it first"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := read(test.text, EdgeList)
			assert.ErrorContains(t, err, test.want)
		})
	}
	for _, format := range []Format{DOT, GEXF, GraphML} {
		_, err := read("1 2", format)
		assert.ErrorContains(t, err, "reading "+string(format)+" is not supported")
	}
}

func TestReadNodeLinkNames(t *testing.T) {
	const nodes = `{"nodes": [{"id": "b"}, {"id": [1, "x"]}, {"id": 7}, {"id": 0}], "edges": `
	g, err := read(nodes+`[{"source": "b", "target": 7}, {"source": [1, "x"], "target": "0"}]}`, NodeLink)
	require.NoError(t, err)
	assert.Equal(t, FileInfo{Names: []string{"0", "7", "(1, 'x')", "b"}}, g.FileInfo())
	assert.Equal(t, [][2]int{{1, 3}, {2, 4}}, pairList(g))
	_, err = renumber(g, "f")
	assert.ErrorContains(t, err, `which contain the nodes "0" and "7"`)

	_, err = read(nodes+`[{"source": "b", "target": "c"}]}`, NodeLink)
	assert.EqualError(t, err, `edge "c"-"b" names a node that does not exist`)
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
		assert.EqualError(t, err, `"links" and "edges" differ at the edge 2-3: delete one of the two lists`)
	}
}

// The numbering must not depend on the order of the lines.
func TestCompareNamesIsATotalOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		names := rapid.SliceOfNDistinct(rapid.StringOfN(rapid.RuneFrom([]rune("019a-")), 0, 4, -1), 2, 8,
			rapid.ID[string]).Draw(t, "names")
		slices.SortFunc(names, compareNames)
		for i, a := range names {
			for _, b := range names[i+1:] {
				require.Negative(t, compareNames(a, b))
				require.Positive(t, compareNames(b, a))
			}
		}
	})
}
