package ui

import (
	"context"
	"fmt"
	"regexp"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// testMarks checks what the picture draws, and what it leaves out.
func testMarks(t *testing.T, ctx context.Context) {
	p := newTab(t, ctx, Options{})
	p.open(smallRun)
	for name, test := range map[string]func(tab){
		"links touch their nodes":     touchNodes,
		"few nodes have numbers":      numberFewNodes,
		"hubs and crashed nodes":      drawTheTopology,
		"details on request":          requestDetails,
		"one mark has one meaning":    tellMarksApart,
		"no packet stays in flight":   landAllPackets,
		"the graph fills the stage":   fillTheStage,
		"cities on a map":             crossTheOceans,
		"estimates converge":          watchAnAggregation,
		"events that are still ahead": describeFutureEvents,
	} {
		t.Run(name, func(t *testing.T) {
			own := p
			own.TB = t
			own.press(kb.Escape)
			test(own)
		})
	}
	t.Run("an older browser", func(t *testing.T) { useAnOlderBrowser(newTab(t, ctx, Options{})) })
}

func touchNodes(p tab) {
	showRun(p, "topology=random 4&num-nodes=40&seed=3")
	counts := value[[]int](p, `Promise.all([import('./picture/curves.js'), import('./picture/bends.js')])
		.then(([{ placeOnLink }, { bendOf }]) => {
			const { view, data: { edges } } = gossip.sides[0];
			const ends = edges.map((node, i) => [node, edges[i ^ 1]]);
			const isDetached = ([a, b]) => {
				const [x, y] = placeOnLink(view, a, b, 0);
				return Math.hypot(x - view.x[a], y - view.y[a]) > 0.9 * view.radiusOf(a);
			};
			return [ends.filter(([a, b]) => bendOf(view, a, b) !== 0).length, ends.filter(isDetached).length];
		})`)
	assert.Positive(p, counts[0], "some links are bent")
	assert.Zero(p, counts[1], "ends of links that are outside of their nodes")
}

// numbersIn returns the texts of the picture that are numbers.
func numbersIn(p tab) (numbers []string) {
	p.Helper()
	for _, match := range regexp.MustCompile(`>([\d.]+)</text>`).FindAllStringSubmatch(networkSVG(p), -1) {
		numbers = append(numbers, match[1])
	}
	return numbers
}

func numberFewNodes(p tab) {
	showRun(p, "topology=random 3&num-nodes=40&seed=3&from=7")
	assert.Subset(p, numbersIn(p), []string{"1", "7", "40"})

	showRun(p, "topology=random 3&num-nodes=42&seed=3&from=7")
	assert.Equal(p, []string{"7"}, numbersIn(p))
	p.press("nnn")
	assert.Equal(p, []string{"7", "3"}, numbersIn(p))
}

func drawTheTopology(p tab) {
	showRun(p, "topology=powerlaw 1&num-nodes=60&seed=1&fault=crash 18 at 1ms")
	const size = "gossip.sides[0].view.radiusOf(%d) / gossip.sides[0].view.radius"
	assert.Greater(p, value[float64](p, fmt.Sprintf(size, 1)), 2.0, "node 2 has 14 peers")
	assert.Equal(p, 1.0, value[float64](p, fmt.Sprintf(size, 59)), "node 60 has one")
	assert.Equal(p, 59, p.countLinks(2000), "with those of the crashed node")

	showRun(p, "topology=full&num-nodes=16")
	assert.Zero(p, p.countLinks(0))
	assert.Contains(p, p.text("#legend"), "Each node is a peer of all others.")
}

func requestDetails(p tab) {
	const marks, atNode = "#legend .marks li", "#legend .at-node li"
	showRun(p, "topology=random 3&num-nodes=16&protocol=rumor&seed=3")
	assert.Equal(p, []string{"not reached", "still spreading", "first copy"}, shownTexts(p, marks))

	places := placesAt(p, 0)
	p.press("n")
	assert.Equal(p, []string{"duplicate", "feedback"}, shownTexts(p, atNode))
	assert.Equal(p, places, placesAt(p, 0), "the legend of a node does not move the picture")

	p.press("a")
	assert.Equal(p, []string{"not reached", "still spreading", "first copy", "duplicate", "feedback"},
		shownTexts(p, marks))
	assert.Empty(p, shownTexts(p, atNode))
}

func tellMarksApart(p tab) {
	for _, settings := range []string{
		"protocol=gossipsub&topology=random 20&num-nodes=36&fault=drop 70%25&seed=8&loss=0.1&fault=crash 9 at 1ms",
		"protocol=hybrid&loss=0.1&right.protocol=plumtree&messages=2&rate=5&subscribers=0.8",
		"protocol=averaging&right.protocol=pushsum&until=1s",
	} {
		showRun(p, settings+"&details=on")
		icons := value[[]string](p,
			"[...document.querySelectorAll('#legend .marks svg')].map((icon) => icon.outerHTML)")
		require.Greater(p, len(icons), 3, settings)
		for i, icon := range icons {
			assert.NotContains(p, icons[:i], icon, settings)
		}
	}

	// No built-in protocol has as many verbs with one role as a user's protocol may have.
	assert.Equal(p, 12, value[int](p, `import('./picture/looks.js').then(({ shareLooks, lookOf }) => {
		const types = Array.from({ length: 12 }, (_, i) => ({ verb: 'V' + i, role: 'other' }));
		const recording = { packets: { types, type: [...types.keys()], kind: types.map(() => 3) } };
		shareLooks([recording]);
		return new Set(types.map((_, i) => lookOf(recording, i, 0)).map(({ shape, ink }) => shape + ink)).size;
	})`))
}

func landAllPackets(p tab) {
	for _, protocol := range []string{"flood", "plumtree", "rumor", "antientropy"} {
		showRun(p, "topology=random 4&num-nodes=20&seed=1&details=on&protocol="+protocol)
		p.press(kb.End)
		assert.Empty(p, value[[]int](p,
			"import('./picture/packets.js').then(({ visiblePackets }) => visiblePackets(gossip.sides[0].view))"),
			protocol)
	}
}

func fillTheStage(p tab) {
	for _, view := range []string{"", "&diagram=on"} {
		showRun(p, "topology=powerlaw 1&num-nodes=60&seed=1"+view)
		p.expect("gossip.sides[0].view.height === stage.clientHeight")
		assert.Greater(p, value[float64](p, `{
			const { x, width } = gossip.sides[0].view;
			(Math.max(...x) - Math.min(...x)) / width;
		}`), 0.65, view)
	}
}

func crossTheOceans(p tab) {
	showRun(p, "preset=ethereum&num-nodes=40&latency=world&seed=3")
	assert.Equal(p, []string{"not reached", "first copy"}, shownTexts(p, "#legend .marks li"))
	assert.NotContains(p, p.text("main"), "--latency world:")
	assert.Contains(p, networkSVG(p), ">São Paulo<")
	assert.Zero(p, p.countLinks(0))

	p.press("n")
	assert.Equal(p, "Node 1 (São Paulo)", p.text("#node h2"))
	assert.Contains(p, shownTexts(p, "#legend .at-node li"), "duplicate")

	assert.True(p, value[bool](p, `import('./picture/curves.js').then(({ placeOnLink }) => {
		const { view, data: { names } } = gossip.sides[0];
		const [seattle, seoul] = ['Seattle', 'Seoul'].map((city) => names.indexOf(city));
		return placeOnLink(view, seattle, seoul, 0.1)[0] < view.x[seattle] &&
			placeOnLink(view, seattle, seoul, 0.9)[0] > view.x[seoul];
	})`), "a packet from Seattle to Seoul crosses the Pacific")
}

func watchAnAggregation(p tab) {
	const colors = `import('./base/colors.js').then(({ themes: { dark: { deviations } } }) => {
		const svg = gossip.sides[0].view.toSVG(gossip.player.t);
		return [...deviations.keys()].filter((i) => svg.includes('fill="' + deviations[i] + '"'));
	})`
	showRun(p, "topology=circular&num-nodes=4&protocol=averaging&synchronous=true&seed=1")
	assert.Equal(p, "averaging±1.5Estimates: 1 to 4 The true value is 2.5", p.text("figcaption"))
	assert.Equal(p, []int{0, 2, 6, 8}, value[[]int](p, colors))
	assert.Equal(p, []string{"lowest to highest", "true value"}, shownTexts(p, "#charts .key li"))
	p.checkAccessibility()

	p.press(kb.End)
	assert.Equal(p, "averaging±0All estimates: 2.5 The true value is 2.5", p.text("figcaption"))
	assert.Equal(p, []int{4}, value[[]int](p, colors))
	assert.Equal(p, []string{"2.5", "2.5", "2.5", "2.5"}, numbersIn(p))
	p.press("n")
	assert.Equal(p, "estimates 2.5", p.text("#node p"))

	showRun(p, "topology=circular&num-nodes=6&protocol=averaging&synchronous=true&seed=1")
	assert.Equal(p, []string{"All within 1% in round 8"}, shownTexts(p, ".side-row li"), "as with --error 0.01")
	p.expect("!%s.checkVisibility() && %s.checkVisibility()", element("#fold-messages"), element("#fold-values"))

	showRun(p, "protocol=dedup&metrics=duplicates,t_last")
	assert.Contains(p, p.text("#charts > :last-child h2"), "Duplicates")
	assert.Contains(p, p.text("#notes"), "there is no chart of t_last")
}

func describeFutureEvents(p tab) {
	showRun(p, "topology=line&num-nodes=3&latency=10ms")
	p.press("nnn")
	assert.Equal(p, "Its first event is still to come", p.text("#histories h3"))
	assert.Equal(p, []string{"Next: 20.0 ms"}, shownTexts(p, "#histories li b"))
}

func useAnOlderBrowser(p tab) {
	remove := func(names string) {
		_, err := chromedp.Call(p.ctx, page.AddScriptToEvaluateOnNewDocument,
			page.AddScriptToEvaluateOnNewDocumentParams{Source: names})
		require.NoError(p, err)
	}

	remove("delete Map.groupBy; delete Object.groupBy; delete Element.prototype.checkVisibility;") // as Safari 17.0
	p.open("topology=random 3&num-nodes=16")
	p.press(kb.End)
	assert.Equal(p, "16 of 16 nodes", p.text(".count"))

	remove("delete HTMLElement.prototype.showPopover; addEventListener('error', (event) => event.preventDefault());")
	p.do(chromedp.Reload())
	p.wait("document.body?.textContent.startsWith('This browser is too old')")
}
