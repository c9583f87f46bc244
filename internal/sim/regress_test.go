package sim

import (
	"context"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/test/testenv"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// An active node without live peers never loses interest. The run ends
// all the same, and packets that it could not send are not counted.
func TestARunEndsAlthoughAnActiveNodeHasNoLivePeer(t *testing.T) {
	cfg := runspec.Config{
		Graph: graph(t, "star", 10, 0), Protocol: newProtocol(t, "rumor"),
		Network: link.Settings{Latency: link.Constant(10 * ms)}, Messages: []runspec.Message{{Origin: 2}},
		Faults: fault.Timeline{{At: 2 * time.Second, Kind: fault.Down, Nodes: []int{1}}},
	}
	r := run(t, cfg)
	assert.NotEqual(t, trace.Expired, r.End)
	sent, _ := r.Value("messages")
	assert.Less(t, sent, 1000.0)
	cfg = runspec.Config{
		Graph: graph(t, topology.Full, 1, 0), Protocol: newProtocol(t, "rumor"),
		Messages: []runspec.Message{{Origin: 1}},
	}
	assert.Equal(t, trace.Covered, run(t, cfg).End)
	cfg = runspec.Config{
		Graph: graph(t, topology.Full, 10, 0), Protocol: newProtocol(t, "rumor"),
		Messages: []runspec.Message{{Origin: 1}}, Network: link.Settings{Loss: 1},
	}
	assert.Equal(t, trace.Stuck, run(t, cfg).End)
}

// Config.Until does not change what happens before that time.
func TestATimeLimitChangesNoEarlierEvent(t *testing.T) {
	cfg := runspec.Config{
		Graph: graph(t, topology.Line, 2, 0), Protocol: newProtocol(t, "dedup"), Seed: 3,
		Network:  link.Settings{Latency: link.Uniform(5*ms, 20*ms)},
		Messages: []runspec.Message{{Origin: 1}, {Origin: 1}, {Origin: 1}, {Origin: 1}, {Origin: 1}},
	}
	short, _ := traced(t, NewWorker(), cfg)
	cfg.Until = 365 * 24 * time.Hour
	long, r := traced(t, NewWorker(), cfg)
	assert.Equal(t, short, long)
	last, _ := r.Value("end_time")
	assert.LessOrEqual(t, last, .02)
}

// A node that was never alive does not change what the others send, even
// after all have the message.
func TestANodeThatWasNeverAliveChangesNoPacketCount(t *testing.T) {
	cfg := runspec.Config{
		Graph: graph(t, topology.Full, 19, 0), Protocol: newProtocol(t, "plumtree"),
		Network:  link.Settings{Latency: link.Constant(10 * ms)},
		Messages: []runspec.Message{{Origin: 1}, {At: time.Minute, Origin: 1}},
	}
	want := run(t, cfg)
	cfg.Graph = graph(t, topology.Full, 20, 0)
	cfg.Faults = fault.Timeline{{Kind: fault.Down, Nodes: []int{20}}}
	got := run(t, cfg)
	for _, name := range []string{"payload_messages", "control_messages"} {
		value, _ := want.Value(name)
		requireFigures(t, figures{name: value}, got)
	}
}

// TestLargeCompleteGraphsHeal: their nodes have no standing links, but still reconcile after a partition or
// a restart.
func TestLargeCompleteGraphsHeal(t *testing.T) {
	const n = onDemandFrom
	half := make([]int, 1000)
	for i := range half {
		half[i] = i + 1
	}
	for name, faults := range testenv.SampleByName(4, map[string]fault.Timeline{
		"partition": {{Kind: fault.Split, Groups: [][]int{half}},
			{At: 2 * time.Second, Kind: fault.SplitEnd}},
		"crash": {{At: time.Second, Kind: fault.Down, Nodes: half},
			{At: 2 * time.Second, Kind: fault.Up, Nodes: half}},
	}) {
		r := run(t, runspec.Config{
			Graph: graph(t, topology.Full, n, 0), Protocol: newProtocol(t, "hybrid"), Seed: 3, Faults: faults,
			Network: link.Settings{Latency: link.Constant(10 * ms)}, Messages: []runspec.Message{{Origin: 2000}},
		})
		assert.Equal(t, trace.Covered, r.End, name)
	}
	r := run(t, runspec.Config{
		Graph: graph(t, topology.Full, n, 0), Protocol: newProtocol(t, "antientropy"),
		Messages: []runspec.Message{{Origin: 1}},
		Faults:   fault.Timeline{{Kind: fault.Split, Groups: [][]int{half}}},
	})
	assert.Equal(t, trace.Stuck, r.End)
}

// Requests and reconciliations need both directions, but pushes need only one. If a node can never
// get a message that it lacks, the run is stuck.
func TestOnlyPushesWorkOverAOneWayLink(t *testing.T) {
	cfg := runspec.Config{
		Graph: graph(t, topology.Random, 100, 3), Messages: []runspec.Message{{Origin: 1}},
		Faults: fault.Timeline{{Kind: fault.Cut, Nodes: []int{50}, Others: others(100, 50)}},
	}
	for name, c := range map[string]struct {
		protocol *gossip.Protocol
		want     trace.End
	}{
		"reconcile": {newProtocol(t, "antientropy"), trace.Stuck},
		"pull":      {newProtocol(t, "rumor", "mode", "pull", "stop", "never"), trace.Stuck},
		"push":      {newProtocol(t, "rumor", "mode", "push", "stop", "never"), trace.Covered},
		"both":      {newProtocol(t, "hybrid"), trace.Covered},
	} {
		cfg.Protocol = c.protocol
		assert.Equal(t, c.want, run(t, cfg).End, name)
	}
}

// others returns the ids of all nodes except one.
func others(n, node int) (ids []int) {
	for i := 1; i <= n; i++ {
		if i != node {
			ids = append(ids, i)
		}
	}
	return ids
}

// TestARoundEndsWithItsContext: a cancelled run does not finish its round, which may take minutes.
func TestARoundEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	var after int
	cfg := synchronous(t, 100_000, "rumor", "mode", "pull", "stop", "never")
	cfg.Observer = observe(func(trace.Record) { cancel(); after++ })
	_, err := Run(ctx, cfg)
	assert.ErrorIs(t, err, context.Canceled)
	assert.Less(t, after, 50_000)
}

