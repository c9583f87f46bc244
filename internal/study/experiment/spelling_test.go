package experiment

import (
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// firstRun makes the first run of the flags, which are separated by spaces, and the faults.
func firstRun(t *testing.T, flags string, faults ...string) *Run {
	t.Helper()
	words := strings.Fields(flags + " --seed 1 --runs 1")
	for _, f := range faults {
		words = append(words, "--fault", f)
	}

	d, err := ParseDesign(words...)
	require.NoError(t, err)
	runs, err := d.MakeRuns(t.Context(), nil)
	require.NoError(t, err)
	return runs[0]
}

func TestAFaultInPartsGivesTheSameRun(t *testing.T) {
	const times = " at 10ms for 1s"
	parts := map[string][]string{
		"cut 1..4 <-> rest" + times: {"cut 1..4 -> rest" + times, "cut rest -> 1..4" + times},
		"partition 2 | 3" + times:   {"partition 2" + times, "partition 3" + times},
		"crash 2..6" + times:        {"crash 2,3" + times, "crash 4..6" + times},
		"leave 2..6" + times:        {"leave 2,3" + times, "leave 4..6" + times},
		"pause 2..6" + times:        {"pause 2,3" + times, "pause 4..6" + times},
		"reset 2..6 at 15ms":        {"reset 2,3 at 15ms", "reset 4..6 at 15ms"},
	}

	for _, flags := range []string{"-n 12 --protocol dedup", "-n 12 --protocol dedup --membership hyparview"} {
		for whole, split := range parts {
			want, got := firstRun(t, flags, whole), firstRun(t, flags, split...)
			assert.Equal(t, maps.Collect(want.Values), maps.Collect(got.Values), "%s: %s", flags, whole)
		}
	}
}

// In a large complete graph, only the nodes that a cut names reconnect when it ends.
func TestTheSidesOfAMutualCutCanBeSwapped(t *testing.T) {
	const flags = "full -n 2100 --protocol rumor"
	want, got := firstRun(t, flags, "cut 1..5 <-> rest to 5s"), firstRun(t, flags, "cut rest <-> 1..5 to 5s")
	assert.Equal(t, maps.Collect(want.Values), maps.Collect(got.Values))
}
