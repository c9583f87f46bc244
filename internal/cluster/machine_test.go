package cluster

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/test/testenv"
)

// startAs starts a network, and records it as if the change had been true at its start. The nodes are killed
// at the end of the test.
func (l lab) startAs(t *testing.T, change func(*record.Network)) *Network {
	network := l.start(t, 2)
	t.Cleanup(func() { assert.NoError(t, network.Kill([]int{1, 2})) })
	forged := network.Record()
	change(&forged)
	require.NoError(t, l.dir().Write(&forged))
	return network
}

func onLogin2(s *record.Network) {
	s.BootID, s.Machine.Name, s.Machine.ID = "another", "login2", "another"
}

func inAContainer(s *record.Network) { s.Machine.Namespaces = "pid:[1]" }

// assertLeftAlone checks that no command takes the network for dead, replaces it, or writes its state.
func (l lab) assertLeftAlone(t *testing.T, where string) {
	t.Helper()
	ctx := within(t, patience)
	before, err := os.ReadFile(l.dir().RecordPath())
	require.NoError(t, err)

	_, err = l.Open(l.name)
	assert.ErrorContains(t, err, where)
	assert.NotErrorIs(t, err, problem.NotRunning)
	assert.ErrorContains(t, l.Stop(ctx, l.name), where)
	var warning string
	l.Warn = func(n note.Note) { warning = n.Text }
	stopped, err := l.StopAll(ctx)
	assert.NoError(t, err)
	assert.Empty(t, stopped)
	assert.Contains(t, warning, where)
	_, err = l.Start(ctx, l.options(t, 2))
	assert.ErrorIs(t, err, problem.Busy)
	_, _, err = l.Resume(ctx, ResumeOptions{StartOptions: StartOptions{Network: l.name}})
	assert.ErrorIs(t, err, problem.Busy)
	all, err := l.Networks(ctx)
	require.NoError(t, err)
	assert.Equal(t, Elsewhere, all[0].Condition)
	assert.Contains(t, all[0].Problem, where)

	after, err := os.ReadFile(l.dir().RecordPath())
	require.NoError(t, err)
	assert.Equal(t, string(before), string(after))
}

func TestANetworkThatRunsElsewhereIsLeftAlone(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		change func(*record.Network)
		where  string
	}{
		"another machine":        {onLogin2, "it runs on login2"},
		"another container":      {inAContainer, "it runs in another container"},
		"a clone of the machine": {func(s *record.Network) { s.BootID = "another" }, "it runs on "},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			lab := newLab(t)
			lab.startAs(t, test.change)
			lab.assertLeftAlone(t, test.where)
			_, err := lab.Forget(t.Context(), lab.name)
			assert.ErrorContains(t, err, test.where)
			assert.Len(t, lab.processes(), 2)
		})
	}
}

// Some network file systems show no locks of other machines, so a free lock proves nothing.
func TestOnlyTheUserCanSayThatAnotherMachineIsGone(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	require.NoError(t, lab.startAs(t, onLogin2).Kill([]int{1, 2}))
	lab.assertLeftAlone(t, "it was started on login2, and may still run there")
	_, err := lab.Open(lab.name)
	assert.Contains(t, text.Target{}.HintOf(err), "gossip stop-network --forget -N "+lab.name)

	machine, err := lab.Forget(t.Context(), lab.name)
	require.NoError(t, err)
	assert.Equal(t, "login2", machine)
	assert.Equal(t, statedir.CurrentMachine(), lab.start(t, 2).Record().Machine)
}

func TestTheEndOfAContainerIsNoticed(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	require.NoError(t, lab.startAs(t, inAContainer).Kill([]int{1, 2}))
	_, err := lab.Open(lab.name)
	assert.ErrorIs(t, err, problem.NotRunning)
}

func TestANetworkThatIsWronglyRecordedAsEndedCanBeStopped(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*record.Network){
		"by an earlier version in a container": func(s *record.Network) {
			s.Machine, s.Died, s.EndedNS = record.Machine{}, true, 1
		},
		"by Forget": func(s *record.Network) { s.Forgotten, s.EndedNS = true, 1 },
	} {
		t.Run(name, func(t *testing.T) {
			lab := newLab(t)
			lab.startAs(t, change)
			all, err := lab.Networks(t.Context())
			require.NoError(t, err)
			assert.Equal(t, Running, all[0].Condition)
			require.NoError(t, lab.Stop(within(t, patience), lab.name))
			assert.Empty(t, lab.processes())
		})
	}
}

// It has neither a record of its machine nor a presence file, and its processes cannot be found from here.
func TestANetworkOfAnEarlierVersionIsFoundByItsPorts(t *testing.T) {
	testenv.NeedLinux(t, "has containers that hide processes but share ports")
	t.Parallel()
	lab := newLab(t)
	lab.startAs(t, func(s *record.Network) {
		s.Machine = record.Machine{}
		s.Nodes[0].StartTime++
		s.Nodes[1].StartTime++
	})
	require.NoError(t, os.Remove(lab.dir().PresencePath()))
	lab.assertLeftAlone(t, "it runs in another container")
}
