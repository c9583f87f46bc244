package cluster

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/test/testenv"
)

// run runs faults, and returns what was made, as a user reads it.
func run(ctx context.Context, t *testing.T, n *Network, texts ...string) (made []string, err error) {
	t.Helper()
	line, err := n.Timeline(planOf(t, texts...), 1)
	require.NoError(t, err)
	err = n.RunFaults(ctx, line, func(f record.Fault) {
		if f.Over {
			f.Text += " is over"
		}
		made = append(made, f.Name+": "+f.Text)
	})
	return made, err
}

func mustRun(t *testing.T, n *Network, texts ...string) []string {
	t.Helper()
	made, err := run(within(t, patience), t, n, texts...)
	require.NoError(t, err)
	return made
}

func inForce(t *testing.T, n *Network) []string {
	t.Helper()
	now, err := n.Reload()
	require.NoError(t, err)
	texts := []string{}
	for _, f := range now.Record().Faults {
		texts = append(texts, f.Name+": "+f.Text)
	}
	return texts
}

// conditionsAt returns what the nodes of a network themselves say of their links.
func conditionsAt(t *testing.T, n *Network) map[[2]int]wire.Conditions {
	t.Helper()
	nodes, err := n.Nodes(within(t, patience))
	require.NoError(t, err)
	all := make(map[[2]int]wire.Conditions)
	for _, info := range nodes {
		for _, p := range info.Status.Peers {
			if (p.Conditions != wire.Conditions{}) {
				all[[2]int{info.ID, p.ID}] = p.Conditions
			}
		}
	}
	return all
}

func TestFaultsOfLinks(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	o := lab.options(t, 4)
	o.Links = link.Settings{Latency: link.Constant(time.Millisecond)}
	network, err := lab.Start(ctx, o)
	require.NoError(t, err)
	slowly := wire.Conditions{Latency: "1ms"}
	usual := map[[2]int]wire.Conditions{{1, 2}: slowly, {1, 4}: slowly, {2, 1}: slowly, {2, 3}: slowly,
		{3, 2}: slowly, {3, 4}: slowly, {4, 1}: slowly, {4, 3}: slowly}
	assert.Equal(t, usual, conditionsAt(t, network))

	assert.Equal(t, []string{"partition: partition 1,2 | 3,4"}, mustRun(t, network, "partition 1,2 | 3,4"))
	assert.Equal(t, wire.Conditions{Latency: "1ms", Separated: true}, conditionsAt(t, network)[[2]int{2, 3}])
	eventually(t, "the links between the groups are down", func() bool {
		nodes, err := network.Nodes(ctx)
		require.NoError(t, err)
		return !slices.ContainsFunc(nodes, func(info NodeInfo) bool { return len(info.Down) != 1 })
	})
	publish(t, network, 1, "here")
	eventually(t, "its neighbor has the message", func() bool {
		nodes, err := network.Nodes(ctx)
		require.NoError(t, err)
		return nodes[1].Messages == 1
	})
	nodes, err := network.Nodes(ctx)
	require.NoError(t, err)
	assert.Zero(t, nodes[2].Messages+nodes[3].Messages, "the message stays on its side")

	// What joins or starts again now gets the same conditions.
	added, err := network.AddNode(ctx, AddOptions{Peers: []int{1}})
	require.NoError(t, err)
	assert.Equal(t, wire.Conditions{Latency: "1ms", Separated: true}, conditionsAt(t, network)[[2]int{1, 5}])
	_, err = network.RemoveNode(ctx, added.Node.ID, RemoveOptions{})
	require.NoError(t, err)
	_, err = network.RestartNode(ctx, 3)
	require.NoError(t, err)
	assert.Equal(t, wire.Conditions{Latency: "1ms", Separated: true}, conditionsAt(t, network)[[2]int{3, 2}])

	healed, err := network.Heal(ctx)
	require.NoError(t, err)
	require.Len(t, healed, 1)
	assert.Equal(t, usual, conditionsAt(t, network))
	holdsEach(t, network, 1)

	assert.Equal(t, []string{"reset: reset 1"}, mustRun(t, network, "reset 1"))
	assert.Equal(t, usual, conditionsAt(t, network))
	linked(t, network)
	assert.Equal(t, []string{"latency: latency 1ms"}, inForce(t, network))
	changed, err := network.SetLinks(ctx, link.Settings{Loss: .5}, "latency", "loss")
	require.NoError(t, err)
	require.Len(t, changed, 2)
	assert.Equal(t, []any{"loss 50%", false, "latency 0", false},
		[]any{changed[0].Text, changed[0].Over, changed[1].Text, changed[1].Over})
	assert.Equal(t, wire.Conditions{Loss: .5}, conditionsAt(t, network)[[2]int{1, 2}])
	_, err = network.Heal(ctx, "loss")
	require.NoError(t, err)
	assert.Empty(t, conditionsAt(t, network))
	_, err = network.Heal(ctx, "latency")
	require.NoError(t, err)
	assert.Equal(t, usual, conditionsAt(t, network), "the latency of the start applies again")
}

