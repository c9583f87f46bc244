package graphfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

// withFlag returns the options with one more flag, such as "--graph-header no".
func withFlag(opts Options, flag string) Options {
	switch name, value, _ := strings.Cut(flag, " "); name {
	case "--graph-format":
		opts.Format = Format(value)
	case "--graph-header":
		opts.Header = value
	case "--node-columns":
		opts.NodeColumns = value
	case "--edge-column":
		opts.EdgeColumn = value
	}
	return opts
}

func TestTheHintNamesTheFlagThatReadsTheFile(t *testing.T) {
	const (
		edgeList  = "--graph-format edgelist"
		adjacency = "--graph-format adjlist"
		matrix    = "--graph-format matrix"
		header    = "--graph-header yes"
		noHeader  = "--graph-header no"
		noNumbers = "--edge-column none"
	)
	for name, test := range map[string]struct{ text, given, flag, graph string }{
		"two modes":         {",a,b\np,1,0\nq,1,1\nr,0,1\n", "", matrix, "a-p:1 | a-q:1 | b-q:1 | b-r:1"},
		"two modes, corner": {"who,a,b,c\np,1,0,0\nq,0,1,1\n", "", matrix, "a-p:1 | b-q:1 | c-q:1"},
		"two modes, gaps":   {",a,b,c\np,1,,\nq,,1,1\n", "", matrix, "a-p:1 | b-q:1 | c-q:1"},
		"two modes, square": {",a,b,c\np,1,0,0\nq,0,1,1\nr,0,0,0\n", "", matrix, "a-p:1 | b-q:1 | c-q:1 | r"},
		"keyword":           {"link 1 2\nlink 2 3\n", "", "--node-columns 2,3", "1-2 | 2-3"},
		"index from 1":      {"1 1 2\n2 1 3\n3 2 3\n", "", "--node-columns 2,3", "1-2 | 1-3 | 2-3"},
		"two nodes":         {"0 1\n1 0\n0 1\n", "", edgeList, "0-1"},
		"numbered columns":  {"7 8\n0 1\n1 0\n", matrix, header, "7-8:1"},

		"text after chosen columns": {"x,a,b,1\nx,b,c,\\N\n", "--node-columns 2,3", noNumbers, "a-b | b-c"},
		"text after names":          {"a,b,1\nb,c,old\n", "", noNumbers, "a-b | b-c"},
		"node with a number":        {"from,to,weight\n1,2,3\n4,,5\n", "", noNumbers, "1-2 | 4"},

		"bracket":           {"a,b [x\nb [x,c\n", "", edgeList, "a-b [x | b [x-c"},
		"name among IDs":    {"1 2\n2 hub\n", "", edgeList, "1-2 | 2-hub"},
		"digits and commas": {"a;1,2\na;b\n", "--node-columns 1,2", edgeList, "1,2-a | a-b"},
		"leading zeros":     {"0 1\n01 2\n", "", edgeList, "0-1 | 1-2"},
		"lone name":         {"a b\nb c\nd\n", "", edgeList, "a-b | b-c | d"},
		"lone cell":         {"from,to\na,b\nc\n", "", edgeList, "a-b | c"},
		"further columns":   {"1 2 0.5\n1 3 0.5 9\n", "", edgeList, "1-2:0.5 | 1-3:0.5"},
		"colon in a name":   {"Act: 1\tb\nb\tc\n", "", edgeList, "Act: 1-b | b-c"},

		"ragged lines":       {"1 2 3 4\n1 5\n", "", adjacency, "1-2 | 1-3 | 1-4 | 1-5"},
		"fractions as names": {"1.1: 1.2\n", "", adjacency, "1.1-1.2"},

		"title":               {"edges\n1 2\n", "", header, "1-2"},
		"title with a number": {"x,y,2020\n1,2,5\n2,3,6\n", "", header, "1-2 | 2-3"},
		"edge like counts":    {"3 9\n1 2\n2 3\n", "", noHeader, "1-2 | 2-3 | 3-9"},
		"nodes like counts":   {"3\n5\n0 1\n1 2\n", "", noHeader, "0-1 | 1-2 | 3 | 5"},
	} {
		t.Run(name, func(t *testing.T) {
			opts := withFlag(Options{}, test.given)
			_, err := Read(strings.NewReader(test.text), "", opts)
			require.Error(t, err)
			assert.Contains(t, problem.HintOf(err), test.flag)
			if given, _, _ := strings.Cut(test.given, " "); given != "" {
				assert.NotContains(t, problem.HintOf(err), given)
			}

			g, err := Read(strings.NewReader(test.text), "", withFlag(opts, test.flag))
			require.NoError(t, err)
			assert.Equal(t, test.graph, graphText(g))
		})
	}
}

func TestBinaryTablesThatNeedEditing(t *testing.T) {
	const err, hint = "a table of 0 and 1", "give the rows and the columns different names, and add --graph-format"
	checkRefusals(t, Options{}, map[string]refusalCase{
		"tall":           {"1 0 1\n0 1 1\n1 1 0\n0 0 1\n", err, hint},
		"wide":           {"1 0 1 0 0\n0 1 1 0 1\n", err, hint},
		"two rows":       {"1 0 1\n0 1 1\n", err, hint},
		"two columns":    {"p,1,0\nq,0,1\nr,1,1\n", err, hint},
		"only labels":    {"p,1,0,1\nq,0,1,1\n", err, hint},
		"numbered rows":  {"id,a,b,c\n1,1,0,1\n2,0,1,1\n", err, hint},
		"both numbered":  {",1,2,3\n1,1,0,1\n2,0,1,1\n", err, hint},
		"more rows":      {",1,2,3\n1,1,0,1\n2,0,1,1\n3,1,1,0\n4,0,0,1\n", err, hint},
		"days as labels": {"2020-01-01,1,0,1\n2020-01-02,0,1,1\n", err, hint},
	})
	checkRefusals(t, Options{}, map[string]refusalCase{
		"two columns and titles": {"a,b\n1,0\n0,1\n1,1\n", `only the nodes "1", "0"`, "a square matrix"},
		"row of totals":          {",a,b,c\np,1,0,1\nq,0,1,1\ntotal,1,1,2\n", err, ""},
		"column of remarks":      {",a,b,c,note\np,1,0,1,new\nq,0,1,1,old\n", err, ""},
	})
	checkRefusals(t, Options{Format: Matrix, Header: HeaderYes}, map[string]refusalCase{
		"with the flags": {"a,b\n1,0\n0,1\n1,1\n", "3 rows, but 2 columns", "give it as many rows as columns"},
	})
}

func TestEdgeListsThatResembleRefusedFiles(t *testing.T) {
	const header = "line 1 was read as a header"
	checkGraphs(t, Options{}, map[string]graphCase{
		"two nodes": {"0 1 1\n", "0-1:1", ""},
		"star":      {"2 1 1\n3 1 0\n4 1 1\n", "1-2:1 | 1-3:0 | 1-4:1", ""},
		"wide star": {"2 1 1 1\n3 1 1 1\n", "1-2:1 | 1-3:1", "ignored the columns from 4 on"},
		"three nodes": {"1 2\n0 1\n1 0\n1 1\n", "0-1 | 1-2",
			"dropped 1 self-loop; merged 1 reverse or parallel edge"},
		"known titles":    {"from,to\n0,1\n1,0\n0,1\n", "0-1", header + "; merged 2 reverse or parallel edges"},
		"shortened names": {"Source,Target\na [x],b [y\n", "a [x]-b [y", header},
	})
}
