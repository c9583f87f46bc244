package ui

import (
	"context"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"

	"gossip/internal/test/testenv"
)

// testLiveNetwork follows real processes.
func testLiveNetwork(t *testing.T, ctx context.Context) {
	t.Run("the README's sequence", func(t *testing.T) { followTheReadme(newTab(t, ctx, realProgram(t))) })
	t.Run("messages", func(t *testing.T) { sendToRealNodes(newTab(t, ctx, realProgram(t))) })
	t.Run("test errors", func(t *testing.T) { followRealLearning(newTab(t, ctx, realProgram(t))) })
	t.Run("keys", func(t *testing.T) { followRealValues(newTab(t, ctx, realProgram(t))) })
	t.Run("later changes", func(t *testing.T) { replayAfterEachChange(newTab(t, ctx, realProgram(t))) })
	t.Run("healed faults", func(t *testing.T) { replayAfterHealing(newTab(t, ctx, realProgram(t))) })
	t.Run("a membership", func(t *testing.T) { replayWithAMembership(t, ctx) })
	t.Run("a dashed node", func(t *testing.T) { leaveOutADashedNode(newTab(t, ctx, realProgram(t))) })
	t.Run("a late node", func(t *testing.T) { markALateNode(newTab(t, ctx, Options{})) })
	t.Run("the present", func(t *testing.T) { showThePresent(t, ctx) })
	t.Run("a chosen replay", func(t *testing.T) { keepChosenReplay(newTab(t, ctx, realProgram(t))) })
}

// startNodes starts a network on reserved ports, which ends with the test.
func startNodes(p tab, args ...string) {
	p.Helper()
	stopAtEnd(p, p.options)
	origin := strconv.Itoa(testenv.ReservePorts(p))
	gossipCommand(p, p.options, append([]string{"start-network", "--ports-origin", origin}, args...)...)
}

// expectText waits until the first element that matches a selector has a text.
func expectText(p tab, selector, text string) {
	p.Helper()
	p.expect("%s?.textContent === %q", element(selector), text)
}

// entry returns the selector for an entry in the list of the replays of values.
func entry(label string) string { return `#writes [value="` + label + `"]` }

// expectPresent waits until the picture shows the network as it is now, with these values by node.
func expectPresent(p tab, values string) {
	p.Helper()
	p.expect(`document.documentElement.matches('.resting') && gossip.sides.every(({ recording: r, t }) =>
		r.ids.map((_, i) => r.messages[r.deliveries.message[r.deliveryOf(i, -1, t)]]?.text.split(' = ')[1] ?? '-')
			.join(' ') === %q)`, values)
}

func followRealValues(p tab) {
	o := p.options
	startNodes(p, "circular", "-n", "6")
	gossipCommand(p, o, "set", "color", "green", "--node", "3")
	p.open("show=network")
	expectPresent(p, "green green green green green green")

	gossipCommand(p, o, "fault", "partition 1..4")
	p.expect("gossip.sides[0].recording.brokenLinks(0).length === 2")
	gossipCommand(p, o, "set", "color", "red", "--node", "5")
	expectText(p, "#holders", "red 2 of 6 nodes Nodes 5–6"+"green 4 of 6 nodes Nodes 1–4")
	p.click("#write-fold summary")
	p.click(entry("color = red, written at node 5"))
	p.expect("gossip.player.playing")
	assert.Equal(p, 1, value[int](p, "gossip.sides[0].recording.upToDate(0)"), "the replay begins with the write")
	checkValueColors(p)
	p.press(kb.End)

	gossipCommand(p, o, "fault", "crash 2")
	expectPresent(p, "green - green green red red")
	expectText(p, "#tense-name", "Live")
	p.checkAccessibility()

	gossipCommand(p, o, "heal", "partition")
	p.expect("%s", element(entry("color = red, delivered late")))
	gossipCommand(p, o, "heal") // the new process of node 2 fetches the value
	expectText(p, "#holders", "red 6 of 6 nodes Nodes 1–6")
}

