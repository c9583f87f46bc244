package epidemic

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

func TestModesOfAntiEntropy(t *testing.T) {
	cases := []struct {
		mode          string
		first, second int
	}{{"push", 20, 40}, {"pull", 40, 20}, {"pushpull", 40, 40}}
	for _, c := range cases {
		t.Run(c.mode, func(t *testing.T) {
			first, second := oneRound(t, c.mode)
			assert.Equal(t, [2]int{c.first, c.second}, [2]int{first, second})
		})
	}
}

// oneRound lets node 1 reconcile with node 2. Each has 20 messages that the other lacks. It returns how many
// they have afterwards.
func oneRound(t *testing.T, mode string) (first, second int) {
	t.Helper()
	net := gossiptest.NewNetwork(t, AntiEntropy, "mode="+mode, 1, []gossiptest.Edge{{1, 2}})
	for i := range 40 {
		id := gossip.NodeID(1 + i%2)
		m := &gossip.Message{Key: gossip.Key{Origin: id, Time: int64(1 + i)}, Text: "x"}
		net.Node(id).Restore(m, 1, gossip.Arrival{Path: gossip.NewPath([]gossip.NodeID{id}), At: net.Now})
	}
	net.Now += time.Second // both cycles are due, but only that of node 1 starts
	net.Step(1, gossip.Event{Kind: gossip.TimerFired, Timer: antiEntropyTimer})
	net.Settle(1000)
	return net.Node(1).Store().Len(), net.Node(2).Store().Len()
}

// TestPullTailIsSquaredAndPushTailDividedByE: if the fraction p of the nodes lacks a message, one round of
// anti-entropy reduces it to p² by pull, and to about p e^{-(1-p)} by push (Demers et al., section 1.3).
func TestPullTailIsSquaredAndPushTailDividedByE(t *testing.T) {
	for mode, want := range map[string]float64{"pull": .01, "push": .0407} {
		t.Run(mode, func(t *testing.T) {
			const n = 4000
			a := antiEntropyRound(t, n, mode)
			got := float64(a) / n
			t.Logf("of .1 that lack it, %.4f do after one round; expected %.4f", got, want)
			assert.InDelta(t, want, got, .012)
		})
	}
}

// antiEntropyRound runs one round with n nodes in a complete graph. A tenth of them lacks a message. All
// nodes act based on the state at the start of the round. It returns how many lack the message afterwards.
func antiEntropyRound(t *testing.T, n int, mode string) int {
	t.Helper()
	protocol := gossiptest.NewProtocol(t, AntiEntropy, "jitter=0 interval=1s mode="+mode)
	nodes := make([]*gossip.Node, n)
	generator := gossiptest.NewRand()
	m := &gossip.Message{Key: gossip.Key{Origin: 1, Time: 1}, Text: "x"}
	for i := range nodes {
		var err error
		id := gossip.NodeID(i + 1)
		nodes[i], err = gossip.New(gossip.Config{ID: id, Peers: gossiptest.AllOthers(id, n), MaxNodes: n,
			Protocol: protocol, Rand: generator})
		require.NoError(t, err)
		gossiptest.MustStep(nodes[i], 0, gossip.Event{Kind: gossip.Start}, nil)
		if i >= n/10 {
			nodes[i].Restore(m, 1, gossip.Arrival{Path: gossip.NewPath([]gossip.NodeID{1, gossip.NodeID(i + 1)})})
		}
	}
	var waiting, repairs []gossiptest.Flight
	collect := func(i int, actions []gossip.Action) {
		for _, a := range actions {
			if a.Kind != gossip.Send {
				continue
			}
			f := gossiptest.Flight{From: gossip.NodeID(i + 1), To: a.Peer, Packet: a.Packet}
			if a.Packet.Kind == gossip.Repair {
				repairs = append(repairs, f) // they take effect at the end
			} else {
				waiting = append(waiting, f)
			}
		}
	}
	for i := range nodes {
		collect(i, gossiptest.MustStep(nodes[i], time.Second,
			gossip.Event{Kind: gossip.TimerFired, Timer: antiEntropyTimer}, nil))
	}
	for len(waiting) > 0 {
		f := waiting[0]
		waiting = waiting[1:]
		collect(int(f.To)-1, gossiptest.MustStep(nodes[f.To-1], time.Second,
			gossip.Event{Kind: gossip.Receive, Peer: f.From, Packet: &f.Packet}, nil))
	}
	for _, f := range repairs {
		gossiptest.MustStep(nodes[f.To-1], time.Second,
			gossip.Event{Kind: gossip.Receive, Peer: f.From, Packet: &f.Packet}, nil)
	}
	lacking := 0
	for _, node := range nodes {
		if node.Store().Len() == 0 {
			lacking++
		}
	}
	return lacking
}

// TestAntiEntropySlowsDownWhenNobodyLacksAnything: the center of a star learns of a message once, and must
// push it to each leaf. It may only slow down when all leaves have it.
func TestAntiEntropySlowsDownWhenNobodyLacksAnything(t *testing.T) {
	const center, last = gossip.NodeID(1), gossip.NodeID(25)
	var star []gossiptest.Edge
	for leaf := center + 1; leaf <= last; leaf++ {
		star = append(star, gossiptest.Edge{center, leaf})
	}
	for _, c := range []struct {
		row    gossip.ProtocolInfo
		params string
	}{
		{AntiEntropy, "mode=push interval=100ms max_interval=1m"},
		{Hybrid, "backstop_mode=push backstop_interval=100ms backstop_max_interval=1m stop=coin k=1"},
	} {
		t.Run(c.row.Name, func(t *testing.T) {
			for seed := range uint64(5) {
				net := gossiptest.NewNetwork(t, c.row, c.params, seed, star)
				slow := func() bool {
					if h, ok := net.Node(center).Behavior().(*hybrid); ok {
						return h.backstop.cycleTimer.Interval() == time.Minute
					}
					return net.Node(center).Behavior().(*antiEntropy).cycleTimer.Interval() == time.Minute
				}
				net.Elapse(5 * time.Minute)
				require.True(t, slow(), "nothing happens")
				key := net.Publish(2, "x", 1)
				net.Elapse(30 * time.Second) // 300 cycles miss a leaf in one of 14,000 cases
				for _, id := range net.IDs() {
					require.True(t, net.HasDelivered(id, key), "node %d, seed %d", id, seed)
				}
				net.Crash(last)
				net.Publish(2, "y", 1)
				net.Elapse(10 * time.Minute)
				require.True(t, slow(), "a peer without a link lacks nothing that can be given")
			}
		})
	}
}