func TestFaultsOfProcesses(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	o := lab.options(t, 5)
	o.EndWithParent = true
	network, err := lab.Start(ctx, o)
	require.NoError(t, err)

	made := mustRun(t, network, "crash 2,3 for 1ms")
	assert.Equal(t, []string{"crash: crash 2,3", "crash: crash 2,3 is over"}, made)
	linked(t, network)
	mustRun(t, network, "pause 4 for 2ms", "pause 4 for 1ms")
	assert.Empty(t, inForce(t, network))
	linked(t, network)
	mustRun(t, network, "crash 2,3", "pause 4")
	assert.Equal(t, map[int]NodeStatus{1: NodeRunning, 2: NodeDead, 3: NodeDead, 4: NodeStalled,
		5: NodeRunning}, health(t, network))

	// Other changes go on beside them, and the record follows.
	_, err = network.RestartNode(ctx, 3)
	require.NoError(t, err)
	assert.Equal(t, []string{"crash: crash 2", "pause: pause 4"}, inForce(t, network))
	_, err = network.Connect(ctx, 1, 4)
	require.NoError(t, err, "node 4 is told when it goes on")
	_, err = network.RemoveNode(ctx, 5, RemoveOptions{})
	require.NoError(t, err)
	assert.Equal(t, []string{"restart: restart 2"}, mustRun(t, network, "restart all"))
	assert.Equal(t, []string{"pause: pause 4"}, inForce(t, network))
	_, err = network.Heal(ctx)
	require.NoError(t, err)
	linked(t, network)
	assert.Equal(t, [][2]int{{1, 2}, {1, 4}, {2, 3}, {3, 4}}, edges(t, network))

	// A share is one of those that live, and somebody always stays.
	mustRun(t, network, "crash 3")
	require.NoError(t, network.update(ctx, func() error { return network.startAgain(ctx, []int{3}) }))
	_, err = network.Heal(ctx) // as after a heal that was killed before it recorded that node 3 lives
	require.NoError(t, err)
	assert.Empty(t, inForce(t, network))
	mustRun(t, network, "crash 3")
	mustRun(t, network, "crash 34%")
	assert.Len(t, lab.processes(), 2)
	_, err = run(ctx, t, network, "crash all")
	require.ErrorIs(t, err, problem.Invalid)
	assert.Len(t, lab.processes(), 2)
	_, err = network.Heal(ctx, "crash", "crash-2")
	require.NoError(t, err)
	assert.Equal(t, 4, network.countAlive())
	network.lifeline.Close() // as when this process ends
	eventually(t, "all nodes have ended", func() bool { return network.countAlive() == 0 })
}

// The time that it takes to make the first faults must not shorten them.
func TestTimeBeginsWhenTheFirstFaultsAreInForce(t *testing.T) {
	t.Parallel()
	network := newLab(t).start(t, 6)
	plan := planOf(t, "pause 1 for 300ms", "crash 2", "crash 3", "crash 4", "cut 5 -> 6")
	line, err := network.Timeline(plan, 1)
	require.NoError(t, err)
	var begun, over time.Time
	require.NoError(t, network.RunFaults(within(t, patience), line, func(f record.Fault) {
		if f.Over {
			over = time.Now()
		} else {
			begun = time.Now()
		}
	}))
	assert.GreaterOrEqual(t, over.Sub(begun), 300*time.Millisecond)
}

