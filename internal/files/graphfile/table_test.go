package graphfile

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestNamesAndHeaders(t *testing.T) {
	const header = "line 1 was read as a header"
	checkGraphs(t, Options{}, map[string]graphCase{
		"from zero":          {"0 1\n1 2\n2 0\n", "0-1 | 0-2 | 1-2", ""},
		"from zero, gaps":    {"9 0 0.5\n4 9\n", "0-9:0.5 | 4-9", oneMissing},
		"names":              {"Paris Rome\nBerlin Paris 2\n", "Berlin-Paris:2 | Paris-Rome", oneMissing},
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
		"quoted IDs":         {"\"1\",\"2\"\n\"2\",3,\"0.5\"\n", "1-2 | 2-3:0.5", oneMissing},
		"quoted names":       {`"a, ""b""" "# c"`, "# c-a, \"b\"", ""},
		"tuples, commas":     {"(0, 0),(0, 1),{'weight': 2}\n", "(0, 0)-(0, 1):2", ""},
		"nested tuples":      {"((0, 1), 2) frozenset({1, 2}) 3\n", "((0, 1), 2)-frozenset({1, 2}):3", ""},
		"NumPy":              {"1 2 {'weight': np.float64(0.25)}\n2 3 np.int64(2)\n", "1-2:0.25 | 2-3:2", ""},
		"inner weight":       {"1 2 {'a': {'b': 1, 'weight': 9}, 'c': \", 'weight': 8\"}", "1-2", ""},

		"header": {"Source,Target,Weight\n1,2,1\n2,3,2\n3,4,\n", "1-2:1 | 2-3:2 | 3-4",
			header + "; " + oneMissing},
		"any header of IDs": {"a b\n1 2\n", "1-2", header},
		"header of names":   {"\"from\";\"to\"\na;b\n;\n", "a-b", header},
		"header, weight":    {"x,y,weight\nx,b,2\n", "b-x:2", header + ` with the nodes in "x" and "y"`},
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
			"Hall-Room #1 | Hall-Room #2 | Hall-Room (a:3 | Hall-Room {b}", "found no number for 3 edges"},
		"padded IDs":   {"00 01\n01 11\n", "0-1 | 1-11", ""},
		"pandas index": {",source,target\n0,5,6\n1,6,7\n", "5-6 | 6-7", header},
		"no weights":   {"node_1,node_2,year\n1,2,1999\n", "1-2", header + ` (ignored columns: "year")`},
	})
}

const oneMissing = "found no number for 1 edge"

