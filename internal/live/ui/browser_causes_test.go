package ui

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/judge/explain"
	"gossip/internal/study/report"
	"gossip/internal/web"
)

// testCauses uses the views that show why nodes act.
func testCauses(t *testing.T, ctx context.Context) {
	p := newTab(t, ctx, Options{})
	for name, test := range map[string]func(tab){
		"a rumor dies out":          followARumor,
		"the steps of SWIM":         stepThroughSWIM,
		"a diagram with faults":     drawFaultsInADiagram,
		"a diagram of a large run":  drawALargeRun,
		"luck or law":               compareSeeds,
		"a link to a moment":        openAMoment,
		"links pass under no node":  bendLinks,
		"a mesh can be counted":     countAMesh,
		"colors after an undo":      undoKeepsNoColors,
		"controls fit on one phone": seeControlsOnAPhone,
	} {
		t.Run(name, func(t *testing.T) {
			own := p
			own.TB = t
			test(own)
		})
	}
	t.Run("the lost values of a judged run", func(t *testing.T) {
		chooseALostValue(newTab(t, ctx, Options{Page: web.Options{Judged: twoLostValues{t}}}))
	})
}

// shortRumor has rounds, so its events follow from the rules: node 1 tells its only peer, and stops when it has told it
// a second time. With this seed, node 2 tells node 1 first, and stops too.
const shortRumor = "topology=line&num-nodes=3&protocol=rumor&param=k=1&synchronous=true&seed=5"

func followARumor(p tab) {
	p.open(shortRumor)
	assert.Equal(p, "1 node is spreading", p.text(".outcome"))
	p.press("n")
	assert.Equal(p, "origin of the message\nis spreading it; counter 0 of 1 useless cycles", p.text("#node p"))
	const current = "#histories [aria-current=true] span"
	p.press(kb.ArrowRight)
	assert.Equal(p, []string{"sends the message to node 2", "receives feedback from node 2",
		"is spreading it; counter 0 of 1 useless cycles; this one is useful: a peer needed it"}, shownTexts(p, current))
	p.press(kb.ArrowRight + kb.ArrowRight)
	assert.Equal(p, "round 3", p.text("#clock b"))
	assert.Equal(p, "has lost interest: in its last cycle, it reached only nodes that already had the message",
		p.text(current))
	const spreaders = "[...gossip.sides[0].recording.states.spreadersAt(%s)].sort()"
	assert.Equal(p, []int{0, 1}, value[[]int](p, fmt.Sprintf(spreaders, "100_000")), "in round 1")
	assert.Empty(p, value[[]int](p, fmt.Sprintf(spreaders, "gossip.player.t")))
	p.press(kb.End + "nn")
	assert.Equal(p, "No node is spreading", p.text(".outcome"))
	assert.Equal(p, "67%", p.text(".coverage"), "rounded to the nearest")
	assert.Equal(p, "not reached\n1 of its 1 peer has the message, but has stopped spreading it; no copy has reached "+
		"this node", p.text("#node p"))
}

// captionsOfSteps returns the caption after each of some steps.
func captionsOfSteps(p tab, count int) (captions []string) {
	for range count {
		p.press(kb.ArrowRight)
		captions = append(captions, strings.ReplaceAll(p.text(".count"), "\u00a0", " "))
	}
	return captions
}

func stepThroughSWIM(p tab) {
	p.open("membership=swim&messages=0&fault=crash 8 at 1s&seed=1")
	assert.Equal(p, "swim", p.text(".title"))
	assert.Equal(p, "Membership", p.text("#settings h2"))
	assert.Equal(p, []string{
		"Node 8 has crashed, and no node has noticed yet", "Node 4 probes node 8 and gets no answer",
		"Node 4 asks other nodes to probe node 8", "Node 8 does not answer the other nodes either",
		"1 of 15 live nodes suspects node 8", "2 of 15 live nodes suspect node 8",
	}, captionsOfSteps(p, 6))

	p.load("topology=circular&num-nodes=12&membership=swim&messages=0&seed=1&fault=cut 1..4 -> 7 from 0s&until=3s&" +
		"param=swim_tcp=false")
	assert.Equal(p, []string{
		"Node 2 probes node 7 and gets no answer", "Node 2 asks other nodes to probe node 7",
		"Node 7 answers through node 5, so it is not suspected",
	}, captionsOfSteps(p, 3))
	assert.Contains(p, shownTexts(p, ".side-row b"), "Answer through 5")
}

