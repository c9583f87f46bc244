package ui

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// In evenLine, one more of 16 nodes has the message every 10 ms, and the charts end at 150 ms.
const evenLine = "topology=line&num-nodes=16&protocol=dedup&latency=10ms"

const (
	firstChart  = "#charts > :nth-child(1)"
	secondChart = "#charts > :nth-child(2)"
)

// testCharts reads values from the charts.
func testCharts(t *testing.T, ctx context.Context) {
	for name, test := range map[string]func(tab){
		"with the mouse":        pointAtCharts,
		"with a finger":         touchAChart,
		"only with the answer":  readALessonsChart,
		"of many seeds":         readTheChartsOfManySeeds,
		"a band without height": seeAgreedEstimates,
		"ticks":                 labelTheTimeAxis,
	} {
		t.Run(name, func(t *testing.T) {
			test(newTab(t, ctx, Options{}))
		})
	}
}

// readout returns the names and the values that a chart shows under the pointer.
func readout(p tab, chart string) []string {
	p.Helper()
	return shownTexts(p, chart+" .readout :is(.sample, b)")
}

// requireReadoutInside checks that the box with the values is visible, and does not leave its chart.
func requireReadoutInside(p tab, chart string) {
	p.Helper()
	require.True(p, value[bool](p, fmt.Sprintf(`{
		const [outer, inner] = [%s, %s].map((box) => box.getBoundingClientRect());
		inner.width > 0 && inner.left > outer.left - 1 && inner.right < outer.right + 1 &&
			inner.top > outer.top - 1 && inner.bottom < outer.bottom + 1;
	}`, element(chart), element(chart+" .readout"))))
}

// touch sends an event of one finger. The end of a touch has no point.
func (p tab) touch(kind input.DispatchTouchEventType, at ...point) {
	p.Helper()
	event := input.DispatchTouchEventParams{Type: kind, TouchPoints: []*input.TouchPoint{}}
	for _, each := range at {
		event.TouchPoints = append(event.TouchPoints, &input.TouchPoint{X: each.X, Y: each.Y})
	}
	_, err := chromedp.Call(p.ctx, input.DispatchTouchEvent, event)
	require.NoError(p, err)
}

func (p tab) tap(at point) {
	p.Helper()
	p.touch(input.DispatchTouchEventTypeTouchStart, at)
	p.touch(input.DispatchTouchEventTypeTouchEnd)
}

func pointAtCharts(p tab) {
	p.open(evenLine)
	p.hover(p.pointIn(firstChart+" .area", 0.5))
	assert.Equal(p, "75.0 ms", p.text(firstChart+" .readout p"))
	assert.Equal(p, []string{"dedup", "50%"}, readout(p, firstChart))
	assert.Zero(p, value[float64](p, "gossip.player.t"), "pointing does not move the time")

	p.hover(p.pointIn(secondChart+" .area", 0.5))
	assert.Equal(p, []string{"dedup", "1 packet"}, readout(p, secondChart))
	assert.Empty(p, readout(p, firstChart), "the mouse has left it")

	p.press(" ")
	p.wait("gossip.player.playing")
	p.clickAt(p.pointIn(firstChart+" .area", 0.3))
	assert.False(p, value[bool](p, "gossip.player.playing"))
	assert.InDelta(p, 45_000, value[float64](p, "gossip.player.t"), 1500)
	assert.Equal(p, p.text(firstChart+" .readout p"), p.text("#clock b"))
	assert.Equal(p, []string{"dedup", "31.25%"}, readout(p, firstChart))
	assert.Equal(p, "5 of 16 nodes", p.text(".count"))
}

func touchAChart(p tab) {
	p.do(chromedp.EmulateViewport(390, 844, chromedp.EmulateTouch))
	p.open(evenLine + "&right.latency=5ms")
	for _, position := range []float64{0.02, 0.5, 0.98} {
		p.tap(p.pointIn(firstChart+" .area", position))
		p.expect("Math.abs(gossip.player.played - %v) < 0.01", position)
		requireReadoutInside(p, firstChart)
	}
	assert.Equal(p, []string{"dedup, latency 10ms", "93.75%", "dedup, latency 5ms", "100%"}, readout(p, firstChart),
		"the values stay after the finger is lifted")

	p.tap(p.pointIn("#clock", 0.5))
	p.expect("%s.hidden", element(firstChart+" .readout"))
}

func readALessonsChart(p tab) {
	p.open("show=lesson&lesson=11&step=1")
	expectStep(p, "11", "Step 1 of 4")
	assert.Empty(p, shownTexts(p, ".chart .area"), "nothing can be pointed at before the answer")

	p.click("#step-on")
	p.hover(p.pointIn(firstChart+" .area", 0.001))
	assert.Equal(p, "round 0", p.text(firstChart+" .readout p"))
	assert.Equal(p, []string{
		"lowest to highest (Random network)", "1 to 32", "true value (Random network)", "16.5",
		"lowest to highest (Ring)", "1 to 32", "true value (Ring)", "16.5",
	}, readout(p, firstChart))
	requireReadoutInside(p, firstChart)
}

func readTheChartsOfManySeeds(p tab) {
	p.open(evenLine)
	p.click("#run-seeds")
	p.wait(element("#run-seeds") + ".hidden")

	p.clickAt(p.pointIn("#luck .area", 0.35)) // this chart ends at 157.5 ms
	assert.Equal(p, []string{"90% of the runs", "37.5%", "seed 3", "37.5%"}, readout(p, "#luck"))
	assert.Equal(p, "6 of 16 nodes", p.text(".count"))

	p.hover(p.pointIn(".histogram button", 0.5))
	assert.Equal(p, `"100 runs: 100%"`,
		value[string](p, "getComputedStyle("+element(".histogram button")+", '::after').content"))
}

// seeAgreedEstimates checks that a band is still drawn where the estimates nearly agree, far from the true value.
func seeAgreedEstimates(p tab) {
	p.open("topology=random 4&protocol=averaging&synchronous=true&values=uniform:0..100&until=40&seed=1&" +
		"fault=crash 7,9,12 at 0")
	p.hover(p.pointIn(firstChart+" .area", 0.98))
	assert.Equal(p, []string{"lowest to highest", "52.4 to 52.7", "true value", "59.7"}, readout(p, firstChart))

	opacity := value[int](p, fmt.Sprintf(`{
		const canvas = %s;
		const [corner, dot] = [canvas, %s].map((each) => each.getBoundingClientRect());
		const [x, y] = [dot.x + dot.width / 2 - corner.x, dot.y + dot.height / 2 - corner.y];

		// The sum over a short column does not depend on how the line is spread over its pixels.
		const { data } = canvas.getContext('2d').getImageData(x, y - 2, 1, 4);
		data[3] + data[7] + data[11] + data[15];
	}`, element(firstChart+" canvas"), element(firstChart+" .dots i")))
	assert.Greater(p, opacity, 255, "more than one opaque pixel")
}

func labelTheTimeAxis(p tab) {
	p.do(chromedp.EmulateViewport(390, 844))
	p.open(evenLine)
	labels := value[[]string](p, `{
		const texts = new Map();
		CanvasRenderingContext2D.prototype.fillText = function (text) {
			texts.set(this.canvas, [...texts.get(this.canvas) ?? [], text]);
		};
		gossip.restyle();
		texts.get(`+element(firstChart+" canvas")+`).filter((text) => !text.endsWith('%'));
	}`)
	assert.Equal(p, []string{"0", "20", "40", "60", "80", "100", "120", "140 ms"}, labels)
}