// keepChosenReplay lets a value reach a node late, while the user watches how it reached the others.
func keepChosenReplay(p tab) {
	const written = "color = red, written at node 1"
	o := p.options
	startNodes(p, "line", "-n", "3")
	gossipCommand(p, o, "set", "color", "green")
	p.open("show=network")
	expectPresent(p, "green green green")
	gossipCommand(p, o, "fault", "partition 3")
	gossipCommand(p, o, "set", "color", "red", "--node", "1")
	expectText(p, "#holders", "red 2 of 3 nodes Nodes 1–2"+"green 1 of 3 nodes Node 3")

	value[bool](p, "gossip.player.loop = true") // the replay lasts as long as the test needs
	p.click("#write-fold summary")
	p.click(entry(written))
	p.expect("gossip.player.playing")
	gossipCommand(p, o, "heal")
	p.expect("%s", element(entry("color = red, delivered late")))
	assert.Equal(p, written, p.text("#tense-about"))
	assert.True(p, value[bool](p, "gossip.player.playing"))
	p.click(entry("color = red, delivered late"))
	expectText(p, "figcaption .title", "Catch-up: color = red")

	value[bool](p, "gossip.player.pause() ?? true")
	gossipCommand(p, o, "set", "color", "blue", "--node", "2")
	p.expect("gossip.sides[0].recording.messages.some(({ text }) => text === 'color = blue')")
}

// checkValueColors needs a recording of the values green and red.
func checkValueColors(p tab) {
	const strongest = `(color) => {
		const channels = [1, 3, 5].map((i) => parseInt(color.slice(i, i + 2), 16));
		return ['red', 'green', 'blue'][channels.indexOf(Math.max(...channels))];
	}`
	assert.Equal(p, []string{"green", "green", "red", "red"}, value[[]string](p,
		"gossip.sides[0].recording.messages.flatMap(({ color }) => [color.dark, color.light]).map("+strongest+")"))
	assert.Equal(p, []string{"red", "blue", "green"}, value[[]string](p, `import('./base/value_colors.js')
		.then(({ withNamedColors }) => withNamedColors(['Orange', 'tea', 'light green']
			.map((value) => ({ key: 'k', text: 'k = ' + value }))).map(({ color }) => color.dark).map(`+strongest+"))"),
		"tea does not get the first hue, which is orange")
}

func followRealLearning(p tab) {
	startNodes(p, "full", "-n", "2", "--protocol", "learning", "--param", "interval=50ms")
	p.open("show=network")
	p.wait(`/^Test error0\.[01]\d+ to 0\.[01]/.test(estimates.textContent)`)
	assert.True(p, value[bool](p, "![send, load, sent].some((part) => part.checkVisibility())"),
		"the network spreads no messages")
	assert.Equal(p, []string{"Write"}, primaryButtons(p))
}

func primaryButtons(p tab) []string {
	return value[[]string](p, "[...document.querySelectorAll('.primary')]"+
		".filter((button) => button.checkVisibility()).map((button) => button.textContent)")
}

// sendToRealNodes uses only the keyboard, on a phone.
func sendToRealNodes(p tab) {
	o := p.options
	startNodes(p, "-n", "8")
	p.prefer("light", "no-preference")
	p.do(chromedp.EmulateViewport(390, 844))
	p.open("show=network")
	p.press("nn")
	assert.Equal(p, "Node 2", p.text("#node h2"))
	p.press("m")
	expectText(p, "#confirmation h2", "Send a message from node 2")
	p.press(kb.Enter)
	p.wait("gossip.player.playing && gossip.player.t > 0")
	p.press("[[[[") // so slow that the next message comes during this replay
	gossipCommand(p, o, "send-message", "2", "second")
	p.expect("gossip.sides[0].recording.messages[0].text === 'second' && gossip.player.playing")
	p.press(kb.End)
	assert.Equal(p, 8, value[int](p, "gossip.sides[0].now.has"))
	assert.Regexp(p, "(?i)^origin of the message", p.text("#node p"))
	assert.Equal(p, []string{"Send"}, primaryButtons(p))
	assert.True(p, value[bool](p, "selection.getBoundingClientRect().top >= playback.getBoundingClientRect().bottom"),
		"the card is below the time bar, and does not cover it")
	p.checkAccessibility()

	gossipCommand(p, o, "remove-node", "1") // by somebody else
	p.wait("gossip.sides[0].data.ids.length === 7")
	assert.Equal(p, "Node 2", p.text("#node h2"))
	p.press("c") // the key of a button that is not shown
	p.expect("%s?.textContent.startsWith('cut 2 -> ')", element("#in-force code"))
	p.press("z")
	expectText(p, "#in-force", "")
	p.press("k")
	expectText(p, "#nodes", "6 nodes running, 1 crashed")
	p.expect("%s.textContent.endsWith(', crashed') && !peers.checkVisibility()", element("#node-address"))
	p.press("r") // a crashed node has nothing to lose, so there is no question
	expectText(p, "#nodes", "7 nodes running")
}
