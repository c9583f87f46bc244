package ui

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"

	"gossip/internal/test/testenv"
)

// TestLongTheLayout checks what is in view, in which order the keyboard reaches it, and in which direction it reads.
func TestLongTheLayout(t *testing.T) {
	testenv.Long(t)
	ctx := startBrowser(t)
	for name, test := range map[string]func(tab){
		"the faults on a laptop": seeFaultsOnALaptop,
		"a section that opens":   seeOpenedSection,
		"a low window":           seeGraphInLowWindow,
		"the order of Tab":       tabThroughTheCard,
		"numbers on a long path": numberLongPath,
		"texts in Hebrew":        readRightToLeft,
	} {
		t.Run(name, func(t *testing.T) { test(newTab(t, ctx, realProgram(t))) })
	}
}

// assertInView checks that the top and the bottom of an element are on the screen, and that nothing covers them.
func assertInView(p tab, selector string) {
	p.Helper()
	isInView := value[bool](p, fmt.Sprintf(`{
		const target = %s;
		const { x, width, top, bottom } = target.getBoundingClientRect();
		[top + 2, bottom - 2].every((y) => target.contains(document.elementFromPoint(x + width / 2, y)));
	}`, element(selector)))
	assert.True(p, isInView, "%s is not in view", selector)
}

func seeFaultsOnALaptop(p tab) {
	startNodes(p, "-n", "4", "--latency", "10ms")
	p.do(chromedp.EmulateViewport(1366, 650))
	p.open("show=network")
	for sent := range 7 { // more than a page
		p.click("#send button")
		expectText(p, "#message-total", fmt.Sprint(sent+1))
	}
	p.expect("said.textContent.startsWith('Message sent')")
	for _, selector := range []string{"#network-name", "#partition", "#crash-any", "#last-action"} {
		assertInView(p, selector)
	}

	// The command of a user lacks the flags that address the test's network, and so has one line.
	value[string](p, element("#last-command")+".textContent = 'gossip send-message 1 Hello'")
	assertInView(p, "#sent button")
}

func seeOpenedSection(p tab) {
	const last = "#settings > .group:last-of-type"
	p.do(chromedp.EmulateViewport(1440, 900))
	p.open(smallRun)
	assert.Equal(p, "Comparison and seed", p.text(last+" h2"))
	assert.Zero(p, value[float64](p, "settings.scrollTop"), "the sections that begin open do not scroll the panel")

	p.click(last + " > summary")
	assertInView(p, last+"[open]")

	p.click(last + " > summary")
	p.do(chromedp.Focus(chromedp.CSS(last + " > summary")))
	p.press(kb.Enter)
	assertInView(p, last+"[open]")
}

// seeGraphInLowWindow uses a full-HD screen at a zoom of 200%.
func seeGraphInLowWindow(p tab) {
	startNodes(p, "--seed", "7")
	p.do(chromedp.EmulateViewport(960, 480))
	for _, view := range []string{smallRun, "show=network"} {
		p.open(view)
		p.press("n")
		p.expect("gossip.sides.every(({ view }) => view.height === stage.clientHeight)")
		p.expect("gossip.sides.every(({ view: { y, radius } }) => Math.max(...y) - Math.min(...y) + 2 * radius > 150)")
		assertInView(p, "#stage")
	}
}

// expectFocus waits until the first element that matches a selector has the focus.
func expectFocus(p tab, selector string) {
	p.Helper()
	p.expect("document.activeElement === %s", element(selector))
}

func tabThroughTheCard(p tab) {
	const menu = "#chosen-node"
	pressTab := func(times int) { p.press(strings.Repeat(kb.Tab, times)) }
	startNodes(p, "line", "-n", "4")
	gossipCommand(p, p.options, "send-message", "1", "Hello", "--wait")
	p.open("show=network")
	p.do(chromedp.Focus(chromedp.CSS(menu)))
	p.press(kb.ArrowDown + kb.ArrowDown)
	expectText(p, "#node h2", "Node 2")
	expectText(p, "#held-count", "1")

	pressTab(1)
	expectFocus(p, "#close-node")
	p.do(chromedp.KeyEvent(kb.Tab, chromedp.KeyModifiers(chromedp.ModifierShift)))
	expectFocus(p, menu)
	pressTab(8) // Close, four actions, two peers, and the only path
	expectFocus(p, "#held .paths button")
	pressTab(1)
	expectFocus(p, "#add-node")

	p.do(chromedp.Focus(chromedp.CSS("#peers li:last-child button")))
	p.press(kb.Enter)
	expectText(p, "#node h2", "Node 3")
	expectFocus(p, menu)

	pressTab(3)
	expectFocus(p, nodeButton("x"))
	p.press(kb.Enter)
	expectFocus(p, "#cancel")
	p.press(kb.Tab + kb.Enter)
	p.expect("[...%s.options].every(({ value }) => value !== '3')", element(menu))
	expectFocus(p, menu)

	p.press(kb.Home + kb.ArrowDown)
	expectText(p, "#node h2", "Node 1")
	p.press(kb.Tab + kb.Escape)
	p.expect("node.hidden")
	expectFocus(p, menu)
}

// numberLongPath points at a path of 20 nodes, in a picture that is too large to number all nodes.
func numberLongPath(p tab) {
	p.open("topology=line&num-nodes=64&protocol=dedup")
	numbers := value[string](p, `import('./picture/tags.js').then(({ paintNumbers }) => {
		const { view } = gossip.sides[0];
		view.pointed = [...Array(20).keys()];
		view.pointedPath = view.pointed.map((node) => view.recording.ids[node]);

		const texts = [];
		const context = new OffscreenCanvas(1, 1).getContext('2d');
		context.fillText = (text) => texts.push(text);
		paintNumbers(context, view);
		return texts.sort((a, b) => a - b).join(' ');
	})`)
	assert.Equal(p, "1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20", numbers)
}

// assertEndsOnTheLeft checks that an element shows the exclamation mark of "שלום!" to the left of the last letter.
func assertEndsOnTheLeft(p tab, selector string) {
	p.Helper()
	p.expect("%s?.textContent.includes('ם!')", element(selector))
	isOnTheLeft := value[bool](p, fmt.Sprintf(`{
		const texts = document.createTreeWalker(%s, NodeFilter.SHOW_TEXT);
		while (!texts.nextNode().data.includes('ם!'));
		const [letter, mark] = ['ם', '!'].map((character) => {
			const range = new Range();
			range.setStart(texts.currentNode, texts.currentNode.data.indexOf(character));
			range.setEnd(texts.currentNode, range.startOffset + 1);
			return range.getBoundingClientRect().x;
		});
		mark < letter;
	}`, element(selector)))
	assert.True(p, isOnTheLeft, selector)
}

func readRightToLeft(p tab) {
	startNodes(p, "line", "-n", "2")
	p.open("show=network")
	p.pick("#chosen-node", "2")
	p.fill("#send input", "שלום!")
	p.click("#send button")
	for _, selector := range []string{"#sent", "#held", "#tense-about", ".title", "#trace h2", "#last-command"} {
		assertEndsOnTheLeft(p, selector)
	}
	expectCommand(p, "#last-command", "send-message 1 'שלום!'") // a copy of it has no invisible marks
	assert.Equal(p, "plaintext", value[string](p, "getComputedStyle(send.text).unicodeBidi"))

	gossipCommand(p, p.options, "set", "greeting", "שלום!")
	assertEndsOnTheLeft(p, "#holders")
	assertEndsOnTheLeft(p, "#node-now")
}
