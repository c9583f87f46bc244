package flood

import (
	"testing"

	"gossip/internal/plugin/protocol/dedup"
	"gossip/internal/test/gossiptest"
)

// TestScripts compares what happens in some scenarios with the transcripts in testdata.
func TestScripts(t *testing.T) {
	t.Run("flood, a leaf", floodFromALeaf)
	t.Run("dedup, a link down and up", dedupWithALinkDownAndUp)
}

func floodFromALeaf(t *testing.T) {
	net := gossiptest.NewScript(t, Flood, "", []gossiptest.Edge{{1, 2}, {2, 3}, {1, 3}, {3, 4}})
	net.Publish(4, "hello", 1)
	net.Settle(100)
	net.CheckTranscript()
}

func dedupWithALinkDownAndUp(t *testing.T) {
	net := gossiptest.NewScript(t, gossiptest.Row(dedup.Protocol), "", gossiptest.Triangle())
	net.Note("link 2-3 goes down, and 1 publishes")
	net.SetLink(2, 3, false)
	net.Publish(1, "first", 1)
	net.Settle(100)
	net.Note("links 1-2 and 1-3 go down, 3 publishes, and link 2-3 comes up")
	net.SetLink(1, 2, false)
	net.SetLink(1, 3, false)
	net.Publish(3, "second", 1)
	net.SetLink(2, 3, true)
	net.Settle(100)
	net.Note("link 1-2 comes up")
	net.SetLink(1, 2, true)
	net.Settle(100)
	net.CheckTranscript()
}

func TestFloodTranscript(t *testing.T) {
	t.Run("triangle", func(t *testing.T) {
		net := gossiptest.NewNetwork(t, Flood, "", 1, gossiptest.Triangle())
		net.StartTranscript()
		net.Publish(1, "hello", 1)
		net.Settle(100)
		net.CheckTranscript()
	})
	t.Run("relay limit 2", func(t *testing.T) {
		net := gossiptest.NewNetwork(t, Flood, "", 1, gossiptest.Triangle())
		net.StartTranscript()
		net.Publish(1, "hello", 2)
		net.Settle(100)
		net.CheckTranscript()
	})
	t.Run("link down and up", func(t *testing.T) {
		net := gossiptest.NewNetwork(t, Flood, "", 1, []gossiptest.Edge{{1, 2}, {2, 3}})
		net.StartTranscript()
		net.Publish(1, "first", 1)
		net.Settle(100)
		net.Logf("link 2-3 goes down")
		net.SetLink(2, 3, false)
		net.Publish(1, "second", 1)
		net.Settle(100)
		net.Logf("link 2-3 comes up")
		net.SetLink(2, 3, true)
		net.Settle(100)
		net.CheckTranscript()
	})
}
