package ui

import (
	"fmt"
	"slices"
	"strings"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func operateNetwork(p tab) {
	o := p.options
	stopAtEnd(p, o)
	startInThePage(p)
	keepLatencyOfStart(p)
	stopInThePage(p)

	startNodes(p, "circular", "-n", "6", "--subscribe", "blocks=5,6")
	expectText(p, "#nodes", "6 nodes running")
	sendToTopic(p)
	sendTexts(p)
	inspectNodes(p)
	useCommonControls(p)
	saveRun(p)
	injectAndHeal(p)
	breakANode(p)
	replaceNodes(p)
	writeKeys(p)
	startLoad(p)
	turnPages(p)

	gossipCommand(p, o, "stop-network")
	startNodes(p, "-n", "4", "--protocol", "pushsum", "--param", "interval=20ms", "--values", "uniform:50..50")
	setInput(p)
	recolorEstimates(p)
	makeLiar(p)
	switchMode(p, "simulation")
}

// nodeButton returns the selector for the button of the chosen node that has this key.
func nodeButton(key string) string {
	return "#node [aria-keyshortcuts=" + key + "]"
}

// labeledButton returns the selector for the button of the chosen node that has this label, and no key.
func labeledButton(p tab, label string) string {
	p.Helper()
	buttons := "[..." + element("#node .buttons") + ".children]"
	index := value[int](p, fmt.Sprintf("%s.findIndex((button) => button.textContent === %q)", buttons, label))
	require.GreaterOrEqual(p, index, 0, "there is no button %q", label)
	return fmt.Sprintf("#node .buttons > :nth-child(%d)", index+1)
}

// expectCommand waits until an element shows a command line with the flags that address the test's network.
func expectCommand(p tab, selector, command string) {
	p.Helper()
	p.expect("%s.textContent.replace(/ --state-dir .*state'?$/, ' DIR') === %q", element(selector),
		"gossip "+command+" -N test DIR")
}

func startInThePage(p tab) {
	p.do(chromedp.Navigate(p.server + "/?token=secret&show=network&start=1"))
	expectText(p, "#ended", `No network named "test" is running.`)
	assert.Equal(p, []string{"Start the network"}, primaryButtons(p))
	assert.False(p, value[bool](p, "play.checkVisibility() || results.checkVisibility()"))
	expectCommand(p, "#start-command", "start-network random-regular -n 16 --latency 10ms --ports-origin 0")
	p.checkAccessibility()

	p.slide("#start [name=nodes]", 0)
	p.expect("%s.value === '1'", element("#start-size"))
	p.click("#topologies [value=turan]")
	expectCommand(p, "#start-command", "start-network turan 3 -n 3 --latency 10ms --ports-origin 0")
	p.click("#topologies [value=random-regular]")
	p.fill("#start-size", "65")
	p.click("#start-network") // the browser refuses the form
	p.expect("%s.matches(':invalid:focus')", element("#start-size"))
	p.fill("#start-size", "5")
	p.expect("start.nodes.value === '5'")
	p.click("#start-more summary")
	p.pick("#start [name=protocol]", "plumtree")
	p.pick("#start [name=membership]", "sampling") // over which plumtree cannot run
	expectCommand(p, "#start-command",
		"start-network random-regular -n 5 --protocol hybrid --membership sampling --latency 10ms --ports-origin 0")
	assert.True(p, value[bool](p, "[...start.protocol].find(({ text }) => text === 'plumtree').disabled"))
	_, err := p.options.StateDir.Open(p.options.Network)
	assert.Error(p, err, "a URL starts no network")

	p.click("#start-network")
	expectText(p, "#nodes", "5 nodes running")
	expectText(p, "#network-about", "Protocol hybrid, membership sampling, latency 10ms.")
}

// keepLatencyOfStart checks that the latency of the start is shown as a setting, and that no button heals it.
func keepLatencyOfStart(p tab) {
	expectFaults(p)
	p.expect("%s.textContent.includes('--latency 10ms')", element("#last-command"))
	p.press("z")
	assert.Contains(p, p.text("#last-command"), "start-network", "there is no fault to undo")

	gossipCommand(p, p.options, "fault", "cut 1 -> 2")
	expectFaults(p, "cut 1 -> 2")
	assert.False(p, value[bool](p, "heal.checkVisibility()"), "there is only one fault")

	gossipCommand(p, p.options, "fault", "--latency", "20ms")
	expectFaults(p, "cut 1 -> 2", "latency 20ms")
	expectText(p, "#network-about", "Protocol hybrid, membership sampling.")
	p.click("#heal")
	expectFaults(p)
	expectCommand(p, "#last-command", "heal all")
	expectText(p, "#network-about", "Protocol hybrid, membership sampling, latency 10ms.")
}

func stopInThePage(p tab) {
	p.click("#stop-network")
	expectText(p, "#confirmation h2", "Stop the network?")
	p.click("#confirm")
	expectText(p, "#ended", `Network "test" was stopped.`)
	p.expect("gossip.sides.length === 0 && !start.querySelector('fieldset').disabled")
}

// expectReplay waits until the page shows a message from a node.
func expectReplay(p tab, text string, origin int) {
	p.Helper()
	p.expect("gossip.sides.some(({ data }) => data.messages?.some((m) => m.text === %q && data.ids[m.origin] === %d))",
		text, origin)
}

// sendToTopic sends from node 4 to a topic to which only the nodes 5 and 6 subscribe.
func sendToTopic(p tab) {
	p.pick("#send [name=node]", "4")
	p.pick("#send [name=topic]", "blocks")
	p.click("#send button")
	expectReplay(p, "Hello", 4)
	expectText(p, "#sent button", "Hello (topic blocks) from node 4")
	p.expect("%s.textContent.startsWith('2 of 2 subscribers')", element(".count"))
	p.pick("#send [name=topic]", "None: all nodes")
}

// sendTexts leaves a replay paused at the usual speed.
func sendTexts(p tab) {
	clickNode(p, 0, 1)
	p.click(nodeButton("m"))
	p.fill("#confirmation input", "Hi")
	p.click("#confirm")
	expectReplay(p, "Hi", 2)
	clickNode(p, 0, 3)
	assert.Equal(p, "2", value[string](p, "send.node.value"), "looking at a node does not change the sender")
	p.pick("#send [name=node]", "4")
	p.fill("#send input", "it's tea time")
	p.click("#send button")
	expectReplay(p, "it's tea time", 4)
	expectCommand(p, "#last-command", `send-message 4 'it'\''s tea time'`)
	p.click("#to-present")
	p.expect("gossip.sides[0].recording.messages.length === 0")

	assert.EqualValues(p, 2, value[float64](p, "gossip.player.speed"))
	expectText(p, "#message-total", "3")
	p.click("#sent :nth-child(2) button")
	expectReplay(p, "Hi", 2)
	p.expect("gossip.player.playing")
	p.clickAt(p.pointIn("#track", 0.1))
	p.click("#speed")
	p.expect("!gossip.player.playing && gossip.player.speed === 1")
}

// inspectNodes leaves no node selected.
func inspectNodes(p tab) {
	p.pick("#chosen-node", "3")
	expectText(p, "#held-count", "2")
	p.click("#held .paths button")
	p.hover(p.pointIn("#node h2", 0.5))
	p.expect("gossip.sides[0].view.pointedPath.at(-1) === 3") // the click has pinned the path
	p.click("#sent button")
	expectReplay(p, "it's tea time", 4)
	p.expect("gossip.player.playing && gossip.sides[0].view.pointedPath.length === 0") // it is not one of this replay
	p.clickAt(p.pointIn("#track", 0.1))

	p.click("#peers button")
	expectText(p, "#node h2", "Node 2")
	p.click("#close-node")
	p.expect("node.hidden && gossip.chosen < 0 && %s.value === ''", element("#chosen-node"))
	p.expect("gossip.sides[0].view.peers.length === 0")
}

// turnPages needs more than a page of messages.
func turnPages(p tab) {
	p.pick("#chosen-node", "6")
	for _, list := range []string{"#history", "#node-holds"} {
		p.click(list + " [name=older]")
		p.expect("%s.textContent.startsWith('7–')", element(list+" .pager small"))
		p.click(list + " [name=newer]")
		p.expect("%s.textContent.startsWith('1–6 of')", element(list+" .pager small"))
	}
}

// expectFaults waits until the list of the faults in force has exactly these.
func expectFaults(p tab, faults ...string) {
	p.Helper()
	p.expect("[...document.querySelectorAll('#in-force code')].map((f) => f.textContent).join('; ') === %q",
		strings.Join(faults, "; "))
}

func injectAndHeal(p tab) {
	p.click("#partition")
	expectFaults(p, "partition 1,2,6")
	expectCommand(p, "#last-command", "fault 'partition 1,2,6'")
	p.click("#fault-fold summary")
	for _, fault := range []string{"cut 4 -> 5", "latency 1ms"} {
		p.fill("#inject input", fault)
		p.click("#inject button")
		p.expect("document.getElementById('in-force').textContent.includes(%q)", fault)
	}
	p.click("#in-force :nth-child(2) button")
	expectFaults(p, "partition 1,2,6", "latency 1ms")
	p.click("#crash-any")
	expectText(p, "#nodes", "5 nodes running, 1 crashed")
	p.click("#heal")
	expectFaults(p)
	expectText(p, "#nodes", "6 nodes running")
}

func breakANode(p tab) {
	clickNode(p, 0, 1)
	p.click(labeledButton(p, "More"))
	expectDistinctKeys(p)
	cut := p.pointIn(nodeButton("c"), 0.5)
	p.mouseDown(cut)
	gossipCommand(p, p.options, "fault", "cut 6 -> 1")
	expectFaults(p, "cut 6 -> 1")
	p.mouseUp(cut) // a report from the network between press and release must not lose the click
	expectFaults(p, "cut 6 -> 1", "cut 2 -> 1..6")
	p.click(nodeButton("h"))
	expectFaults(p, "cut 6 -> 1", "cut 2 -> 1..6", "partition 1..3")
	p.click(nodeButton("o"))
	p.expect("gossip.sides[0].recording.audience.conductOf(1, 0) === 'corrupt'")
	p.click(labeledButton(p, "Make it drop messages"))
	p.expect("gossip.sides[0].recording.audience.conductOf(1, 0) === 'drop'")
	p.click("#heal")
	expectFaults(p)

	p.click(nodeButton("u"))
	expectText(p, "#nodes", "5 nodes running, 1 paused")
	expectText(p, nodeButton("u"), "Resume (U)")
	p.click(nodeButton("u"))
	expectFaults(p)
	expectText(p, "#nodes", "6 nodes running")
}

// expectDistinctKeys checks that no key is on two controls, of which it would operate only the first.
func expectDistinctKeys(p tab) {
	keys := value[[]string](p, "[...document.querySelectorAll('[aria-keyshortcuts]')].map((b) => b.ariaKeyShortcuts)")
	slices.Sort(keys)
	assert.Equal(p, slices.Compact(slices.Clone(keys)), keys)
}

func replaceNodes(p tab) {
	clickNode(p, 0, 2)
	p.click(nodeButton("x"))
	expectText(p, "#confirmation h2", "Remove node 3?")
	p.press("k") // is no shortcut while the dialog is open
	p.click("#cancel")
	p.click(nodeButton("r"))
	expectText(p, "#confirmation h2", "Restart node 3?")
	p.click("#confirm")
	p.expect("said.textContent.startsWith('Gossip-Node-3 restarted')")
	p.click("#add-node")
	p.expect("String(gossip.sides[0].data.ids) === '1,2,3,4,5,6,7'")
	p.click(nodeButton("k"))
	p.expect("gossip.sides[0].recording.down(0)[0] === 2")
	p.click(nodeButton("x"))
	p.click("#confirm")
	p.expect("String(gossip.sides[0].data.ids) === '1,2,4,5,6,7' && node.hidden")
}

func writeKeys(p tab) {
	p.click("#write-fold summary")
	p.pick("#write [name=node]", "2")
	p.click("#write button")
	expectEverywhere(p, "green")
	p.click(entry("color = green, written at node 2"))
	p.expect("gossip.player.playing")
	clickNode(p, 0, 4)
	p.fill("#write [name=key]", "drink")
	p.click("#write-fold summary")
	p.click(nodeButton("v")) // opens the fold again
	p.expect("document.activeElement === %s", element("#write [name=value]"))
	p.click(labeledButton(p, "Less"))
	p.expect("!%s.checkVisibility()", element(nodeButton("v")))
	p.fill("#write [name=value]", "milk")
	p.click("#write button")
	p.expect("%s", element(entry("drink = milk, written at node 6")))
	expectEverywhere(p, "milk")
	p.pick("#shown-key", "color")
	expectPresent(p, "green green green green green green")
}

// expectEverywhere waits until the page shows that all nodes of writeKeys hold a value. Until then, each node that gets
// the value late adds an entry above the others in the list of the replays, and changes the picture.
func expectEverywhere(p tab, value string) {
	p.Helper()
	expectText(p, "#holders", value+" 6 of 6 nodes Nodes 1–2, 4–7")
}

// startLoad runs a load of one message to its end, and interrupts a second one.
func startLoad(p tab) {
	p.click("#load-fold summary")
	p.fill("#load input", "0.1")
	p.click("#toggle-load")
	p.expect("said.textContent.startsWith('delivered') && %s.textContent === 'Start'", element("#toggle-load"))

	p.fill("#load input", "30")
	p.click("#toggle-load")
	p.expect("live.clientHeight > 0")
	expectText(p, "#toggle-load", "Stop")
	p.click("#toggle-load")
	expectText(p, "#said", "Interrupted")
	hoverCharts(p, "#live")
	assert.Equal(p, "Live", p.text("#tense-name"), "a load starts no replay")
}

func setInput(p tab) {
	expectText(p, "#span", "50.0000 to 50.0000")
	assert.False(p, value[bool](p, "live.checkVisibility() || sent.children.length > 0"), "of the earlier network")
	clickNode(p, 0, 1)
	p.click(nodeButton("v"))
	p.expect("document.activeElement === %s", element("#set-input input"))
	p.fill("#set-input input", "90")
	p.pick("#set-input select", "3")
	p.click("#set-input button")
	expectCommand(p, "#last-command", "set-input --node 3 90")
	p.expect("/^(59.9999|60.000.) to (59.9999|60.000.)$/.test(span.textContent)")
	hoverCharts(p, "#estimate-chart")
}

// makeLiar lets the node that setInput has chosen lie.
func makeLiar(p tab) {
	p.click(labeledButton(p, "More"))
	p.click(nodeButton("y"))
	p.fill("#confirmation input", "7")
	p.checkAccessibility()
	p.click("#confirm")
	expectFaults(p, "lie 2 with 7")
}

// recolorEstimates checks that the theme also applies to a chart that stays on the page.
func recolorEstimates(p tab) {
	const hasColor = `{
		const chart = document.querySelector('#estimates canvas');
		const copy = new OffscreenCanvas(chart.width, chart.height).getContext('2d');
		copy.drawImage(chart, 0, 0);
		new Uint32Array(copy.getImageData(0, 0, chart.width, chart.height).data.buffer).includes(%#x);
	}`
	const lightLeft = uint32(0xff83720a) // --left of the light theme, as the bytes red, green, blue, alpha
	assert.False(p, value[bool](p, fmt.Sprintf(hasColor, lightLeft)))
	p.click("#theme")
	assert.True(p, value[bool](p, fmt.Sprintf(hasColor, lightLeft)), "the line of the lowest estimate")
}
