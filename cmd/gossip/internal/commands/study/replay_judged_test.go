package study

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/judge/explain"
	"gossip/internal/judge/tracefile"
	"gossip/internal/model/fault"
	"gossip/topology"
)

// writeJudgedTrace returns the path and the content of a trace whose graph file names the nodes 1 to 6 Bonn,
// Kiel, n0, n3, ulm and wien.
func writeJudgedTrace(t *testing.T) (path, content string) {
	t.Helper()
	const ms = time.Millisecond
	graphFile := filepath.Join(t.TempDir(), "graph.csv")
	edges := "source,target\nBonn,Kiel\nKiel,n0\nn0,n3\nn3,ulm\nulm,wien\n"
	require.NoError(t, os.WriteFile(graphFile, []byte(edges), 0o600))
	run := tracefile.Run{Program: "flood <&> \x1b[31m\u009b", Verdict: "invalid: 1 of 2 values is lost",
		Spec: topology.Spec{Kind: topology.File, Path: graphFile}, End: 30_000 * ms,
		Faults: fault.Timeline{
			{At: 7005 * ms, Kind: fault.Pause, Nodes: []int{2}},
			{At: 7100 * ms, Kind: fault.Resume, Nodes: []int{2}},
		}}
	var err error
	run.Graph, err = topology.Generate(run.Spec)
	require.NoError(t, err)
	var trace bytes.Buffer
	require.NoError(t, tracefile.Write(&trace, run, explain.Spread{Value: 1000001, Origin: 1, At: 7000 * ms,
		Packets: []explain.Packet{
			{From: 1, To: 2, SentAt: 7000 * ms, EndedAt: 7010 * ms, DroppedBy: "loss 2%"},
			{From: 1, To: 2, SentAt: 7020 * ms, EndedAt: 7100 * ms},
			{From: 3, To: 4, SentAt: 8000 * ms, EndedAt: 8100 * ms},
		},
		Arrivals: []explain.Arrival{
			{Node: 2, At: 7100 * ms, From: 1, Packet: 1, Hop: 1},
			{Node: 3, At: 8000 * ms, After: 7500 * ms, Packet: -1, Service: "seq-kv"},
			{Node: 4, At: 8100 * ms, From: 3, Packet: 2},
		},
		Missing: []explain.Reason{{Node: 5, Text: "never sent\n"}, {Node: 6, Text: "never sent\n"}},
	}))
	path = filepath.Join(t.TempDir(), "judged.jsonl")
	require.NoError(t, os.WriteFile(path, trace.Bytes(), 0o600))
	return path, trace.String()
}

func TestReplayOfAJudgedRun(t *testing.T) {
	t.Parallel()
	path, content := writeJudgedTrace(t)
	replay := func(args ...string) string {
		code, stdout, stderr := clitest.Execute(t, append([]string{"replay", path}, args...)...)
		require.Equal(t, exit.Done, code, stderr)
		return stdout
	}
	printed := strings.Join(strings.Fields(replay()), " ")
	for _, want := range []string{
		"7.000000 s n0 (Bonn) gets value 1000001 from the client",
		"7.005000 s a fault begins: pause n1 7.010000 s packet 1",
		"7.100000 s a fault ends: pause n1 7.100000 s packet 2",
		"30.000000 s the final reads end, and value 1000001 is missing at n4, n5",
		"fault pause n1 from 7.005s to 7.1s",
		"packet 1 from n0 (Bonn) to n1 (Kiel) is lost: loss 2%",
		"n1 (Kiel) gets value 1000001 from n0 (Bonn) with packet 2, hop 1: n0 ➜ n1",
		"n2 (n0) gets value 1000001 between 7.500000 s and 8.000000 s, sender unknown; a reply of seq-kv",
		"s n3 gets value 1000001 from n2 (n0) with packet 3, hop count unknown",
		`program flood <&> \x1b[31m\u009b`,
		"verdict invalid: 1 of 2 values is lost",
		"value 1000001 is missing at 2 of 6 nodes",
		`missing n4, n5: never sent\n`,
	} {
		assert.Contains(t, printed, want)
	}
	assert.Equal(t, content, replay("-o", "json"))
	assert.Contains(t, replay("--until", "7.2s"), "at 2 of 6 live nodes")
	for filter, want := range map[string]int{
		"--node=2": 2, "--node=3": 0, "--until=7.005s": 1, "--until=7.004s": 0, "--from=7.1s": 1,
	} {
		assert.Equal(t, want, strings.Count(replay(filter), "a fault "), filter)
	}
	assert.NotContains(t, replay("--until", "20s"), "the final reads end")
	assert.Contains(t, replay("--until", "6s"), "none is known to name the value")
	for names, ids := range map[string]string{"n0": "1", "name:n0": "3", "n2..n3,ulm": "3..5"} {
		assert.Equal(t, replay("--node", ids), replay("--node", names), names)
	}
	code, _, stderr := clitest.Execute(t, "replay", path, "--node", "n6")
	assert.Equal(t, exit.Usage, code)
	assert.Contains(t, stderr, "the program's nodes are n0 to n5")
}
