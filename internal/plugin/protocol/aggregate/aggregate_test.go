package aggregate

import (
	"math"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
	"gossip/protocol"
)

func newNode(t *testing.T, id gossip.NodeID, value float64, peers gossip.PeerList, row gossip.ProtocolInfo,
	params string) *gossip.Node {
	t.Helper()
	n, err := gossip.New(gossip.Config{
		ID: id, Peers: &peers, Protocol: gossiptest.NewProtocol(t, row, params), Value: value,
		Rand: gossiptest.NewRand(),
	})
	require.NoError(t, err)
	return n
}

func TestTheStateOfAveragingFitsACacheLine(t *testing.T) {
	assert.LessOrEqual(t, reflect.TypeFor[averaging]().Size(), uintptr(64))
}

// fired runs one cycle of a node that started at time 0, with an interval of a second and no jitter.
func fired(n *gossip.Node, cycle int) []gossip.Action {
	return firedAt(n, time.Duration(cycle)*time.Second)
}

func firedAt(n *gossip.Node, now time.Duration) []gossip.Action {
	return gossiptest.MustStep(n, now, gossip.Event{Kind: gossip.TimerFired, Timer: timerCycle}, nil)
}

func received(n *gossip.Node, from gossip.NodeID, p gossip.Packet) []gossip.Action {
	return gossiptest.MustStep(n, 0, gossip.Event{Kind: gossip.Receive, Peer: from, Packet: &p}, nil)
}

func TestWhatNodesEstimate(t *testing.T) {
	cases := []struct {
		name string
		node *gossip.Node
		want float64
		has  bool
	}{
		{"push-sum", newNode(t, 2, 7, nil, PushSum, ""), 7, true},
		{"node 1 of a sum", newNode(t, 1, 7, nil, PushSum, "weight=one"), 7, true},
		{"another node of a sum", newNode(t, 2, 7, nil, PushSum, "weight=one"), 0, false},
		{"averaging", newNode(t, 2, -7, nil, Averaging, ""), -7, true},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			have, ok := c.node.Estimate()
			assert.Equal(t, c.want, have)
			assert.Equal(t, c.has, ok)
		})
	}
	n := newNode(t, 2, 7, nil, PushSum, "weight=one")
	received(n, 1, gossip.Packet{Kind: Push, SumWeight: gossip.SumWeight{Sum: 1e300, Weight: 1e-300}})
	_, ok := n.Estimate()
	assert.False(t, ok, "the ratio is no number")
	received(n, 1, gossip.Packet{Kind: Push, SumWeight: gossip.SumWeight{Sum: -1e300 + 3, Weight: 1}})
	_, ok = n.Estimate()
	assert.True(t, ok)
}

func TestWhoSettles(t *testing.T) {
	const steady = "interval=1s jitter=0 rounds=2 digits=3"
	push := func(n *gossip.Node, sum float64) {
		received(n, 2, gossip.Packet{Kind: Push, SumWeight: gossip.SumWeight{Sum: sum, Weight: 1}})
	}
	t.Run("after some cycles in which something came that changed nothing", func(t *testing.T) {
		n := newNode(t, 1, 5, []gossip.NodeID{2}, PushSum, steady)
		gossiptest.MustStep(n, 0, gossip.Event{Kind: gossip.Start}, nil)
		cycle := 0
		for _, settled := range []bool{false, true, true} {
			push(n, 5)
			cycle++
			fired(n, cycle)
			assert.Equal(t, settled, n.Settled())
		}
		push(n, 6)
		assert.False(t, n.Settled(), "it moved")
		for range 10 {
			cycle++
			fired(n, cycle)
			assert.False(t, n.Settled(), "nothing came")
		}
		for range 100 {
			push(n, 6)
			cycle++
			fired(n, cycle)
		}
		assert.True(t, n.Settled())
	})
	t.Run("a node without peers", func(t *testing.T) {
		for _, row := range []gossip.ProtocolInfo{PushSum, Averaging} {
			n := newNode(t, 1, 5, nil, row, steady)
			gossiptest.MustStep(n, 0, gossip.Event{Kind: gossip.Start}, nil)
			fired(n, 1)
			fired(n, 2)
			assert.True(t, n.Settled(), row.Name)
		}
	})
	t.Run("whose value has no such digits", func(t *testing.T) {
		n := newNode(t, 1, 1e14, []gossip.NodeID{2}, Averaging, "interval=1s jitter=0 digits=15")
		gossiptest.MustStep(n, 0, gossip.Event{Kind: gossip.Start}, nil)
		for cycle := range 4 {
			value := 1e14 + 0.03125*float64(cycle%2)
			received(n, 3, gossip.Packet{Kind: Exchange, SumWeight: gossip.SumWeight{Sum: value}})
			fired(n, cycle+1)
		}
		assert.True(t, n.Settled())
	})
}

