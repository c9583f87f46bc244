package ui

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// testPackets watches what protocols send over their links.
func testPackets(t *testing.T, ctx context.Context) {
	for name, test := range map[string]func(tab){
		"a crowd of packets":         showACrowd,
		"a tree forms and is mended": showATree,
		"a repair around a dropper":  showARepair,
	} {
		t.Run(name, func(t *testing.T) { test(newTab(t, ctx, Options{})) })
	}
}

// showACrowd has 22,201 packets, of which more than 15,000 are on their way at once.
func showACrowd(p tab) {
	p.open("topology=full&num-nodes=150&protocol=flood&seed=3")
	const most = "(r => Math.max(...r.deliveries.at.map((t) => %s)))(gossip.sides[0].recording)"
	assert.Greater(p, value[int](p, fmt.Sprintf(most, "r.flying(t)")), 15_000)
	assert.Less(p, value[int](p, fmt.Sprintf(most, "r.inFlight(t).length")), 5000, "more would take too long to draw")
}

// showATree has the ring of TestAGraftRepairsTheTree.
func showATree(p tab) {
	p.open("topology=circular&num-nodes=5&protocol=plumtree&latency=10ms&messages=2&rate=5&seed=1" +
		"&fault=crash 2 at 100ms&details=on")
	assert.Equal(p, []string{"first copy", "duplicate", "announcement (IHAVE)", "request (GRAFT)", "control (PRUNE)",
		"eager link (tree)", "lazy link"}, p.packetLegend())
	assert.Equal(p, []int{5, 0}, []int{p.countLines(0, "eager"), p.countLines(0, "lazy")})
	assert.Equal(p, []int{4, 1}, []int{p.countLines(50_000, "eager"), p.countLines(50_000, "lazy")})
	assert.Equal(p, []int{2, 1}, []int{p.countLines(150_000, "eager"), p.countLines(150_000, "lazy")},
		"after the crash")

	p.press(kb.Home + "nnn")
	assert.Contains(p, p.text("#node"), "eager peers (tree): 2, 4\nlazy peers: none")
	value[bool](p, "gossip.player.go(50_000) ?? true")
	assert.Contains(p, p.text("#node"), "eager peers (tree): 2\nlazy peers: 4")
	p.press(kb.End)
	assert.Contains(p, p.text("#node"), "eager peers (tree): 4\nlazy peers: none")
}

// showARepair has honest nodes whose whole mesh drops.
func showARepair(p tab) {
	p.open("topology=random 20&num-nodes=36&protocol=gossipsub&fault=drop 70%25&seed=8")
	assert.Subset(p, p.packetLegend(), []string{"announcement (IHAVE)", "request (IWANT)", "mesh link of the origin",
		"delivered on request", "delivered to a dropper", "drops messages"})
	const labels = `import('./run/repairs.js').then(({ repairsOf }) => {
		const { view, recording, recording: { packets: { start, end } } } = gossip.sides[0];
		const pictures = repairsOf(recording).packets.map((i) => view.toSVG((start[i] + end[i]) / 2));
		return ['IHAVE', 'IWANT', 'message'].map((text) => pictures.findIndex((svg) => svg.includes('>' + text + '<')));
	})`
	assert.NotContains(p, value[[]int](p, labels), -1, "each step of a repair is named")

	const earlyDuplicates = `import('./picture/looks.js').then(({ lookOf, looks }) => {
		const { recording, recording: { packets: { kind, to, start, end } } } = gossip.sides[0];
		const early = [...kind.keys()].filter((i) => kind[i] === 1 && recording.deliveryOf(to[i], 0, start[i]) < 0);
		const count = (times) => early.filter((i) => lookOf(recording, i, times[i]) === looks.duplicate).length;
		return [early.length, count(start), count(end)];
	})`
	counts := value[[]int](p, earlyDuplicates)
	assert.Positive(p, counts[0])
	assert.Equal(p, []int{0, counts[0]}, counts[1:], "a copy is a duplicate only once its receiver has the message")

	const slowdowns = `import('./run/repairs.js').then(({ paceRepairs, repairsOf }) => {
		const { recording } = gossip.sides[0];
		paceRepairs([recording]);
		const first = Math.min(...repairsOf(recording).packets.map((i) => recording.packets.start[i]));
		return [first - 1, first + 1].map((t) => recording.pace.slowdown(t));
	})`
	assert.IsIncreasing(p, value[[]float64](p, slowdowns), "the wait plays faster than the repair")
}

// packetLegend returns the labels of the packets, the links and the Byzantine nodes.
func (p tab) packetLegend() []string {
	p.Helper()
	return value[[]string](p, `import('./picture/entries.js').then(({ packetLegend }) =>
		packetLegend(gossip.sides.map((side) => side.view)).map(({ label }) => label))`)
}

// countLines counts the lines that the picture of a moment has in a color of inks.js.
func (p tab) countLines(at int, ink string) int {
	p.Helper()
	return value[int](p, fmt.Sprintf(`import('./base/inks.js').then(({ inks }) => {
		const svg = new DOMParser().parseFromString(gossip.sides[0].view.toSVG(%d), 'image/svg+xml');
		const paths = [...svg.querySelectorAll('path[stroke="' + inks.dark.%s + '"]')];
		return paths.map((path) => path.getAttribute('d')).join('').split('M').length - 1;
	})`, at, ink))
}
