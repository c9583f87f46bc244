package netmodel

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/topology"
)

const (
	regions  = ",fra,iad,nrt\nfra,0,90,230\niad,92,4,150\nnrt,230,150,0\n"
	fourRows = "0 10 - -\n- 0 20 70\n- - 0 30\n- - - 0\n"
)

// A matrixCase is a matrix and the network that it is used for.
type matrixCase struct {
	matrix, flags string
	kind          string
	n, zones      int // 0: as the inputs imply
	file          topology.FileInfo
	request       Request
}

func (c matrixCase) table(t *testing.T) (table *link.Table, spec topology.Spec, note string, err error) {
	path := filepath.Join(t.TempDir(), "m.csv")
	require.NoError(t, os.WriteFile(path, []byte(c.matrix), 0o600))
	var in Inputs
	fs := pflag.NewFlagSet("", pflag.ContinueOnError)
	settings.Bind(fs, settings.Simulate, in.Rows())
	if err := fs.Parse(strings.Fields(strings.ReplaceAll(c.flags, "FILE", path))); err != nil {
		return nil, spec, "", err
	}
	if err := in.Read(); err != nil {
		return nil, spec, "", err
	}
	spec = topology.Spec{Kind: c.kind, N: c.n, Path: "graph", Values: map[string]float64{}}
	if c.n == 0 {
		spec.N = in.Nodes(c.kind)
	}
	if c.zones > 0 {
		spec.Values["zones"] = float64(c.zones)
	}
	if c.request.Placement, err = in.Place(&spec, c.file); err != nil {
		return nil, spec, "", err
	}
	table, note, err = in.Table(c.request)
	return table, spec, note, err
}

func requireTimes(t *testing.T, table *link.Table, want map[[2]int]time.Duration) {
	t.Helper()
	content, err := json.Marshal(table)
	require.NoError(t, err)
	stored := new(link.Table)
	require.NoError(t, json.Unmarshal(content, stored))
	require.NoError(t, stored.Validate())
	for pair, latency := range want {
		for _, table := range []*link.Table{table, stored} {
			got, ok := table.Between(pair[0]-1, pair[1]-1)
			assert.Equal(t, latency, got, "from node %d to node %d", pair[0], pair[1])
			assert.Equal(t, latency != gap, ok)
		}
	}
}

func TestNodesGetTheirRows(t *testing.T) {
	type times = map[[2]int]time.Duration
	const rtt, oneWay = "--rtt-matrix FILE ", "--latency-matrix FILE "
	for name, tc := range map[string]struct {
		matrixCase
		sizes []int
		want  times
		note  string
	}{
		"a node in each row": {matrixCase{matrix: regions, flags: rtt, kind: "full", n: 3}, nil,
			times{{1, 2}: 45 * ms, {2, 1}: 46 * ms, {3, 1}: 115 * ms, {1, 4}: gap}, "45 to 115 ms one way"},
		"equal regions": {matrixCase{matrix: regions, flags: oneWay, kind: "line", n: 6}, []int{2, 2, 2},
			times{{1, 2}: gap, {2, 3}: 90 * ms, {3, 4}: 4 * ms, {4, 5}: 150 * ms}, "--latency applies within a region"},
		"zones from the matrix": {matrixCase{matrix: regions, flags: oneWay, kind: "zones", n: 7}, []int{2, 2, 3},
			times{{2, 3}: 90 * ms, {4, 5}: 150 * ms}, `2 in "fra", 2 in "iad" and 3 in "nrt"`},
		"sizes": {matrixCase{matrix: regions, flags: oneWay + "--zone-sizes 3,2,1", kind: "zones"}, []int{3, 2, 1},
			times{{3, 4}: 90 * ms, {5, 6}: 150 * ms}, "3 regions"},
		"percentages of chosen rows": {matrixCase{matrix: regions, flags: oneWay + "--zone-sizes NRT=25%,iad=75%",
			kind: "full", n: 8}, []int{2, 6}, times{{2, 3}: 150 * ms, {3, 8}: 4 * ms}, `2 in "nrt" and 6 in "iad"`},
		"names": {matrixCase{matrix: regions, flags: oneWay, kind: "file", n: 2,
			file: topology.FileInfo{Names: []string{"nrt", "Fra"}}}, nil, times{{1, 2}: 230 * ms}, "by name"},
		"a misspelled place": {matrixCase{matrix: "Wien Graz 5\nVienna Graz 9\n", flags: oneWay, kind: "file", n: 2,
			file: topology.FileInfo{Names: []string{"Graz", "Wien"}}}, nil, times{{2, 1}: 5 * ms},
			`there is no node for "Vienna"`},
		"IDs in the file": {matrixCase{matrix: "0 5 11\n5 7 12\n", flags: oneWay, kind: "file", n: 2,
			file: topology.FileInfo{IDs: []int{5, 7}}}, nil, times{{1, 2}: 12 * ms}, "by ID"},
		"labels from 0": {matrixCase{matrix: "0 1 11\n1 2 12\n", flags: oneWay, kind: "line"}, nil,
			times{{1, 2}: 11 * ms, {3, 2}: 12 * ms}, "in order"},
		"gaps take routes": {matrixCase{matrix: fourRows, flags: oneWay, kind: "full"}, nil,
			times{{2, 1}: 10 * ms, {1, 3}: 30 * ms, {1, 4}: 60 * ms, {2, 4}: 70 * ms}, "applies to 2 pairs"},
		"gaps take --latency": {matrixCase{matrix: fourRows, flags: oneWay, kind: "full",
			request: Request{HasLatency: true}}, nil, times{{1, 3}: gap}, "--latency applies to 2 pairs"},
		"gaps between regions do not": {matrixCase{matrix: fourRows, flags: oneWay, kind: "zones", n: 8,
			request: Request{HasLatency: true}}, []int{2, 2, 2, 2}, times{{1, 5}: 30 * ms}, "shortest route"},
		"seconds": {matrixCase{matrix: "0 0.2\n0.2 0\n", flags: rtt, kind: "line"}, nil,
			times{{1, 2}: ms / 10}, "add --latency-unit s"},
	} {
		t.Run(name, func(t *testing.T) {
			table, spec, note, err := tc.table(t)
			require.NoError(t, err)
			assert.Equal(t, tc.sizes, spec.GroupSizes())
			assert.Contains(t, note, tc.note)
			requireTimes(t, table, tc.want)
		})
	}
}