func TestSettledNodesSlowDown(t *testing.T) {
	n := newNode(t, 1, 5, nil, Averaging, "interval=1s max_interval=4s jitter=0 rounds=1")
	gossiptest.MustStep(n, 0, gossip.Event{Kind: gossip.Start}, nil)
	next := func(now time.Duration) time.Duration {
		return firedAt(n, now)[0].At - now
	}
	now := time.Second
	for _, want := range []time.Duration{2, 4, 4} {
		require.Equal(t, want*time.Second, next(now))
		now += want * time.Second
	}
	now -= 3 * time.Second // before the next cycle
	actions := gossiptest.MustStep(n, now, gossip.Event{Kind: gossip.Receive, Peer: 2,
		Packet: &gossip.Packet{Kind: Exchange, SumWeight: gossip.SumWeight{Sum: 6}}}, nil)
	require.Len(t, actions, 2)
	assert.Equal(t, now+time.Second, actions[1].At, "its value moved")
}

func TestPairsChosenByTheDriver(t *testing.T) {
	pairings := map[string]gossip.Pairing{
		"initiate": gossip.NoPairing, "random": gossip.RandomPairs, "matching": gossip.Matchings,
	}
	for pairing, paired := range pairings {
		protocol := gossiptest.NewProtocol(t, Averaging, "pairing="+pairing)
		assert.Equal(t, paired, protocol.Pairing())
		assert.Equal(t, protocol.ContactsPeers(), gossiptest.CountContacts(t, protocol) > 0)
		n := newNode(t, 1, 5, []gossip.NodeID{2}, Averaging, "pairing="+pairing)
		started := gossiptest.MustStep(n, 0, gossip.Event{Kind: gossip.Start}, nil)
		assert.Equal(t, paired == gossip.NoPairing, len(started) > 0, "it sets a timer")
		met := gossiptest.MustStep(n, 0, gossip.Event{Kind: gossip.ExchangeWith, Peer: 2}, nil)
		if paired == gossip.NoPairing {
			assert.Empty(t, met, "it chooses for itself")
			continue
		}
		require.Len(t, met, 1)
		assert.Equal(t, gossip.Packet{Kind: Exchange, SumWeight: gossip.SumWeight{Sum: 5}}, met[0].Packet)
		assert.Empty(t, fired(n, 1))
		for range 4 {
			received(n, 2, gossip.Packet{Kind: Correct})
		}
		assert.True(t, n.Settled(), "each exchange counts as a cycle")
	}
}

// A peer may send the largest allowed values again and again. The packets of the node must still pass the
// checks.
func TestInventedMassStaysWithinBounds(t *testing.T) {
	for _, row := range []gossip.ProtocolInfo{PushSum, Averaging} {
		n := newNode(t, 1, 5, []gossip.NodeID{2}, row, "interval=1s jitter=0")
		gossiptest.MustStep(n, 0, gossip.Event{Kind: gossip.Start}, nil)
		for cycle := range 50 {
			for _, kind := range []*gossip.PacketKind{Push, Correct, Exchange, Correct} {
				p := gossip.Packet{Kind: kind, SumWeight: gossip.SumWeight{Sum: -0x1p1000, Weight: 0x1p1000}}
				for _, a := range append(received(n, 2, p), fired(n, cycle+1)...) {
					if a.Kind == gossip.Send {
						require.NoError(t, n.Check(2, a.Packet))
					}
				}
			}
			estimate, _ := n.Estimate()
			require.False(t, math.IsNaN(estimate) || math.IsInf(estimate, 0))
		}
	}
}

// No LinkUp follows a reset, because the next packet opens a new link.
func TestPushSumKeepsPushingAfterAReset(t *testing.T) {
	for change, wantsPush := range map[protocol.LinkChange]bool{protocol.WentDown: false, protocol.WasReset: true} {
		n := newNode(t, 1, 5, []gossip.NodeID{2}, PushSum, "interval=1s jitter=0")
		gossiptest.MustStep(n, 0, gossip.Event{Kind: gossip.Start}, nil)
		n.Behavior().LinkChanged((*gossip.Env)(n), 2, change)
		assert.Equal(t, wantsPush, fired(n, 1)[0].Packet.Kind == Push, "change %d", change)
	}
}
