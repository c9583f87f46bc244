package plumtree_test

import (
	"testing"
	"time"

	"gossip/internal/test/gossiptest"
)

// TestScripts compares what happens in some scenarios with the transcripts in testdata.
func TestScripts(t *testing.T) {
	t.Run("plumtree, prune and graft", pruneAndGraft)
	t.Run("plumtree, a node restarts", aNodeRestarts)
}

func pruneAndGraft(t *testing.T) {
	net := gossiptest.NewScript(t, row, "", gossiptest.Triangle())
	net.Publish(1, "builds the tree", 1)
	net.Elapse(time.Second)
	net.Note("the tree stands")
	net.Publish(1, "goes along the tree", 1)
	net.Elapse(time.Second)
	net.Note("what 1 sends to 2 is slow")
	net.Hold(1, 2)
	net.Publish(1, "is grafted", 1)
	net.Elapse(600 * time.Millisecond)
	net.Note("it is fast again")
	net.Release()
	net.Elapse(time.Second)
	net.CheckTranscript()
}

func aNodeRestarts(t *testing.T) {
	net := gossiptest.NewScript(t, row, "", gossiptest.Triangle())
	net.Publish(1, "first", 1)
	net.Elapse(time.Second)
	net.Note("3 crashes, and 1 publishes")
	net.Crash(3)
	net.Publish(1, "second", 1)
	net.Elapse(time.Second)
	net.Note("3 restarts")
	net.Restart(3)
	net.Elapse(time.Second)
	net.CheckTranscript()
}
