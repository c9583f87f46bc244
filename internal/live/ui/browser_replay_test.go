package ui

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
)

// seenReplay is what the page shows of a replay.
type seenReplay struct {
	Paths  map[int]string // the path of the first copy, by node ID
	Times  map[int]int    // the time of the delivery in µs, by the ID of a node that is not dashed
	Dashed map[int]string // what has happened to the node since, by ID
	Faults []string       // the crashes, partitions, pauses, broken links and conducts
	Events map[int]string // the first event of each node, by ID
	End    int            // where the charts and the time bar end, in µs
}

// reloadAndReplay loads the page again, and replays the only message.
func reloadAndReplay(p tab) seenReplay {
	p.Helper()
	p.open("show=network")
	expectText(p, "#message-total", "1")
	value[bool](p, "gossip.player.loop = true") // no report of the network replaces a replay that is playing
	p.click("#sent button")
	p.expect("gossip.player.playing && gossip.sides[0].data.traces")

	return value[seenReplay](p, `Promise.all([import('./run/milestones.js'), import('./sequence/events.js')])
	.then(([{ faultSpans }, { eventsOf }]) => {
		const r = gossip.sides[0].recording;
		const t = r.end;
		const byID = (nodes, valueOf) => Object.fromEntries(nodes.map((node, i) => [r.ids[node], valueOf(node, i)]));
		const nodes = [...r.ids.keys()];
		return {
			Paths: byID(nodes, (node) => String(r.path(node, t, 0).map((i) => r.ids[i]))),
			Times: byID(nodes.filter((node) => !r.removed.includes(node)),
				(node) => r.deliveries.at[r.deliveryOf(node, 0, t)] ?? -1),
			Dashed: byID(r.removed, (_, i) => r.fates[i]),
			Faults: [...faultSpans(r).map(({ kind }) => kind).filter((kind) => kind !== 'absence'),
				...(r.conducts ?? []).map(({ conduct }) => conduct)],
			Events: byID(nodes, (node) => eventsOf(r, node)[0]?.lines[0] ?? ''),
			End: gossip.player.end,
		};
	})`)
}

// replayAfterEachChange sends a message, and checks that no button that changes the network changes its replay. A node
// that can no longer report is dashed, and keeps its path.
func replayAfterEachChange(p tab) {
	// In a line, each node has only one path, which the next node reports. The last node must keep its process.
	startNodes(p, "line", "-n", "7", "--latency", "10ms")
	p.open("show=network")
	p.click("#send button")
	expectReplay(p, "Hello", 1)
	want := reloadAndReplay(p)
	assert.Equal(p, "1,2,3,4,5,6,7", want.Paths[7])
	assert.Empty(p, want.Faults)

	// atNode returns an action that selects a node, and clicks its button with a key or a label.
	atNode := func(id int, button string) func() {
		return func() {
			p.pick("#chosen-node", strconv.Itoa(id))
			p.click(labeledButton(p, "More"))
			if len(button) > 1 {
				p.click(labeledButton(p, button))
			} else {
				p.click(nodeButton(button))
			}
			if button == "x" || button == "r" {
				p.click("#confirm")
			}
		}
	}
	click := func(selector string) func() { return func() { p.click(selector) } }
	crashAtRandom := func() {
		value[bool](p, "Boolean(Math.random = () => 0.2)") // the second of 8 nodes
		p.click("#crash-any")
	}

	for _, step := range []struct {
		act     func()
		command string
		dashed  map[int]string
	}{
		{click("#add-node"), "add-node", nil},
		{click("#partition"), "fault 'partition", nil},
		{atNode(3, "h"), "fault 'partition", nil},
		{atNode(3, "c"), "fault 'cut 3", nil},
		{atNode(3, "o"), "fault 'corrupt 3", nil},
		{atNode(4, "Make it drop messages"), "fault 'drop 4", nil},
		{click("#heal"), "heal", nil},
		{atNode(5, "u"), "fault 'pause 5", map[int]string{5: "paused"}},
		{atNode(5, "u"), "heal", nil},
		{crashAtRandom, "fault 'crash 2", map[int]string{2: "crashed"}},
		{click("#in-force :last-child button"), "heal", map[int]string{2: "restarted"}},
		{atNode(1, "r"), "restart-node 1", map[int]string{1: "restarted", 2: "restarted"}},
		{atNode(4, "k"), "fault 'crash 4", map[int]string{1: "restarted", 2: "restarted", 4: "crashed"}},
		{atNode(5, "x"), "remove-node 5", map[int]string{1: "restarted", 2: "restarted", 4: "crashed", 5: "removed"}},
	} {
		step.act()
		p.expect("%s.textContent.includes(%q)", element("#last-command"), step.command)
		p.expect("said.textContent !== 'Running…'")

		got := reloadAndReplay(p)
		after := "after " + step.command
		assert.Equal(p, want.Paths, got.Paths, after)
		assert.Equal(p, want.Events, got.Events, after)
		assert.Subset(p, want.Times, got.Times, after)
		assert.Equal(p, fmt.Sprint(step.dashed), fmt.Sprint(got.Dashed), after)
		assert.Empty(p, got.Faults, after)
		assert.LessOrEqual(p, got.End, want.End, after) // a dashed node may have had the last duplicate
		assert.GreaterOrEqual(p, got.End, want.Times[7], after)
	}
}

