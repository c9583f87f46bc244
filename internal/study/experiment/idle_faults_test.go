package experiment

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/test/property"
	"gossip/internal/test/testenv"
)

// TestAFaultThatTouchesNothingHasAReason adds one fault to random settings, and compares the runs with and without it.
// Package report turns each reason into a note.
func TestAFaultThatTouchesNothingHasAReason(t *testing.T) {
	for _, info := range testenv.Sample(6, catalog.Protocols()) {
		t.Run(info.Name, property.MakeCheck(func(t *rapid.T) {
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

// TestAFaultWithAReasonChangesNoPacket checks the converse. Its protocols have no cycles, whose number would depend on
// the length of the run.
func TestAFaultWithAReasonChangesNoPacket(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		oneOf := func(label string, choices ...string) string { return rapid.SampledFrom(choices).Draw(t, label) }
		settings := strings.Fields("-n 6 --runs 1 --seed 1 --from 1 --until 20s " +
			oneOf("topology", "line", "star") + " --protocol " + oneOf("protocol", "flood", "dedup", "plumtree") +
			oneOf("links", "", " --upload 10KB --size 10KB", " --latency 1ms..2s"))
		if rapid.Bool().Draw(t, "has outage") {
			settings = append(settings, "--fault", "crash 2 at 0s for 1s")
		}

		control, _ := packetsOf(t, settings)
		for _, what := range []string{"slow 3 by 100", "lag 2 by 1s", "cut 3 -> 1", "cut 3 -> 4", "pause 4"} {
			added := what + oneOf("start", " at 0s", " at 500ms", " at 5s") + oneOf("length", "", " for 100ms")
			with := slices.Concat(settings, []string{"--fault", added})
			packets, reason := packetsOf(t, with)
			if reason != "" {
				// A run with a lasting cut ends once the messages have spread, and may lack the last packets.
				expected := control[:min(len(control), len(packets))]
				require.Equal(t, expected, packets, "%q %s", with, reason)
			}
		}
	})
}

// packetLog describes each packet that is sent, received or lost.
type packetLog []string

func (l *packetLog) Observe(r trace.Record) {
	if slices.Contains([]trace.RecordKind{trace.Sent, trace.Received, trace.Lost}, r.Kind) {
		*l = append(*l, fmt.Sprint(r.At, r.Kind, r.Node, r.Peer, r.Packet.Kind))
	}
}

// packetsOf makes the run of a command line. It returns its packets, and why its last fault is idle.
func packetsOf(t *rapid.T, words []string) (packets packetLog, reason fault.Idleness) {
	d, err := ParseDesign(words...)
	require.NoError(t, err)
	setup := d.Points[0].Setup
	cfg, err := setup.Config(d.Scenario.Seed.Value)
	require.NoError(t, err)

	cfg.Observer = &packets
	result, err := sim.Run(t.Context(), cfg)
	require.NoError(t, err)

	reasons := setup.Faults.WhyIdle(cfg.Faults, sceneOf(cfg), result.IdleFaults)
	return packets, reasons[len(setup.Faults)-1]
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
