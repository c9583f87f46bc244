package observe

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// tracedAs is a message in the reply of a node that got it by one path.
func tracedAs(id string, ns int64, path ...int) wire.TracedMessage {
	return wire.TracedMessage{ID: id, Text: "a", Origin: 1, TimeNS: ns,
		Arrivals: []wire.Arrival{{Path: path, AtNS: ns + 1000}}}
}

// said returns the replies of the nodes 1, 2 and so on.
func said(messages ...[]wire.TracedMessage) (answers []reply[wire.TraceReply]) {
	for i, m := range messages {
		answers = append(answers, reply[wire.TraceReply]{node: i + 1, value: wire.TraceReply{Messages: m}})
	}
	return answers
}

func TestTheMessageThatIsMeant(t *testing.T) {
	one, other := tracedAs("a_7", 7, 1), tracedAs("a_9", 9, 1)
	silent := &problem.Error{Kind: problem.TimedOut, Text: "node 1 does not answer"}
	tests := map[string]struct {
		message string
		answers []reply[wire.TraceReply]
		want    string
		problem string
		kind    problem.Kind
	}{
		"one": {"a", said([]wire.TracedMessage{one}, []wire.TracedMessage{one}, nil), "a_7",
			"", 0},
		"several": {"a", said([]wire.TracedMessage{one}, []wire.TracedMessage{other}), "",
			`2 messages have the text "a"`, problem.Failed},
		"an id before a text": {"a_9", said([]wire.TracedMessage{one}, []wire.TracedMessage{other}), "a_9",
			"", 0},
		"none": {"a", said(nil, nil), "",
			`none of the 2 responding nodes has the message "a"`, problem.NoSuchNode},
		"none, of one node": {"a", said(nil), "", `the only responding node does not have the message "a"`,
			problem.NoSuchNode},
		"no answer at all": {"a", []reply[wire.TraceReply]{{node: 1, err: silent}}, "",
			"node 1 does not answer", problem.TimedOut},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			m, err := findMessage(test.message, test.answers)
			assert.Equal(t, test.want, m.ID)
			if test.problem == "" {
				require.NoError(t, err)
				return
			}
			require.Error(t, err)
			assert.Equal(t, test.problem, err.Error())
			assert.ErrorIs(t, err, test.kind)
		})
	}
}

// The paths that a node reports may contain anything.
func TestTraceOfStrangePaths(t *testing.T) {
	answers := said(
		[]wire.TracedMessage{tracedAs("a_7", 7, 1)},
		[]wire.TracedMessage{tracedAs("a_7", 7)},
		[]wire.TracedMessage{tracedAs("a_7", 7, -1, 0, 5, 5)},
		[]wire.TracedMessage{{ID: "a_7"}},
	)
	answers = append(answers, reply[wire.TraceReply]{node: 9, err: io.EOF})
	result, err := newTraced("a", answers, nil, new(cluster.Clocks), 0)
	require.NoError(t, err)
	assert.Equal(t, []int{4, 9}, result.Missing)
	require.NoError(t, result.WriteText(text.Page{Writer: io.Discard}))
	require.NoError(t, result.WriteDOT(io.Discard, nil))
}

func TestTraceReport(t *testing.T) {
	origin := tracedAs("a_7", 7, 1)
	origin.Arrivals[0].AtNS = 0
	twice := tracedAs("a_7", 7, 1, 2)
	for range shownCopies + 2 {
		twice.Arrivals = append(twice.Arrivals, wire.Arrival{Path: []int{1, 4, 2}, AtNS: 2_000_007})
	}
	twice.WithoutPath = 3
	answers := said([]wire.TracedMessage{origin}, []wire.TracedMessage{twice},
		[]wire.TracedMessage{tracedAs("a_7", 7, 1, 5, 6, 7, 3)})
	answers = append(answers, reply[wire.TraceReply]{node: 5, err: io.EOF},
		reply[wire.TraceReply]{node: 7})
	result, err := newTraced("a", answers, nil, new(cluster.Clocks), 0)
	require.NoError(t, err)
	var out strings.Builder
	require.NoError(t, result.WriteText(text.Page{Writer: &out}))
	require.NoError(t, result.WriteDuplicates(text.Page{Writer: &out}))
	assert.Contains(t, out.String(), `
1  +0ms
├─ 2  +0.001ms
└─ (5)  not responding
   └─ (6)  dead or removed
      └─ (7)  no longer has the message
         └─ 3  +0.001ms

Coverage           3 of 5 nodes (60%); not reached: 5, 7
Time to 50%        +0.001ms (3 nodes)
Last delivery hop  4
Nodes by hop       1 at hop 0, 1 at hop 1, 0 at hop 2, 0 at hop 3, 1 at hop 4
Copies received    11
Duplicates         9
Redundancy (RMR)   4.50 (meaningful only at 100% coverage)

Duplicates per node
  2  from 4 +2.0ms, from 4 +2.0ms, from 4 +2.0ms, from 4 +2.0ms and 2 more
     and 3 more that were counted but not recorded
`)
}

// After the correction of their clocks, nodes 2, 3 and 4 still seem to get the message before it is sent.
func TestArrivalsKeepTheirOrder(t *testing.T) {
	arrival := func(at time.Duration, path ...gossip.NodeID) []Arrival {
		return []Arrival{{Path: gossip.NewPath(path), At: at}}
	}
	live := []Node{{ID: 4, Arrivals: arrival(3, 1, 5, 3, 4)}, {ID: 3, Arrivals: arrival(4, 1, 5, 3)},
		{ID: 1, Arrivals: arrival(0, 1)}, {ID: 2, Arrivals: arrival(-2, 1, 2)},
		{ID: 5, Arrivals: arrival(7, 1, 5)}, {ID: 6, Arrivals: arrival(9, 1, 5, 6)}}
	restoreCausality(live)
	var times []time.Duration
	for _, node := range live {
		times = append(times, node.Arrivals[0].At)
	}
	assert.Equal(t, []time.Duration{7, 7, 0, 0, 7, 9}, times)
}

// Node 2 has too few parts, but has forwarded the last one that node 3 needed.
func TestTraceOfParts(t *testing.T) {
	answers := said([]wire.TracedMessage{tracedAs("a_7", 7, 1)}, nil, []wire.TracedMessage{tracedAs("a_7", 7, 1, 2, 3)})
	for i, unused := range []float64{0, 0.75, 0.5} {
		answers[i].value.Parts = []wire.TracedParts{{TimeNS: 7, Unused: unused}, {TimeNS: 8, Unused: 100}}
	}
	result, err := newTraced("a", answers, nil, new(cluster.Clocks), 0)
	require.NoError(t, err)
	assert.Equal(t, 1, result.Relays)
	assert.Equal(t, 1.25, result.UnusedParts)
	assert.Equal(t, 1.25, result.RMR)

	var out strings.Builder
	require.NoError(t, result.WriteText(text.Page{Writer: &out}))
	assert.Contains(t, out.String(), "(2)  forwarded a part\n")
	assert.Regexp(t, `Copies received +2.25 .*\nDuplicates +1.25\n`, out.String())
}
