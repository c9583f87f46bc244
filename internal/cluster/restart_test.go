package cluster

import (
	"context"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// publish publishes a message at a node.
func publish(t *testing.T, n *Network, id int, text string) {
	t.Helper()
	ctx := within(t, patience)
	c, err := n.Dial(ctx, id)
	require.NoError(t, err)
	defer c.Close()
	_, err = c.Publish(ctx, text, 1)
	require.NoError(t, err)
}

// holdsEach waits until every node that replies has this number of messages.
func holdsEach(t *testing.T, n *Network, messages int) {
	t.Helper()
	eventually(t, "every node has every message", func() bool {
		nodes, err := n.Nodes(within(t, patience))
		require.NoError(t, err)
		for _, info := range nodes {
			if info.State == NodeRunning && info.Messages != messages {
				return false
			}
		}
		return true
	})
}

func TestRestartNode(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		before func(t *testing.T, node record.Node)
		was    NodeStatus
	}{
		"running":   {func(*testing.T, record.Node) {}, NodeRunning},
		"dead":      {func(t *testing.T, node record.Node) { send(t, node, unix.SIGKILL) }, NodeDead},
		"suspended": {func(t *testing.T, node record.Node) { send(t, node, unix.SIGSTOP) }, NodeStalled},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			lab := newLab(t)
			ctx := within(t, patience)
			o := lab.options(t, 5)
			o.Spec = twoGroups(5)
			network, err := lab.Start(ctx, o)
			require.NoError(t, err)
			shape := edges(t, network)
			old := nodeOf(t, network, 3)
			test.before(t, old)

			report, err := network.RestartNode(ctx, 3)
			require.NoError(t, err)
			assert.Equal(t, test.was, report.Was)
			assert.Equal(t, []int{2, 4}, report.Peers)
			assert.Empty(t, report.Unreachable)
			now := nodeOf(t, network, 3)
			assert.Equal(t, []any{now.ID, now.Addr, now.PID}, []any{report.Node, report.Addr, report.PID})
			assert.NotEqual(t, old.PID, now.PID)
			assert.False(t, alive(old))
			old.PID, old.StartTime = now.PID, now.StartTime
			old.Starts++
			assert.Equal(t, old, now, "id, address and group are the same")
			opened, err := lab.Open(lab.name)
			require.NoError(t, err)
			assert.Equal(t, network.Record(), opened.Record())

			nodes, err := network.Nodes(ctx)
			require.NoError(t, err)
			assert.Empty(t, nodes[2].Down, "when RestartNode returns, the links are up")
			assert.Equal(t, shape, edges(t, network))
			publish(t, network, 3, "after")
			publish(t, network, 1, "after")
			holdsEach(t, network, 2)
			assert.Len(t, lab.processes(), 5)
		})
	}
}

// The new process has no messages at first, and gets the old ones from its peers.
func TestRestartedNodeHasTheHistory(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	o := lab.options(t, 3)
	g, err := topology.NewGraph(3, [][2]int32{{1, 2}, {2, 3}})
	require.NoError(t, err)
	o.Graph = g
	network, err := lab.Start(ctx, o)
	require.NoError(t, err)
	for range 20 {
		publish(t, network, 1, "before")
	}
	holdsEach(t, network, 20)
	_, err = network.RestartNode(ctx, 3)
	require.NoError(t, err)
	holdsEach(t, network, 20)
	publish(t, network, 3, "after")
	holdsEach(t, network, 21)
}

// A node can be restarted while peers are dead or stalled. Their links come up when they are back.
func TestRestartNodeBesideOthersThatAreAway(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 5)
	shape := edges(t, network)
	send(t, nodeOf(t, network, 2), unix.SIGKILL)
	send(t, nodeOf(t, network, 4), unix.SIGSTOP)

	report, err := network.RestartNode(ctx, 3)
	require.NoError(t, err)
	assert.Equal(t, []int{2, 4}, report.Peers)
	assert.Equal(t, []int{2, 4}, report.Unreachable)

	send(t, nodeOf(t, network, 4), unix.SIGCONT)
	report, err = network.RestartNode(ctx, 2)
	require.NoError(t, err)
	assert.Equal(t, []int{1, 3}, report.Peers)
	assert.Empty(t, report.Unreachable)
	assert.Equal(t, shape, edges(t, network))
	eventually(t, "all links are up", func() bool {
		nodes, err := network.Nodes(ctx)
		require.NoError(t, err)
		for _, info := range nodes {
			if len(info.Down) > 0 {
				return false
			}
		}
		return true
	})
	publish(t, network, 2, "hello")
	holdsEach(t, network, 1)
}

