package e2e

import (
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// TestLongASmallOutboxLosesNothing suspends a node until the outboxes of its peers are full and they drop packets
// for it.
func TestLongASmallOutboxLosesNothing(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, row := range reliableProtocols() {
		if row.Name != "flood" && row.Name != "dedup" {
			continue // these protocols queue little for a peer that does not answer
		}
		t.Run(row.Name, func(t *testing.T) {
			t.Parallel()
			o := begin(t, traffic{every: 4 * time.Millisecond, size: 8 << 10},
				append(speaking(row), "--outbox-limit", "64KiB")...)
			o.bulky = true
			o.stall(t, 5, func() { testenv.Until(t, func() error { return o.overflowed(5, 3) }) })
			require.Positive(t, o.overflows(t))
			o.settle(t, o.network)
			t.Logf("%d overflows", o.overflows(t))
		})
	}
}

// overflowed fails until the outbox for a node has been full at enough other nodes.
func (o *ordeal) overflowed(node, others int) error {
	full := 0
	for _, n := range o.network.Record().Nodes {
		log, err := os.ReadFile(o.network.LogPath(n.ID))
		if err != nil {
			return err
		}
		for line := range strings.Lines(string(log)) {
			if strings.Contains(line, "outbox full") &&
				strings.Contains(line, fmt.Sprintf(" peer=%d ", node)) {
				full++
				break
			}
		}
	}
	if full < others {
		return fmt.Errorf("%d outboxes for node %d have been full, not %d", full, node, others)
	}
	return nil
}

// overflows counts full outboxes at all nodes.
func (o *ordeal) overflows(t *testing.T) (sum int64) {
	t.Helper()
	for _, c := range o.clients {
		s, err := c.Status(testenv.Patience(t))
		require.NoError(t, err)
		sum += s.Traffic.Overflows
	}
	return sum
}

// TestLongARestartedNodeGetsALongHistory kills a node of a network that holds 20,000 messages.
func TestLongARestartedNodeGetsALongHistory(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const history = 20_000
	network := startReal(t, topology.Spec{Kind: "circular", N: 5}, "--protocol", "dedup")
	books := newLedger()
	for id := 1; id <= 5; id++ {
		books.joined(id, id%5+1)
		books.stream(t, network, id, traffic{size: 64, most: history / 5})
	}
	for _, s := range books.streams {
		<-s.ended
	}
	// The others need all messages before one of their origins dies.
	for id := 1; id <= 5; id++ {
		a, err := dialNode(t, network, id).Await(testenv.Patience(t),
			wire.AwaitRequest{Messages: history, TimeoutMS: 60_000})
		require.NoError(t, err)
		require.True(t, a.Held)
	}
	o := ordeal{network: network}
	require.NoError(t, o.process(t, 3).Kill())
	begin := time.Now()
	_, err := network.RestartNode(testenv.Patience(t), 3)
	require.NoError(t, err)
	ready := time.Since(begin)
	a, err := dialNode(t, network, 3).Await(testenv.Patience(t),
		wire.AwaitRequest{Messages: history, TimeoutMS: 60_000})
	require.NoError(t, err)
	require.True(t, a.Held, "%d messages", a.Messages)
	t.Logf("restarted after %v, has all after %v", ready, time.Since(begin))
	books.settle(t, network)
}

// TestLongAFastClientWaitsForASlowNetwork publishes at a node whose peers run only half of the time.
func TestLongAFastClientWaitsForASlowNetwork(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	network := startReal(t, topology.Spec{Kind: "circular", N: 4}, "--protocol", "dedup",
		"--outbox-limit", "256KiB")
	o := ordeal{ledger: newLedger(), network: network}
	o.bulky = true
	for id := 1; id <= 4; id++ {
		o.joined(id, id%4+1)
	}
	const messages = 5_000
	s := o.stream(t, network, 1, traffic{size: 4 << 10, most: messages})
	slow := []*os.Process{o.process(t, 2), o.process(t, 4)}
	signal := func(what syscall.Signal) {
		for _, p := range slow {
			require.NoError(t, p.Signal(what))
		}
	}
	t.Cleanup(func() { signal(syscall.SIGCONT) })
	turn := time.NewTicker(20 * time.Millisecond)
	defer turn.Stop()
	for running := true; running; {
		signal(syscall.SIGSTOP)
		<-turn.C
		signal(syscall.SIGCONT)
		select {
		case <-turn.C:
		case <-s.ended:
			running = false
		}
	}
	require.Equal(t, messages, s.count())
	o.settle(t, network)
}