// replayAfterHealing sends a message during a partition and a crash, which must stay in its replay. The page shows the
// message only after the silence that ends a spread, so whatever comes after that is a catch-up.
func replayAfterHealing(p tab) {
	startNodes(p, "line", "-n", "5", "--latency", "10ms")
	gossipCommand(p, p.options, "fault", "partition 1,2")
	gossipCommand(p, p.options, "fault", "crash 5")
	p.open("show=network")
	p.click("#send button")
	expectReplay(p, "Hello", 1)
	want := reloadAndReplay(p)
	assert.Equal(p, []string{"partition", "crash"}, want.Faults)
	assert.Equal(p, map[int]string{1: "1", 2: "1,2", 3: "", 4: "", 5: ""}, want.Paths)

	gossipCommand(p, p.options, "heal")
	p.pick("#chosen-node", "5")
	expectText(p, "#held-count", "1")
	assert.Equal(p, want, reloadAndReplay(p))
	assert.Contains(p, p.text("#trace"), "Coverage2 of 4 nodes (50%); not reached: 3, 4"+"Caught up later3..5")
}

// showThePresent opens the page after a message and a pause, and then ends the server.
func showThePresent(t *testing.T, ctx context.Context) {
	o := realProgram(t)
	running, end := context.WithCancel(t.Context())
	defer end()
	handler := NewHandler(o)
	p := newTabFor(t, ctx, o, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/network" {
			request, cancel := context.WithCancel(r.Context())
			defer cancel()
			defer context.AfterFunc(running, cancel)()
			r = r.WithContext(request)
		}
		if running.Err() == nil {
			handler.ServeHTTP(w, r)
		}
	}))

	startNodes(p, "line", "-n", "3")
	gossipCommand(p, o, "fault", "pause 3")
	gossipCommand(p, o, "send-message", "1", "earlier")
	p.open("show=network")
	expectText(p, "#message-total", "1")
	expectText(p, "#tense-name", "Live")
	expectPauseMark := func() {
		p.expect("String(gossip.sides[0].recording.paused(0)) === '2' && legend.textContent.includes('paused')")
	}
	expectPauseMark()

	p.click("#sent button")
	expectReplay(p, "earlier", 1)
	expectPauseMark()
	p.click("#to-present")

	p.expect("%s.checkVisibility({ visibilityProperty: true })", element("#tense-name"))
	end()
	p.expect("!offline.hidden && !%s.checkVisibility({ visibilityProperty: true })", element("#tense-name"))
}

// replayWithAMembership replays a message while the views of the nodes change.
func replayWithAMembership(t *testing.T, ctx context.Context) {
	p := newTab(t, ctx, realProgram(t))
	startNodes(p, "-n", "4", "--membership", "swim", "--protocol", "antientropy", "--latency", "10ms")
	gossipCommand(p, p.options, "send-message", "1", "Hello", "--wait")
	gossipCommand(p, p.options, "fault", "partition 1,2")
	p.open("show=network")
	expectText(p, "#message-total", "1")
	p.click("#sent button")
	p.expect("gossip.player.playing && gossip.sides[0].data.traces")

	assert.Empty(p, value[[][]int](p, "gossip.sides[0].recording.members.links()"), "the former links are unknown")
	assert.NotContains(p, p.text("#legend"), "suspected")

	value[bool](p, "gossip.player.pause() ?? true")
	listen(t, p.options)("state", func(s networkState) bool {
		firstDead := slices.Index(s.Members.What, "dead") // the opinion of the first node
		return firstDead >= 0 && len(s.Members.Others[firstDead]) > 0
	})
	assert.Equal(p, "Replay", p.text("#tense-name"), "new opinions do not close the replay")
}

// leaveOutADashedNode removes the node that got a message last. Its time is only an estimate.
func leaveOutADashedNode(p tab) {
	startNodes(p, "circular", "-n", "4", "--latency", "10ms")
	gossipCommand(p, p.options, "send-message", "1", "Hello", "--wait")
	p.open("show=network")
	p.pick("#chosen-node", "2")
	p.expect("document.querySelectorAll('#held .paths button').length === 2") // one copy has come through node 3
	gossipCommand(p, p.options, "remove-node", "3")

	replayed := reloadAndReplay(p)
	assert.Equal(p, map[int]string{3: "removed"}, replayed.Dashed)
	assert.Equal(p, max(replayed.Times[2], replayed.Times[4]), value[int](p, "gossip.sides[0].all"), "All reached")
}

// markALateNode simulates a line whose last node is paused for a long time.
func markALateNode(p tab) {
	p.open("topology=line&num-nodes=8&protocol=flood&latency=10ms&fault=pause 8 for 5s")
	assert.Equal(p, 60_000, value[int](p, "gossip.sides[0].view.late"), "the colors end with the delivery at node 7")
	assert.Equal(p, []int{7}, value[[]int](p, "gossip.sides[0].recording.paused(1e6)"))
	assert.Contains(p, p.text("#legend"), "paused")
}
