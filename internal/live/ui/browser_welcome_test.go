package ui

import (
	"fmt"
	"net/url"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/study/report"
	"gossip/internal/web/form"
)

func seeTheFirstScreen(p tab) {
	p.prefer("light", "no-preference")
	p.open("")
	assert.Contains(p, p.text("#pitch p"), "In a gossip network")
	p.expect("gossip.player.playing && gossip.sides[0].now.has > 1 && gossip.theme === 'light'")
	assert.Equal(p, 4, value[int](p, "[...ways.children].filter((way) => "+
		"way.getBoundingClientRect().bottom < innerHeight).length"), "all ways are on the screen")
	assert.Equal(p, "Control a real network", p.text("#ways > :first-child b"))
	p.prefer("dark", "no-preference")
	p.expect("gossip.theme === 'dark'")
	assert.Empty(p, value[[]string](p, "performance.getEntriesByType('resource').map(({ name }) => name)"+
		".filter((name) => !name.startsWith(location.origin))"), "requests to other servers")

	follow(p, "#way-experiment", "simulation")
	p.expect("gossip.player.playing")
	p.press(kb.End)
	p.slide(field("param.fanout"), 1)
	p.expectRun("fanout=10", "gossip.player.playing && gossip.player.played < 0.9")
}

// useOnlyTheKeyboard checks that keys operate the control that has the focus, and that the focus survives a rerun.
func useOnlyTheKeyboard(p tab) {
	p.open(smallRun)
	p.expectRun("-n 16", "true")
	for range 20 {
		if p.press(kb.Tab); value[bool](p, "document.activeElement.name === 'num-nodes'") {
			break
		}
	}
	p.press(kb.ArrowRight + kb.ArrowRight)
	p.expectRun("-n 32", "run.ids.length === 32")
	assert.Equal(p, "num-nodes", value[string](p, "document.activeElement.name"))
	assert.Zero(p, value[float64](p, "gossip.player.t"), "the arrow keys went to the slider only")

	p.open(smallRun + "&keys=off")
	p.press("n" + kb.ArrowRight)
	assert.Equal(p, -1, value[int](p, "gossip.chosen"), "letters are no shortcuts")
	assert.NotZero(p, value[float64](p, "gossip.player.t"), "other keys still are")
}

// playAllPackets checks a run whose nodes go on sending long after the last delivery.
func playAllPackets(p tab) {
	const query = "topology=random 4&num-nodes=12&protocol=rumor&param=k=40&seed=3" // it spreads for a long time
	p.open(query)
	p.press(kb.End)
	settings, _ := url.ParseQuery(query + "&runs=1")
	design, err := form.Design(settings)
	require.NoError(p, err)
	results, err := report.Run(p.Context(), design, nil)
	require.NoError(p, err)
	metrics := results.Points[0].Metrics
	packets := metrics["payload_messages"].Mean + metrics["control_messages"].Mean
	assert.Contains(p, shownTable(p, 0), fmt.Sprintf("messages %s packets", text.Thousands(int(packets))))

	// All details play the remaining packets, also in the sequence diagram.
	const arrows = "gossip.sides[0].diagram.layout.times.length"
	p.press("d")
	briefEnd, briefRows := value[float64](p, "gossip.player.end"), value[int](p, arrows)
	p.press("a" + kb.End)
	const played = "gossip.sides[0].data.packets.start.filter((at) => at <= gossip.player.t).length"
	assert.Equal(p, packets, value[float64](p, played))
	assert.Greater(p, value[int](p, arrows), briefRows)

	p.press("a")
	assert.Equal(p, briefEnd, value[float64](p, "gossip.player.t"))
}

