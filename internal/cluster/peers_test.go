package cluster

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/base/wait"
	"gossip/internal/cluster/layout"
	"gossip/internal/cluster/record"
	"gossip/topology"
)

// linked waits until every node has a link to each of its peers.
func linked(t *testing.T, n *Network) {
	t.Helper()
	eventually(t, "all links are up", func() bool {
		nodes, err := n.Nodes(within(t, patience))
		require.NoError(t, err)
		for _, info := range nodes {
			if info.State != NodeRunning || len(info.Down) > 0 {
				return false
			}
		}
		return true
	})
}

// restarted restarts a node, and returns its peers and those that are unreachable.
func restarted(t *testing.T, n *Network, id int) (peers, unreachable []int) {
	t.Helper()
	report, err := n.RestartNode(within(t, patience), id)
	require.NoError(t, err)
	return report.Peers, report.Unreachable
}

// A node that was restarted while a neighbor was suspended used to forget it, which cut this network in two.
func TestRestartBesideSuspendedNodes(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	network := lab.start(t, 6)
	shape := edges(t, network)
	for _, pair := range []struct{ suspended, restarted, other int }{{2, 1, 6}, {5, 4, 3}} {
		send(t, nodeOf(t, network, pair.suspended), unix.SIGSTOP)
		send(t, nodeOf(t, network, pair.restarted), unix.SIGKILL)
		peers, away := restarted(t, network, pair.restarted)
		assert.ElementsMatch(t, []int{pair.suspended, pair.other}, peers)
		assert.Equal(t, []int{pair.suspended}, away)
		send(t, nodeOf(t, network, pair.suspended), unix.SIGCONT)
	}
	linked(t, network)
	assert.Equal(t, shape, edges(t, network))
	publish(t, network, 1, "for all six")
	holdsEach(t, network, 1)
}

// Of two peers the one with the lower id dials, so it matters which of them was suspended.
func TestRestartBetweenSuspendedNodes(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	network := lab.start(t, 5)
	shape := edges(t, network)
	for _, id := range []int{2, 4} {
		send(t, nodeOf(t, network, id), unix.SIGSTOP)
	}
	send(t, nodeOf(t, network, 3), unix.SIGKILL)
	peers, away := restarted(t, network, 3)
	assert.Equal(t, []int{2, 4}, peers)
	assert.Equal(t, []int{2, 4}, away)
	for _, id := range []int{2, 4} {
		send(t, nodeOf(t, network, id), unix.SIGCONT)
	}
	linked(t, network)
	assert.Equal(t, shape, edges(t, network))
}

// No live node knows the edge between two dead nodes, nor its weight.
func TestRestartTwoDeadNeighbors(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	o := lab.options(t, 3)
	o.Graph = weighted(t)
	network, err := lab.Start(within(t, patience), o)
	require.NoError(t, err)
	for _, id := range []int{1, 2} {
		send(t, nodeOf(t, network, id), unix.SIGKILL)
	}
	peers, away := restarted(t, network, 1)
	assert.Equal(t, []int{2, 3}, peers)
	assert.Equal(t, []int{2}, away)
	peers, away = restarted(t, network, 2)
	assert.Equal(t, []int{1, 3}, peers)
	assert.Empty(t, away)
	linked(t, network)
	g, _, err := network.Graph(within(t, patience))
	require.NoError(t, err)
	assert.Equal(t, map[[2]int]float64{{1, 2}: 2.5, {1, 3}: 1, {2, 3}: 1}, weights(g))
}

// What changes while a node is dead applies to it after its restart.
func TestRestartAfterChanges(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 6)
	_, err := network.Connect(ctx, 3, 6)
	require.NoError(t, err)
	send(t, nodeOf(t, network, 3), unix.SIGKILL)
	_, err = network.RemoveNode(ctx, 2, RemoveOptions{})
	require.NoError(t, err)
	_, err = network.Disconnect(ctx, 3, 4)
	require.NoError(t, err)
	send(t, nodeOf(t, network, 6), unix.SIGSTOP)
	peers, away := restarted(t, network, 3)
	assert.Equal(t, []int{6}, peers)
	assert.Equal(t, []int{6}, away)
	send(t, nodeOf(t, network, 6), unix.SIGCONT)
	linked(t, network)
	assert.Equal(t, [][2]int{{1, 6}, {3, 6}, {4, 5}, {5, 6}}, edges(t, network))
}

// A link that a client has removed at one end stays removed, whichever node restarts.
func TestRestartKeepsWhatAClientRemoved(t *testing.T) {
	t.Parallel()
	ctx := within(t, patience)
	network := newLab(t).start(t, 4)
	c, err := network.Dial(ctx, 2)
	require.NoError(t, err)
	defer c.Close()
	forget(ctx, t, c, 1)

	for _, id := range []int{3, 1, 2} {
		_, away := restarted(t, network, id)
		assert.Empty(t, away)
		assert.Equal(t, [][2]int{{1, 4}, {2, 3}, {3, 4}}, edges(t, network), "after the restart of node %d", id)
	}
	linked(t, network)
}

// An earlier release recorded only that a node had missed something.
func TestAChangeOfAnEarlierReleaseIsCompleted(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	network := lab.start(t, 4)
	old := network.Record()
	old.Disconnect(1, 2)
	require.NoError(t, old.SetTopics(1, []string{"news"}))
	for i := range 2 {
		old.Nodes[i].Pending, old.Nodes[i].Untold = record.Pending{}, true
	}
	require.NoError(t, lab.dir().Write(&old))

	restarted(t, network, 3)
	assert.Equal(t, [][2]int{{1, 4}, {2, 3}, {3, 4}}, edges(t, network))
	assert.Equal(t, []string{"news"}, network.snapshot(t.Context(), nodeOf(t, network, 1)).Topics)
}

