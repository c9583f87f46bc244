package graphfile

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestForeignFormatsAreNamed(t *testing.T) {
	for _, test := range []struct{ format, path, text string }{
		{"DIMACS", "", "c roads\nc\np sp 3 2\na 1 2 803\na 2 3 158\n"},
		{"DIMACS", "", "p edge 3 2\ne 1 2\ne 2 3\n"},
		{"YAML", "", "nodes:\n  ash:\n    peers:\n      elm:\n        latency-ms: 12.5\n"},
		{"YAML", "", "# a lab\nname: lab\nnodes: # all\n\n  a: 1\n"},
		{"YAML", "", "1:\n  2: 5\n"},
		{"YAML", "", "1:\n  2: 1\n2:\n  1: 1\n"},
		{"YAML", "", "peers:\n  # all\n  a: b\n  b: a\n"},
		{"YAML", "", "a:\n- b\n"},
		{"YAML", "", "%YAML 1.2\n---\nname: x\n"},
		{"YAML", "", "- from: a\n  to: b\n"},
		{"YAML", "", "nodes: [a, b]\nedges: [[a, b]]\n"},
		{"YAML", "x.yml", "name: ring\nnodes: 5\n"},
		{"TOML or INI", "", "nodes = 5\nseed = 7\n"},
		{"TOML or INI", "", "a = [\"b\", \"c\"]\n"},
		{"TOML or INI", "", "[[link]]\nfrom = \"a\"\n"},
		{"TOML or INI", "", "[net]\n# peers\na=b\n"},
		{"ARFF", "", "% \"plants\n@RELATION x\n\n@ATTRIBUTE a numeric\n@DATA\n1\n"},
		{"BRITE", "", "Topology: ( 3 Nodes, 2 Edges )\nModel (1 - RTWaxman): 3 1000\n"},
		{"GDF", "", "nodedef>name VARCHAR,label VARCHAR\na,A\n"},
		{"Mermaid", "", "graph TD\n  A --> B\n"},
		{"TSPLIB", "", "NAME: x\nTYPE: TSP\nDIMENSION: 3\n"},
		{"VNA", "", "*node data\nID name\n1 a\n*tie data\nfrom to\n1 2\n"},
		{"UCINET DL", "", "DL n=3\nformat = edgelist1\ndata:\n1 2\n"},
		{"LGL", "x.lgl", "# a\nb 1\nc 2\n# b\nc 3\n"},
		{"TGF", "x.tgf", "1 a\n2 b\n#\n1 2\n"},
		{"METIS", "", "% a ring\n4 4\n2 4\n1 3\n2 4\n1 3\n"},
		{"METIS", "", "4 2\n3 4\n\n1\n1\n"},
	} {
		_, err := Read(strings.NewReader(test.text), test.path, Options{})
		assert.EqualError(t, err, "the file is in the "+test.format+" format, which is not supported")
	}
	checkGraphs(t, Options{Format: EdgeList, Header: HeaderYes}, map[string]graphCase{
		"decided": {"4 4\n2 4\n1 3\n2 4\n1 3\n", "1-3 | 2-4",
			"line 1 was read as a header; merged 2 reverse or parallel edges"},
	})
}

func TestTablesThatResembleForeignFormats(t *testing.T) {
	for _, test := range []struct{ path, text, graph string }{
		{"x.yaml", "a: [b, c]\nb: [c]\n", "a-b | a-c | b-c"},
		{"", " 1:\n 2: 1\n10: 2\n", "1-2 | 2-10"},
		{"", "node-a: Zürich\nZürich: 10.0.0.1\n", "10.0.0.1-Zürich | Zürich-node-a"},
		{"", "0:\n 1: 0 2\n 2: 1\n", "0-1 | 1-2"},
		{"", "#Edges:\n 1 2\n", "1-2"},
		{"", "---\nfrom,to\na,b\n", "a-b"},
		{"", "- a b c\na 0 1 0\nb 1 0 1\nc 0 1 0\n", "a-b:1 | b-c:1"},
		{"", "@relation @bob\n@bob @eve\n", "@bob-@eve | @bob-@relation"},
		{"", "<a> <b>\n<b> <c>\n", "<a>-<b> | <b>-<c>"},
		{"", "YQ== Yg==\nYg== Yw==\n", "YQ==-Yg== | Yg==-Yw=="},
	} {
		g, err := Read(strings.NewReader(test.text), test.path, Options{})
		if assert.NoError(t, err, test.text) {
			assert.Equal(t, test.graph, graphText(g))
		}
	}
}