// diagramOf returns a list of the first diagram's layout, after a function has made a text of each item.
func diagramOf(p tab, list, write string) []string {
	p.Helper()
	p.expect("gossip.sides[0].diagram.layout")
	return value[[]string](p, fmt.Sprintf("gossip.sides[0].diagram.layout.%s.map(%s)", list, write))
}

const writeArrow = "(a) => `${a.from + 1}>${a.to + 1} ${a.label}${a.loss ? ' lost' : ''}`"

func drawFaultsInADiagram(p tab) {
	p.open("topology=line&num-nodes=4&protocol=dedup&latency=10ms&fault=cut 3 -> 4 from 0s to 1s&" +
		"fault=crash 1 at 15ms&until=900ms&diagram=on")
	assert.Equal(p, []string{"1", "2", "3", "4"}, diagramOf(p, "lanes", "(node) => String(node + 1)"))
	assert.Subset(p, diagramOf(p, "arrows", writeArrow), []string{"1>2 message", "2>3 message", "3>4 message lost"})
	assert.Equal(p, []string{"crash 15000 0", "cut 3 -> 4 0 undefined"},
		diagramOf(p, "bands", "({ text, from, nodes }) => `${text} ${from} ${nodes}`"))
	assert.NotContains(p, diagramOf(p, "arrows", "(a) => String(a.first < a.last)"), "false", "arrows point downward")
	p.checkAccessibility()
}

func drawALargeRun(p tab) {
	p.open("topology=line&num-nodes=200&protocol=dedup&diagram=on&node=4")
	p.expect("gossip.sides[0].diagram.layout?.focus === 3")
	assert.Equal(p, []string{"1", "2", "3", "4", "5"}, diagramOf(p, "lanes", "(node) => String(node + 1)"))
	assert.Equal(p, []string{"1>2 message", "2>3 message", "3>4 message", "4>5 message"},
		diagramOf(p, "arrows", writeArrow))
}

// compareSeeds compares the histogram with what gossip simulate measures for each seed.
func compareSeeds(p tab) {
	const query = "topology=random 4&num-nodes=20&protocol=rumor&param=k=1"
	worst, lowest := 0, 2.0
	for seed := 1; seed <= 100; seed++ {
		results, err := report.Run(p.Context(), designOf(p, fmt.Sprintf("%s&seed=%d", query, seed)), nil)
		require.NoError(p, err)
		coverage := results.Points[0].Metrics["coverage"].Mean
		if coverage < lowest {
			worst, lowest = seed, coverage
		}
	}
	p.open(query)
	p.click("#run-seeds")
	p.wait(element("#run-seeds") + ".hidden")
	assert.Equal(p, "Coverage in 100 runs", p.text("#luck .chart h2"))
	assert.Equal(p, "coverage", value[string](p, element("#luck-metric")+".value"))
	const total = "[...document.querySelectorAll('.histogram button')]" +
		".reduce((sum, bar) => sum + Number(bar.textContent), 0)"
	assert.Equal(p, 100, value[int](p, total))
	p.checkAccessibility()
	p.click(".histogram button")
	p.expectRun(fmt.Sprintf("--seed %d ", worst), "true")
	p.press(kb.End)
	assert.Equal(p, fmt.Sprintf("%.0f of 20 nodes", 20*lowest), p.text(".count"), "the outlier")
	assert.Equal(p, 100, value[int](p, total), "another seed keeps the results")
	p.load(query + "&loss=0.1")
	p.expect("!%s.checkVisibility() && %s.checkVisibility()", element(".histogram"), element("#run-seeds"))

	p.load("topology=line&num-nodes=3&fault=crash 2 at 0s&metrics=t_100") // no run has a value
	p.click("#run-seeds")
	p.wait(element("#run-seeds") + ".hidden")
	assert.Empty(p, shownTexts(p, "#luck-metric, .histogram"))
}

func openAMoment(p tab) {
	p.prefer("dark", "no-preference")
	defer p.prefer("dark", "reduce")
	for _, view := range []string{smallRun, "show=systems&preset=ethereum", "show=lesson&lesson=1&step=intro-3"} {
		p.open(view + "&at=20000&node=5")
		p.expect("gossip.chosen === 4 && gossip.player.t === 20000 && location.search.endsWith('&node=5')")
		p.press("s")
		p.expect("link.textContent.endsWith('&at=20000&node=5') && !gossip.player.playing")
	}
	p.open(smallRun + "&node=99")
	p.expect("error.textContent.includes('node 99')")
}

