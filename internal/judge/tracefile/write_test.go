package tracefile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/judge/explain"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
	"gossip/topology"
)

const ms = time.Millisecond

// lineOfFour returns a run on the graph 1-2-3-4.
func lineOfFour(t *testing.T, faults ...string) Run {
	t.Helper()
	run := Run{Program: "flood", Spec: topology.Spec{Kind: "line", N: 4, Seed: 5}, End: 30 * time.Second}
	var plan fault.Plan
	for _, words := range faults {
		f, err := fault.Parse(words, fault.Clock{})
		require.NoError(t, err)
		plan = append(plan, f)
	}
	var err error
	run.Graph, err = topology.Generate(run.Spec)
	require.NoError(t, err)
	run.Faults, err = plan.Timeline(4, run.Spec.Seed)
	require.NoError(t, err)
	return run
}

// writeAndRead returns the header, and each record as its time and the rest of its line without quotes.
func writeAndRead(t *testing.T, run Run, spread explain.Spread) (header trace.Header, records []string) {
	t.Helper()
	var file bytes.Buffer
	require.NoError(t, Write(&file, run, spread))
	assert.False(t, bytes.ContainsFunc(file.Bytes(), func(r rune) bool { return r > '~' }), "only ASCII")
	reader, err := trace.NewReader(&file)
	require.NoError(t, err)
	shorten := strings.NewReplacer(`"packet":"relay",`, "", `,"message":1`, "", `"message":1,`, "", `"`, "",
		"}\n", "")
	for {
		r, err := reader.Next()
		if errors.Is(err, io.EOF) {
			return reader.Header(), records
		}
		require.NoError(t, err)
		_, rest, _ := strings.Cut(string(r.Raw), `"event":`)
		records = append(records, fmt.Sprintf("%v %s", r.At, shorten.Replace(rest)))
	}
}

func TestPacketsKeepTheirIdentity(t *testing.T) {
	run := lineOfFour(t)
	run.Program = "flood \x1b[31m\u202e<b>😀"
	header, records := writeAndRead(t, run, explain.Spread{Value: 1000007, Origin: 1, At: 10 * ms,
		Packets: []explain.Packet{
			{From: 1, To: 3, SentAt: 11 * ms, EndedAt: 30 * ms},
			{From: 1, To: 3, SentAt: 12 * ms, EndedAt: 14 * ms, DroppedBy: `cut "Zürich" -> all`},
			{From: 1, To: 3, SentAt: 13 * ms, EndedAt: 20 * ms},
			{From: 3, To: 4, SentAt: 20 * ms, EndedAt: 20 * ms},
			{From: 4, To: 2, SentAt: 25 * ms},
			{From: 4, To: 1, SentAt: 26 * ms, EndedAt: 27 * ms},
		},
		Arrivals: []explain.Arrival{
			{Node: 3, At: 20 * ms, From: 1, Packet: 2, Hop: 1}, {Node: 4, At: 20 * ms, From: 3, Packet: 3, Hop: 2},
		},
		Missing: []explain.Reason{{Node: 2, Kind: explain.Late, Text: "in flight", From: 4, At: 25 * ms}},
	})
	assert.Equal(t, []string{
		"10ms published,node:1",
		"10ms delivered,node:1,text:1000007,hop:0,path:[1]",
		"11ms sent,node:1,peer:3,packet_id:1",
		"12ms sent,node:1,peer:3,packet_id:2",
		"13ms sent,node:1,peer:3,packet_id:3",
		`14ms lost,node:1,peer:3,packet_id:2,cause:cut \Z\u00fcrich\ -> all`,
		"20ms received,node:3,peer:1,packet_id:3",
		"20ms delivered,node:3,peer:1,hop:1,path:[1,3],packet_id:3",
		"20ms sent,node:3,peer:4,packet_id:4",
		"20ms received,node:4,peer:3,packet_id:4",
		"20ms delivered,node:4,peer:3,hop:2,path:[1,3,4],packet_id:4",
		"25ms sent,node:4,peer:2,packet_id:5",
		"30ms received,node:3,peer:1,packet_id:1",
	}, records)
	assert.Equal(t, "external", header.Protocol)
	assert.Equal(t, &trace.Judged{Program: run.Program, Value: 1000007, End: run.End,
		Missing: []trace.MissingValue{{Node: 2, Kind: "late", Text: "in flight"}},
		Omitted: trace.OmittedPackets{Later: 1}}, header.Judged)
}

