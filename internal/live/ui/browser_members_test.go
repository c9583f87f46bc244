package ui

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/study/report"
)

// testMemberships watches overlays and failure detectors.
func testMemberships(t *testing.T, ctx context.Context) {
	p := newTab(t, ctx, Options{})
	mendANetwork(p)
	followADetection(p)
	compareDetectors(p)
	watchNodesJoin(p)
}

// watchNodesJoin checks that absent nodes are down, but not crashed.
func watchNodesJoin(p tab) {
	p.load("topology=line&num-nodes=8&seed=3&membership=swim&fault=join 5..8 at 1s&fault=crash 8 at 3s")
	const recording = "gossip.sides[0].recording"
	assert.Equal(p, []int{4, 5, 6, 7}, value[[]int](p, recording+".down(5e5)"))
	assert.Empty(p, value[[]int](p, recording+".crashed(5e5)"))
	assert.Equal(p, []int{7}, value[[]int](p, recording+".crashed(4e6)"))
	assert.Equal(p, []int{4, 8, 7}, value[[]int](p, "[5e5, 2e6, 4e6].map((t) => "+recording+".detection.live(t))"))
	assert.Equal(p, []string{"8"}, shownTexts(p, ".timeline .member"))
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

	p.load("topology=line&num-nodes=16&seed=3&membership=sampling&protocol=hybrid")
	assert.Contains(p, p.text("#opinions"), "peers: ", "the node is still chosen")
	assert.Empty(p, value[[][]int](p, members+".links()"), "too many to draw")
}

// load shows other settings, which is quicker than opening the page again.
func (p tab) load(settings string) {
	p.Helper()
	require.True(p, value[bool](p, fmt.Sprintf("gossip.load(%q)", settings)), settings)
}

// headlineAt returns the figure and the text about the left side. The time may use its detection as d.
func headlineAt(p tab, time string) string {
	p.Helper()
	return strings.ReplaceAll(value[string](p, `import('./stage/headline.js').then(({ memberHeadline }) => {
		const [side] = gossip.sides, d = side.recording.detection;
		gossip.player.go(`+time+`);
		return Object.values(memberHeadline(side, side.t) ?? {}).join(': ');
	})`), "\u00a0", " ")
}

// shownTexts returns the texts of the elements that are visible.
func shownTexts(p tab, selector string) []string {
	p.Helper()
	return value[[]string](p, fmt.Sprintf(`[...document.querySelectorAll(%q)]
		.filter((each) => each.checkVisibility({ visibilityProperty: true }) && each.offsetWidth > 1)
		.map((each) => each.textContent)`, selector))
}

// followADetection has a fixed latency. The first suspicion then comes one period after the unanswered probe.
func followADetection(p tab) {
	p.load("topology=line&num-nodes=8&seed=3&membership=swim&messages=0&latency=10ms&fault=crash 8 at 1s")
	const crosses = `gossip.sides[0].view.toSVG(gossip.player.t)
		.split(/stroke="#ff6b81"[^>]*dasharray="" opacity="1"/).length - 1`
	assert.Equal(p, "8 live: Nodes probe each other, and none is suspected", headlineAt(p, "0"))
	assert.Equal(p, "Crash: Node 8 has crashed, and no node has noticed yet", headlineAt(p, "1e6"))
	assert.Regexp(p, `^Probe: Node \d probes node 8 and gets no answer$`, headlineAt(p, "d.lead.noticed - 6e5"))
	assert.Equal(p, 1, value[int](p, crosses), "the unanswered probe")
	assert.Regexp(p, `asks other nodes to probe node 8$`, headlineAt(p, "d.lead.noticed - 4.9e5"))
	assert.Equal(p, "Probe: Node 8 does not answer the other nodes either", headlineAt(p, "d.lead.noticed - 4e5"))
	assert.Equal(p, 4, value[int](p, crosses), "and three indirect ones")
	assert.Equal(p, "14%: 1 of 7 live nodes suspects node 8", headlineAt(p, "d.lead.noticed"))
	assert.Greater(p, value[float64](p, `(({ pace, detection: { lead } }) =>
		pace.secondsAt(lead.noticed) - pace.secondsAt(lead.noticed - 1e6))(gossip.sides[0].recording)`), 5.0,
		"seconds in which the probes play")

	value[bool](p, "document.documentElement.classList.toggle('predicting')")
	assert.Equal(p, []string{"Crash", "Suspected"}, shownTexts(p, ".side-row b"), "a lesson hides what is to come")
	value[bool](p, "document.documentElement.classList.toggle('predicting')")
	assert.Equal(p, []string{"Crash", "Suspected", "Declared dead", "Known to all"}, shownTexts(p, ".side-row b"))

	p.press(kb.End)
	assert.Contains(p, p.text("#opinions"), "considers dead: 8")
	assert.Equal(p, "100%: 7 of 7 live nodes have declared node 8 dead", headlineAt(p, "Infinity"))
	assert.Equal(p, 7, value[int](p, "gossip.sides[0].view.toSVG(gossip.player.t).split('>8 dead<').length - 1"))
	assert.Equal(p, []string{report.TimelineTitle}, shownTexts(p, "#charts h2"))
	assert.Equal(p, []string{"detect_first", "detect_dead", "detect_last", "false_positives", "false_positive_rate",
		"member_idle_bandwidth"}, shownTexts(p, "#numbers code"))
}

// compareDetectors looks at SWIM and phi on a phone.
func compareDetectors(p tab) {
	p.do(chromedp.EmulateViewport(390, 844))
	p.press(kb.Escape)
	p.load("topology=line&num-nodes=8&seed=3&membership=swim&protocol=hybrid&fault=pause 8 at 1s for 30s&" +
		"right.membership=phi")
	assert.Empty(p, headlineAt(p, "0"), "the message comes first")
	assert.Equal(p, "100%: 7 of 7 other nodes have declared node 8 dead, which is paused", headlineAt(p, "30e6"))
	assert.True(p, value[bool](p, `[...document.querySelectorAll('.side-row ol, #track .axis')].every((row) =>
		[...row.querySelectorAll(':scope > :not(.visually-hidden)')].map((label) => label.getBoundingClientRect())
			.every((box, i, all) => box.left >= (all[i - 1]?.right ?? 0) && box.right <= innerWidth))`),
		"no label overlaps another one")
	assert.Subset(p, shownTexts(p, ".side-row + .side-row b"), []string{"Pause", "Node 8 dead"})
	assert.Equal(p, []string{"hybrid over swim", "hybrid over phi"}, shownTexts(p, "#numbers thead th"))
	assert.Equal(p, "Phi of node 8 at the other nodes", p.text("#charts h2"))
	p.press("n")
	assert.Equal(p, "Phi of node 1 at the other nodes", p.text("#charts h2"), "it follows the chosen node")
	p.checkAccessibility()
}
