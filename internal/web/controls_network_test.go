package web

import (
	"fmt"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
)

func operateNetwork(p tab) {
	o := p.options
	gossipCommand(p, o, "start-network", "circular", "-n", "6", "--ports-origin", "0",
		"--subscribe", "blocks=5,6")
	p.Cleanup(func() { gossipCommand(p, o, "stop-network") })
	p.open(smallRun)
	switchMode(p, "network")
	switchLayoutAtRest(p)
	sendToTopic(p)
	sendTexts(p)
	useCommonControls(p)
	saveRun(p)
	breakAndHeal(p)
	replaceNodes(p)
	setKey(p)
	startLoad(p)

	gossipCommand(p, o, "stop-network")
	gossipCommand(p, o, "start-network", "-n", "4", "--ports-origin", "0", "--protocol", "pushsum",
		"--param", "interval=20ms", "--values", "uniform:50..50")
	p.open("show=network")
	setInput(p)
	recolorEstimates(p)
	makeLiar(p)
	switchMode(p, "simulation")
}

// nodeButton returns the selector for the button of the chosen node that has this key.
func nodeButton(key string) string {
	return "#node [aria-keyshortcuts=" + key + "]"
}

func switchLayoutAtRest(p tab) {
	p.click("#layout")
	p.expect("gossip.sides[0].layout === 'rings'")
	clickNode(p, 0, 2)
	p.click("#layout")
	p.expect("gossip.sides[0].layout === 'map'")
}

// expectPlaying waits until the page plays a message from a node, and pauses it.
func expectPlaying(p tab, text string, origin int) {
	p.Helper()
	const message = "gossip.sides[0].recording.messages[0]"
	p.expect("gossip.player.playing && %s?.text === %q", message, text)
	assert.Equal(p, origin, value[int](p, "gossip.sides[0].data.ids["+message+".origin]"))
	p.click("#play")
	p.expect("!gossip.player.playing")
}

func sendTexts(p tab) {
	clickNode(p, 0, 1)
	p.click(nodeButton("m"))
	expectPlaying(p, "Hello", 2)
	clickNode(p, 0, 3)
	p.fill("#send input", "tea time")
	p.click("#send button")
	expectPlaying(p, "tea time", 4)
	p.click("#sent :nth-child(2)")
	expectPlaying(p, "Hello", 2)
}

// sendToTopic sends from node 4 to a topic to which only the nodes 5 and 6 subscribe.
func sendToTopic(p tab) {
	clickNode(p, 0, 3)
	p.fill("#send [name=topic]", "blocks")
	p.click("#send button")
	expectPlaying(p, "Hello", 4)
	p.expect("document.querySelector('#sent button').textContent.startsWith('Hello (topic blocks), from')")
	p.expect("(gossip.player.go(gossip.sides[0].recording.end), " +
		"gossip.sides[0].caption.children[2].textContent === '2 of 2 subscribers (topic blocks)')")
	p.expect("(document.querySelector('#send [name=topic]').value = '', true)")
}

func setKey(p tab) {
	clickNode(p, 0, 4)
	answer := page.HandleJavaScriptDialogParams{Accept: true, PromptText: "drink milk"}
	p.clickAndAnswer(nodeButton("v"), answer)
	expectPlaying(p, "drink = milk", 6)
}

func breakAndHeal(p tab) {
	const inForce = "document.getElementById('in-force').textContent"
	p.fill("#faults input", "cut 4 -> 5")
	p.click("#faults button")
	p.expect("%s.includes('cut 4 -> 5') && gossip.sides[0].recording.messages.length === 0", inForce)

	clickNode(p, 0, 1)
	cut := p.pointIn(nodeButton("c"), 0.5)
	p.mouseDown(cut)
	gossipCommand(p, p.options, "fault", "cut 6 -> 1")
	p.expect("%s.includes('cut 6 -> 1')", inForce)
	p.mouseUp(cut) // a report from the network between press and release must not lose the click
	p.expect("%s.includes('cut 2 -> ')", inForce)

	p.click(nodeButton("h"))
	p.expect("%s.includes('partition 1..3')", inForce)
	p.click(nodeButton("u"))
	p.expect("%s.includes('pause 2')", inForce)
	p.expect("%s.textContent.startsWith('resume')", element(nodeButton("u")))
	p.click(nodeButton("u"))
	p.expect("!%s.includes('pause 2') && nodes.textContent === 'nodes: 6 running'", inForce)
	p.click(nodeButton("o"))
	p.expect("gossip.sides[0].recording.audience.conductOf(1, 0) === 'corrupt'")
	p.click(nodeButton("d"))
	p.expect("gossip.sides[0].recording.audience.conductOf(1, 0) === 'drop'")
	p.click("#heal")
	p.expect("%s === ''", inForce)
}

