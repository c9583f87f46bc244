package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/model/fault"
	"gossip/internal/test/testenv"
)

// signalFromOutside signals a node without its Network, and waits for the effect.
func signalFromOutside(t *testing.T, n *Network, id int, sig unix.Signal) {
	t.Helper()
	require.NoError(t, statedir.ProcessOf(nodeOf(t, n, id)).SignalAndWait(sig))
}

func TestMonitorNamesTheNodeAndTheCause(t *testing.T) {
	t.Parallel()
	n := newLab(t).start(t, 3)
	monitor := n.Monitor()
	require.NoError(t, monitor.Check())

	signalFromOutside(t, n, 3, unix.SIGSTOP)
	assert.EqualError(t, monitor.Check(), "node 3 was suspended from outside (SIGSTOP)")
	assert.ErrorIs(t, monitor.Check(), problem.TimedOut)

	signalFromOutside(t, n, 2, unix.SIGKILL)
	assert.ErrorContains(t, monitor.Check(), "node 2 was killed by SIGKILL")
	assert.ErrorIs(t, monitor.Check(), problem.Failed)
}

func TestLongMonitorDoesNotBlameFaults(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	n := newLab(t).start(t, 5)
	monitor := n.Monitor()

	// Check without a pause, to catch the moments within a change.
	faultsDone := make(chan struct{})
	checked := make(chan error)
	go func() {
		var err error
		for isDone := false; !isDone && err == nil; err = monitor.Check() {
			select {
			case <-faultsDone:
				isDone = true
			default:
			}
		}
		checked <- err
	}()

	faults := fault.Timeline{
		{Number: 1, Kind: fault.Down, Nodes: []int{1}},
		{Number: 2, Kind: fault.Pause, Nodes: []int{2}},
		{Number: 3, Kind: fault.Down, Nodes: []int{3}, IsOrderly: true},
	}
	ctx := within(t, patience)
	assert.NoError(t, n.RunFaults(ctx, faults, func(record.Fault) {}))
	_, err := n.Heal(ctx)
	assert.NoError(t, err)
	assert.NoError(t, n.Kill([]int{4}))
	close(faultsDone)
	require.NoError(t, <-checked)

	// The nodes are monitored again after their faults.
	signalFromOutside(t, n, 2, unix.SIGSTOP)
	assert.ErrorContains(t, monitor.Check(), "node 2 was suspended")
	signalFromOutside(t, n, 1, unix.SIGKILL)
	assert.ErrorContains(t, monitor.Check(), "node 1 was killed by SIGKILL")
}

func TestAStartNamesASuspendedNode(t *testing.T) {
	t.Parallel()
	lab := newLab(t)
	o := lab.options(t, 3)
	o.NodeArgs = []string{"--fault", "suspend@2"}

	// On a busy machine, the time may run out before the node has suspended itself. Then try with more time.
	const want = "node 2 did not start: it was suspended from outside (SIGSTOP)"
	var err error
	for o.ReadyTimeout = 300 * time.Millisecond; o.ReadyTimeout < patience; o.ReadyTimeout *= 2 {
		_, err = lab.Start(within(t, patience), o)
		require.ErrorIs(t, err, problem.TimedOut)
		if err.Error() == want {
			break
		}
	}
	assert.EqualError(t, err, want)
}

func TestLastEntryOfALog(t *testing.T) {
	const started = "time=1 level=INFO msg=\"node started\"\n"
	for log, want := range map[string]string{
		"":      "",
		started: "",
		started + "time=2 level=WARN msg=\"link lost\"\n":         "",
		started + "time=2 level=INFO msg=\"node stopped\"\n":      `level=INFO msg="node stopped"`,
		started + "time=2 level=ERROR msg=full\n":                 "level=ERROR msg=full",
		started + "\nfatal error: out of memory\n\ngoroutine 1\n": "fatal error: out of memory",
		"panic: of an earlier process\n" + started:                "",
	} {
		assert.Equal(t, want, lastEntry(log), log)
	}
}