func openRefusedSettings(p tab) {
	p.allowRefusals()
	p.open("topology=line&num-nodes=8&protocol=dedup&fault=crash 99")
	assert.Contains(p, p.text("#error:popover-open"), "99")
	p.expectRun("simulate line -n 8", "adapted.textContent.includes('refused') && run.kind === 'line'")
	p.open("topology=moebius")
	assert.Contains(p, p.text("#error:popover-open"), "moebius")
	p.expectRun("simulate random-regular -n 16", "true")

	p.do(chromedp.Navigate(p.server + "/?show=replay"))
	p.expect("error.textContent.includes('no trace file')")
	p.open(smallRun)

	// The second load takes over from the first, which is no refusal. A single node allows no fault.
	assert.Equal(p, "undefined true", value[string](p, "Promise.all([gossip.load('num-nodes=8'), "+
		"gossip.load('topology=line&num-nodes=1')]).then((results) => results.map(String).join(' '))"))
	p.expectRun("simulate line -n 1 ", element("#fault-form")+".hidden")
}

// checkThemesAndWidths checks each view in the dark theme on a phone, and in the light theme on a wide screen.
func checkThemesAndWidths(p tab) {
	size := value[[]int64](p, "[innerWidth, innerHeight]")
	for _, view := range []string{"", "show=systems&preset=consul-lan",
		"protocol=rumor&fault=crash 2 at 5ms&right.protocol=dedup&diagram=on&node=3&at=200000"} {
		p.open(view)
		value[bool](p, "document.querySelectorAll('#panel details.group')"+
			".forEach((group) => group.open = true) ?? true")
		p.prefer("light", "reduce")
		p.expect("gossip.theme === 'light'")
		p.checkAccessibility()
		p.prefer("dark", "reduce")
		p.do(chromedp.EmulateViewport(390, 844))
		p.expect("gossip.theme === 'dark' && gossip.sides.reduce((sum, { view }) => sum + view.width, 0) <= 390 && " +
			"stage.clientWidth === 390")
		p.checkAccessibility()
		assert.Less(p, value[float64](p, element("header")+".offsetHeight"), 0.12*844)
		assert.True(p, value[bool](p, "play.checkVisibility()"))
		p.do(chromedp.EmulateViewport(size[0], size[1]))
	}
}

func operateWelcome(p tab) {
	p.open("")
	p.clickAt(nodePoint(p, 0, 6))
	p.expect("gossip.sides[0].data.messages[0].origin === 6 && gossip.player.playing")
	p.press("n")
	p.expect("gossip.sides[0].data.messages[0].origin === 7 && gossip.player.playing")
	p.click("#play")
	middle := p.pointIn("#track", 0.5)
	p.clickAt(middle)
	requireTimeAt(p, middle)
	switchTheme(p)
	showKeys(p)
	for link, mode := range map[string]string{
		"#ways [href*=lesson]": "lesson", "#way-experiment": "simulation", "#ways [href*=systems]": "systems",
	} {
		follow(p, link, mode)
		switchMode(p, "welcome")
	}
	assert.Equal(p, "dark", value[string](p, "gossip.settings.get('theme')"), "links keep the chosen theme")

	stopAtEnd(p, p.options)
	follow(p, "#way-start", "network")
	expectText(p, "#nodes", "16 nodes running")
	expectText(p, "#network-about", "Protocol flood, topology random-regular, latency 10ms.")
	expectFaults(p)
	switchMode(p, "welcome")
	expectText(p, "#network-state", `The network "test" is running on this machine.`)
	follow(p, "#way-network a", "network")
	switchMode(p, "welcome")
	switchMode(p, "welcome")
}

func operateSystems(p tab) {
	p.open("show=systems&preset=memberlist-local")
	p.expectRun("--preset memberlist-local", "run.members && run.changes.node.length === 1")
	p.click("#systems [value=cdn-purge]")
	p.expectRun("--preset cdn-purge", "run.protocol === 'bimodal'")
	p.click("#about-system summary")
	assert.Contains(p, value[string](p, element("#about-system")+".innerText"), "Left out: ")
	copyCommand(p)
	value[bool](p, "gossip.load('show=systems&preset=cdn-purge&num-nodes=16')")
	useCommonControls(p)
	saveRun(p)
	runManySeeds(p)
	crashChosenNode(p)
	switchMode(p, "systems")
	follow(p, "#edit-system", "simulation")
	p.expectRun("--preset ethereum -n 40 --latency world", "run.protocol === 'gossipsub'")
	assert.Contains(p, p.text(`[id="field-latency.source-doc"]`), "Each node is in a random city")
}
