package graphfile

import (
	"regexp"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

func FuzzTable(f *testing.F) {
	for _, text := range []string{
		samples()[EdgeList], "4 2\n1 2\n2 3 0,5\n# c\n7\n1,4 {'weight': 2, 'a': [1]}", "a b c d\nb c\nc\nd\n",
		"% bip x\n% 1 1 1\n1 1 1 9", "sep=;\nt\n;a;b\na;0;1\nb;1;0", "a 1\nb {}\n", "1: 2, 3\n", gzipped("1 2"),
		"# node 1 label=\"a\"\n\"from\" \"to\"\n\"1\" 1.0 -2\n", "0 5 6\n5 0 7\n6 7 0\n",
	} {
		f.Add(text, uint8(0))
		f.Add(text, uint8(len(text)))
	}
	f.Fuzz(func(t *testing.T, text string, choice uint8) {
		checkAnyText(t, text, Options{
			Format:      []Format{"", EdgeList, AdjacencyList, Matrix}[choice%4],
			Header:      []string{"", HeaderYes, HeaderNo, ""}[choice>>2%4],
			NodeColumns: []string{"", "", "2,3", "a,1"}[choice>>4%4],
			EdgeColumn:  []string{"", NoColumn, "4", "a"}[choice>>6],
		})
	})
}

func FuzzXML(f *testing.F) { fuzzFormat(f, GraphML, samples()[GEXF]) }
func FuzzGML(f *testing.F) { fuzzFormat(f, GML) }

func FuzzDOT(f *testing.F) {
	fuzzFormat(f, DOT, `strict digraph { edge [weight=2] {a,b} -> subgraph s { c:n -> <d> } x="y" + "z" }`)
}

func FuzzPajek(f *testing.F) {
	fuzzFormat(f, Pajek, "*Vertices 3 1\n*Matrix\n1 5\n*Arcslist\n1 2 3\n*Vector\n*Vertices 3\n")
}

func FuzzMatrixMarket(f *testing.F) {
	fuzzFormat(f, MatrixMarket, "%%MatrixMarket matrix coordinate real general\n2 3 1\n1 2 3\n",
		"%%MatrixMarket matrix array real skew-symmetric\n3 3\n5\n0\n7\n")
}

func FuzzNodeLink(f *testing.F) {
	fuzzFormat(f, NodeLink, `{"nodes":[{"name":"a"},{"name":"b"}],"links":[[0,1]],"edges":[["b","a",1]]}`,
		`{"elements":{"nodes":[{"data":{"k":"a"}}],"edges":[{"data":{"src":"a","dst":"a"}}]}}`, `{"x":[{}]}`,
		`{"nodes":[[1,"a"],{"id":7}],"links":[{"source":{"index":0},"target":1}]}`)
}

func fuzzFormat(f *testing.F, format Format, seeds ...string) {
	for _, text := range append(seeds, samples()[format]) {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) { checkAnyText(t, text, Options{Format: format}) })
}

// largeCount matches numbers that could declare millions of nodes, which would slow the fuzzer down.
var largeCount = regexp.MustCompile(`\d{6}`)

// checkAnyText checks that a text gives a valid graph or an error, and nothing that a terminal would interpret.
func checkAnyText(t *testing.T, text string, opts Options) {
	if (opts.Format == Pajek || opts.Format == MatrixMarket) && largeCount.MatchString(text) {
		return
	}
	requirePlain := func(text string) {
		require.True(t, utf8.ValidString(text) && !strings.ContainsFunc(text, unicode.IsControl), "%q", text)
	}
	g, err := Read(strings.NewReader(text), "", opts)
	if err != nil {
		requirePlain(err.Error())
		return
	}
	requirePlain(g.Summary() + strings.Join(g.Names, ""))
	require.True(t, len(g.IDs) == g.Nodes || len(g.Names) == g.Nodes)
	for _, length := range []int{len(g.IDs), len(g.Names), len(g.TextIDs), len(g.Positions)} {
		require.Contains(t, []int{0, g.Nodes}, length)
	}
	for _, length := range []int{len(g.Weights), len(g.Values)} {
		require.Contains(t, []int{0, len(g.Edges)}, length)
	}
	last := [2]int32{-1, 0}
	for _, e := range g.Edges {
		require.True(t, 0 <= e[0] && e[0] < e[1] && int(e[1]) < g.Nodes)
		require.True(t, last[0] < e[0] || last[0] == e[0] && last[1] < e[1])
		last = e
	}
}
