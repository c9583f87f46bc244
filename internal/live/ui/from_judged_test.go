package ui

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/judge/explain"
	"gossip/internal/judge/tracefile"
	"gossip/internal/model/fault"
	"gossip/internal/web"
	"gossip/internal/web/recording"
	"gossip/topology"
)

// writeJudgedTrace returns the path of a trace on a line of 6 nodes. Node 2 gets the value with the last of
// three packets. Node 3 gets it 8 s later from an unknown sender, and passes it on to node 4. Nodes 5 and 6
// lack it.
func writeJudgedTrace(t testing.TB) string {
	t.Helper()
	const ms = time.Millisecond
	return writeSpread(t, explain.Spread{Value: 1000001, Origin: 1, At: 7000 * ms,
		Packets: []explain.Packet{
			{From: 1, To: 2, SentAt: 7000 * ms, EndedAt: 7200 * ms},
			{From: 1, To: 2, SentAt: 7010 * ms, EndedAt: 7010 * ms, DroppedBy: "loss 2%"},
			{From: 1, To: 2, SentAt: 7020 * ms, EndedAt: 7100 * ms},
			{From: 3, To: 4, SentAt: 15_000 * ms, EndedAt: 15_100 * ms},
			{From: 3, To: 5, SentAt: 15_000 * ms, EndedAt: 15_100 * ms},
			{From: 3, To: 6, SentAt: 15_000 * ms},
		},
		Arrivals: []explain.Arrival{
			{Node: 2, At: 7100 * ms, From: 1, Packet: 2, Hop: 1},
			{Node: 3, At: 15_000 * ms, After: 14_000 * ms, Packet: -1},
			{Node: 4, At: 15_100 * ms, From: 3, Packet: 3},
		},
		Missing: []explain.Reason{{Node: 5, Text: "<i>why</i>"}, {Node: 6, Text: "<i>why</i>"}},
	})
}

// writeSpread returns the path of a trace on a line of 6 nodes, whose final reads end at 30 s.
func writeSpread(t testing.TB, spread explain.Spread, faults ...fault.Change) string {
	t.Helper()
	run := tracefile.Run{Program: "<b>flood</b>\x1b", Spec: topology.Spec{Kind: "line", N: 6},
		End:     30 * time.Second,
		Verdict: "invalid: 1 of 2 values is lost",
		Faults:  fault.Timeline{{At: 5 * time.Second, Kind: fault.Cut, Nodes: []int{5}, Others: []int{6}}}}
	run.Faults = append(run.Faults, faults...)
	var err error
	run.Graph, err = topology.Generate(run.Spec)
	require.NoError(t, err)
	var trace bytes.Buffer
	require.NoError(t, tracefile.Write(&trace, run, spread))
	path := filepath.Join(t.TempDir(), "judged.jsonl")
	require.NoError(t, os.WriteFile(path, trace.Bytes(), 0o600))
	return path
}

func TestAJudgedRunBecomesARecording(t *testing.T) {
	reply := post(t, Options{Page: web.Options{Trace: writeJudgedTrace(t)}}, "/replay", "")
	require.Equal(t, http.StatusOK, reply.Code, reply.Body)
	var r recording.Recording
	require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &r))
	assert.Equal(t, []recording.Message{{Text: "value 1000001", At: 7_000_000}}, r.Messages, "one origin")
	assert.Equal(t,
		[]recording.PacketKind{recording.Duplicate, recording.Lost, recording.FirstCopy, recording.FirstCopy,
			recording.Control, recording.Control}, r.Packets.Kind)
	assert.Equal(t, []int{-1, 0, -1, 2}, r.Deliveries.From)
	assert.Equal(t, []int{0, 1, recording.UnknownHop, recording.UnknownHop}, r.Deliveries.Hop)
	assert.Equal(t, []recording.Drop{{Packet: 1, At: 7_010_000}}, r.Judged.Drops)
	assert.Equal(t, []int{5}, r.Judged.InFlight)
	assert.Equal(t, "n0", r.Judged.Nodes[0])
}

// writeUnkeptTrace returns the path of a trace in which the only packet is lost, and the origin discards the
// value.
func writeUnkeptTrace(t testing.TB) string {
	t.Helper()
	const ms = time.Millisecond
	return writeSpread(t, explain.Spread{Value: 1000001, Origin: 1, At: 7000 * ms,
		Packets: []explain.Packet{{From: 1, To: 2, SentAt: 7000 * ms, EndedAt: 7100 * ms, DroppedBy: "loss 2%"}},
		Missing: []explain.Reason{
			{Node: 1, Kind: explain.NotKept, Text: "not kept", At: 9000 * ms},
			{Node: 2, Kind: explain.Dropped, Text: "dropped", From: 1, At: 7100 * ms},
		},
	})
}

