package netmodel

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/files/table"
)

const ms = time.Millisecond

// show writes the labels of a matrix and its times in ms.
func show(m *Matrix) string {
	var rows []string
	for _, row := range m.times {
		var cells []string
		for _, latency := range row {
			cell := fmt.Sprint(float64(latency) / float64(ms))
			if latency == gap {
				cell = "-"
			}
			cells = append(cells, cell)
		}
		rows = append(rows, strings.Join(cells, " "))
	}
	return strings.Join(m.Labels, "|") + ": " + strings.Join(rows, " / ")
}

func matrixFiles() map[string][2]string {
	const times = ": - 90 230 / 91 - 150 / 231 149 -"
	const named, lower = "fra|iad|nrt" + times, ": - - - / 91 - - / 231 149 -"
	return map[string][2]string{
		"both labels":     {",fra,iad,nrt\nfra,0,90,230\niad,91,0,150\nnrt,231,149,0\n", named},
		"a corner":        {"from/to,fra,iad,nrt\nfra,,90,230\niad,91,,150\nnrt,231,149,\n", named},
		"only a header":   {"fra,iad,nrt\n0,90,230\n91,0,150\n231,149,0\n", named},
		"only row labels": {"fra 0 90 230\niad 91 0 150\nnrt 231 149 0\n", named},
		"no labels":       {"0\t90\t230\n91\t0\t150\n231\t149\t0\n", times},
		"R":               {"\"fra\" \"iad\" \"nrt\"\n\"fra\" NA 90 230\n\"iad\" 91 NA 150\n\"nrt\" 231 149 NA\n", named},
		"numpy":           {"# rtt\n0.0e+00 9.0e+01 2.3e+02\n9.1e+01 nan 1.5e+02\n2.31e+02 1.49e+02 -1\n", times},
		"pandas":          {",0,1,2\n0,0,90,230\n1,91,0,150\n2,231,149,0\n", "0|1|2" + times},
		"without index":   {"0,1,2\n0,90,230\n91,0,150\n231,149,0\n", "0|1|2" + times},
		"Markdown": {"| | fra | iad | nrt |\n|---|--:|---|---|\n| fra | - | 90 | 230 |\n| iad | 91 | - | 150 |\n" +
			"| nrt | 231 | 149 | - |\n", named},
		"bold labels": {"| **RTT** (s) | a_1 | __b__ |\n|--|--|--|\n| **a_1** | | *5* ms |\n| b | .006 | |\n",
			"a_1|b: - 5 / 6 -"},
		"Windows":                {"\ufeff,fra,iad,nrt\r\n\r\nfra,0,90,230\r\niad,91,0,150\r\nnrt,231,149,0\r\n,,,\r\n", named},
		"trailing commas":        {"0,90,230,\n91,0,150,\n231,149,0,\n", times},
		"units":                  {"- 90 ms 0.23s\n91ms - 150000us\n231 149 -\n", times},
		"unit in the title":      {"rtt (s),fra,iad,nrt\nfra,0,.09,.23\niad,.091,0,.15\nnrt,.231,.149,0\n", named},
		"another order":          {",nrt,fra,iad\nfra,230,0,90\niad,150,91,0\nnrt,0,231,149\n", named},
		"an empty diagonal":      {",90,230\n91,,150\n231,149,\n", times},
		"symmetric":              {",5,7\n5,,3\n7,3,\n", ": - 5 7 / 5 - 3 / 7 3 -"},
		"no header 0 1 2":        {"0 1 2\n1 0 1\n2 1 0\n", ": - 1 2 / 1 - 1 / 2 1 -"},
		"a triangle":             {"0\n91 0\n231 149 0\n", lower},
		"a triangle with commas": {"0\n91,0\n231,149,0\n", lower},
		"capitals in a unit":     {"from,to,RTT (S)\nUS,EU,2\n", "US|EU: - 2000 / - -"},
		"a named triangle":       {"fra\niad 91\nnrt 231 149\n", "fra|iad|nrt" + lower},
		"decimal commas":         {"sep=;\n;K\xf6ln;\"A; B\"\nK\xf6ln;0,5;1,5\n\"A; B\";1,5;0ms\n", "Köln|A; B: 0.5 1.5 / 1.5 0"},
		"a diagonal":             {"1 90 230\n91 2 150\n231 149 3\n", ": 1 90 230 / 91 2 150 / 231 149 3"},
		"a rectangle":            {",a,b,c\na,0,1,2\n", "a|b|c: - 1 2 / - - - / - - -"},
		"no diagonal":            {",b,c\na,1,2\nb,,3\n", "a|b|c: - 1 2 / - - 3 / - - -"},
		"upper case":             {",A,B\na,0,5\nb,6,0\n", "a|b: - 5 / 6 -"},
		"an empty row":           {",5,7\n,,3\n,,\n", ": - 5 7 / - - 3 / - - -"},
		"more columns":           {"rtt,dst,note,src\n5,b,ok,a\n,,,\n", "a|b: - 5 / - -"},
		"statistics":             {"src,dst,time,rtt_min,rtt_avg,rtt_max\na,b,1700000000,4,5,9\n", "a|b: - 5 / - -"},
		"JSON":                   {`{"b": {"a": 5, "b": null}, "a": {"b": "6 ms"}}`, "b|a: - 5 / 6 -"},
		"cloudping": {`{"metadata": {"p": 50},
			"data": {"a": {"a": 2.5, "b": 80}}}`, "a|b: 2.5 80 / - -"},
		"two places":    {",a,b\na,0,5\nb,6,0\n", "a|b: - 5 / 6 -"},
		"a list":        {"iad fra 91\nnrt fra 231\nnrt iad 149\n", "iad|fra|nrt: - 91 - / - - - / 149 231 -"},
		"a list of IDs": {"from,to,rtt_s\n2,1,.091\n10,1,.231\n10,2,.149\n", "1|2|10" + lower},
		"North America": {"EU AS 200\nEU NA 90\nNA AS 150\n", "EU|AS|NA: - 200 90 / - - - / - 150 -"},
		"a short list":  {"1 2 150\n2 3 160\n", "1|2|3: - 150 - / - - 160 / - - -"},
	}
}