func TestAnUnknownSenderHasNoPath(t *testing.T) {
	_, records := writeAndRead(t, lineOfFour(t), explain.Spread{Value: 7, Origin: 1,
		Packets: []explain.Packet{{From: 2, To: 3, SentAt: 5 * ms, EndedAt: 6 * ms}},
		Arrivals: []explain.Arrival{
			{Node: 2, At: 5 * ms, After: 1, Packet: -1, Service: "seq-kv"}, {Node: 3, At: 6 * ms, From: 2},
		},
	})
	assert.Equal(t, []string{
		"5ms delivered,node:2,sender_unknown:true,after:1,service:seq-kv",
		"5ms sent,node:2,peer:3,packet_id:1",
		"6ms received,node:3,peer:2,packet_id:1",
		"6ms delivered,node:3,peer:2,packet_id:1",
	}, records[2:])
}

func TestFaultsDuringTheSpread(t *testing.T) {
	run := lineOfFour(t, "partition 1 at 1s for 1s", "crash 2 at 1s for 1s", // over before the value
		"partition 1,2 at 5s for 3s", "partition 1,2 at 6s for 3s", "cut 4 -> 3 at 6s for 20s",
		"crash 3 at 4s for 4s", "pause 4 at 7s for 1s", "partition 4 at 11s for 1s")
	header, records := writeAndRead(t, run, explain.Spread{Value: 7, Origin: 1, At: 7 * time.Second,
		Arrivals: []explain.Arrival{{Node: 4, At: 10 * time.Second, Packet: -1}}})
	assert.Equal(t, []string{
		"4s crashed,node:3",
		"5s link-down,node:2,peer:3",
		"6s link-down,node:4,peer:3,one_way:true",
		"7s published,node:1",
		"7s delivered,node:1,text:7,hop:0,path:[1]",
		"8s restarted,node:3",
		"9s link-up,node:2,peer:3",
		"10s delivered,node:4,sender_unknown:true,after:0",
	}, records)
	require.Len(t, header.Judged.Faults, 4)
	assert.Equal(t, trace.FaultSpan{Text: "pause n3", From: 7 * time.Second, Until: 8 * time.Second,
		Paused: []int{4}}, header.Judged.Faults[3])
}

func TestAValueThatWasNotKeptIsTracedUntilTheFinalReads(t *testing.T) {
	run := lineOfFour(t, "cut 1 -> 2 at 20s for 1s")
	for node, want := range map[int]int{1: 1, 2: 1, 3: 0} { // the value never arrived at node 3
		header, _ := writeAndRead(t, run, explain.Spread{Value: 7, Origin: 1,
			Arrivals: []explain.Arrival{{Node: 2, At: 5 * ms, Packet: -1}},
			Missing:  []explain.Reason{{Node: node, Kind: explain.NotKept, At: 9 * ms}}})
		assert.Len(t, header.Judged.Faults, want, "node %d", node)
	}
}

func TestDuplicatesAreOmittedFirst(t *testing.T) {
	spread := explain.Spread{Origin: 1,
		Packets: []explain.Packet{
			{From: 1, To: 2, SentAt: 1, EndedAt: 2},
			{From: 1, To: 2, SentAt: 2, EndedAt: 3},
			{From: 2, To: 1, SentAt: 3, EndedAt: 4},
			{From: 2, To: 4, SentAt: 4, EndedAt: 5, DroppedBy: "loss 2%"},
			{From: 2, To: 4, SentAt: 5, EndedAt: 6, DroppedBy: "loss 2%"},
			{From: 2, To: 3, SentAt: 6, EndedAt: 7},
			{From: 2, To: 3, SentAt: 8, EndedAt: 9},
		},
		Arrivals: []explain.Arrival{{Node: 2, At: 2, From: 1}, {Node: 3, At: 7, From: 2, Packet: 5}},
		Missing:  []explain.Reason{{Node: 4, Kind: explain.Dropped, From: 2, At: 6}},
	}
	for _, tt := range []struct {
		limit   int
		chosen  []int
		omitted string
	}{
		{6, []int{0, 1, 2, 3, 4, 5}, ""},
		{5, []int{0, 1, 3, 4, 5}, "; 1 duplicate over the limit of packets"},
		{3, []int{0, 4, 5},
			"; 2 duplicates over the limit of packets; 1 lost or ineffective packet over the limit"},
	} {
		chosen, omitted := choosePackets(spread, lastInformative(spread, Run{}), tt.limit)
		assert.Equal(t, tt.chosen, chosen)
		assert.Equal(t, "1 later packet that changed nothing"+tt.omitted, omitted.Describe(strconv.Itoa))
	}
}
