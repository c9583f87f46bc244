package cluster

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/proc"
)

// send signals a node that this test has started.
func send(t *testing.T, node record.Node, sig unix.Signal) {
	t.Helper()
	p, err := statedir.ProcessOf(node).Find(true)
	require.NoError(t, err)
	defer p.Close()
	require.NoError(t, p.Signal(sig))
	switch sig {
	case unix.SIGKILL:
		require.NoError(t, p.Wait(within(t, patience)))
	case unix.SIGSTOP:
		eventually(t, "the node is suspended", func() bool { return suspended(node) })
	}
}

func TestStopEndsWhatDoesNotAnswer(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	o := lab.options(t, 5)
	o.NodeArgs = []string{"--fault", "obstinate@4"}
	network, err := lab.Start(ctx, o)
	require.NoError(t, err)
	send(t, nodeOf(t, network, 2), unix.SIGSTOP)
	send(t, nodeOf(t, network, 5), unix.SIGKILL)
	assert.Equal(t, map[int]NodeStatus{1: NodeRunning, 2: NodeStalled, 3: NodeRunning, 4: NodeRunning,
		5: NodeDead}, health(t, network))
	all, err := lab.Networks(ctx)
	require.NoError(t, err)
	assert.Equal(t, PartlyRunning, all[0].Condition)
	assert.Equal(t, 4, all[0].Alive)
	assert.Equal(t, 5, all[0].Nodes)

	require.NoError(t, network.Stop(ctx))
	assert.Empty(t, lab.processes())
	log, err := os.ReadFile(network.LogPath(4))
	require.NoError(t, err)
	assert.NotContains(t, string(log), "SIGTERM", "it was told over its port, and does not get a second time")
}

func TestStalledNodeHangsNobody(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 3)
	send(t, nodeOf(t, network, 2), unix.SIGSTOP)

	const why = "node 2 does not answer: its process is suspended" // so nobody waited for it
	_, err := network.Dial(ctx, 2)
	require.ErrorIs(t, err, problem.TimedOut)
	assert.ErrorContains(t, err, why)
	nodes, err := network.Nodes(ctx)
	require.NoError(t, err)
	assert.ErrorContains(t, nodes[1].Problem, why)
	assert.Equal(t, [][2]int{{1, 2}, {1, 3}, {2, 3}}, edges(t, network),
		"the word of the living end is enough")

	send(t, nodeOf(t, network, 2), unix.SIGCONT)
	c, err := network.Dial(ctx, 2)
	require.NoError(t, err)
	require.NoError(t, c.Close())
}

// A process that got the id of an ended node must never be signalled. The test records another start time
// for a node, as if its id had been used again.
func TestForeignProcessIsNeverSignalled(t *testing.T) {
	t.Parallel()
	tests := map[string]func(*record.Network){
		"another start time": func(s *record.Network) { s.Nodes[1].StartTime-- },
		"another boot":       func(s *record.Network) { s.BootID = "an-earlier-one" },
	}
	for name, change := range tests {
		t.Run(name, func(t *testing.T) {
			lab := newLab(t)
			ctx := within(t, patience)
			bystander := sleeper(t)
			network := lab.start(t, 3)
			original := network.Record()
			send(t, original.Nodes[1], unix.SIGKILL)
			forged := network.Record()
			forged.Nodes[1].PID, forged.Nodes[1].StartTime = bystander.PID, bystander.StartTime
			if change(&forged); forged.BootID != original.BootID { // no node survives a reboot
				require.NoError(t, network.Kill(original.IDs()))
			}
			require.NoError(t, lab.dir().Write(&forged))

			if opened, err := lab.Open(lab.name); err == nil {
				assert.Equal(t, NodeDead, health(t, opened)[2])
				require.NoError(t, opened.Stop(ctx))
			} else {
				assert.ErrorIs(t, err, problem.NotRunning)
			}
			assert.True(t, alive(bystander))
			require.NoError(t, lab.dir().Write(&original), "the truth, so that the lab is left clean")
		})
	}
}

func TestTwoStopsAtOnce(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	lab.start(t, 4)
	errs := make(chan error, 3)
	var opened []*Network // all before the first one stops it
	for range cap(errs) {
		network, err := lab.Open(lab.name)
		require.NoError(t, err)
		opened = append(opened, network)
	}
	for _, network := range opened {
		go func() { errs <- network.Stop(ctx) }()
	}
	for range cap(errs) {
		assert.NoError(t, <-errs)
	}
	assert.Empty(t, lab.processes())
}

