package epidemic

import (
	"testing"
	"time"

	"gossip/internal/test/gossiptest"
)

// TestScripts compares what happens in some scenarios with the transcripts in testdata.
func TestScripts(t *testing.T) {
	t.Run("antientropy, a pull and a push", antiEntropyPullsAndPushes)
	t.Run("hybrid, what the rumor missed", hybridRepairsWhatTheRumorMissed)
}

func antiEntropyPullsAndPushes(t *testing.T) {
	net := gossiptest.NewScript(t, AntiEntropy, "jitter=0 max_interval=0", []gossiptest.Edge{{1, 2}})
	net.Publish(1, "of 1", 1)
	net.Publish(2, "of 2", 1)
	net.Elapse(150 * time.Millisecond)
	net.Note("nothing is new")
	net.Elapse(100 * time.Millisecond)
	net.CheckTranscript()
}

func hybridRepairsWhatTheRumorMissed(t *testing.T) {
	net := gossiptest.NewScript(t, Hybrid, "k=1 jitter=0 backstop_jitter=0", gossiptest.Line(1, 3))
	net.Note("link 2-3 goes down, and 1 publishes; the rumor ends")
	net.SetLink(2, 3, false)
	net.Publish(1, "hello", 1)
	net.Elapse(300 * time.Millisecond)
	net.Note("link 2-3 comes up")
	net.SetLink(2, 3, true)
	net.Elapse(200 * time.Millisecond)
	net.CheckTranscript()
}