func TestInputsThatDoNotFit(t *testing.T) {
	const rtt = "--rtt-matrix FILE "
	names := topology.FileInfo{Names: []string{"fra", "iad", "Tokyo"}}
	for want, tc := range map[string]matrixCase{
		"it has 4 rows, but the network has 9 nodes":    {matrix: fourRows, flags: rtt, kind: "line", n: 9},
		"it has 3 rows, but the network has 2 nodes":    {matrix: regions, flags: rtt, kind: "line", n: 2},
		"but the network has only 2 nodes":              {matrix: regions, flags: rtt, kind: "zones", n: 2},
		"but the network has 2 zones and 8 nodes":       {matrix: regions, flags: rtt, kind: "zones", n: 8, zones: 2},
		`no row for 1 node of the graph: "Tokyo"`:       {matrix: regions, flags: rtt, kind: "file", n: 3, file: names},
		`no row "sfo", which --zone-sizes names`:        {matrix: regions, flags: rtt + "--zone-sizes sfo=2", kind: "full"},
		`no time between "a" and "c", not even through`: {matrix: "a b 1\nc d 1\n", flags: rtt, kind: "full", n: 4},
		"cannot be used with --rtt-matrix":              {flags: rtt + "--latency-matrix FILE"},
		"--latency geo cannot be used with": {matrix: fourRows, flags: rtt, kind: "full",
			request: Request{Source: settings.FromGeo}},
		"--latency edges needs a graph from a file": {kind: "full", request: Request{Source: settings.FromEdges}},
		"--latency-jitter needs a matrix":           {kind: "full", request: Request{HasJitter: true}},
		"--latency-unit applies only to":            {flags: "--latency-unit s", kind: "full"},
		"choose rows of a matrix, but there is":     {flags: "--zone-sizes a=1"},
		"adds up to 5 nodes, but the network has 6": {flags: "--zone-sizes 2,3", kind: "full", n: 6},
		"has 2 zones, but the topology has 3":       {flags: "--zone-sizes 2,3", kind: "zones", zones: 3},
		"leaves zone 2 empty":                       {flags: "--zone-sizes 99%,1%", kind: "full", n: 6},
		"the topology turan":                        {flags: "--zone-sizes 2,3", kind: "turan"},
		"add up to 90%":                             {flags: "--zone-sizes 50%,40%"},
		"every size as a percentage or none":        {flags: "--zone-sizes 50%,40"},
		"a name to every zone or to none":           {flags: "--zone-sizes a=1,2"},
		`"0" is not a number of nodes`:              {flags: "--zone-sizes 1,0"},
	} {
		_, _, _, err := tc.table(t)
		assert.ErrorContains(t, err, want)
	}
}

