package rumor_test

import (
	"testing"
	"time"

	"gossip/internal/test/gossiptest"
)

// TestScripts compares what happens in a scenario with the transcript in testdata.
func TestScripts(t *testing.T) {
	t.Run("rumor, until nobody is interested", rumorUntilNobodyIsInterested)
}

func rumorUntilNobodyIsInterested(t *testing.T) {
	net := gossiptest.NewScript(t, row, "k=1 jitter=0", gossiptest.Triangle())
	net.Publish(1, "hello", 1)
	net.Elapse(time.Second)
	net.CheckTranscript()
}
