package tuning

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// costlyReplayer returns the replayer of a small pool, with the numbers of runs that a large pool would get. made
// counts the runs that it makes.
func costlyReplayer(t *testing.T, fault string) (r *replayer, made *int) {
	t.Helper()
	q, err := Question{Nodes: 6, Faults: []string{fault}}.complete()
	require.NoError(t, err)
	n, err := newNetwork(q)
	require.NoError(t, err)
	whole, err := n.wholeScenario()
	require.NoError(t, err)

	made = new(int)
	lastDone := 0
	count := func(_ string, done, _ int, _ float64) {
		if done > 0 && done != lastDone {
			*made++
		}
		lastDone = done
	}
	r, err = n.newReplayer(t.Context(), whole, Options{Seed: 1, Progress: count})
	require.NoError(t, err)
	r.firstRuns, r.runs = minFirstRuns, 10
	return r, made
}

func TestFewRunsShowThatTheOldSettingsFail(t *testing.T) {
	r, made := costlyReplayer(t, "pause 2 for 20s")
	check, err := r.replayStart(t.Context())
	require.NoError(t, err)
	assert.Equal(t, 4, check.Runs)
	assert.Equal(t, 1.0, check.Outcome.PoolDeaths)
	assert.Equal(t, 4, *made, "the runs that measured the cost are not repeated")
}

func TestOldSettingsThatPassGetAllRuns(t *testing.T) {
	r, made := costlyReplayer(t, "pause 2 for 1s,2s")
	check, err := r.replayStart(t.Context())
	require.NoError(t, err)
	assert.Equal(t, 10, check.Runs)
	assert.Equal(t, 20, *made, "10 runs for each of two lengths")

	r.startRuns = nil
	atOnce, err := r.replay(t.Context(), r.net.start)
	require.NoError(t, err)
	assert.Equal(t, atOnce.Outcome.runs, check.Outcome.runs)
}

func TestOldSettingsGetAllRunsIfNothingHelps(t *testing.T) {
	r, _ := costlyReplayer(t, "cut 2 <-> rest for 2m")
	a := r.net.newAdvice(r.options)
	a.Start.Settings = r.net.start
	require.NoError(t, a.searchIncident(t.Context(), r, nil))
	assert.Equal(t, []int{2}, a.Repair)
	assert.Equal(t, 10, a.Start.Incident.Runs)
}
