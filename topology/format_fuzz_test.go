package topology

import (
	"bytes"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func FuzzReadEdgeList(f *testing.F) {
	fuzzRead(f, EdgeList, "1 2\n2 3 0.5\n# c\n7\n1,4 {'weight': 2, 'a': [1]}", "1 1", "0", "a b", "\x00",
		"1;2;3;4", "9999999999 1", ",source,target,weight\n0,\"a \"\"b\",c,2", "from to\n0 1\n1 2",
		"(0, 0) (0, 1) {'weight': np.float64(0.5)}")
}

func FuzzReadNodeLink(f *testing.F) {
	fuzzRead(f, NodeLink,
		`{"directed":false,"graph":{"a":[1]},"nodes":[{"id":1},{"id":"2"}],`+
			`"links":[{"source":1,"target":2,"weight":0.5}]}`,
		`{"multigraph":true}`, `{"nodes":[1,null,{}]}`,
		`{"nodes":[{"id":1}],"edges":[{"source":1,"target":1}]}`, `[`,
		`{"nodes":[{"id":0},{"id":[1,"a"]},{"id":"b"}],"links":[{"source":0,"target":"b"}],`+
			`"edges":[{"source":"b","target":0}]}`)
}

// fuzzRead checks that a reader never panics, and that the graph that it returns is valid and the same
// after being written and read again.
func fuzzRead(f *testing.F, format Format, seeds ...string) {
	for _, s := range seeds {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		g, err := read(string(data), format)
		if err != nil {
			return
		}
		require.Positive(t, g.Len())
		require.NotContains(t, g.FileInfo().Note(), "\n")
		for a, b := range g.Pairs() {
			require.Less(t, a, b)
		}
		last := 0
		for id := range g.IDs() {
			require.Greater(t, id, last)
			require.LessOrEqual(t, id, MaxID)
			last = id
		}
		var again bytes.Buffer
		require.NoError(t, Write(&again, g, format, WriteOptions{}))
		back, err := read(again.String(), format)
		require.NoError(t, err)
		require.Equal(t, slices.Collect(g.edges()), slices.Collect(back.edges()))
		require.Equal(t, g.Len(), back.Len())
	})
}