func TestTablesOfOtherPrograms(t *testing.T) {
	const header, counts = "line 1 was read as a header", "skipped the counts of nodes and edges in line "
	const orData = " (to read them as data, add --graph-header no)"
	const commas = `read commas as decimal separators ("0,5" is 0.5)`
	checkGraphs(t, Options{}, map[string]graphCase{
		"SNAP": {"# Directed graph: x\n# FromNodeId\tToNodeId\n0\t1\n1\t0\n1\t1\n", "0-1",
			"ignored the direction of the edges; dropped 1 self-loop; merged 1 reverse or parallel edge"},
		"different numbers": {"1 2 11\n1 2 10\n2 3 5\n3 2\n", "1-2:10 | 2-3:5",
			"merged 2 reverse or parallel edges, and kept the smallest number where they differ"},
		"KONECT times": {"% sym unweighted\n1 2 1 1100000000\n", "1-2:1", "ignored the columns from 4 on"},
		"KONECT bipartite": {"% bip unweighted\n% 3 2 2\n1 1\n2 1\n", "left1-right1 | left2-right1",
			"the graph is bipartite, so its nodes are named left1, right1 and so on; " +
				"the file declares 3 edges, but lists 2"},
		"arrows":        {"a -> b 2\nb -> c 3\n", "a-b:2 | b-c:3", ""},
		"dashes":        {"1 -- 2\n2 -- 3\n", "1-2 | 2-3", ""},
		"CAIDA":         {"1|2|-1\n2|3|0\n", "1-2:-1 | 2-3:0", ""},
		"CAIDA sources": {"1|2|0|bgp,mlp\n2|3|-1|bgp\n", "1-2:0 | 2-3:-1", "ignored the columns from 4 on"},
		"Rocketfuel": {"San+Jose,+CA1 Reno,+NV2 4\nReno,+NV2 Perth3 9\n",
			"Perth3-Reno,+NV2:9 | Reno,+NV2-San+Jose,+CA1:4", ""},
		"numbered names": {"Host 1,Host 2\n", "Host 1-Host 2", ""},
		"SNAP, cut":      {"# Nodes: 3 Edges: 2\n0\t1\n", "0-1", "the file declares 2 edges, but lists 1"},
		"senders":        {"day,sender,receiver\n9,1,2\n", "1-2", header + ` (ignored columns: "day")`},
		"time first": {"time,i,j\n9,1,2\n", "1-2",
			header + ` with the nodes in "i" and "j" (ignored columns: "time")`},
		"bars in names": {"gi|1 gi|2\n", "gi|1-gi|2", ""},
		"float IDs":     {"1.0 2.000e+00\n2 1e+05\n", "1-2 | 2-100000", ""},
		"any integer": {"-3 99999999999999999999\n-99999999999999999999 -3\n-3 20000000\n",
			"-99999999999999999999--3 | -3-20000000 | -3-99999999999999999999", ""},
		"IDs and names":   {"1 apple\n2 apple\n", "1-apple | 2-apple", ""},
		"text column":     {"1,2,Undirected\n", "1-2", "ignored the columns from 3 on"},
		"missing numbers": {"1 2 NA\n1 3 inf\n1 4 2\n", "1-2 | 1-3 | 1-4:2", "found no number for 2 edges"},
		"durations": {"1 2 {'delay': '1.5s', 'weight': 2}\n", "1-2:1500/2",
			`took the numbers of the edges from "delay"`},

		"decimal comma": {"1;2;0,5\n2;3;1.234,5\n3;4;1\u00a0000\n", "1-2:0.5 | 2-3:1234.5 | 3-4:1000",
			commas},
		"comma and blanks": {"a b 0,5\n", "a-b:0.5", commas},
		"comma in quotes":  {"1,2,\"0,5\"\n", "1-2:0.5", commas},
		"sep":              {"sep=;\na,x;b\n", "a,x-b", ""},
		"title": {"My net;;\n;;\nfrom;to\n1;2\n", "1-2",
			"skipped 2 lines above the header; line 3 was read as a header"},
		"line break in cell": {"from,to,note\n1,2,\"a\nb\"\n", "1-2", header + ` (ignored columns: "note")`},
		"R table":            {"\"from\" \"to\"\n\"1\" \"a\" \"b\"\n", "a-b", header},
		"pandas, no titles":  {",0,1\n0,5,6\n", "5-6", header + ` with the nodes in "0" and "1"`},
		"unknown titles": {"a,b,Latency (ms)\nx,y,2\n", "x-y:2/-",
			header + ` with the nodes in "a" and "b"; took the numbers of the edges from "Latency (ms)"`},
		"empty target": {"from,to\n1,2\n4,\n", "1-2 | 4", header + "; found no second node in 1 line"},
		"no target":    {"from,to,weight\n1,2,3\n4,,\n", "1-2:3 | 4", header + "; found no second node in 1 line"},

		"counts": {"4 5\n1 2\n2 3\n3 4\n4 1\n1 3\n", "1-2 | 1-3 | 1-4 | 2-3 | 3-4",
			counts + "1" + orData},
		"counts, from 0":      {"3 2\n0 1\n1 2\n", "0-1 | 1-2", counts + "1" + orData},
		"counts of a ring":    {"3 3\n1 2\n2 3\n3 1\n", "1-2 | 1-3 | 2-3", counts + "1" + orData},
		"counts of names":     {"3 2\na b\nb c\n", "a-b | b-c", counts + "1" + orData},
		"counts in two lines": {"3\n2\n0 1\n1 2\n", "0-1 | 1-2", counts + "2" + orData},
		"counts with unused IDs": {"9 3\n0 1\n1 2\n2 4\n", "0-1 | 1-2 | 2-4",
			counts + "1" + orData + "; left out 5 nodes that no line names"},
		"counts with a gap": {"4 2\n0 2\n2 3\n", "0-2 | 2-3",
			counts + "1" + orData + "; left out 1 node that no line names"},
		"an edge to the last node": {"4 2\n1 2\n2 3\n", "1-2 | 2-3 | 2-4",
			"line 1 was read as an edge (if it has the counts of nodes and edges, add --graph-header yes)"},
		"counts or an edge": {"3 2\n2 1\n1 3\n", "1-2 | 1-3 | 2-3",
			"line 1 was read as an edge (if it has the counts of nodes and edges, add --graph-header yes)"},
		"a lone node first": {"3\n1 2\n2 4\n", "1-2 | 2-4 | 3", ""},
	})
}

