package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/topology"
)

// twoGroups is a Turán graph of n nodes; the first half of them has no links among themselves.
func twoGroups(n int) topology.Spec {
	return topology.Spec{Kind: topology.Turan, N: n, Values: map[string]float64{"partitions": 2}}
}

// graphFile is a graph that a file describes, as a list of edges.
func graphFile(t *testing.T, edges string) topology.Spec {
	t.Helper()
	path := filepath.Join(t.TempDir(), "edges.txt")
	require.NoError(t, os.WriteFile(path, []byte(edges), 0o600))
	return topology.Spec{Kind: topology.File, Path: path}
}

func TestRestructure(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 6)
	before := network.Record()
	send(t, nodeOf(t, network, 1), unix.SIGKILL)

	report, err := network.Restructure(ctx, twoGroups(0))
	require.NoError(t, err)
	assert.Equal(t, []int{1}, report.Dead)
	assert.Equal(t, []NewPeers{{1, []int{4, 5, 6}}, {2, []int{4, 5, 6}}, {3, []int{4, 5, 6}},
		{4, []int{1, 2, 3}}, {5, []int{1, 2, 3}}, {6, []int{1, 2, 3}}}, report.Nodes)
	assert.Equal(t, [][2]int{{2, 4}, {2, 5}, {2, 6}, {3, 4}, {3, 5}, {3, 6}}, edges(t, network))
	nodes, err := network.Nodes(ctx)
	require.NoError(t, err)
	for i, info := range nodes {
		assert.Equal(t, before.Nodes[i].PID, info.PID, "nobody was restarted")
		assert.Empty(t, without(info.Down, report.Dead))
		assert.Equal(t, map[int]int{1: 0, 2: 0, 3: 0, 4: 1, 5: 1, 6: 1}[info.ID],
			nodeOf(t, network, info.ID).Group)
	}
	opened, err := lab.Open(lab.name)
	require.NoError(t, err)
	assert.Equal(t, report.Topology, opened.Record().Topology)
	assert.Equal(t, topology.Turan, report.Topology.Kind)

	peers, away := restarted(t, network, 1)
	assert.Equal(t, []int{4, 5, 6}, peers)
	assert.Empty(t, away)
}

func TestRestructureIsAllOrNothing(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 4)
	before, rec := edges(t, network), network.Record()

	send(t, nodeOf(t, network, 2), unix.SIGSTOP)
	_, err := network.Restructure(ctx, twoGroups(0))
	require.ErrorIs(t, err, problem.TimedOut)
	assert.ErrorContains(t, err, "nothing was changed: node 2 does not answer: its process is suspended",
		"nobody waited for it")
	send(t, nodeOf(t, network, 2), unix.SIGCONT)

	for _, spec := range []topology.Spec{{Kind: "no such topology"}, {Kind: topology.Torus},
		graphFile(t, "1 2\n2 3\n")} {
		_, err = network.Restructure(ctx, spec)
		assert.ErrorIs(t, err, problem.Invalid, spec.Kind)
	}
	assert.Equal(t, before, edges(t, network))
	opened, err := lab.Open(lab.name)
	require.NoError(t, err)
	assert.Equal(t, rec, opened.Record())
}

func TestATopologyThatFitsOnlyTheLiveNodesLeavesOutTheDead(t *testing.T) {
	t.Parallel()
	network := newLab(t).start(t, 5)
	send(t, nodeOf(t, network, 5), unix.SIGKILL)

	cubic := topology.Spec{Kind: topology.Random, Values: map[string]float64{"degree": 3}}
	report, err := network.Restructure(within(t, patience), cubic)
	require.NoError(t, err)
	assert.True(t, report.AreDeadLeftOut)
	assert.Equal(t, [][2]int{{1, 2}, {1, 3}, {1, 4}, {2, 3}, {2, 4}, {3, 4}}, edges(t, network))
}
