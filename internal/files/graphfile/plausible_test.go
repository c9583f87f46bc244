package graphfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

// nodesThenLinks returns a path in the format of the generator Inet: the counts, a line with the position of each node,
// and a line for each link.
func nodesThenLinks(nodes int) string {
	var text strings.Builder
	fmt.Fprintln(&text, nodes, nodes-1)
	for id := range nodes {
		fmt.Fprintln(&text, id, 5000+id, 9000-id)
	}
	for id := 1; id < nodes; id++ {
		fmt.Fprintln(&text, id-1, id, 250)
	}
	return text.String()
}

func TestImplausibleReadingsAreRefused(t *testing.T) {
	for name, test := range map[string]struct {
		path, text, err string
		format          Format // with this format, the file is accepted
	}{
		"nodes, then links": {"", nodesThenLinks(5),
			"line 1: the file declares 5 nodes and 4 edges, but its other lines have 10 nodes and 9 edges", EdgeList},
		"longer than the sample": {"", nodesThenLinks(1500), "declares 1500 nodes and 1499 edges", EdgeList},
		"nodes, then some links": {"", "3 3\n0 50 90\n1 51 80\n2 52 70\n0 1 5\n", "declares 3 nodes", EdgeList},
		"counts as coordinates":  {"", "3 2\n0 3 90\n1 2 80\n2 52 70\n0 1 5\n1 2 5\n", "declares 3 nodes", EdgeList},
		"weighted edges missing": {"", "6 5\n1 2 0.5\n3 4 0.5\n", "declares 6 nodes and 5 edges", EdgeList},
		"edges missing":          {"", "4 6\n1 2\n2 3\n3 4\n", "have 4 nodes and 3 edges", EdgeList},
		"nodes missing too":      {"", "9 20\n0 1\n1 2\n", "have 3 nodes and 2 edges", EdgeList},
		"named edges missing":    {"", "3 5\na b\nb c\n", "declares 3 nodes and 5 edges", EdgeList},
		"entries missing":        {"", "4 4 5\n1 2\n2 3\n3 4\n", "declares 4 nodes and 5 edges", EdgeList},
		"counts in two lines":    {"", "3\n5\n0 1\n1 2\n", "line 2: the file declares 3 nodes and 5", EdgeList},

		"coordinates":       {"", "1 2\n0.5 1.5\n", `line 2: "0.5" is not a node ID`, EdgeList},
		"exponents":         {"", "1e-3 2e-3\n", `line 1: "1e-3" is not a node ID`, EdgeList},
		"weights in a list": {"", "a: b\nb: c 0.5\n", `line 2: "0.5" is not a node ID`, AdjacencyList},

		"keys alone":        {"", "a:\nb:\n", "the file has 2 nodes, but no edges", AdjacencyList},
		"column of numbers": {"", "30\n12\n45\n", "the file has 3 nodes, but no edges", EdgeList},
		"self-loops alone":  {"", "1 1\n2 2\n", "the file has 2 nodes, but no edges", EdgeList},
		"peers in nodes":    {"", `{"nodes": [{"id": 1, "peers": [2]}, {"id": 2}]}`, "but no edges", NodeLink},

		"YAML": {"", "nodes:\n  a:\n    peer: b\n", "the YAML format", AdjacencyList},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Read(strings.NewReader(test.text), test.path, Options{})
			require.ErrorContains(t, err, test.err)
			assert.NotEmpty(t, problem.HintOf(err))
			assert.NotContains(t, problem.HintOf(err), "--graph-format edgelist")

			_, err = Read(strings.NewReader(test.text), test.path, Options{Format: test.format})
			assert.NoError(t, err)
		})
	}
}

func TestPlausibleReadings(t *testing.T) {
	const counts = "skipped the counts of nodes and edges in line 1 (to read them as data, add --graph-header no)"
	checkGraphs(t, Options{}, map[string]graphCase{
		"counts above weights": {"4 3\n1 2 3\n2 3 4\n3 4 5\n", "1-2:3 | 2-3:4 | 3-4:5", counts},
		"counts above times": {"3 2\n1 2 5 99\n2 3 6 98\n", "1-2:5 | 2-3:6",
			"ignored the columns from 4 on; " + counts},
		"first edge, no weight":  {"1 2\n1 3 0.5\n1 4 2.5\n", "1-2 | 1-3:0.5 | 1-4:2.5", oneMissing},
		"first edge, on its own": {"7 8\n1 2\n", "1-2 | 7-8", ""},
		"one node":               {"1\n", "1", ""},
		"fractions as labels":    {"graph { 1.5 -- 2.5 }", "1.5-2.5", ""},
	})
}

func TestFirstEdgesThatResembleCounts(t *testing.T) {
	const doubt = "line 1 was read as an edge; as counts, it would not match the other lines"
	const unweighted = doubt + "; " + oneMissing
	checkGraphs(t, Options{}, map[string]graphCase{
		"half the edges": {"3 1\n1 2 5\n2 3 7\n", "1-2:5 | 1-3 | 2-3:7", unweighted},
		"ring":           {"4 1\n1 2 0.5\n2 3 0.7\n3 4 0.2\n", "1-2:0.5 | 1-4 | 2-3:0.7 | 3-4:0.2", unweighted},
		"a larger ID":    {"2 1\n1 3 0.5\n2 3 0.7\n", "1-2 | 1-3:0.5 | 2-3:0.7", unweighted},
		"a leaf":         {"4 1\n1 2 0.5\n2 3 0.7\n", "1-2:0.5 | 1-4 | 2-3:0.7", unweighted},
		"the next ID":    {"2 3\n2 1 5\n1 0 7\n", "0-1:7 | 1-2:5 | 2-3", unweighted},
		"the next ID, or counts": {"4 2\n1 2 5\n3 1 7\n", "1-2:5 | 1-3:7 | 2-4",
			"line 1 was read as an edge (if it has the counts of nodes and edges, add --graph-header yes); " +
				oneMissing},
		"perhaps truncated": {"100 200\n1 2\n2 3\n3 100\n", "1-2 | 2-3 | 3-100 | 100-200", doubt},
		"counts of both directions": {"3 2\n0 1\n1 2\n1 0\n2 1\n", "0-1 | 1-2",
			"skipped the counts of nodes and edges in line 1 (to read them as data, add --graph-header no); " +
				"merged 2 reverse or parallel edges"},
	})
}

func TestFractionsAreNamesWhereTheNodesAreCertain(t *testing.T) {
	for _, test := range []struct{ path, columns, text string }{
		{"x.sif", "", "1.1 pp 1.2\n"},
		{"x.adjlist.gz", "", "1.1 1.2\n"},
		{"", "1,2", "1.1 1.2\n"},
	} {
		g, err := Read(strings.NewReader(test.text), test.path, Options{NodeColumns: test.columns})
		require.NoError(t, err, test)
		assert.Equal(t, "1.1-1.2", graphText(g))
	}
}

func TestAColumnOfKeysHasNoNodes(t *testing.T) {
	for text, want := range map[string]string{
		"Link ID,Site A,Site B,Capacity\nL1,a,b,10\nL2,b,c,10\n": "a-b | b-c",
		"leaf,hub,backup,Capacity\na,h,h,10\nb,h,g,10\n":         "a-h | b-h",
		"child,parent,root,Capacity\na,r,r,10\nb,a,r,10\n":       "a-b | a-r",
		"host,switch,port\na,1,2\nb,2,1\n":                       "1-a | 2-b",
	} {
		g, err := Read(strings.NewReader(text), "", Options{})
		require.NoError(t, err, text)
		assert.Equal(t, want, graphText(g))
	}
}
