package experiment

import (
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

func TestMemoryIsRefusedWithFigures(t *testing.T) {
	d := &Design{scenario: NewScenario(pflag.NewFlagSet("", pflag.ContinueOnError)),
		Points: make([]designPoint, 1), Runs: 1, memory: 3 << 30}
	err := d.Fit(2 << 30)
	assert.EqualError(t, err, "one run needs about 3.0 GiB of memory, but only 2.0 GiB is available")
	assert.ErrorIs(t, err, problem.Invalid)
}

func TestFromWordsToACurve(t *testing.T) {
	d, err := ParseDesign("random", "3", "--protocol", "dedup", "-n", "10,20", "--runs", "2", "--seed", "1")
	require.NoError(t, err)
	require.NoError(t, d.Fit(1<<30))
	require.NoError(t, d.ChooseFigure())
	report, err := d.Run(t.Context(), nil)
	require.NoError(t, err)
	chart, err := report.Chart()
	require.NoError(t, err)
	require.Len(t, chart.Series, 1)
	assert.Equal(t, []float64{10, 20}, chart.Series[0].X)
	var output strings.Builder
	require.NoError(t, report.WriteText(text.Page{Writer: &output}))
	assert.Contains(t, output.String(), "num_nodes 10, 20\n")
}

func TestTheReportNamesParametersOfOnlySomeProtocols(t *testing.T) {
	d, err := ParseDesign("-n", "4", "--protocol", "gossipsub,inv,dedup", "--param", "d=3", "--param",
		"relay=blocks", "--runs", "1")
	require.NoError(t, err)
	require.NoError(t, d.Fit(1<<30))
	report, err := d.Run(t.Context(), nil)
	require.NoError(t, err)
	var output strings.Builder
	require.NoError(t, report.WriteText(text.Page{Writer: &output}))
	assert.Regexp(t, `\nparams +for gossipsub: d 3, for inv: relay blocks\n`, output.String())
}

// A flag that is repeated means a list, as --param and --fault suggest.
func TestRepeatedFlagsMakeAList(t *testing.T) {
	d, err := ParseDesign("-n", "10", "-n", "20..22:2", "--protocol", "dedup", "--protocol", "flood")
	require.NoError(t, err)
	assert.Len(t, d.Points, 6)
}

func TestMemoryOfPhiIncludesThePacketsInFlight(t *testing.T) {
	for args, measuredMiB := range map[string]float64{
		"": 560, "--param fanout=6 --latency 300ms": 999, "--latency 3s": 923,
	} {
		d, err := ParseDesign(strings.Fields("--preset cassandra -n 2000 " + args)...)
		require.NoError(t, err)
		assert.InDelta(t, 1.2, float64(d.memory>>20)/measuredMiB, 0.3, args)
	}
}
