package ui

import (
	"context"
	"encoding/xml"
	"fmt"
	"math"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/web"
)

// testPicture checks where nodes are drawn, and their marks.
func testPicture(t *testing.T, ctx context.Context) {
	t.Run("a simulation", func(t *testing.T) {
		p := newTab(t, ctx, Options{})
		p.open("topology=random 3&num-nodes=16&protocol=dedup&seed=3")
		checkContrast(p)
		checkCaptionAndLegend(p)
		drawSidesApart(p)
		standOnACircle(p)
		showNames(p)
		showEachNoteApart(p)
		placeOnTheEarth(p)
		touchThePicture(p)
		refuseToSaveNothing(p)
	})
	t.Run("a judged program", func(t *testing.T) {
		replayAJudgedRun(newTab(t, ctx, Options{Page: web.Options{Trace: writeJudgedTrace(t)}}))
	})
	t.Run("a judged program that discards a value", func(t *testing.T) {
		replayAnUnkeptValue(newTab(t, ctx, Options{Page: web.Options{Trace: writeUnkeptTrace(t)}}))
	})
	t.Run("a judged program that crashes", func(t *testing.T) {
		replayAJudgedCrash(newTab(t, ctx, Options{Page: web.Options{Trace: writeCrashTrace(t)}}))
	})
}

// showRun replaces the run of an open page, and waits until its nodes have places.
func showRun(p tab, settings string) {
	p.Helper()
	require.True(p, value[bool](p, fmt.Sprintf("gossip.load(%q)", settings)), p.text("#error"))
	p.expect("gossip.sides[0].view.x")
}

// placesAt goes to a time in µs, and returns where the nodes are then.
func placesAt(p tab, t int) []point {
	p.Helper()
	return value[[]point](p, fmt.Sprintf(`{
		gossip.player.go(%d);
		const { x, y } = gossip.sides[0].view;
		Array.from(x, (X, i) => ({ X, Y: y[i] }));
	}`, t))
}

// networkSVG returns the network of the first side as it is drawn now.
func networkSVG(p tab) string {
	p.Helper()
	p.expect("gossip.sides[0].view.x")
	return value[string](p, "gossip.sides[0].view.toSVG(gossip.player.t)")
}

// contrastOf returns the ratio that WCAG defines, for colors such as #0a0e14.
func contrastOf(t testing.TB, a, b string) float64 {
	luminance := func(color string) float64 {
		sum := 0.05
		for i, weight := range []float64{0.2126, 0.7152, 0.0722} {
			channel, err := strconv.ParseUint(color[1+2*i:3+2*i], 16, 8)
			require.NoError(t, err)
			if v := float64(channel) / 255; v <= 0.04045 {
				sum += weight * v / 12.92
			} else {
				sum += weight * math.Pow((v+0.055)/1.055, 2.4)
			}
		}
		return sum
	}
	return max(luminance(a)/luminance(b), luminance(b)/luminance(a))
}

func checkContrast(p tab) {
	pairs := value[[]struct {
		Color, On string
		Least     float64
	}](p, `import('./base/colors.js').then(({ themes, outlineOf, textOn }) =>
		Object.entries(themes).flatMap(([name, theme]) => {
			const { background, area, ramp, hues, waiting, waitingOutline, waitingText, fault, lost } = theme;
			const graphics = [waitingOutline, fault, lost, ...hues, ...ramp.map((color) => outlineOf(color, name))];
			return [
				...[background, area].flatMap((On) => graphics.map((Color) => ({ Color, On, Least: 3 }))),
				...ramp.map((On) => ({ Color: textOn(On), On, Least: 4.5 })),
				...[waiting, background, area].map((On) => ({ Color: waitingText, On, Least: 4.5 })),
				{ Color: background, On: lost, Least: 4.5 },
			];
		}))`)
	require.NotEmpty(p, pairs)
	for _, pair := range pairs {
		assert.GreaterOrEqual(p, contrastOf(p, pair.Color, pair.On), pair.Least, pair)
	}
}

