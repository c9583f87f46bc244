package graphfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

// The tables of this file keep their results whatever the generative test of the law draws.

func TestTablesThatResembleOtherTablesAreRead(t *testing.T) {
	const ones = "1-2:1 | 2-3:1"
	for name, test := range map[string]struct{ path, text, graph string }{
		"nodes like titles, in a list": {"", "node1: node2, node3\nnode2: node3\n",
			"node1-node2 | node1-node3 | node2-node3"},
		"nodes like titles, in a matrix": {"", ",node1,node2,node3\nnode1,0,1,0\nnode2,1,0,1\nnode3,0,1,0\n",
			"node1-node2:1 | node2-node3:1"},
		"titles above such nodes": {"", "node1,node2,kind\nnode1,node3,fiber\n", "node1-node3"},
		"titles above addresses":  {"", "node1,node2\n10.0.0.1,10.0.0.2\n", "10.0.0.1-10.0.0.2"},
		"titles of pandas":        {"", "0,1,2\na,b,5\nb,c,7\n", "a-b:5 | b-c:7"},
		"titles of R":             {"", "V1,V2\na,b\nb,c\n", "a-b | b-c"},
		"titles of neighbors":     {"", "node: neighbors\na: b, c\n", "a-b | a-c"},

		"spaces in neighbors":      {"", "Oslo: New York, Paris\n", "New York-Oslo | Oslo-Paris"},
		"spaces in nodes":          {"", "New York: Oslo\nOslo: Cape Town\n", "Cape Town-Oslo | New York-Oslo"},
		"a missing comma":          {"", "a: b c, d\nb: c\n", "a-b | a-c | a-d | b-c"},
		"ports":                    {"", "h:1: h:2 h:3\nh:2: h:3\n", "h:1-h:2 | h:1-h:3 | h:2-h:3"},
		"bars in neighbors":        {"", "gi|1: gi|2 gi|3\ngi|2:\n", "gi|1-gi|2 | gi|1-gi|3"},
		"comments in a list":       {"", "# x: y, z\nC#: b c # d, e\nb:\n", "C#-b | C#-c"},
		"aligned neighbors":        {"", "a:\tb\t\tc\n", "a-b | a-c"},
		"colons in an edge":        {"", "Act 1: Rome,Al\nAct 1: Rome,Bo\n", "Act 1: Rome-Al | Act 1: Rome-Bo"},
		"colons in all edges":      {"", "Rack 1: a,b,2\nRack 2: a,b,3\n", "Rack 1: a-b:2 | Rack 2: a-b:3"},
		"colons in a matrix":       {"", "a: 0 1 0\nb: 1 0 1\nc: 0 1 0\n", "a-b:1 | b-c:1"},
		"spaces between bars":      {"", "Oslo|New York\nNew York|Rome\n", "New York-Oslo | New York-Rome"},
		"repeated edges":           {"", "a b\nb a\na b\n", "a-b"},
		"aligned IDs":              {"", "1\t\t2\n2\t\t3\n", "1-2 | 2-3"},
		"empty cells and tabs":     {"", "\t1\t\n1\t\t1\n\t1\t\n", ones},
		"an empty diagonal":        {"", ",1,0\n1,,1\n0,1,\n", ones},
		"accents in two encodings": {"", ",\u00e9,b,c\ne\u0301,0,1,0\nb,1,0,1\nc,0,1,0\n", "b-c:1 | b-\u00e9:1"},
		"the size":                 {"", "3\n0 1 0\n1 0 1\n0 1 0\n", ones},
		"both sizes":               {"", "3 3\n0 1 0\n1 0 1\n0 1 0\n", ones},

		"a matrix in .adj":     {"x.adj", "0 1 0\n1 0 1\n0 1 0\n", ones},
		"weights in .adj":      {"x.adj", "1 2 2.5\n2 3 4\n", "1-2:2.5 | 2-3:4"},
		"neighbors in .adj":    {"x.adj", "1 2 4\n2 3\n", "1-2 | 1-4 | 2-3"},
		"two lines in .adj":    {"x.adj", "1 2 4\n2 3\n1 3\n", "1-2 | 1-3 | 1-4 | 2-3"},
		"a list like a matrix": {"", "0 1 2 3\n1 0 2\n2 0 1 3\n3 0 2\n", "0-1 | 0-2 | 0-3 | 1-2 | 2-3"},
	} {
		g, err := Read(strings.NewReader(test.text), test.path, Options{})
		if assert.NoError(t, err, name) {
			assert.Equal(t, test.graph, graphText(g), name)
		}
	}
}

func TestFlagsThatAgreeWithAnIndexBetweenTabsChangeNoEdge(t *testing.T) {
	const text = "\t0\t1\t2\n0\t5\t6\t3\n1\t6\t7\t4\n"
	for opts, want := range map[Options]string{
		{}:                   "5-6 | 6-7",
		{NodeColumns: "2,3"}: "5-6 | 6-7",
		{Header: HeaderYes}:  "5-6 | 6-7",

		{NodeColumns: "2,3", Header: HeaderYes}: "5-6:3 | 6-7:4",
	} {
		g, err := Read(strings.NewReader(text), "", opts)
		require.NoError(t, err, opts)
		assert.Equal(t, want, graphText(g), opts)
	}
}

func TestARefusalNamesNoFlagThatWouldMisreadTheTable(t *testing.T) {
	for text, want := range map[string]string{
		",V1,V2,V3\n1,0,1,0\n2,1,0,1\n3,0,1,0\n":              `no column has the title "1"`,
		",a,N.Y,c\na,0,5,0\nN Y,5,0,7\nc,0,7,0\n":             `no column has the title "N Y"`,
		"False,True,False\nTrue,False,True\nFalse,True,False": `the cell "False" is not a number`,
		",a,b,c\na,T,T,F\nb,T,F,T\nc,F,T,F\n":                 `3 edges, but only the nodes "T", "F"`,

		"#\n# GMT x\nNew York Washington, DC\nSt. Louis Rome\nRome Oslo\n": "line 4: the whole line would be one node",
	} {
		_, err := Read(strings.NewReader(text), "", Options{})
		require.ErrorContains(t, err, want)
		assert.NotEmpty(t, problem.HintOf(err), text)
		assert.NotContains(t, problem.HintOf(err), "--", text)
	}
}
