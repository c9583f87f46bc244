package inv_test

import (
	"testing"
	"time"

	"gossip/internal/test/gossiptest"
)

// TestScripts compares what happens in some scenarios with the transcripts in testdata.
func TestScripts(t *testing.T) {
	t.Run("inv, a transaction and a block", aTransactionAndABlock)
	t.Run("inv, the asked peer crashes", theAskedPeerCrashes)
}

func aTransactionAndABlock(t *testing.T) {
	net := gossiptest.NewScript(t, row, "block_size=5", gossiptest.Triangle())
	net.Publish(1, "tx", 1)
	net.Elapse(time.Minute)
	net.Note("a block waits for no timer")
	net.Publish(1, "block", 1)
	net.Elapse(time.Minute)
	net.CheckTranscript()
}

func theAskedPeerCrashes(t *testing.T) {
	net := gossiptest.NewScript(t, row, "relay=blocks", gossiptest.Triangle())
	net.Note("what 3 sends to 1 is slow")
	net.Hold(3, 1)
	net.Publish(1, "block", 1)
	net.Elapse(time.Second)
	net.Note("1 crashes")
	net.Crash(1)
	net.Elapse(time.Second)
	net.CheckTranscript()
}