func TestAdjacencyListsAndMatrices(t *testing.T) {
	const detected = "each line has a node and its neighbors (if it has one edge, add --graph-format edgelist)"
	const networkx = "#x.py\n# GMT Sat Dec 26\n# \n"
	checkGraphs(t, Options{}, map[string]graphCase{
		"networkx":   {networkx + "1 2 3\n2 3\n", "1-2 | 1-3 | 2-3", ""},
		"multiline":  {networkx + "a 2\nb {'weight': 2}\nc {'weight': 3}\nb 0\n", "a-b:2 | a-c:3", ""},
		"colons":     {"1: 2, 3\n2:\n", "1-2 | 1-3", ""},
		"long lines": {"a b c d\nb c\nc\nd\n", "a-b | a-c | a-d | b-c", detected},
		"some weights": {"1 2 3\n2 3\n", "1-2:3 | 2-3",
			"the third column has the numbers of the edges (if it has " +
				"further neighbors, add --graph-format adjlist); " + oneMissing},
		"0 and 1": {",a,b,c\na,0,1,0\nb,0,0,1\nc,0,0,0\n", "a-b:1 | b-c:1", "each 1 is an edge"},
	})
}

func TestWeightsThatCouldBeNeighbors(t *testing.T) {
	const doubt = "the third column has the numbers of the edges (if it has further neighbors, add " +
		"--graph-format adjlist)"
	checkGraphs(t, Options{}, map[string]graphCase{
		"path":      {"1 2 3\n2 3 4\n3 4 1\n", "1-2:3 | 2-3:4 | 3-4:1", ""},
		"ring":      {"1 2 4\n2 3 1\n3 4 2\n4 1 3\n", "1-2:4 | 1-4:3 | 2-3:1 | 3-4:2", doubt},
		"triangle":  {"1 2 3\n2 3 1\n3 1 2\n", "1-2:3 | 1-3:2 | 2-3:1", doubt},
		"lone node": {"1 2 4\n2 3\n3 4\n4\n", "1-2:4 | 2-3 | 3-4", doubt + "; found no number for 2 edges"},
	})
	var ratings strings.Builder // longer than the sample
	for rater := 20; rater < 1120; rater++ {
		fmt.Fprintf(&ratings, "%d,1,10,%d\n", rater, 1407470400+rater)
	}
	g, err := Read(strings.NewReader(ratings.String()), "", Options{})
	require.NoError(t, err)
	assert.Equal(t, "read an edge list with 1101 nodes and 1100 edges; ignored the columns from 4 on", g.Summary())
}

