package recording

import (
	"fmt"
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// statesOf lists the changes of a node.
func statesOf(r *Recording, node int) (changes []string) {
	for i, each := range r.States.Node {
		if each == node {
			changes = append(changes, fmt.Sprintf("%d %s", r.States.At[i], r.States.Known[r.States.State[i]].Text))
		}
	}
	return changes
}

func TestARumorCountsUselessCycles(t *testing.T) {
	r := recordSeed1(t, "topology=line&num-nodes=2&protocol=rumor&param=k=2&synchronous=true")
	assert.Equal(t, []string{
		"0 is spreading it; counter 0 of 2 useless cycles",
		"100000 is spreading it; counter 0 of 2 useless cycles; this one is useful: a peer needed it",
		"200000 is spreading it; counter 0 of 2 useless cycles",
		"200000 is spreading it; counter 0 of 2 useless cycles; this one is useless so far: a peer had it",
		"300000 is spreading it; counter 1 of 2 useless cycles",
		"300000 is spreading it; counter 1 of 2 useless cycles; this one is useless so far: a peer had it",
		"400000 has lost interest: in 2 cycles in a row, it reached only nodes that already had the message",
	}, statesOf(r, 0))
}

func TestProtocolsDescribeTheirNodes(t *testing.T) {
	for query, want := range map[string]nodeState{
		"protocol=rumor&param=mode=pull": {"asks for messages in each cycle", false},
		"protocol=rumor&param=stop=coin": {
			"has lost interest: by chance, after a contact that already had the message", false},
		"protocol=rumor&param=feedback=false": {"is spreading it; counter 4 of 5 cycles", true},
		"protocol=hybrid&param=stop=never":    {"is spreading it; it never stops", true},
		"protocol=serf":                       {"has sent 0 of 4 copies", true},
		"protocol=gossipsub": {
			"announces its latest message to lazy peers; heartbeats left: 3", false},
		"protocol=inv":     {"has requested a message from node 1", false},
		"protocol=bimodal": {"offers its recent messages (1) in each cycle", false},
		"protocol=plumtree&messages=3&rate=1&fault=cut 1 -> 2,3,4,5 from 900ms": {
			"has asked for overdue messages (1) with GRAFT", false},
	} {
		r := recordSeed1(t, query+"&topology=random 3&num-nodes=8")
		if assert.NotNil(t, r.States, query) {
			assert.Contains(t, r.States.Known, want, query)
		}
	}
	assert.Nil(t, recordSeed1(t, "protocol=dedup&num-nodes=8").States)
}

func TestACrashEndsAState(t *testing.T) {
	r := recordSeed1(t, "topology=line&num-nodes=2&protocol=rumor&fault=crash 1 at 1ms")
	assert.Equal(t, []string{"0 is spreading it; counter 0 of 5 useless cycles", "1000 "}, statesOf(r, 0))
}

func TestFaultsThatNoNodeNoticesAreRecorded(t *testing.T) {
	r := recordSeed1(t, "topology=line&num-nodes=4&protocol=dedup&fault=cut 2 -> 3,4 from 1ms to 5ms&"+
		"fault=pause 4 at 2ms for 1ms&fault=crash 4 at 10ms")
	assert.Equal(t, []simulatedFault{
		{Text: "cut 2 -> 3,4", From: 1000, To: new(int64(5000)), Cut: []int{1, 2}},
		{Text: "pause 4", From: 2000, To: new(int64(3000)), Nodes: []int{3}},
	}, r.Faults)
}

func TestCutLinksOfAMembership(t *testing.T) {
	const query = "num-nodes=16&messages=0&until=1s&fault=cut 2 -> 3,4&membership="
	assert.Equal(t, []int{1, 2, 1, 3}, recordSeed1(t, query+"swim").Faults[0].Cut)
	assert.Empty(t, recordSeed1(t, query+"hyparview").Faults[0].Cut, "most pairs have no link")
}

func TestMeasuringMakesTheRecordedRun(t *testing.T) {
	settings, err := url.ParseQuery("topology=random 3&num-nodes=30&protocol=rumor&param=k=1&seed=4&runs=20")
	require.NoError(t, err)
	r, err := Recorder{}.Run(t.Context(), settings)
	require.NoError(t, err)
	assert.Contains(t, r.Note, "only the first of 20 runs")
	outcome, err := Recorder{}.Measure(t.Context(), settings)
	require.NoError(t, err)
	require.Len(t, outcome.Times, len(r.Deliveries.At))
	for i, at := range r.Deliveries.At {
		assert.InDelta(t, at, 1e6*outcome.Times[i], 1)
		assert.InDelta(t, float64(i+1)/30, outcome.Coverage[i], 1e-9)
	}
	assert.EqualValues(t, len(r.Packets.Kind), outcome.Metrics["messages"])
}
