package web

import (
	"context"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// testLiveNetwork follows real processes.
func testLiveNetwork(t *testing.T, ctx context.Context) {
	t.Run("messages", func(t *testing.T) { sendToRealNodes(newTab(t, ctx, realProgram(t))) })
	t.Run("test errors", func(t *testing.T) { followRealLearning(newTab(t, ctx, realProgram(t))) })
	t.Run("keys and estimates", func(t *testing.T) { followRealValues(newTab(t, ctx, realProgram(t))) })
}

func followRealValues(p tab) {
	o := p.options
	gossipCommand(p, o, "start-network", "-n", "4", "--ports-origin", "0", "--protocol", "pushsum",
		"--param", "interval=10ms", "--values", "uniform:50..50")
	p.Cleanup(func() { gossipCommand(p, o, "stop-network") })
	p.open("show=network")
	p.wait("estimates.textContent.includes('50.0000 to 50.0000')")
	gossipCommand(p, o, "set-input", "90")
	p.wait("/(59.9999|60.000.) to (59.9999|60.000.)/.test(estimates.textContent)")
	gossipCommand(p, o, "set", "drink", "tea")
	p.wait("gossip.sides[0].recording.messages[0]?.text === 'drink = tea'")
	p.wait("gossip.sides[0].recording.upToDate(1e9) === 4")
}

func followRealLearning(p tab) {
	o := p.options
	gossipCommand(p, o, "start-network", "full", "-n", "2", "--ports-origin", "0", "--protocol", "learning",
		"--param", "interval=50ms")
	p.Cleanup(func() { gossipCommand(p, o, "stop-network") })
	p.open("show=network")
	p.wait(`/^Test error: 0\.[01]\d+ to 0\.[01]/.test(estimates.textContent)`)
	assert.True(p, value[bool](p, "send.hidden && load.hidden"), "the network spreads no messages")
}

func sendToRealNodes(p tab) {
	o := p.options
	gossipCommand(p, o, "start-network", "-n", "16", "--ports-origin", "0")
	p.Cleanup(func() { gossipCommand(p, o, "stop-network") })
	p.open("show=network")
	p.press("nn")
	assert.Equal(p, "Node 2", p.text("#node h2"))
	p.press("m")
	p.wait("gossip.player.playing && gossip.player.t > 0")
	p.press(kb.End)
	assert.Equal(p, "16 of 16 nodes", p.text(".count"))
	assert.Equal(p, "origin of the message", p.text("#node p"))

	p.press("u")
	p.wait("document.querySelector('#node').textContent.includes('resume (U)')")
	p.press("u")
	p.wait("document.querySelector('#node').textContent.includes('pause (U)')")

	gossipCommand(p, o, "remove-node", "1") // by somebody else
	p.wait("gossip.sides[0].data.ids.length === 15")
	assert.Equal(p, "Node 2", p.text("#node h2"))
	gossipCommand(p, o, "fault", "crash 5")
	p.wait("nodes.textContent === 'nodes: 14 running, 1 dead'")
	p.press("k")
	p.wait("nodes.textContent === 'nodes: 2 dead, 13 running'")
}
