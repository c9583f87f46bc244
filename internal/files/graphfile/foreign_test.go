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