// If a peer stalls while the restarted node waits for it, the node still starts.
func TestRestartNodeWhilePeersStall(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 3)
	_, err := network.Disconnect(ctx, 1, 2)
	require.NoError(t, err)
	stalled := nodeOf(t, network, 2)
	send(t, stalled, unix.SIGSTOP)
	network.record.Connect(1, 2)
	_, err = network.inform(ctx, []int{1})
	require.NoError(t, err)
	require.NoError(t, network.awaitLinks(ctx, 1, []int{2, 3}))
	assert.Equal(t, []int{2}, network.snapshot(ctx, nodeOf(t, network, 1)).Down)
	send(t, stalled, unix.SIGCONT)
	_, err = network.inform(ctx, []int{2})
	require.NoError(t, err)
	linked(t, network)
}

func TestRestartNodeRefused(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 3)
	_, err := network.RestartNode(ctx, 9)
	require.ErrorIs(t, err, problem.NoSuchNode)

	node := nodeOf(t, network, 2)
	send(t, node, unix.SIGKILL)
	taken := testenv.Listen(t, node.Addr)
	before := network.Record()
	_, err = network.RestartNode(ctx, 2)
	require.ErrorIs(t, err, problem.Busy)
	assert.ErrorContains(t, err, "nothing was changed: port ")
	assert.ErrorContains(t, err, "is in use")
	assert.Equal(t, before, network.Record())
	require.NoError(t, taken.Close())
	testenv.BecomesFree(t, node.Addr)

	report, err := network.RestartNode(ctx, 2)
	require.NoError(t, err, "it can be restarted later")
	assert.Equal(t, NodeDead, report.Was)
	assert.Equal(t, [][2]int{{1, 2}, {1, 3}, {2, 3}}, edges(t, network))

	canceled, cancel := context.WithCancel(ctx)
	cancel()
	_, err = network.RestartNode(canceled, 2)
	require.ErrorIs(t, err, context.Canceled)
	assert.Equal(t, NodeRunning, health(t, network)[2])
	require.NoError(t, network.Stop(ctx))
	_, err = network.RestartNode(ctx, 2)
	assert.ErrorIs(t, err, problem.NotRunning)
}

// If the new process does not start, the old one runs on.
func TestRestartNodeThatFails(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 3)
	forged := network.Record()
	forged.NodeArgs = []string{"--fault", "die@2"}
	require.NoError(t, lab.dir().Write(&forged))
	_, err := network.RestartNode(ctx, 2)
	require.Error(t, err)
	assert.ErrorContains(t, err, "nothing was changed: node 2 did not start")
	assert.ErrorContains(t, err, "dies on purpose")
	assert.Equal(t, NodeRunning, health(t, network)[2])
	assert.Len(t, lab.processes(), 3)
	assert.Equal(t, forged, network.Record())
	log, err := os.ReadFile(network.LogPath(2))
	require.NoError(t, err)
	assert.Contains(t, string(log), "node started", "what the earlier process wrote is still there")
}

// If the nodes end with the process that started them, so does a restarted node.
func TestARestartedNodeIsBoundLikeTheOthers(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	o := lab.options(t, 3)
	o.EndWithParent = true
	network, err := lab.Start(ctx, o)
	require.NoError(t, err)
	_, err = network.RestartNode(ctx, 2)
	require.NoError(t, err)
	require.Equal(t, 3, network.countAlive())
	network.lifeline.Close() // as when this process ends
	eventually(t, "all nodes have ended", func() bool { return network.countAlive() == 0 })
}

// RestartNode alone does not continue a process, so the process cannot answer.
func TestEndingALiveProcessWithoutAHandoverIsALoss(t *testing.T) {
	t.Parallel()
	ctx := within(t, patience)
	network := newLab(t).start(t, 4)
	send(t, nodeOf(t, network, 1), unix.SIGSTOP)
	restart, err := network.RestartNode(ctx, 1)
	require.NoError(t, err)
	assert.True(t, restart.MessagesLost)

	for id, signal := range map[int]unix.Signal{1: unix.SIGSTOP, 3: unix.SIGKILL} {
		send(t, nodeOf(t, network, id), signal)
		removal, err := network.RemoveNode(ctx, id, RemoveOptions{})
		require.NoError(t, err)
		assert.Equal(t, signal == unix.SIGSTOP, removal.MessagesLost, "after %v", signal)
	}
}