func replayAnUnkeptValue(p tab) {
	p.open("show=replay")
	assert.Equal(p, "6.950s", p.text("#clock b"), "the lost packet sets the pace")
	assert.Equal(p, 1, value[int](p, "gossip.sides[0].recording.holders(29_900_000, 0)"), "before the final read")
	p.press(kb.End + "nn")
	assert.Equal(p, "0 of 6 nodes", p.text(".count"))
	assert.Contains(p, networkSVG(p), ">lost: random loss<")
	assert.Equal(p, "• not reached\n• its final read lacks the value: dropped", p.text("#node p"))
}

// writeCrashTrace returns the path of a trace in which node 2 gets the value twice, and loses it in a crash.
func writeCrashTrace(t testing.TB) string {
	t.Helper()
	const ms = time.Millisecond
	return writeSpread(t, explain.Spread{Value: 1000001, Origin: 1, At: 7000 * ms,
		Packets: []explain.Packet{
			{From: 1, To: 2, SentAt: 7000 * ms, EndedAt: 7100 * ms},
			{From: 1, To: 2, SentAt: 7050 * ms, EndedAt: 7150 * ms},
		},
		Arrivals: []explain.Arrival{{Node: 2, At: 7100 * ms, From: 1, Hop: 1}},
		Missing:  []explain.Reason{{Node: 2, Kind: explain.Crashed, Text: "lost in a crash", At: 8000 * ms}},
	}, fault.Change{At: 8000 * ms, Kind: fault.Down, Nodes: []int{2}},
		fault.Change{At: 9000 * ms, Kind: fault.Up, Nodes: []int{2}})
}

func replayAJudgedCrash(p tab) {
	p.open("show=replay")
	p.press(kb.End + "nn")
	assert.Equal(p, "1 of 6 nodes", p.text(".count"))
	assert.False(p, value[bool](p, "numbers.checkVisibility()"), "no command prints a table for this run")
	assert.Equal(p, "• got the value at 7.100s from n0 after 1 hop: n0 ➜ n1\n"+
		"• its final read lacks the value: lost in a crash", p.text("#node p"))
}

func replayAJudgedRun(p tab) {
	p.open("show=replay")
	assert.Equal(p, `<b>flood</b>\x1b`, p.text("#program"))
	assert.Equal(p, "invalid: 1 of 2 values is lost", p.text("#verdict"))
	assert.Equal(p, "missing at 2 of 6 nodes at the end", p.text(".outcome"))
	assert.Equal(p, "n4, n5: <i>why</i>", p.text("#missing ul"))
	assert.Equal(p, "6.950s", p.text("#clock b"), "just before the value")
	const seconds = "gossip.player.pace.secondsAt(%d) - gossip.player.pace.secondsAt(%d)"
	assert.Greater(p, value[float64](p, fmt.Sprintf(seconds, 7_100_000, 7_020_000)), 1.0, "a flight")
	assert.Less(p, value[float64](p, fmt.Sprintf(seconds, 15_000_000, 7_200_000)), 2.0, "the wait")
	p.press(" ")
	p.wait("gossip.player.playing && gossip.player.t > gossip.player.start")
	p.press(" " + kb.End)
	assert.Equal(p, "4 of 6 nodes", p.text(".count"))
	assert.Equal(p, "1 packet lost: loss 2%", p.text("#drops"))
	assert.NotContains(p, networkSVG(p), ">lost: ", "its receiver got another copy")
	p.checkAccessibility()
	assert.Contains(p, value[string](p, "legend.innerText"), "lost packet")
	assert.Contains(p, value[string](p, "legend.innerText"), "cut link")
	assert.Equal(p, [][]any{{4.0, 5.0, true}}, value[[][]any](p, "gossip.sides[0].recording.brokenLinks(8e6)"))
	for _, want := range []string{
		"origin: a client gave it the value at 7.000s",
		"• got the value at 7.100s from n0 after 1 hop: n0 ➜ n1\n" +
			"• 1 packet to it lost, from n0 at 7.010s: loss 2%",
		"got the value between 14.000s and 15.000s, sender unknown",
		"got the value at 15.100s from n2, hop count unknown: ? ➜ n2 ➜ n3",
		"• not reached\n• its final read lacks the value: <i>why</i>",
	} {
		p.press("n")
		assert.Equal(p, want, p.text("#node p"))
	}
	assert.Equal(p, []int{2}, value[[]int](p, "gossip.sides[0].recording.path(2, 1e9)"), "no edge is guessed")
	p.press("kzl")
	p.wait("gossip.sides[0].layout === 'rings'")
	assert.Equal(p, "value 1000001", p.text(".title"), "nothing was run again")
	assert.NotContains(p, value[string](p, "gossip.sides[0].view.toSVG(gossip.player.end)"), "NaN")
}