func TestOptionsDecide(t *testing.T) {
	for _, test := range []struct {
		opts        Options
		text, graph string
	}{
		{Options{Format: AdjacencyList}, "1 2 4\n2 3\n3 4\n4\n", "1-2 | 1-4 | 2-3 | 3-4"},
		{Options{Format: EdgeList}, "1 2 4\n2 3\n3 4\n4\n", "1-2:4 | 2-3 | 3-4"},
		{Options{Format: EdgeList}, "from,to,weight\na,b,2\nc\n", "a-b:2 | c"},
		{Options{Format: EdgeList}, "1 2\n2 NA\n", "1-2 | 2-NA"},
		{Options{Format: Matrix}, "0 5 0\n5 0 7\n0 7 0\n", "1-2:5 | 2-3:7"},
		{Options{Format: Matrix}, "\"a\" \"b\"\n\"a\" 0 5\n\"b\" 5 0\n", "a-b:5"},
		{Options{Header: HeaderYes}, "3 2\n2 1\n1 3\n", "1-2 | 1-3"},
		{Options{Header: HeaderYes}, "person,friend\na,b\n", "a-b"},
		{Options{Header: HeaderNo}, "person,friend\na,b\n", "a-b | friend-person"},
		{Options{Header: HeaderNo}, "3 2\n0 1\n1 2\n", "0-1 | 1-2 | 2-3"},
		{Options{NodeColumns: "2,3"}, "0,5,6,2\n1,6,7,3\n2,5,7,4\n", "5-6:2 | 5-7:4 | 6-7:3"},
		{Options{NodeColumns: "1,3"}, "a pp b\n", "a-b"},
		{Options{NodeColumns: "X,y"}, "year,x,y\n1999,a,b\n", "a-b"},
		{Options{NodeColumns: "u,V"}, `{"nodes": [{"host": "c"}, {"host": "b"}, {"host": "a"}],
			"links": [{"source": "survey", "u": "a", "v": "b"}]}`, "a-b | c"},
		{Options{EdgeColumn: "4"}, "1 2 3 4\n", "1-2:4"},
		{Options{EdgeColumn: "KM"}, "from,to,weight,km\n1,2,3,4\n", "1-2:4"},
		{Options{EdgeColumn: "km"}, "1 2 {'weight': 3, 'km': 4}\n", "1-2:4"},
		{Options{EdgeColumn: "km"}, "graph { 1 -- 2 [weight=3, km=4] }", "1-2:4"},
		{Options{EdgeColumn: NoColumn}, "a b friend\nb c 3\n", "a-b | b-c"},
	} {
		g, err := Read(strings.NewReader(test.text), "", test.opts)
		if assert.NoError(t, err, test.text) {
			assert.Equal(t, test.graph, graphText(g), test.text)
		}
	}
	checkRefusals(t, Options{EdgeColumn: "km"}, map[string]refusalCase{
		"no column":    {"from,to,miles\n1,2,3\n", `no column or attribute "km"`, `"miles"`},
		"no attribute": {"1 2 {'miles': 3}\n", `no column or attribute "km"`, `one of "miles"`},
		"no titles":    {"1 2 3\n", `no column or attribute "km"`, "omit --edge-column"},
	})
	checkRefusals(t, Options{Header: HeaderYes}, map[string]refusalCase{
		"no table": {"graph { 1 -- 2 }", "DOT, which has no header", "omit --graph-header"},
	})
}

func TestAmbiguousTables(t *testing.T) {
	const matrix, matrixHint = "the file is a matrix", "--rtt-matrix FILE or latencies with --latency-matrix"
	var measured strings.Builder // larger than the sample, and with a wrong diagonal in one row
	for row := range 400 {
		fmt.Fprintln(&measured, strings.Repeat("0.5 ", row), max(9-9*row, 0), strings.Repeat(" 0.5", 399-row))
	}
	checkRefusals(t, Options{}, map[string]refusalCase{
		"unknown header": {"person,friend\na,b\n",
			`line 1: "person" and "friend" occur in no other line`, "--graph-header"},
		"adjacency list": {"0 1 3\n1 2\n2 3\n3\n", "can be an adjacency list",
			"--graph-format adjlist"},
		"both directions": {"1 2 4\n2 1 3\n3 2 4\n4 1 3\n", "can be an adjacency list",
			"--graph-format adjlist"},
		"one long line": {"1 2\n1 3 4 5\n", "line 2: 4 fields are too many",
			"one edge per line"},
		"relation": {"1 pp 2\n2 pp 3\n", `kinds of edges, such as "pp"`,
			"--node-columns 1,3"},
		"two relations":           {"a pp b\nb pd c\n", `kinds of edges, such as "pd", "pp"`, "--node-columns 1,3"},
		"several targets":         {"a pp b c\nb pd c\nd\n", "kinds of edges", "--graph-format sif"},
		"index":                   {"0,0,1\n1,0,2\n2,1,2\n3,1,4\n", "can have an index", "--node-columns 2,3"},
		"several keywords":        {"create 3\nconnect 0 1\nconnect 1 2\n", "a keyword", "--node-columns 2,3"},
		"blanks in names":         {"New York 1 New York 2\n", "can have nodes too", "double quotes"},
		"three names":             {"a b\na c d\nb c d\n", "line 2: the columns after the second", "--node-columns"},
		"blanks and a dictionary": {"Node 1 2 {}\n", "more than two fields precede", "double quotes"},
		"a word among numbers":    {"1 2 3\n1 3 x\n", `line 2: "x" is not a number`, "--edge-column none"},
		"thousands":               {"1;2;0,5\n1;3;1.234\n", "different decimal separators", "thousands"},
		"repeated header": {"from,to\n1,2\n2,3\nfrom,to\n", `line 4: "from" is not a node ID`,
			"correct or delete the line"},
		"missing value": {"from,to\n1,2\n2,NA\n", `line 3: "NA" is not a node ID`,
			"correct or delete the line"},
		"two spellings": {"\"01\",\"10\"\n\"10\",\"1\"\n", `the ID "1" is also written as "01"`,
			"if they are one node"},
		"fraction": {"1 2.5", `line 1: "2.5" is not a node ID`, "--node-columns"},

		"matrix":              {",fra,iad\nfra,0,90\niad,91,0\n", matrix, matrixHint},
		"matrix, a corner":    {"rtt,fra,iad\nfra,2,90\niad,91,3\n", matrix, matrixHint},
		"matrix, titles":      {"a b c\n0 5 6\n5 0 7\n6 7 0\n", matrix, matrixHint},
		"matrix, labels":      {"a 0 5 6\nb 5 0 7\nc 6 7 0\n", matrix, matrixHint},
		"matrix, numbered":    {",0,1,2\n0,0,5,6\n1,5,0,7\n2,6,7,0\n", matrix, matrixHint},
		"matrix, bare":        {"0 5 6\n5 0 7\n6 7 0\n", matrix, matrixHint},
		"matrix, no zeros":    {"1 5 6 9\n5 2 7 9\n6 7 1 9\n9 9 9 2\n", matrix, matrixHint},
		"matrix, no diagonal": {"-,5,6\n5,-,7\n6,7,-\n", matrix, matrixHint},
		"matrix, measured":    {measured.String(), matrix, matrixHint},
	})
}

