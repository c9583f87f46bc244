package experiment

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/model/fault"
	"gossip/internal/plugin/catalog"
)

// TestAFaultThatTouchesNothingHasAReason adds one fault to random settings, and compares the runs with and without it.
// Package report turns each reason into a note.
func TestAFaultThatTouchesNothingHasAReason(t *testing.T) {
	for _, info := range catalog.Protocols() {
		t.Run(info.Name, rapid.MakeCheck(func(t *rapid.T) {
			without := append(drawSettings(t, info), "--runs", "1", "--trace-hash")
			added := drawDoubtfulFault(t, slices.Contains(without, "--synchronous"))
			with := slices.Concat(without, []string{"--fault", added})
			t.Logf("gossip simulate '%s'", strings.Join(with, "' '"))

			run, faults := onlyRun(t, with)
			control, otherFaults := onlyRun(t, without)
			reason := run.IdleFaults[faults-1]

			// The traces can also be equal if the fault selects something that another fault has disabled already, or
			// if it drops only packets that the links would have lost anyway.
			mayBeHidden := otherFaults > 0 || slices.Contains(without, "--loss")
			isPlainlyIdle := strings.Contains(added, "0%") || strings.Contains(added, "all <-> rest")
			if isPlainlyIdle || (run.Hash == control.Hash && !mayBeHidden) {
				require.NotEmpty(t, reason)
			}
			if (reason == fault.NoLink || reason == fault.NoPacket) && !mayBeHidden {
				lost, _ := run.Value("lost")
				require.Zero(t, lost)
			}
		}))
	}
}

// onlyRun makes the run of a command line, and also returns the number of its faults.
func onlyRun(t *rapid.T, words []string) (_ *Run, faults int) {
	d, err := ParseDesign(words...)
	if err != nil {
		t.Skip(err) // rapid draws other settings, and fails if most are refused
	}
	runs, err := d.MakeRuns(t.Context(), nil)
	require.NoError(t, err)
	return runs[0], len(d.Points[0].Setup.Faults)
}

// drawDoubtfulFault draws a fault that often touches nothing.
func drawDoubtfulFault(t *rapid.T, inRounds bool) string {
	what := rapid.SampledFrom([]string{
		"cut all <-> rest", "cut 2 -> 4", "cut 2 <-> 5", "cut 3 -> 3", "cut 2 -> 1", "cut 2 -> rest on udp",
		"cut 2 -> rest by 0%", "crash 0%", "crash 2", "partition 0%", "restart all",
	}).Draw(t, "fault")

	times := []string{"0s", "30ms", "25s"}
	if inRounds {
		times = []string{"0", "2", "900"}
	}
	return what + " at " + rapid.SampledFrom(times).Draw(t, "start")
}
