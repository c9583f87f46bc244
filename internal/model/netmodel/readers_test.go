package netmodel

import (
	"bytes"
	"compress/gzip"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/files/datafile"
	"gossip/topology"
)

// Graphs, matrices and data sets accept and refuse the same tables. Each table has the number 1230.5, or a mistake
// in its place.
func TestAllReadersAgree(t *testing.T) {
	const plain = "from,to,latency\n1,3,1230.5\n2,3,7\n1,4,8\n2,4,9\n1,5,10\n2,5,11\n"
	with := func(oldAndNew ...string) string { return strings.NewReplacer(oldAndNew...).Replace(plain) }
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	_, _ = w.Write([]byte(plain))
	require.NoError(t, w.Close())
	want, err := datafile.Read(strings.NewReader(plain), "1")
	require.NoError(t, err)
	for name, c := range map[string]struct{ content, refusal string }{
		"gzip":               {content: zipped.String()},
		"UTF-16":             {content: "\xff\xfe" + strings.Join(strings.Split(plain, ""), "\x00") + "\x00"},
		"Windows":            {content: "# caf\xe9\r\n" + with("\n", "\r\n") + "\x1a"},
		"tabs":               {content: with(",", "\t")},
		"spaces":             {content: with(",", "  ")},
		"declared separator": {content: "sep=:\n" + with(",", ":")},
		"Markdown": {content: "|" + strings.TrimSuffix(with("cy\n", "cy|\n|---|---|--:|\n|", ",", " | ",
			"\n", "|\n|"), "|")},
		"Markdown with emphasis": {content: with("from,to,latency\n", "**from** | _to_ | `latency`\n:-:|:-|-:\n",
			"1230.5", "***1230.5***", ",", " | ")},
		"titles":             {content: "Links (Europe, 2026),,\n,,\n" + plain},
		"title with a comma": {content: "Links, Europe\n\n" + with(",", ";")},
		"German":             {content: with(",", ";", "1230.5", "1.230,5")},
		"French":             {content: with(",", ";", "1230.5", "1\u202f230,5")},
		"English":            {content: with("1230.5", `"1,230.5"`)},
		"mixed marks": {with(",", ";", "1230.5", "1.230", "7", "7,5"),
			`"7,5" in line 3 and "1.230" in line 2`},
		"thousands or decimals": {with("1230.5", `"1,230"`), `"1,230" in line 2 can mark thousands or decimals`},
		"open quote":            {with("7", `"7`), "line 3"},
		"spreadsheet":           {"PK\x03\x04" + plain, "a ZIP archive or a spreadsheet"},
		"damaged gzip":          {zipped.String()[:30], "damaged or incomplete"},
		"binary":                {"\x01\x02\x00" + plain, "not text"},
	} {
		t.Run(name, func(t *testing.T) {
			graph, graphErr := loadGraph(t, c.content)
			matrix, matrixErr := ReadMatrix(strings.NewReader(c.content), 0, Columns{})
			data, dataErr := datafile.Read(strings.NewReader(c.content), "1")
			if c.refusal != "" {
				for _, err := range []error{graphErr, matrixErr, dataErr} {
					assert.ErrorContains(t, err, c.refusal)
				}
				return
			}
			require.NoError(t, errors.Join(graphErr, matrixErr, dataErr))
			value, _ := graph.EdgeValue(0, 0)
			assert.Equal(t, 1230.5, value)
			assert.Equal(t, 1230500*time.Microsecond, matrix.times[0][2])
			assert.Equal(t, want.Encode(), data.Encode())
		})
	}
}

func loadGraph(t *testing.T, content string) (*topology.Graph, error) {
	path := filepath.Join(t.TempDir(), "links.csv")
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return topology.Load(path, topology.FileOptions{})
}

func TestABadLatencyIsNamedWithItsLine(t *testing.T) {
	graph, err := loadGraph(t, "source,target,latency\na,b,12\nb,c,#DIV/0!\n")
	require.NoError(t, err)
	_, _, err = edgeTable(graph, time.Millisecond)
	assert.ErrorContains(t, err, `line 3 has "#DIV/0!"`)
}

func TestATitleMayNameTheUnit(t *testing.T) {
	for title, want := range map[string]time.Duration{"RTT (s)": 2 * time.Second,
		"RTT in the US": 2 * time.Millisecond} {
		m, err := ReadMatrix(strings.NewReader(title+"\n,a,b\na,,2\nb,2,\n"), 0, Columns{})
		require.NoError(t, err)
		assert.Equal(t, want, m.times[0][1], title)
	}
}