func TestStopDuringStart(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	old := lab.start(t, 2)
	require.NoError(t, old.Stop(ctx))
	started := make(chan error, 1)
	go func() {
		_, err := lab.Start(ctx, lab.options(t, 6))
		started <- err
	}()
	assert.NoError(t, old.Stop(ctx), "the run that was opened is over")
	require.NoError(t, <-started)
	assert.Len(t, lab.processes(), 6, "the new run is not touched by a stop of the old one")
}

func TestStopInterrupted(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	network := lab.start(t, 3)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	assert.ErrorIs(t, network.Stop(ctx), context.Canceled)
	require.NoError(t, network.Stop(within(t, patience)), "and it can be completed")
}

func TestDiedNetworkIsNoticed(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	ctx := within(t, patience)
	network := lab.start(t, 3)
	for _, node := range network.Record().Nodes {
		send(t, node, unix.SIGKILL)
	}
	all, err := lab.Networks(ctx)
	require.NoError(t, err)
	assert.Equal(t, Died, all[0].Condition)

	_, err = lab.Open(lab.name)
	require.ErrorIs(t, err, problem.NotRunning)
	assert.ErrorContains(t, err, "its processes have exited")
	all, err = lab.Networks(ctx)
	require.NoError(t, err)
	assert.NotZero(t, all[0].EndedNS, "it is on record")
	_, err = network.Nodes(ctx)
	assert.ErrorIs(t, err, problem.NotRunning)
	lab.start(t, 2)
}

func TestNetworkThatIsBeingChangedIsNotOver(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	network := lab.start(t, 1)
	lock, err := lab.dir().Lock(t.Context(), 0) // as a restart of the only node does
	require.NoError(t, err)
	send(t, network.Record().Nodes[0], unix.SIGKILL)
	_, why := network.Reload()
	require.ErrorIs(t, why, problem.NotRunning)
	over, err := network.HasEnded(why)
	require.NoError(t, err)
	assert.False(t, over)

	require.NoError(t, lock.Close())
	over, err = network.HasEnded(why)
	assert.True(t, over)
	assert.Equal(t, why, err, "nobody has stopped it")
}

func TestRebootIsNoticed(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	s := sampleRecord()
	s.Network, s.BootID, s.Nodes[0] = lab.name, "an-earlier-one", sleeper(t)
	l, err := lab.dir().Lock(t.Context(), 0)
	require.NoError(t, err)
	require.NoError(t, lab.dir().Write(s))
	l.Close()
	if proc.BootID() == "" {
		return // this system does not tell one boot from another
	}
	_, err = lab.Open(lab.name)
	assert.ErrorIs(t, err, problem.NotRunning)
	lab.start(t, 2)
	assert.True(t, alive(s.Nodes[0]))
}

func TestEndedNetworksDoNotPileUp(t *testing.T) {
	t.Parallel()
	home := StateDir{Path: t.TempDir()}
	write := func(name string, ended int64) {
		l, err := home.dirOf(name).Lock(t.Context(), 0)
		require.NoError(t, err)
		defer l.Close()
		s := sampleRecord()
		s.Network, s.EndedNS = name, ended
		require.NoError(t, home.dirOf(name).Write(s))
	}
	for i := range 40 {
		write(fmt.Sprintf("net%02d", i), int64(1000+i))
	}
	require.NoError(t, os.Mkdir(home.dirOf("killed-start").Path(), 0o700))
	l, err := home.dirOf("last").Lock(t.Context(), 0)
	require.NoError(t, err)
	defer l.Close()
	s := sampleRecord()
	s.Network = "last"
	require.NoError(t, home.dirOf("last").MarkEnded(s))
	all, err := home.Networks(t.Context())
	require.NoError(t, err)
	assert.Len(t, all, statedir.MaxEndedKept)
	assert.Equal(t, "last", all[0].Network)
	assert.Equal(t, "net39", all[statedir.MaxEndedKept-1].Network, "the latest ones stay")
	assert.NoDirExists(t, filepath.Join(home.Path, "net00"))
	assert.NoDirExists(t, filepath.Join(home.Path, "killed-start"))
}