func TestMatrixFormats(t *testing.T) {
	for name, tc := range matrixFiles() {
		m, err := ReadMatrix(strings.NewReader(tc[0]), 0, Columns{})
		if assert.NoError(t, err, name) {
			assert.Equal(t, tc[1], show(m), name)
		}
	}
	m, err := ReadMatrix(strings.NewReader("0 0.17\n2ms 0\n"), time.Second, Columns{})
	require.NoError(t, err)
	assert.Equal(t, ": - 170 / 2 -", show(m), "a unit in a cell takes precedence")
}

func TestAListMayHaveMoreLinesThanAMatrix(t *testing.T) {
	const places = 92
	var list strings.Builder
	list.WriteString("from,to,count,mean,min\n")
	for a := range places {
		for b := range a {
			fmt.Fprintf(&list, "P%d,P%d,3,40,38\n", b, a)
		}
	}
	m, err := ReadMatrix(strings.NewReader(list.String()), 0, Columns{})
	require.NoError(t, err)
	assert.Equal(t, places, m.Size)
	assert.Equal(t, 40*ms, m.times[places-2][places-1])
}

func TestAPlaceMayLackItsRowOrItsColumn(t *testing.T) {
	const noColumn, noRow = "found a row but no column for ", "found a column but no row for "
	for name, tc := range map[string]struct{ content, want, remarks string }{
		"no column": {",a,b\na,,1\nb,2,\nc,3,4\n", "a|b|c: - 1 - / 2 - - / 3 4 -", noColumn + `"c"`},
		"no row":    {",a,b,c\na,,1,2\nb,3,,4\n", "a|b|c: - 1 2 / 3 - 4 / - - -", noRow + `"c"`},
		"both": {"Source,a,b,d\na,,1,2\nc,3,4,5\nb,6,,7\n", "a|c|b|d: - - 1 2 / 3 - 4 5 / 6 - - 7 / - - - -",
			noColumn + `"c"; ` + noRow + `"d"`},
		"as long as a list": {",a,b\na,,1\nb,2,\nc,3,4\nd,5,6\n", "a|b|c|d: - 1 - - / 2 - - - / 3 4 - - / 5 6 - -",
			noColumn + `"c" and "d"`},
		"a triangle": {",b,c\na,1,2\nb,,3\n", "a|b|c: - 1 2 / - - 3 / - - -", ""},
	} {
		m, err := ReadMatrix(strings.NewReader(tc.content), 0, Columns{})
		require.NoError(t, err, name)
		assert.Equal(t, tc.want, show(m), name)
		assert.Equal(t, tc.remarks, strings.Join(m.remarks, "; "), name)
	}
}

