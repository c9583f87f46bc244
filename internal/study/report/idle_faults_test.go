package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/fault"
	"gossip/internal/study/experiment"
)

// notesWithFaults returns the notes in the JSON of two runs on a line of five nodes.
func notesWithFaults(t *testing.T, flags string, faults ...string) []string {
	t.Helper()
	words := strings.Fields("line -n 5 --protocol dedup --seed 1 --runs 2 " + flags)
	for _, f := range faults {
		words = append(words, "--fault", f)
	}

	d, err := experiment.ParseDesign(words...)
	require.NoError(t, err)
	r, err := Run(t.Context(), d, nil)
	require.NoError(t, err)

	notes := r.idleFaultNotes()
	assert.Subset(t, r.Result().Notes, notes)
	return notes
}

func TestAFaultThatTouchesNothingSaysWhy(t *testing.T) {
	for _, c := range []struct {
		flags  string
		faults []string // the last one is idle
		want   fault.Idleness
	}{
		{"", []string{"cut all <-> rest"}, fault.EmptySide},
		{"", []string{"cut 1 <-> 3"}, fault.NoLink},
		{"", []string{"cut 2 -> 1"}, fault.NoPacket},
		{"", []string{"lag 1 by 1s"}, fault.NoPacket},
		{"", []string{"cut 1 -> 2 on udp"}, fault.NoMembership},
		{"", []string{"crash 0%"}, fault.SelectsNoNode},
		{"", []string{"slow 2 by 1"}, fault.NeutralAmount},
		{"", []string{"crash 3", "crash 3 at 1ms"}, fault.AlreadyDown},
		{"", []string{"crash 3..5", "pause 10%"}, fault.NoneToDraw},
		{"", []string{"crash 3 for 1ms", "restart all at 2ms"}, fault.NoneDown},
		{"", []string{"partition 50% from 2s"}, fault.AfterLastPacket},
		{"--until 1s", []string{"crash 3 at 2s"}, fault.AfterEnd},
		{"", []string{"crash 50% at 30s"}, fault.OnlyCounts},
		{"", []string{"drop 3 at 30s"}, fault.OnlyCounts},
		{"--until 1s", []string{"drop 3 at 2s for 1s"}, fault.AfterEnd},
		{"", []string{"pause 3 at 1s,2s for 0s"}, fault.NoDuration},
		{"--latency 0s", []string{"slow 2 by 10"}, fault.NoLatency},
	} {
		want := c.want.Note(c.faults[len(c.faults)-1])
		assert.Equal(t, []string{want}, notesWithFaults(t, c.flags, c.faults...))
	}
}

func TestAFaultThatTouchesSomethingHasNoNote(t *testing.T) {
	for _, f := range []string{
		"crash 0,40%", "pause 3 for 0s,1s", "slow 2 by 1,5", "cut 2 -> 3", "crash 3 at 2s for 1s",
		"cut 1 -> 2 from 1ms to 2ms", // it drops the packet in flight
	} {
		assert.Empty(t, notesWithFaults(t, "", f), f)
	}
}

func TestAFaultThatActsIndirectlyHasNoNote(t *testing.T) {
	assert.Empty(t, notesWithFaults(t, "--upload 10KB --size 10KB --latency 10ms", "slow 1 by 100 at 500ms"),
		"the packet is in the uplink when the fault begins")
	assert.Empty(t, notesWithFaults(t, "", "crash 2 at 0s for 1s", "cut 3 -> 4 at 5s for 1s"),
		"the nodes reconcile when the end of the cut resets their link")
	assert.Empty(t, notesWithFaults(t, "--protocol rumor", "crash 2 at 30s for 1s"),
		"the node returns without the message")
	assert.Empty(t, notesWithFaults(t, "--latency 1s..2s --messages 5 --from all", "slow all by 2 at 1ms for 1ms"),
		"the end of the fault lets packets in flight arrive earlier")
}

func TestANoteCountsTheRunsOfAnIdleFault(t *testing.T) {
	const want = `in 2 of 4 runs, fault "crash 3 at 1ms,2s" has no effect, because it begins after the run has ended`
	assert.Equal(t, []string{want}, notesWithFaults(t, "--until 1s", "crash 3 at 1ms,2s"))
}