// A command may be killed after it has recorded a change and before it has informed the nodes. The next
// change completes it, whatever that is about. Otherwise the nodes would have a mixture of the old and the
// new network.
func TestKilledChangeIsCompleted(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	network := lab.start(t, 6)
	ring := edges(t, network)
	star, err := topology.NewGraph(6, [][2]int32{{1, 2}, {1, 3}, {1, 4}, {1, 5}, {1, 6}})
	require.NoError(t, err)
	next := network.Record()
	layout.SetGraph(&next, topology.Spec{Kind: topology.Star}, star, next.IDs())
	require.NoError(t, lab.dir().Write(&next))
	assert.Equal(t, ring, edges(t, network))

	peers, away := restarted(t, network, 4)
	assert.Equal(t, []int{1}, peers)
	assert.Empty(t, away)
	linked(t, network)
	assert.Equal(t, [][2]int{{1, 2}, {1, 3}, {1, 4}, {1, 5}, {1, 6}}, edges(t, network))
	assert.Empty(t, network.notInformed())
}

// A node that was stalled while its peers changed is informed by the next change, even if that concerns
// other nodes.
func TestANodeThatMissedAChangeGetsItLater(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 6)
	next := network.Record()
	next.Connect(1, 3)
	next.Connect(1, 4)
	require.NoError(t, lab.dir().Write(&next))
	send(t, nodeOf(t, network, 3), unix.SIGSTOP)
	_, err := network.Disconnect(ctx, 5, 6)
	require.NoError(t, err)
	assert.Equal(t, []int{3}, network.notInformed())
	send(t, nodeOf(t, network, 3), unix.SIGCONT)
	_, err = network.Connect(ctx, 5, 6)
	require.NoError(t, err)
	assert.Empty(t, network.notInformed())
	linked(t, network)
	assert.Equal(t, [][2]int{{1, 2}, {1, 3}, {1, 4}, {1, 6}, {2, 3}, {3, 4}, {4, 5}, {5, 6}},
		edges(t, network))
}

// Older versions did not record the peers. Their networks can be used and stopped, but not changed.
func TestOlderNetworksAreNotChanged(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	old := lab.start(t, 3).Record()
	old.Format = 1
	for i := range old.Nodes {
		old.Nodes[i].Peers = ""
	}
	require.NoError(t, lab.dir().Write(&old))
	network, err := lab.Open(old.Network)
	require.NoError(t, err)
	publish(t, network, 1, "is used")
	_, err = network.RestartNode(ctx, 2)
	assert.ErrorContains(t, err, "it was started by an older version of gossip")
	assert.Len(t, edges(t, network), 3)
	require.NoError(t, network.Stop(ctx))
}

// A state file that was edited by hand must not end a healthy node.
func TestRecordsThatCannotBeUsed(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	good := lab.start(t, 5).Record()
	for _, peers := range []string{"", "2", "2@nan 5", "2@NaN 5", "2@-3 5@-3", "2-2000000000", "2 5 9",
		"1-2 5", "2 2 5", "2,5", "abc", "2@2 5"} {
		bad := good.Clone()
		bad.Nodes[0].Peers, bad.Nodes[0].Pending.Peers = peers, record.Everything
		require.NoError(t, lab.dir().Write(&bad))
		network, err := lab.Open(good.Network)
		require.NoError(t, err)
		_, err = network.RestartNode(within(t, patience), 1)
		require.ErrorContains(t, err,
			`nothing was changed: network "`+good.Network+`" has no valid record of its links`, "%q", peers)
		assert.True(t, network.Alive(1))
	}
	require.NoError(t, lab.dir().Write(&good))
}

// A dead end cannot be informed, which does not count as a change.
func TestNothingToDisconnectFromADeadNode(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	network := lab.start(t, 5)
	send(t, nodeOf(t, network, 3), unix.SIGKILL)
	report, err := network.Disconnect(within(t, patience), 1, 3)
	require.NoError(t, err)
	assert.Equal(t, []int{3}, report.Dead)
	assert.False(t, report.Changed)
}

// A new topology can leave a node without peers. This node must be informed, too.
func TestANodeThatLosesAllPeersInAKilledChangeIsInformed(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	network := lab.start(t, 4)
	alone, err := topology.NewGraph(4, [][2]int32{{1, 2}, {2, 3}})
	require.NoError(t, err)
	next := network.Record()
	layout.SetGraph(&next, topology.Spec{Kind: topology.File}, alone, next.IDs())
	require.NoError(t, lab.dir().Write(&next)) // and then the command was killed
	_, err = network.Connect(within(t, patience), 1, 3)
	require.NoError(t, err)
	assert.Equal(t, [][2]int{{1, 2}, {1, 3}, {2, 3}}, edges(t, network))
	c, err := network.Dial(within(t, patience), 4)
	require.NoError(t, err)
	defer c.Close()
	peers, err := c.Peers(within(t, patience))
	require.NoError(t, err)
	assert.Empty(t, peers)
}

// A restart that is interrupted is still completed.
func TestInterruptedRestartIsCompleted(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	network := lab.start(t, 5)
	shape, old := edges(t, network), nodeOf(t, network, 3)
	ctx, interrupt := context.WithCancel(within(t, patience))
	go func() {
		_ = wait.Until(ctx, func() bool { return !alive(old) })
		interrupt()
	}()
	_, err := network.RestartNode(ctx, 3)
	require.NoError(t, err)
	<-ctx.Done()
	assert.NotEqual(t, old.PID, nodeOf(t, network, 3).PID)
	linked(t, network)
	assert.Equal(t, shape, edges(t, network))
}