func TestAMatrixMayBeCompressed(t *testing.T) {
	var file bytes.Buffer
	zip := gzip.NewWriter(&file)
	_, err := zip.Write([]byte("0 5\n<NA> 0\n"))
	require.NoError(t, errors.Join(err, zip.Close()))
	m, err := ReadMatrix(&file, 0, Columns{})
	require.NoError(t, err)
	assert.Equal(t, ": - 5 / - -", show(m))
}

func TestBadMatrices(t *testing.T) {
	for content, want := range map[string]string{
		"":                                          "the file has no times",
		"# nothing\n":                               "the file has no times",
		"0 0\n0 0\n":                                "all of its cells are empty or 0",
		"a,b,c,d\n":                                 "a header, but no times",
		"0 1 2 3\n1 0 2\n2 1 0 3\n3 2 1 0\n":        "line 2 has 3 times, but needs 4",
		"0 5 7 9\n0 3 4\n0 2\n0\n":                  "line 2 has 3 times, but needs 4",
		"0 9O\n90 0\n":                              `line 1: "9O" is not a time`,
		"0 90\n-5 0\n":                              `line 2: "-5" is not a time from 0 to 1h`,
		"0 1e99\n1 0\n":                             "is not a time from 0 to 1h",
		",a,a\na,0,1\nb,1,0\n":                      `two columns have the label "a"`,
		",a,b\np,0,1\nq,1,0\n":                      `line 2: the row "p" has no column`,
		",a,b\na,0,1\nb,1,0\nTotal,1,1\n":           `the row "Total" is a summary`,
		"src,dst,rtt_min,rtt_max\na,b,1,2\n":        "exactly one column of times",
		strings.Repeat("a,b,3,40\n", 5000):          "line 1 does not say which of its 4 columns",
		`[{"from": "a"}]`:                           "expected a JSON object",
		`{"a": {"b": 5}, "c": 5}`:                   `"c": expected a JSON object`,
		`{"a": {"b": [5]}}`:                         `"a" to "b": "[5]" is not a time`,
		`{"a": {"b": 5}`:                            "invalid JSON",
		`{"a": {}}`:                                 "the file has no times",
		"a,b,c,d\n0,1,2,3\n1,0,2,3\n":               "the header names 4 columns, but the file has 2 lines",
		"1 2 35\n1 3 40\n2 3 50\n":                  "can be a matrix or a list",
		"u,v,w\n1,2,10\n2,3,20\n1,3,30\n":           "can be a matrix or a list",
		"rtt,a,b\n9,1,2\n9,2,3\n9,3,4\n9,4,5\n":     "must be in the third column",
		"90\n230 150\n":                             "the first cell of the triangle",
		"from,to,distance_km\na,b,400\n":            "the times must be in s, ms, us or ns",
		"0\t1,200\n1,200\t0\n":                      `the comma of "1,200" in line 1 can mark thousands or decimals`,
		"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR":       "the file is not text",
		"a\nb\n":                                    "the file has only one column",
		"from,to,rtt\na,b\n":                        "line 2: a list needs two places and a time",
		"\"a,b\n1,2\n":                              "line 1: a quotation mark is misplaced or not closed",
		strings.Repeat("1\n", 5000):                 "line 4098: a matrix can have at most 4096 rows",
		strings.Repeat("1", (table.MaxLine+8192)+1): "line 1 is longer than the limit of 16 MiB",
	} {
		_, err := ReadMatrix(strings.NewReader(content), 0, Columns{})
		assert.ErrorContains(t, err, want, "%.60q", content)
	}
}

func FuzzReadMatrix(f *testing.F) {
	for _, tc := range matrixFiles() {
		f.Add(tc[0])
	}
	f.Fuzz(func(t *testing.T, content string) {
		m, err := ReadMatrix(strings.NewReader(content), 0, Columns{})
		if err != nil {
			return
		}
		require.True(t, m.Labels == nil || len(m.Labels) == m.Size)
		in := Inputs{Matrix: m, rttPath: "fuzz"}
		if table, _, err := in.Table(Request{Placement: Placement{rowOf: countUp(m.Size)}}); err == nil {
			require.NoError(t, table.Validate())
		}
	})
}
