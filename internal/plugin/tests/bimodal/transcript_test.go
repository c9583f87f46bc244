package bimodal_test

import (
	"testing"
	"time"

	"gossip/internal/test/gossiptest"
)

// TestScripts compares what happens in some scenarios with the transcripts in testdata.
func TestScripts(t *testing.T) {
	t.Run("bimodal, a repair and a missed message", aRepairAndAMissedMessage)
}

func aRepairAndAMissedMessage(t *testing.T) {
	net := gossiptest.NewScript(t, row, "jitter=0 window=200ms fanout=2", gossiptest.Line(1, 3))
	net.Note("3 is no peer of the origin, so it needs a digest")
	net.Publish(1, "repaired", 1)
	net.Elapse(150 * time.Millisecond)
	net.Note("3 is away for longer than the window")
	net.SetLink(2, 3, false)
	net.Publish(1, "missed", 1)
	net.Elapse(300 * time.Millisecond)
	net.SetLink(2, 3, true)
	net.Elapse(100 * time.Millisecond)
	net.CheckTranscript()
}