func bendLinks(p tab) {
	p.open("topology=grid&num-nodes=9&protocol=dedup&fault=partition 1,3,4,8,9 from 0s")
	p.expect("gossip.sides[0].view.apart === 1")
	assert.Empty(p, value[[]string](p, `import('./picture/curves.js').then(({ placeOnLink }) => {
		const { view, view: { x, y, radius }, data: { edges } } = gossip.sides[0];
		const links = edges.flatMap((a, i) => i % 2 === 0 ? [[a, edges[i + 1]]] : []);
		const steps = Array.from({ length: 50 }, (_, i) => i / 50);
		const touches = (a, b, node) => steps.map((part) => placeOnLink(view, a, b, part))
			.some(([px, py]) => Math.hypot(px - x[node], py - y[node]) < radius);
		return links.flatMap(([a, b]) => [...x.keys()].filter((node) => node !== a && node !== b && touches(a, b, node))
			.map((node) => a + '-' + b + ' passes under ' + node));
	})`))
}

func countAMesh(p tab) {
	p.open("show=lesson&lesson=9")
	expectStep(p, "9", "Introduction")
	assert.Equal(p, "Mesh of node 1: 6 of its 11 peers", p.text(".outcome"), "as the text says")
	assert.NotRegexp(p, `d="M[^>]*dasharray="\d`, networkSVG(p), "no lazy link")
	p.press("nn")
	assert.Regexp(p, `d="M[^>]*dasharray="\d`, networkSVG(p), "those of the selected node")
}

func undoKeepsNoColors(p tab) {
	p.open("protocol=rumor&topology=random 4&num-nodes=16&seed=3")
	scale := p.text("#legend .scale")
	p.press("nnnnn" + kb.Home + "k")
	p.expect("gossip.sides[0].recording.crashes.size === 1")
	assert.NotEqual(p, scale, p.text("#legend .scale"))
	p.press("z")
	p.expect("gossip.sides[0].recording.crashes.size === 0")
	assert.Equal(p, scale, p.text("#legend .scale"))
}

func seeControlsOnAPhone(p tab) {
	p = newTab(p.TB, p.ctx, Options{}) // a reset would leave the shared tab narrow for the tests that follow
	p.do(chromedp.EmulateViewport(390, 844))
	for view, control := range map[string]string{
		"protocol=rumor": field("param.fanout"), "show=systems": "#systems [value=consul-lan]",
	} {
		p.open(view)
		assert.Less(p, value[float64](p, element(control)+".getBoundingClientRect().bottom"), 844.0, view)
	}
}

// twoLostValues is a judged run in which node 1 has two values. Node 2 acknowledges the second, but does not keep it.
type twoLostValues struct{ testing.TB }

func (twoLostValues) TracedValues() []int64 { return []int64{1000002, 1000001} }

func (run twoLostValues) WriteTraceOf(value int64, out io.Writer) error {
	const ms = time.Millisecond
	spread := explain.Spread{Value: value, Origin: 1, At: 7000 * ms, Missing: []explain.Reason{{Node: 2, Text: "why"}}}
	if value == 1000001 {
		spread.Packets = []explain.Packet{{From: 1, To: 2, SentAt: 7000 * ms, EndedAt: 7100 * ms, Type: "<gossip>"}}
		spread.Acks = []explain.Packet{{From: 2, To: 1, SentAt: 7101 * ms, EndedAt: 7200 * ms, Type: "gossip_ok"}}
	}
	trace, err := os.ReadFile(writeSpread(run.TB, spread))
	if err == nil {
		_, err = out.Write(trace)
	}
	return err
}

func chooseALostValue(p tab) {
	p.open("show=replay&diagram=on")
	assert.Equal(p, "value 1000002", p.text(".title"))
	p.pick("#lost-value", "1000001")
	p.expect("gossip.sides[0].data.title === 'value 1000001' && location.search.includes('value=1000001')")
	assert.Equal(p, []string{"1>2 <gossip> (no delivery)", "2>1 gossip_ok"}, diagramOf(p, "arrows", writeArrow))
	p.checkAccessibility()
	assert.Contains(p, post(p, p.options, "/replay", "value=7").Body.String(), "not among the lost values")
}
