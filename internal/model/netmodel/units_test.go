package netmodel

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/topology"
)

const us = time.Microsecond

// A timesFile is a file with a latency between its first two nodes, and the flags with which it is read.
type timesFile struct {
	content        string
	column, format string
	unit           time.Duration
}

func withTitle(title string) string { return "source,target," + title + "\na,b,900\nb,c,1500\n" }

func (f timesFile) asGraph(t *testing.T) *topology.Graph {
	path := filepath.Join(t.TempDir(), "links")
	require.NoError(t, os.WriteFile(path, []byte(f.content), 0o600))

	g, err := topology.Load(path, topology.FileOptions{EdgeColumn: f.column, Format: f.format, LargestComponent: true})
	require.NoError(t, err)
	return g
}

func (f timesFile) readEdges(t *testing.T) (_ time.Duration, notes string, _ error) {
	g := f.asGraph(t)
	table, note, err := edgeTable(g, f.unit)
	if err != nil {
		return 0, "", err
	}

	latency, _ := table.Between(0, 1)
	return latency, g.FileInfo().Remark + note, nil
}

func (f timesFile) readMatrix(t *testing.T) (_ time.Duration, notes string, _ error) {
	m, err := ReadMatrix(strings.NewReader(f.content), f.unit, Columns{Time: f.column})
	if err != nil {
		return 0, "", err
	}

	in := Inputs{Matrix: m, latencyPath: "links", unit: f.unit}
	table, note, err := in.Table(Request{Placement: Placement{rowOf: countUp(m.Size)}})
	require.NoError(t, err)

	latency, _ := table.Between(0, 1)
	return latency, note, nil
}

func (f timesFile) checkBothReaders(t *testing.T, want time.Duration, note string) {
	t.Helper()
	ofGraph, graphNotes, graphErr := f.readEdges(t)
	ofMatrix, matrixNotes, matrixErr := f.readMatrix(t)
	require.NoError(t, cmp.Or(graphErr, matrixErr), f)

	assert.Equal(t, []time.Duration{want, want}, []time.Duration{ofGraph, ofMatrix}, f)
	assert.Contains(t, graphNotes, note, f)
	assert.Contains(t, matrixNotes, note, f)
}

func TestBothReadersTakeTheUnitFromTheTitle(t *testing.T) {
	for want, titles := range map[time.Duration][]string{
		900 * time.Nanosecond: {"latency_ns", "delayNanos", "RTT [nsec]"},
		900 * us: {
			"latency_us", "LATENCY_US", "latencyUs", "RTTus", "Latency (µs)", "Latency (μS)", "rtt_usec_avg",
			"avg-latency-micros", "one_way_delay_us", "Round-trip time in MicroSeconds", "weight_us", "distance_us",
		},
		900 * ms:          {"latency", "Latency (ms)", "latencyms", "delay_mS", "ping", "rtt_avg", "cost"},
		900 * time.Second: {"latency_s", "Delay in seconds", "RTT (sec.)", "latency/s"},
	} {
		for _, title := range titles {
			for _, column := range []string{"", title, "3"} {
				f := timesFile{content: withTitle(title), column: column}
				f.checkBothReaders(t, want, "")

				f.unit = want / 900
				f.checkBothReaders(t, want, "")
			}
		}
	}
}

func TestBothReadersHaveOneOrderOfUnits(t *testing.T) {
	for _, tc := range []struct {
		file timesFile
		want time.Duration
		note string
	}{
		{timesFile{content: withTitle("latency_us"), unit: ms}, 900 * ms, "ms overrides the unit us"},
		{timesFile{content: withTitle("latency_ms"), unit: us}, 900 * us, "us overrides the unit ms"},
		{timesFile{content: withTitle("latency"), unit: us}, 900 * us, ""},
		{timesFile{content: "from,to,latency_us\na,b,2ms\nb,c,5\n"}, 2 * ms, ""},
		{timesFile{content: "from,to,latency\na,b,2ms\n", unit: us}, 2 * ms, ""},
		{timesFile{content: "Times in us\n" + withTitle("latency")}, 900 * us, ""},
		{timesFile{content: "Times in us\n" + withTitle("latency_ms")}, 900 * ms, ""},
		{timesFile{content: "Measured every 5 s\n" + withTitle("latency")}, 900 * ms, ""},
		{timesFile{content: "delay (us),a,b\na,0,900\nb,900,0\n", format: "matrix"}, 900 * us, ""},
		{timesFile{content: withTitle("rtt_us_p50"), column: "3"}, 900 * us, "as one way"},
		{timesFile{content: withTitle("Delay (us) at noon"), column: "3"}, 900 * us, ""},
		{timesFile{content: withTitle("latency_us_east"), column: "3"}, 900 * ms, ""},
		{timesFile{content: withTitle("ping (64 bytes)"), column: "3"}, 900 * ms, "as one way"},
		{timesFile{content: withTitle("distance"), column: "3"}, 900 * ms, "names another quantity"},
		{timesFile{content: withTitle("link_km"), column: "3", unit: us}, 900 * us, "names another quantity"},
	} {
		tc.file.checkBothReaders(t, tc.want, tc.note)
	}
}

func TestBothReadersRefuseOtherUnits(t *testing.T) {
	for _, title := range []string{
		"distance_km", "bandwidth_mbps", "bandwidthGbps", "Rate (MB/s)", "bytes_per_second", "value_mbps", "hops",
		"delay_minutes", "latency (%)",
	} {
		for _, column := range []string{"", title} {
			f := timesFile{content: withTitle(title), column: column}
			_, _, graphErr := f.readEdges(t)
			_, _, matrixErr := f.readMatrix(t)

			assert.ErrorContains(t, graphErr, title)
			assert.ErrorContains(t, matrixErr, title)
		}
	}
}

func TestTheAttributesOfGraphsHaveUnits(t *testing.T) {
	for _, content := range []string{
		"graph [ edge [ source 1 target 2 latency_us 900 ] ]",
		"graph { 1 -- 2 [weight=3, delayUs=900] }",
		`{"links": [{"source": 1, "target": 2, "latency_us": 900}]}`,
		`<graphml><key id="d" for="edge" attr.name="Latency (us)"/><graph>
			<edge source="1" target="2"><data key="d">900</data></edge></graph></graphml>`,
		"1 2 {'latency_us': 900, 'latency_ms': 0.9}\n",
		withTitle("latency_us") + "p,q,5\n", // Only the largest component is kept.
	} {
		for _, unit := range []time.Duration{0, us} {
			latency, _, err := timesFile{content: content, unit: unit}.readEdges(t)
			require.NoError(t, err, content)
			assert.Equal(t, 900*us, latency, content)
		}
	}
}

func TestWeightsAreNotConverted(t *testing.T) {
	g := timesFile{content: withTitle("contact_s"), column: "3"}.asGraph(t)
	assert.Equal(t, 900.0, g.Weight(0, 0))
}

func TestTheFlagCannotChangeTheUnitOfSomeEdges(t *testing.T) {
	_, _, err := timesFile{content: "a b 2ms\nb c 5\n", unit: us}.readEdges(t)
	assert.ErrorContains(t, err, "only some edges have their own units")
}
