package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/study/experiment"
	"gossip/internal/test/testenv"
)

// runForTable returns the first run of a small experiment, and the text of the report.
func runForTable(t *testing.T, args string, isOnlyTable bool) (experiment.Run, string) {
	d, err := experiment.ParseDesign(strings.Fields("-n 12 --runs 2 --seed 1 " + args)...)
	require.NoError(t, err)
	if isOnlyTable {
		d.RequestOnlyTable()
	}
	r, err := Run(t.Context(), d, nil)
	require.NoError(t, err)

	var out strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &out}))
	return r.Points[0].Runs[0], out.String()
}

func TestRunsForATableOmitCostlyFigures(t *testing.T) {
	run, _ := runForTable(t, "--protocol pushsum", true)
	assert.False(t, has(run, "control_bytes"))

	run, _ = runForTable(t, "--protocol learning", true)
	assert.Len(t, run.Series["test_error"], 2, "cycle 10 and the end")
}

func TestOmittedFiguresChangeNoTable(t *testing.T) {
	for _, protocol := range []string{"pushsum", "learning"} {
		for _, flags := range testenv.Sample(13, []string{
			"", "zones 2", "--bandwidth 1KB", "--upload 1KB", "--compress", "--metrics all", "--metrics messages",
			"--metrics sent_bytes_max", "--per node", "--per time", "--synchronous --until 5",
			"--synchronous --until 10", "--synchronous --until 11",
		}) {
			args := flags + " --protocol " + protocol
			_, want := runForTable(t, args, false)
			_, got := runForTable(t, args, true)
			assert.Equal(t, want, got, args)
		}
	}
}
