package ui

import (
	"fmt"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// played is the fraction of the run that lies before the moment that the page shows.
const played = "gossip.player.t / gossip.player.end"

// usePlayer operates the footer. It needs a paused run, and leaves it paused.
func usePlayer(p tab) {
	seekWhilePaused(p)
	seekWhilePlaying(p)
	stepThroughArrivals(p)
	slideSpeed(p)
}

func seekWhilePaused(p tab) {
	for _, fraction := range []float64{0.03, 0.97, 0.5} { // at first, the hint lies over the left end
		at := p.pointIn("#track", fraction)
		p.clickAt(at)
		requireTimeAt(p, at)
	}

	from := p.pointIn("#track", 0.2)
	p.mouseDown(from)
	for _, to := range []point{p.pointIn("#track", 0.8), {from.X + 30, from.Y - 100}} { // also off the bar
		p.dragTo(to)
		requireTimeAt(p, to)
	}
	p.dragTo(point{1, from.Y})
	assert.Zero(p, value[float64](p, played), "left of the bar is the start")
	count, clock := p.text(".count"), p.text("#clock b")
	beyond := p.pointIn("#clock", 0.5)
	p.dragTo(beyond)
	p.mouseUp(beyond)
	assert.EqualValues(p, 1, value[float64](p, played), "right of the bar is the end")
	assert.NotEqual(p, count, p.text(".count"))
	assert.NotEqual(p, clock, p.text("#clock b"))
	assert.False(p, value[bool](p, "gossip.player.playing"))
}

// seekWhilePlaying checks that the bar pauses the run, so that the time does not leave the mouse.
func seekWhilePlaying(p tab) {
	const isPaused = "!gossip.player.playing && !document.documentElement.matches('.playing')"
	from, to := p.pointIn("#track", 0.6), p.pointIn("#track", 0.1)
	p.click("#play")
	p.expect("gossip.player.playing && gossip.player.t > 0")
	p.clickAt(to)
	require.True(p, value[bool](p, isPaused), "after a click")
	requireTimeAt(p, to)

	p.press(" ") // the bar has the focus, and must leave the keys to the page
	p.expect("gossip.player.playing && %s > 0.102", played)
	p.mouseDown(from)
	require.True(p, value[bool](p, isPaused), "in a drag")
	requireTimeAt(p, from)
	p.dragTo(to)
	p.mouseUp(to)
	requireTimeAt(p, to)

	p.click("#play")
	p.expect("gossip.player.playing && %s > 0.102", played)
	p.click("#play")
	require.True(p, value[bool](p, isPaused), "after the pause button")
}

// seekInOtherLayouts clicks the bar in the layouts for a projector and for a phone, and leaves the latter.
func seekInOtherLayouts(p tab) {
	clickBar := func(fraction float64) {
		at := p.pointIn("#track", fraction)
		p.clickAt(at)
		requireTimeAt(p, at)
	}
	p.press("p")
	p.expect("document.documentElement.matches('.projector')")
	clickBar(0.9)
	p.press("p")
	p.do(chromedp.EmulateViewport(400, 800))
	p.expect("innerWidth === 400")
	clickBar(0.2)
}

// requireTimeAt checks that the cursor of the bar is under the mouse, and that each side shows that moment.
func requireTimeAt(p tab, at point) {
	p.Helper()
	cursor := value[float64](p, "track.getBoundingClientRect().x + "+
		"parseFloat(getComputedStyle(track, '::after').left)")
	require.InDelta(p, at.X, cursor, 1.5, "the cursor of the time bar, in pixels")
	require.True(p, value[bool](p, "gossip.sides.every((side) => side.view.time === gossip.player.t)"))
}

func stepThroughArrivals(p tab) {
	p.press(kb.Escape) // a selected node has its own events
	p.drag(p.pointIn("#track", 0.5), p.pointIn("#back", 0.5))
	times := value[[]float64](p, "[...new Set(gossip.sides.flatMap((side) => [...side.data.deliveries.at]))]"+
		".filter((t) => t > 0).sort((a, b) => a - b)")
	require.GreaterOrEqual(p, len(times), 2)
	hasRepairs := value[bool](p, "gossip.sides.some((side) => side.data.packets.requested)")
	for _, step := range []struct {
		button string
		want   float64
	}{{"#next", times[0]}, {"#next", times[1]}, {"#back", times[0]}, {"#back", 0}} {
		from := value[float64](p, "gossip.player.t")
		p.click(step.button)
		// The packets of repairs are further stops, between the arrivals.
		for at := value[float64](p, "gossip.player.t"); hasRepairs && (at-from)*(step.want-at) > 0; {
			p.click(step.button)
			from, at = at, value[float64](p, "gossip.player.t")
		}
		assert.Equal(p, step.want, value[float64](p, "gossip.player.t"), step.button)
	}
}

func slideSpeed(p tab) {
	usual := value[float64](p, "gossip.player.slowdown")
	label := p.text("#clock small")
	left, middle, right := p.pointIn("#speed", 0.05), p.pointIn("#speed", 0.5), p.pointIn("#speed", 0.95)
	p.clickAt(right)
	assert.InEpsilon(p, usual/8, value[float64](p, "gossip.player.slowdown"), 1e-9)
	p.drag(right, left)
	assert.InEpsilon(p, usual*8, value[float64](p, "gossip.player.slowdown"), 1e-9)
	assert.Equal(p, fmt.Sprintf("%.0f × slower", usual*8), p.text("#clock small"))
	p.clickAt(middle)
	assert.Equal(p, label, p.text("#clock small"))
}