func TestBadTables(t *testing.T) {
	checkRefusals(t, Options{}, map[string]refusalCase{
		"total": {"from,to,weight\na,b,2\nTotal,,2\n",
			"line 3: the line has a number, but no second node", ""},
		"footer":              {"from,to,weight\na,b,2\n(1 row)\n", `line 3: "(1 row)" is the only cell`, "delete"},
		"padded footer":       {"from,to,weight\na,b,2\nSource: us,,\n", `line 3: "Source: us" is the only cell`, ""},
		"cut row":             {"from,to\n1,2\n2,3\n7", `line 4: "7" is the only cell`, "complete or delete"},
		"title with a colon":  {"Nodes: 3\n1 2 3\n", "line 2: the first line has a colon", ""},
		"word before the IDs": {"Node 0: 1 2\nNode 1: 0 2\n", `line 1: "0:" is not a node ID`, `such as "1: 2, 3"`},
		"indented edges":      {"Edges:\n  1 2\n", "line 2: the first line has a colon", "is a title"},
		"table of nodes":      {"Id,Label,timeset\n0,Myriel,\n", "the file is a table of nodes", "table of the edges"},
		"header alone":        {"source,target\n", "the file has no nodes", ""},
		"comments only":       {"# nothing\n\n", "the file has no nodes", ""},
		"short header": {"from to\n1 5 6\n", "line 1: the header has 2 fields, but other lines have 3",
			""},
		"long line": {"from,to,weight\n1,2,0,5\n",
			"line 2: the header has 3 fields, but this line has 4", ""},
		"title":          {"Edges\n1 2\n", `line 1: "Edges" is not a node ID or an edge`, ""},
		"two separators": {"a,b\nb c\n", `line 2: "b c" is not a node ID or an edge`, ""},
		"open quote":     {"\"a,b\nc,d\n", "line 1: a closing quote is missing", ""},
		"open brace":     {"1 2 {'weight': 2", "line 1: the closing brace", ""},
		"name among IDs": {"1 2\n1 n3\n", `line 2: "n3" is not a node ID, but at least half`, ""},
		"comma alone":    {"1,,2", "line 1: a node ID is missing", ""},
		"comma first":    {",1", "line 1: a node ID is missing", ""},
		"list":           {"[1, 2],\n[1, 3]\n", "unmatched bracket", ""},
		"control":        {"a b\nb \x1b[2J]\n", "control characters", ""},
		"long name":      {"a b\nb " + strings.Repeat("c", 2000), "line 2: the node", ""},
	})
}

// The numbering must not depend on the order of the lines.
func TestCompareNamesIsATotalOrder(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		names := rapid.SliceOfNDistinct(rapid.StringOfN(rapid.RuneFrom([]rune("019a-")), 0, 4, -1), 2, 8,
			rapid.ID[string]).Draw(t, "names")
		slices.SortFunc(names, compareNames)
		for i, a := range names {
			for _, b := range names[i+1:] {
				require.Negative(t, compareNames(a, b))
				require.Positive(t, compareNames(b, a))
				x, y := namePrefix(a), namePrefix(b)
				require.LessOrEqual(t, string(x[:]), string(y[:]))
			}
		}
	})
}
