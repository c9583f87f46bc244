package ui

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// followTheReadme does the everyday commands in the page, and compares what the page shows with their output. The
// latency makes node 12 relay first copies.
func followTheReadme(p tab) {
	startNodes(p, "--seed", "7", "--latency", "10ms")
	typeLine(p, p.options, 3, "/NEW <i>earlier</i>")
	p.open("show=network&at=1360")
	expectText(p, "#sent", "<i>earlier</i> from node 3")
	expectText(p, "#tense-name", "Live")

	p.fill("#send input", "Hello World")
	p.click("#send button")
	expectReplay(p, "Hello World", 1)
	expectText(p, "#message-total", "2")
	compareCard(p, 10)

	p.pick("#chosen-node", "12")
	assert.Equal(p, []string{"Send (M)", "Remove (X)", "Crash (K)", "More"}, value[[]string](p,
		"[...node.querySelectorAll('.buttons > :not([hidden])')].map((button) => button.textContent)"))
	p.click(nodeButton("x"))
	p.click("#confirm")
	expectText(p, "#nodes", "15 nodes running")
	p.expect("!gossip.sides[0].data.ids.includes(12)")
	compareCard(p, 4)
	pointAtPathThroughRemovedNode(p)
	p.checkAccessibility()

	p.click("#sent button")
	p.expect("gossip.player.playing && gossip.sides[0].data.removed?.length === 1")
	p.press(kb.End)
	compareReplay(p, "Hello World")
}

// compareCard selects a node, and waits until its card has what list-peers and get-messages print. Nobody must have
// fetched the messages of the node.
func compareCard(p tab, id int) {
	p.Helper()
	node := strconv.Itoa(id)
	p.pick("#chosen-node", node)
	expectText(p, "#held-count", "2")

	_, peers, _ := strings.Cut(gossipCommand(p, p.options, "list-peers", node), "\n")
	p.expect(`[...peers.children].map((peer) => '* ' + peer.textContent + '\n').join('') === %q`, peers)
	p.expect(`gossip.sides.every(({ view, data }) => String(view.peers.map((peer) => data.ids[peer])) === %q)`,
		strings.Join(submatches(`Node-(\d+)`, peers), ","))

	// With "unread", the command prints only the messages that the page has not marked as read.
	_, messages, _ := strings.Cut(gossipCommand(p, p.options, "get-messages", node, "unread"), "\n")
	p.expect(`[...held.children].reverse().map((message) => '\n• ' + message.querySelector('b').textContent + '\n' +
		[...message.querySelectorAll('button')].map((path) => '  ↳ ' + path.textContent + '\n').join('')
	).join('') === %q`, messages)

	network, err := p.options.StateDir.Open(p.options.Network)
	if assert.NoError(p, err) {
		rec := network.Record()
		recorded, _ := rec.Node(id)
		expectText(p, "#node-address", recorded.Addr+", running")
	}
}

// submatches returns the first group of each match of a pattern.
func submatches(pattern, text string) (groups []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		groups = append(groups, match[1])
	}
	return groups
}

// pointAtPathThroughRemovedNode needs the card of node 4, one of whose copies came from node 12.
func pointAtPathThroughRemovedNode(p tab) {
	const picture = "gossip.sides[0].view.canvas.toDataURL()"
	before := value[string](p, picture)
	p.hover(p.pointIn(`#held [value$=",12,4"]`, 0.5))
	p.expect("String(gossip.sides[0].view.pointedPath).endsWith(',12,4')")
	assert.False(p, before == value[string](p, picture), "the path is drawn")

	p.hover(p.pointIn("#node h2", 0.5))
	p.expect("gossip.sides[0].view.pointedPath.length === 0")
}

// compareReplay checks the end of a replay against trace, and the path of each node against get-messages.
func compareReplay(p tab, message string) {
	traced := gossipCommand(p, p.options, "trace", message)
	figures := traced[strings.Index(traced, "\nCoverage"):]
	figures = regexp.MustCompile(`Nodes by hop.*\n( .*\n)*`).ReplaceAllString(figures, "") // too long for the page
	shown := value[string](p, "[...trace.querySelectorAll('th, td')].map((cell) => cell.textContent).join(' ')")
	assert.Equal(p, strings.Fields(figures), strings.Fields(shown))
	assert.False(p, value[bool](p, "numbers.checkVisibility()"), "the page has no figures of its own")
	assert.Equal(p, "15 of 15 reporting nodes", p.text(".count"))

	for index, id := range value[[]int](p, "gossip.sides[0].data.ids") {
		value[bool](p, fmt.Sprintf("gossip.choose(%d) ?? true", index))
		switch id {
		case 1:
			assert.Equal(p, "origin of the message", p.text("#node p"))
		case 12:
			assert.Equal(p, "removed since, so its times are estimates", p.text("#node p"))
		default:
			printed := gossipCommand(p, p.options, "get-messages", strconv.Itoa(id))
			first := submatches("• "+message+"\n  ↳ (.*)", printed)[0]
			const path = "gossip.sides.map(({ recording: r, t }) => r.path(%d, t, 0).map((i) => r.ids[i]))[0]"
			assert.Equal(p, first, value[string](p, fmt.Sprintf(path+".join(' ➜ ')", index)))
			assert.Regexp(p, fmt.Sprintf("after %d hops?$", strings.Count(first, "➜")), p.text("#node p"))
		}
	}
}
