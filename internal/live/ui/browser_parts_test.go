package ui

import (
	"encoding/xml"
	"os"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/internal/test/partstest"
	"gossip/internal/test/testenv"
	"gossip/protocol"
)

// TestLongParts uses the page of a program whose protocols send parts. It must not run in parallel with other tests,
// because it adds to the catalog.
func TestLongParts(t *testing.T) {
	testenv.Long(t)
	for _, p := range []protocol.Protocol{partstest.Coded, partstest.Dandelion} {
		row, err := scenario.DeclareProtocol(p)
		require.NoError(t, err)
		catalog.Add(row)
	}

	ctx := startBrowser(t)
	for name, test := range map[string]func(tab){
		"a node collects parts":             collectParts,
		"no node gets enough":               getTooFewParts,
		"rings follow the paths of parts":   arrangeByParts,
		"saved pictures show parts":         saveParts,
		"a stem and a flood":                followAStem,
		"the metrics are those of simulate": countParts,
	} {
		t.Run(name, func(t *testing.T) { test(newTab(t, ctx, Options{})) })
	}
}

// In the ring 1-2-3-4, node 2 gets part 0 from node 1, and part 1 through nodes 4 and 3.
const ringOfShards = "topology=circular&num-nodes=4&protocol=shards&param=shards=2&latency=10ms&from=1&seed=1"

func collectParts(p tab) {
	p.open(ringOfShards + "&diagram=on")
	assert.Equal(p, []string{"not reached", "part (SHARD)"}, shownTexts(p, "#legend .marks li"))

	const current = "#histories [aria-current=true] span"
	p.press("nn" + kb.ArrowRight)
	assert.Equal(p, "not reached yet\nhas 1 part of the message (2 needed)", p.text("#node p"))
	assert.Equal(p, []string{
		"receives part 0 (2 needed) of the message in SHARD from node 1",
		"sends part 0 (2 needed) of the message in SHARD to node 3",
	}, shownTexts(p, current))

	p.press(kb.ArrowRight)
	assert.Equal(p, "rebuilt the message from 2 parts at 30.0 ms; the last came after 3 hops: 1 ➜ 4 ➜ 3 ➜ 2",
		p.text("#node p"))
	assert.Equal(p, []string{
		"receives part 1 (2 needed) of the message in SHARD from node 3", "rebuilds the message from 2 parts",
	}, shownTexts(p, current))
	assert.Subset(p, diagramOf(p, "arrows", writeArrow), []string{"1>2 SHARD 0", "4>3 SHARD 1", "3>2 SHARD 1"})
	p.checkAccessibility()
}

func getTooFewParts(p tab) {
	p.open("topology=star&num-nodes=3&protocol=shards&param=shards=2&latency=10ms&from=1&seed=1&diagram=on")
	assert.Equal(p, []string{"1>2 SHARD 0 (unused)", "1>3 SHARD 1 (unused)"}, diagramOf(p, "arrows", writeArrow))
	assert.Contains(p, shownTexts(p, "#legend .marks li"), "unused part")
	p.press(kb.End + "nn")
	assert.Equal(p, "not reached\nhas 1 part of the message (2 needed)", p.text("#node p"))
}

func saveParts(p tab) {
	p.open(ringOfShards + "&diagram=on&at=15000")
	for button, file := range map[string]string{"#save-picture": "gossip.svg", "#save-diagram": "gossip-sequence.svg"} {
		svg, err := os.ReadFile(save(p, button, file))
		require.NoError(p, err)
		require.NoError(p, xml.Unmarshal(svg, new(struct{})))
		assert.Contains(p, string(svg), "SHARD", file)
		assert.NotRegexp(p, "NaN|undefined", string(svg), file)
	}
}

// Node 2 lacks the message when it forwards the parts, so all three other nodes are branches of the origin.
func arrangeByParts(p tab) {
	p.open("num-nodes=4")
	const withPartsAndAsStar = `(async () => {
		const { rings } = await import('./picture/rings.js');
		const routes = { 1: { path: [0, 1, 2] }, 2: { path: [0, 1, 3] }, 3: { path: [0, 1] } };
		const deliveries = { node: [0, 2, 3, 1], from: [-1, 1, 1, 0], message: [0, 0, 0, 0] };
		const places = (given) => JSON.stringify(rings({ n: 4, ids: [1, 2, 3, 4], deliveries: given }));
		return [places({ ...deliveries, routes }), places({ ...deliveries, from: [-1, 0, 0, 0] })];
	})()`
	places := value[[]string](p, withPartsAndAsStar)
	assert.Equal(p, places[1], places[0])
}

func followAStem(p tab) {
	p.open("topology=line&num-nodes=4&protocol=stemmed&param=stem=1&latency=10ms&from=1&seed=1&diagram=on&details=on")
	assert.Subset(p, diagramOf(p, "arrows", writeArrow),
		[]string{"1>2 STEM 0", "2>1 duplicate", "2>3 message", "3>4 message"})
	assert.Subset(p, shownTexts(p, "#legend .marks li"), []string{"first copy", "duplicate", "part (STEM)"})
	p.press(kb.End + "nnnn")
	assert.Equal(p, "received the message at 30.0 ms after 3 hops: 1 ➜ 2 ➜ 3 ➜ 4", p.text("#node p"))

	p.load("topology=line&num-nodes=3&protocol=stemmed&from=1&seed=1&signed=true&fault=corrupt 2&diagram=on")
	assert.Contains(p, diagramOf(p, "arrows", writeArrow), "2>3 STEM 0 (forged)")
	assert.Contains(p, shownTexts(p, "#legend .marks li"), "forged part")
}

func countParts(p tab) {
	const network = "topology=random 4&num-nodes=20&"
	compareCoverage(p,
		network+"protocol=shards&param=needed=3&param=shards=6",
		network+"protocol=shards&param=needed=5&param=shards=8&loss=0.3", // only two nodes get the message
		network+"protocol=shards&param=decoding=20ms&fault=crash 2..9 at 30ms for 5ms",
		network+"protocol=shards&fault=corrupt 2 nodes&subscribers=0.8",
		network+"protocol=shards&param=needed=3&param=shards=6&signed=true&fault=corrupt 3 nodes",
		network+"protocol=stemmed&fault=corrupt 4 nodes&signed=true",
	)
}
