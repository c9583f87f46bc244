package aggregate

import (
	"testing"
	"time"

	"gossip/internal/test/gossiptest"
)

// TestScripts compares what happens in some scenarios with the transcripts in testdata.
func TestScripts(t *testing.T) {
	t.Run("pushsum, a link down and up", pushSumWithALinkDownAndUp)
	t.Run("averaging, exchanges that overlap", averagingWithOverlappingExchanges)
}

func pushSumWithALinkDownAndUp(t *testing.T) {
	net := gossiptest.NewScript(t, PushSum, "jitter=0", gossiptest.Line(1, 2))
	net.Elapse(250 * time.Millisecond)
	net.Note("the link goes down: neither pushes")
	net.SetLink(1, 2, false)
	net.Elapse(200 * time.Millisecond)
	net.Note("it comes up")
	net.SetLink(1, 2, true)
	net.Elapse(100 * time.Millisecond)
	net.CheckTranscript()
}

func averagingWithOverlappingExchanges(t *testing.T) {
	net := gossiptest.NewScript(t, Averaging, "jitter=0", gossiptest.Line(1, 3))
	net.Elapse(300 * time.Millisecond)
	net.CheckTranscript()
}