func checkCaptionAndLegend(p tab) {
	showRun(p, "topology=line&num-nodes=10&protocol=dedup&latency=10ms&fault=crash 10 at 1ms")
	start := placesAt(p, 0)
	assert.Equal(p, "dedup10%1 of 10 nodes has the message", p.text("figcaption"))
	assert.Equal(p, "Delivery time0 ms80 ms", p.text("#legend .scale"))
	assert.Contains(p, p.text("#legend"), "crashed")
	p.press(kb.End)
	p.expect("/line, 10 nodes.*: 9 of 9 live nodes have the message. 1 node crashed.$/.test(" +
		"document.querySelector('figure canvas').ariaLabelledByElements[0].textContent)")
	assert.Equal(p, start, placesAt(p, math.MaxInt32), "a longer caption does not move the network")
	assert.Greater(p, start[0].X, 2*value[float64](p, "gossip.sides[0].view.radius"), "space for marks")
	assert.Contains(p, networkSVG(p), ">10</text>", "a crashed node keeps its number")

	still := value[string](p, "import('./stage/still.js').then(({ pictureToSVG }) => pictureToSVG(gossip.sides, 0))")
	var parsed struct {
		Texts []string `xml:"text"`
	}
	require.NoError(p, xml.Unmarshal([]byte(still), &parsed))
	assert.Subset(p, parsed.Texts, []string{"100%", "9 of 9 live nodes", "Delivery time", "80 ms", "not reached"})

	showRun(p, "topology=line&num-nodes=4&protocol=dedup&synchronous=true")
	assert.Equal(p, "Delivery time0 rounds3 rounds", p.text("#legend .scale"))
	showRun(p, "topology=line&num-nodes=4&protocol=dedup&messages=2")
	assert.Equal(p, "m1m2", p.text("#legend .values"))
	assert.NotContains(p, p.text("#legend"), "Delivery time")
}

func drawSidesApart(p tab) {
	showRun(p, "topology=random 3&num-nodes=16&protocol=dedup&seed=3&fault=partition 50%25 from 5ms to 50ms")
	whole, apart := placesAt(p, 4000), placesAt(p, 40_000)
	assert.True(p, value[bool](p, `{
		const { x, y, radius, areas, recording: { partitions: [{ sides }] } } = gossip.sides[0].view;
		const [a, b] = areas;
		const isIn = ({ left, top, width, height }, i) =>
			x[i] - radius > left && x[i] + radius < left + width && y[i] - radius > top && y[i] + radius < top + height;
		sides.every((side, i) => isIn(areas[side], i)) && (a.left + a.width < b.left || a.top + a.height < b.top);
	}`), "each node is in the area of its side")
	assert.Contains(p, networkSVG(p), ">Partition side B")
	p.expect("%s.textContent.includes('sides of 8 and 8 nodes')", element(".alternative"))
	p.checkAccessibility()
	assert.Equal(p, apart, placesAt(p, 6000), "with reduced motion, at once")

	p.prefer("dark", "no-preference")
	p.expect("!matchMedia('(prefers-reduced-motion: reduce)').matches")
	sliding := placesAt(p, 6000)
	assert.NotEqual(p, whole, sliding)
	assert.NotEqual(p, apart, sliding)
	assert.Equal(p, whole, placesAt(p, math.MaxInt32), "after the partition")
	assert.Equal(p, sliding, placesAt(p, 6000), "the places depend only on the time")
	p.prefer("dark", "reduce")
}

func standOnACircle(p tab) {
	showRun(p, "topology=random 3&num-nodes=8&membership=swim&messages=0&until=1s")
	places := placesAt(p, 0)
	middle := point{(places[0].X + places[4].X) / 2, (places[0].Y + places[4].Y) / 2}
	for _, at := range places {
		assert.InDelta(p, middle.Y-places[0].Y, math.Hypot(at.X-middle.X, at.Y-middle.Y), 0.01)
	}
	assert.NotContains(p, p.text("#legend"), "Delivery time", "there are no messages")
}

