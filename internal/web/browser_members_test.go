package web

import (
	"context"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// testMemberships watches overlays and failure detectors.
func testMemberships(t *testing.T, ctx context.Context) {
	t.Run("a network mends", func(t *testing.T) { mendANetwork(newTab(t, ctx, Options{Token: "secret"})) })
}

func mendANetwork(p tab) {
	p.open("topology=line&num-nodes=16&protocol=dedup&seed=3&membership=swim&fault=crash 9..16 at 200ms")
	const members = "gossip.sides[0].recording.members"
	p.press("n")
	before, links := p.text("#opinions"), value[[][]int](p, members+".links()")
	assert.Regexp(p, `^peers: [\d, ]+$`, before)
	assert.Greater(p, len(links), 15, "those of a line")
	p.press(kb.End)
	assert.Regexp(p, `^peers: [2-8, ]+\nconsiders dead: 9, 10, 11, 12, 13, 14, 15, 16$`, p.text("#opinions"))
	assert.Equal(p, "dead", value[string](p, members+".markOf(8)"))
	p.press(kb.Home)
	assert.Equal(p, before, p.text("#opinions"))
	assert.Equal(p, links, value[[][]int](p, members+".links()"))
	assert.Empty(p, value[string](p, members+".markOf(8)"))

	p.do(chromedp.SendKeys(chromedp.CSS("[name=membership]"), kb.Home+kb.ArrowDown))
	p.wait("gossip.sides[0].data.title === 'hybrid over sampling'")
	assert.Contains(p, p.text("#opinions"), "peers: ", "the node is still chosen")
	assert.Empty(p, value[[][]int](p, members+".links()"), "too many to draw")

	p.open("topology=line&num-nodes=8&seed=3&membership=swim&messages=0&fault=crash 8 at 200ms")
	p.press("n")
	p.press(kb.End)
	assert.Contains(p, p.text("#opinions"), "considers dead: 8")
	assert.Contains(p, p.text("figcaption"), "no messages")
}