// Whoever began a fault ends it, and no other of the same kind.
func TestRunFaultsUndoesWhatItBegan(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	network := lab.start(t, 4)
	mustRun(t, network, "pause 1")
	ctx, cancel := context.WithCancelCause(within(t, patience))
	enough := errors.New("enough")
	line, err := network.Timeline(planOf(t, "pause 2 for 1h", "crash 3"), 1)
	require.NoError(t, err)
	err = network.RunFaults(ctx, line, func(f record.Fault) {
		if f.Name == "crash" && !f.Over {
			all := []string{"pause: pause 1", "pause-2: pause 2", "crash: crash 3"}
			assert.Equal(t, all, inForce(t, network))
			cancel(enough)
		}
	})
	require.ErrorIs(t, err, enough)
	assert.Equal(t, []string{"pause: pause 1"}, inForce(t, network))
	assert.Equal(t, map[int]NodeStatus{1: NodeStalled, 2: NodeRunning, 3: NodeRunning, 4: NodeRunning},
		health(t, network))

	// If somebody else heals the fault earlier, there is nothing left to end.
	line, err = network.Timeline(planOf(t, "partition 3 for 1ms"), 1)
	require.NoError(t, err)
	err = network.RunFaults(t.Context(), line, func(f record.Fault) {
		other, err := network.Reload()
		require.NoError(t, err)
		if !f.Over {
			_, err = other.Heal(t.Context(), "partition")
			require.NoError(t, err)
		}
	})
	require.NoError(t, err)
	assert.Equal(t, []string{"pause: pause 1"}, inForce(t, network))

	_, err = network.Heal(t.Context(), "pause-9")
	require.ErrorIs(t, err, problem.Invalid)
	assert.Equal(t, problem.Offer("to list the active faults", "faults"), problem.AdviceOf(err))
	_, err = network.Timeline(planOf(t, "slow 2 by 3"), 1)
	require.ErrorIs(t, err, problem.Invalid)
}

// A node that does not answer misses the end of a partition. The next heal makes up for that.
func TestANodeMissesTheEndOfAFault(t *testing.T) {
	t.Parallel()
	network := newLab(t).start(t, 4)
	mustRun(t, network, "partition 1,2 | 3,4")
	pid := nodeOf(t, network, 3).PID
	require.NoError(t, unix.Kill(pid, unix.SIGSTOP))
	eventually(t, "node 3 is suspended", func() bool { return suspended(nodeOf(t, network, 3)) })
	healed, err := network.Heal(within(t, patience))
	require.ErrorContains(t, err, "node 3 does not answer")
	assert.Len(t, healed, 1)
	require.NoError(t, unix.Kill(pid, unix.SIGCONT))
	_, err = network.Heal(within(t, patience))
	require.NoError(t, err)
	linked(t, network)
}

// Who interrupts a change must not leave half of the nodes without it.
func TestAnInterruptedHealReachesAllNodes(t *testing.T) {
	t.Parallel()
	network := newLab(t).start(t, 4)
	mustRun(t, network, "partition 1,2 | 3,4")
	ctx, cancel := context.WithCancel(within(t, patience))
	_, err := network.changeFaults(ctx, func(record.Fault) bool {
		cancel()
		return true
	})
	require.NoError(t, err)
	linked(t, network)
}

// If a port is taken meanwhile, no crashed node starts, and the crash stays in force until heal succeeds.
func TestHealWithoutAPort(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 4)
	mustRun(t, network, "crash 2,3")
	addr := nodeOf(t, network, 3).Addr
	taken := testenv.Listen(t, addr)
	_, err := network.Heal(ctx)
	require.ErrorIs(t, err, problem.Busy)
	assert.Equal(t, "repeat the command when the port is free", problem.HintOf(err))
	assert.Len(t, lab.processes(), 2)
	require.NoError(t, taken.Close())
	testenv.BecomesFree(t, addr)
	testenv.BecomesFree(t, nodeOf(t, network, 2).Addr) // the refused heal had bound this port
	assert.Equal(t, []string{"crash: crash 2,3"}, inForce(t, network))
	_, err = network.Heal(ctx)
	require.NoError(t, err)
	assert.Empty(t, inForce(t, network))
	linked(t, network)
}

func planOf(t *testing.T, texts ...string) (plan fault.Plan) {
	t.Helper()
	for _, text := range texts {
		f, err := fault.Parse(text, fault.Clock{})
		require.NoError(t, err)
		plan = append(plan, f)
	}
	return plan
}

func TestScheduledFaultsIncludeNodesThatWereAddedMeanwhile(t *testing.T) {
	t.Parallel()
	ctx := within(t, patience)
	network := newLab(t).start(t, 3)
	mustRun(t, network, "crash 3")
	var lines []fault.Timeline
	for _, text := range []string{"pause all for 1ms", "cut rest -> 1 for 1ms every 2ms to 4ms", "restart all"} {
		line, err := network.Timeline(planOf(t, text), 1)
		require.NoError(t, err)
		lines = append(lines, line)
	}
	for range 2 {
		_, err := network.AddNode(ctx, AddOptions{Peers: []int{1}, Port: new(0)})
		require.NoError(t, err)
	}
	mustRun(t, network, "crash 5")

	var begun []string
	for _, line := range lines {
		require.NoError(t, network.RunFaults(ctx, line, func(f record.Fault) {
			if !f.Over {
				begun = append(begun, f.Text)
			}
		}))
	}
	assert.Equal(t, []string{"pause 1,2,4", "cut 2..5 -> 1", "cut 2..5 -> 1", "restart 3,5"}, begun)
	assert.Empty(t, inForce(t, network))
}