// placeOnTheEarth shows a network that crosses the date line.
func placeOnTheEarth(p tab) {
	path := filepath.Join(p.TempDir(), "pacific.gml")
	require.NoError(p, os.WriteFile(path, []byte(`graph [
		node [ id 1 label "West" Latitude 20 Longitude 160 ] node [ id 2 label "East" Latitude 20 Longitude -160 ]
		node [ id 3 label "South" Latitude -20 Longitude 160 ] node [ id 4 label "Nowhere" ]
		edge [ source 1 target 2 ] edge [ source 1 target 3 ] edge [ source 3 target 4 ] ]`), 0o600))
	showRun(p, "topology=file "+url.QueryEscape(path))
	places := placesAt(p, 0)
	west, east, south, nowhere := places[0], places[1], places[2], places[3]
	side := east.X - west.X // 40 degrees, in both directions at the equator
	assert.Greater(p, side, 100.0)
	assert.InDeltaSlice(p, []float64{west.Y, west.X, west.Y + side}, []float64{east.Y, south.X, south.Y}, 1)
	assert.Less(p, math.Hypot(nowhere.X-south.X, nowhere.Y-south.Y), side/4)
	assert.Contains(p, p.text("#legend"), "No coordinates for Nowhere")
	for _, label := range []string{">180°<", ">160°W<", ">20°S<", " km at 0°<"} {
		assert.Contains(p, networkSVG(p), label)
	}
}

func touchThePicture(p tab) {
	_, err := chromedp.Call(p.ctx, emulation.SetDeviceMetricsOverride,
		emulation.SetDeviceMetricsOverrideParams{Width: 390, Height: 600, DeviceScaleFactor: 1, Mobile: true})
	require.NoError(p, err)
	p.expect("gossip.sides[0].view.width === 390")
	const camera = "gossip.sides[0].view.camera"
	at := p.pointIn("figure canvas", 0.5)
	swipe(p, [2]point{{at.X - 20, at.Y}, {at.X - 60, at.Y}}, [2]point{{at.X + 20, at.Y}, {at.X + 60, at.Y}})
	p.expect("Math.abs(%s.zoom - 3) < 0.01", camera)

	value[bool](p, element("figure canvas")+".focus({ preventScroll: true }) ?? true")
	p.press("0+")
	p.expect("%s.zoom === 1.5", camera)
	p.press("0")
	p.expect("%s.zoom === 1", camera)
	// The compositor learns of the new touch-action with the next frame.
	value[bool](p, "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done(true))))")
	scrolled := value[float64](p, "scrollY")
	swipe(p, [2]point{at, {at.X, at.Y - 100}})
	p.expect("scrollY > %v && %s.y === 0", scrolled, camera)
}

// swipe moves each finger from its first point to its second.
func swipe(p tab, fingers ...[2]point) {
	p.Helper()
	const steps = 4
	touch := func(kind input.DispatchTouchEventType, points []*input.TouchPoint) {
		_, err := chromedp.Call(p.ctx, input.DispatchTouchEvent,
			input.DispatchTouchEventParams{Type: kind, TouchPoints: points})
		require.NoError(p, err)
	}
	for step, kind := 0.0, input.DispatchTouchEventTypeTouchStart; step <= steps; step++ {
		var points []*input.TouchPoint
		for i, way := range fingers {
			points = append(points, &input.TouchPoint{ID: new(float64(i)),
				X: way[0].X + (way[1].X-way[0].X)*step/steps, Y: way[0].Y + (way[1].Y-way[0].Y)*step/steps})
		}
		touch(kind, points)
		kind = input.DispatchTouchEventTypeTouchMove
	}
	touch(input.DispatchTouchEventTypeTouchEnd, []*input.TouchPoint{})
}

func refuseToSaveNothing(p tab) {
	for _, save := range []string{"savePage", "savePicture", "saveDiagram"} {
		assert.Contains(p, value[string](p, `import('./stage/export.js').then((saving) =>
			new Promise((tell) => saving.`+save+`({ sides: [], fail: (error) => tell(error.message) })))`),
			"nothing to save")
	}
}