func replaceNodes(p tab) {
	yes, no := page.HandleJavaScriptDialogParams{Accept: true}, page.HandleJavaScriptDialogParams{}
	clickNode(p, 0, 2)
	assert.Equal(p, "Permanently remove node 3?", p.clickAndAnswer(nodeButton("x"), no))
	p.click(nodeButton("k"))
	p.expect("nodes.textContent === 'nodes: 5 running, 1 dead' && gossip.sides[0].recording.down(0)[0] === 2")
	assert.Contains(p, p.clickAndAnswer(nodeButton("r"), yes), "Restart node 3?")
	p.expect("nodes.textContent === 'nodes: 6 running'")
	p.click("#add-node")
	p.expect("String(gossip.sides[0].data.ids) === '1,2,3,4,5,6,7'")
	p.clickAndAnswer(nodeButton("x"), yes)
	p.expect("String(gossip.sides[0].data.ids) === '1,2,4,5,6,7' && node.hidden")
}

// startLoad runs a load of one message to its end. It interrupts a second one, which would last 10 s, by
// leaving the page.
func startLoad(p tab) {
	p.fill("#load input", "0.1")
	p.click("#load button")
	p.expect("said.textContent.startsWith('delivered') && !%s.disabled", element("#load button"))
	p.expect("gossip.player.playing && !gossip.sides[0].recording.hasKeys")
	p.click("#play")
	assert.Equal(p, 1, value[int](p, "gossip.sides[0].recording.messages.length"))

	p.fill("#load input", "30")
	p.click("#load button")
	p.expect("%s.disabled && live.clientHeight > 0", element("#load button"))
	hoverCharts(p, "#live")
	p.do(chromedp.Navigate("about:blank"))
}

func setInput(p tab) {
	p.expect("estimates.textContent.includes('50.0000 to 50.0000')")
	clickNode(p, 0, 1)
	p.clickAndAnswer(nodeButton("v"), page.HandleJavaScriptDialogParams{Accept: true, PromptText: "90"})
	p.expect("/(59.9|60.0)\\d* to (59.9|60.0)/.test(estimates.textContent)")
	hoverCharts(p, "#estimates")
}

// makeLiar lets the node that setInput has chosen lie.
func makeLiar(p tab) {
	p.clickAndAnswer(nodeButton("y"), page.HandleJavaScriptDialogParams{Accept: true, PromptText: "7"})
	p.expect("%s.textContent === 'lie 2 with 7'", element("#in-force"))
}

// recolorEstimates checks that the theme also applies to a chart that stays on the page.
func recolorEstimates(p tab) {
	const hasColor = `{
		const chart = document.querySelector('#estimates canvas');
		const copy = new OffscreenCanvas(chart.width, chart.height).getContext('2d');
		copy.drawImage(chart, 0, 0);
		new Uint32Array(copy.getImageData(0, 0, chart.width, chart.height).data.buffer).includes(%#x);
	}`
	const lightLeft = uint32(0xff8c7a0b) // --left of the light theme, as the bytes red, green, blue, alpha
	assert.False(p, value[bool](p, fmt.Sprintf(hasColor, lightLeft)))
	p.click("#theme")
	assert.True(p, value[bool](p, fmt.Sprintf(hasColor, lightLeft)), "the line of the lowest estimate")
}
