package ui

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/fault"
	"gossip/internal/web/recording"
)

func TestThePastHasOnlyTheEarlierFaultsAndNodes(t *testing.T) {
	const before, sent, after = 1, 2, 3
	since := func(ns int64, kind fault.ChangeKind, id int) record.Fault {
		return record.Fault{SinceNS: ns, Change: fault.Change{Kind: kind, Nodes: []int{id}, Groups: [][]int{{id}}}}
	}
	rec := record.Network{StartNodes: 9, Faults: []record.Fault{
		since(before, fault.Down, 2), since(after, fault.Down, 3),
		since(before, fault.Pause, 4), since(after, fault.Pause, 5),
		since(before, fault.Split, 2), since(after, fault.Split, 1),
	}}
	nodes := []cluster.NodeInfo{
		{ID: 1, State: cluster.NodeRunning},
		{ID: 2, State: cluster.NodeDead},
		{ID: 3, State: cluster.NodeDead},
		{ID: 4, State: cluster.NodeStalled},
		{ID: 5, State: cluster.NodeStalled},
		{ID: 6, State: cluster.NodeDead}, // killed by the user
		{ID: 7, State: cluster.NodeRunning, Status: wire.Status{StartedNS: after}},
		{ID: 9, State: cluster.NodeRunning, Status: wire.Status{StartedNS: after}}, // durable
		{ID: 10, State: cluster.NodeRunning, Status: wire.Status{StartedNS: after}},
	}

	now := presentNetwork{rec, nodes, new(faultHistory)}
	past := now.during(period{sent, sent}, witnesses{reporting: []int{1, 9}, onPaths: []int{1, 6, 8, 9}})
	r := past.recording()
	assert.Equal(t, []int{1, 2, 3, 4, 5, 6, 7, 8, 9}, r.IDs)
	assert.Equal(t, []int{2, 4, 5, 6, 7}, r.Removed)
	assert.Equal(t, []string{"crashed", "paused", "crashed", "restarted", "removed"}, r.Fates)
	assert.Equal(t, []int{1, 2, 4, 5, 6, 7}, r.Changes.Node, "node 2 and the dashed nodes are down")
	assert.Equal(t, []recording.Pause{{Nodes: []int{3}}}, r.Pauses)
	assert.Equal(t, []recording.Partition{{Sides: []int{0, 1, 0, 0, 0, 0, 0, 0, 0}}}, r.Partitions)
}

func TestThePastHasNoViewsOfThePresent(t *testing.T) {
	now := presentNetwork{record.Network{Membership: "swim", StartNodes: 2}, []cluster.NodeInfo{
		{ID: 1, State: cluster.NodeRunning, Peers: []int{2}, Members: &wire.MemberSummary{Dead: []int{2}}},
		{ID: 2, State: cluster.NodeDead},
	}, new(faultHistory)}
	past := now.during(period{}, witnesses{onPaths: []int{2}})
	assert.Empty(t, past.recording().Members.Others)
}

func TestAFaultIsKnownUntilItWasLastSeen(t *testing.T) {
	both := record.Fault{Text: "crash 1,2", SinceNS: 10, Change: fault.Change{Kind: fault.Down}}
	one := record.Fault{Text: "crash 2", SinceNS: 10, Change: fault.Change{Kind: fault.Down}}
	var history faultHistory
	history.add([]record.Fault{both}, 20)
	history.add([]record.Fault{both}, 30)
	history.add([]record.Fault{one}, 40) // node 1 was restarted

	assert.Empty(t, history.activeDuring(period{9, 15}, nil))
	assert.Equal(t, []record.Fault{both, one}, history.activeDuring(period{15, 25}, nil))
	assert.Equal(t, []record.Fault{one}, history.activeDuring(period{15, 35}, []record.Fault{one}))
	assert.Empty(t, history.activeDuring(period{15, 41}, nil))
}

func TestAReplayUsesTheLatencyOfItsTime(t *testing.T) {
	const started, injected, healed = 10, 20, 30
	latency := func(text string, sinceNS int64) record.Fault {
		return record.Fault{Name: "latency", Text: "latency " + text, SinceNS: sinceNS}
	}
	first, second := latency("10ms", started), latency("200ms", injected)
	latencyAt := func(ns int64, rec record.Network, history *faultHistory) time.Duration {
		rec.Protocol = "rumor" // its copies wait for a cycle
		past := presentNetwork{record: rec, history: history}.during(period{ns, ns}, witnesses{})
		return latencyFor(past.record, nil, ns)
	}

	covering := record.Network{Faults: []record.Fault{second}, Covered: []record.CoveredSetting{{Fault: first}}}
	assert.Equal(t, 10*time.Millisecond, latencyAt(injected-1, covering, new(faultHistory)))
	assert.Equal(t, 200*time.Millisecond, latencyAt(injected+1, covering, new(faultHistory)))

	history := new(faultHistory)
	history.add(covering.Faults, healed)
	afterHeal := record.Network{Faults: []record.Fault{first}}
	assert.Equal(t, 200*time.Millisecond, latencyAt(healed-1, afterHeal, history))
	assert.Equal(t, 10*time.Millisecond, latencyAt(healed+1, afterHeal, history))
}

func TestANewMessageIsReplayedWithoutACatchUpBeforeIt(t *testing.T) {
	const start = int64(time.Hour)
	old := observe.Traced{Text: "old", AcceptedNS: start - int64(5*time.Second)}
	fresh := observe.Traced{Text: "new", AcceptedNS: start + int64(time.Second)}
	assert.Equal(t, []observe.Traced{fresh}, preferNew([]observe.Traced{old, fresh}, start))
	assert.Equal(t, []observe.Traced{old}, preferNew([]observe.Traced{old}, start))
}

func TestAReplayEndsBeforeACatchUp(t *testing.T) {
	t.Parallel()
	o := realProgram(t)
	stopAtEnd(t, o)
	gossipCommand(t, o, "start-network", "line", "-n", "3", "--ports-origin", "0")
	gossipCommand(t, o, "send-message", "1", "hello", "--wait")
	gossipCommand(t, o, "add-node")

	listed := ask[messagePage](t, o, "/network/messages", pageRequest{}).Messages[0]
	r := ask[replay](t, o, "/network/trace", listed.Source)
	assert.Equal(t, []int{1, 2, 3}, r.IDs)
	assert.Equal(t, []int{0, 1, 1, 2}, r.Edges)
	assert.Equal(t, []string{"Coverage", "3 of 3 nodes (100%)"}, r.Traces[0].Rows[0])
	assert.Regexp(t, `^Caught up later: 4 \(from \+\S+s\)$`, strings.Join(r.Traces[0].Rows[1], ": "))
}