type observe func(trace.Record)

func (o observe) Observe(r trace.Record) { o(r) }

func TestOneSlownessEndsAndAnotherGoesOn(t *testing.T) {
	r := run(t, runspec.Config{
		Graph: graph(t, topology.Line, 2, 0), Protocol: newProtocol(t, "dedup"),
		Network:  link.Settings{Latency: link.Constant(10 * ms)},
		Messages: []runspec.Message{{At: 2 * ms, Origin: 1}},
		Faults: fault.Timeline{
			{Kind: fault.Slow, Number: 0, Nodes: []int{1}, Factor: 2},
			{Kind: fault.Slow, Number: 1, Nodes: []int{1}, Factor: 10},
			{At: ms, Kind: fault.RuleEnd, Number: 1, Nodes: []int{1}},
		},
	})
	requireFigures(t, figures{"t_last": .02}, r)
}

// TestLostPacketsTakeTheirTimeOnALink, because they get lost behind it.
func TestLostPacketsTakeTheirTimeOnALink(t *testing.T) {
	cfg := runspec.Config{
		Graph: graph(t, topology.Line, 2, 0), Protocol: newProtocol(t, "dedup"), Seed: 1,
		Network: link.Settings{Bandwidth: 1000, Loss: .5},
	}
	for range 20 {
		cfg.Messages = append(cfg.Messages, runspec.Message{Origin: 1})
	}
	r := run(t, cfg)
	lost, _ := r.Value("lost")
	require.Positive(t, lost)
	bytes, _ := r.Value("payload_bytes")
	ended, _ := r.Value("end_time")
	assert.InDelta(t, bytes/1000, ended, .2, "but for what was lost last")
}

func TestARestartOfANodeCausesAMassError(t *testing.T) {
	for _, protocol := range []string{"averaging", "pushsum"} {
		r := runAndBalanceMass(t, runspec.Config{
			Graph: graph(t, topology.Full, 20, 0), Protocol: newProtocol(t, protocol), Until: 5 * time.Second,
			Network: link.Settings{Latency: link.Constant(10 * ms)},
			Faults: fault.Timeline{{At: time.Second, Kind: fault.Down, Nodes: []int{3}},
				{At: 3 * time.Second, Kind: fault.Up, Nodes: []int{3}}},
		})
		assert.Positive(t, valueOf(r, "mass_error"), "%s: the node brings another mass than it took along", protocol)
	}
}