func TestAMissingLabelGetsTheClosestLabels(t *testing.T) {
	m := &Matrix{Labels: []string{"ab", "fra", "frb"}}
	assert.Equal(t, `"frc" resembles "fra" and "frb"`, m.labelHint("frc"))
	assert.Equal(t, `its labels are "ab", "fra" and "frb"`, m.labelHint("xy"))
}

func square(t *testing.T) *topology.Graph {
	g, err := topology.NewGraph(4, [][2]int32{{1, 2}, {2, 3}, {3, 4}, {1, 4}})
	require.NoError(t, err)
	return g
}

func TestLatencyOfEdges(t *testing.T) {
	values := map[[2]int]float64{{1, 2}: 1.5, {2, 3}: 0, {3, 4}: 20, {1, 4}: 100}
	tableOf := func() (*link.Table, string, error) {
		g := square(t).WithEdgeValues(func(a, b int) float64 { return values[[2]int{a, b}] })
		return new(Inputs).Table(Request{Source: settings.FromEdges, Graph: g})
	}
	table, note, err := tableOf()
	require.NoError(t, err)
	assert.Equal(t, "--latency edges: the edges take 0 to 100 ms one way", note)
	requireTimes(t, table, map[[2]int]time.Duration{
		{2, 1}: 1500 * time.Microsecond, {2, 3}: 0, {1, 4}: 100 * ms, {4, 2}: 20 * ms, {1, 5}: gap})
	for want, value := range map[string]float64{"has the number -3": -3, "has no number": math.NaN()} {
		values[[2]int{3, 4}] = value
		_, _, err = tableOf()
		assert.ErrorContains(t, err, "the edge between 3 and 4 "+want)
	}
}

// A quarter of the equator is 10,008 km, and a degree 111.2 km.
func TestLatencyOfDistances(t *testing.T) {
	const us = time.Microsecond
	positions := []topology.Position{{}, {Latitude: math.NaN()}, {Longitude: 90}, {Latitude: 1}}
	request := Request{Source: settings.FromGeo, Graph: square(t).WithPositions(positions)}
	table, note, err := new(Inputs).Table(request)
	require.NoError(t, err)
	assert.Contains(t, note, "placed 1 node without coordinates among the neighbors: 2")
	requireTimes(t, table, map[[2]int]time.Duration{{1, 3}: 50038 * us, {4, 1}: 556 * us, {1, 2}: 25019 * us})

	positions[0].Latitude = 120
	_, _, err = new(Inputs).Table(request)
	assert.ErrorContains(t, err, "node 1 has the latitude 120")
	_, _, err = new(Inputs).Table(Request{Source: settings.FromGeo, Graph: square(t)})
	assert.ErrorContains(t, err, "needs a graph file whose nodes have coordinates")
}

func TestADamagedTableIsRefused(t *testing.T) {
	for _, content := range []string{
		`{"regions":{"row_of":[0,2],"times_ns":[[1,1],[1,1]]}}`,
		`{"regions":{"row_of":[0,1],"times_ns":[[1,1],[]]}}`,
		`{"edges":{}}`,
		`{"edges":{"first":[0,1,2],"neighbors":[1,7],"times_ns":[1,1]}}`,
		`{"edges":{"first":[0,1,2],"neighbors":[1,0],"times_ns":[1]}}`,
	} {
		table := new(link.Table)
		require.NoError(t, json.Unmarshal([]byte(content), table))
		assert.Error(t, table.Validate(), content)
	}
}

func TestRoutesOfALongList(t *testing.T) {
	const nodes = 2 * maxRowsRoutedAtOnce
	var ring strings.Builder
	for i := range nodes {
		fmt.Fprintf(&ring, "%d,%d,2\n", i+1, (i+1)%nodes+1)
	}
	ring.WriteString("1,3,100\n")
	table, _, _, err := matrixCase{matrix: ring.String(), flags: "--rtt-matrix FILE", kind: "full"}.table(t)
	require.NoError(t, err)
	assert.Equal(t, gap, table.Regions.Times[0][3], "no route is stored before it is needed")
	const ms = time.Millisecond
	requireTimes(t, table, map[[2]int]time.Duration{
		{1, 2}: ms, {1, 3}: 50 * ms, {1, 4}: 51 * ms, {2, 4}: 2 * ms,
		{10, 138}: 128 * ms, {1, nodes - 1}: 2 * ms, {5, 5}: gap,
	})
	for _, row := range table.Regions.All() {
		assert.GreaterOrEqual(t, table.Longest, slices.Max(row))
	}
}
