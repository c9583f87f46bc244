package sim

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/membership/view"
	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// requireConnected runs dedup over HyParView for some time, with each of some seeds.
func requireConnected(t *testing.T, params, kind string, n int, until time.Duration, seeds []uint64,
	faults ...string) {
	t.Helper()
	for _, seed := range seeds {
		cfg := withFaults(t, over(t, "hyparview", "dedup", params), kind, n, seed, faults...)
		cfg.Until = until
		requireFigures(t, figures{"components": 1, "coverage": 1}, run(t, cfg))
	}
}

// The second partition leaves two cliques with full views, which have just asked for a lost peer.
func TestHyParViewHealsSoonAfterTwoShortPartitions(t *testing.T) {
	requireConnected(t, "", "full", 12, 15*time.Second, []uint64{1, 2, 3, 4},
		"partition 1..6 from 0s to 1s", "partition 1..6 from 2s to 3s")
}

// With these seeds the joins form an island whose views are full, and no member is lost.
func TestHyParViewJoinsIslands(t *testing.T) {
	seeds := []uint64{430, 466, 483}
	for _, seed := range seeds {
		cfg := withFaults(t, over(t, "hyparview", "dedup", "active=3 reconnect=0"), "star", 8, seed)
		cfg.Until = time.Second
		requireFigures(t, figures{"components": 2}, run(t, cfg))
	}
	requireConnected(t, "active=3", "star", 8, time.Second, seeds)
}

func TestHyParViewUsesTheOnlyLinksThatWork(t *testing.T) {
	t.Run("one pair", func(t *testing.T) {
		requireConnected(t, "active=3", "line", 20, 3*time.Minute, []uint64{1, 2},
			"cut 1..9 -> 11..20", "cut 10 -> 11..19")
	})
	t.Run("more leaves than places in the view of the hub", func(t *testing.T) {
		var cuts []string
		for id := 2; id < 10; id++ {
			cuts = append(cuts, fmt.Sprintf("cut %d -> %d..10", id, id+1))
		}
		requireConnected(t, "active=3", "full", 10, 3*time.Minute, []uint64{1, 2}, cuts...)
	})
}

// urgentRequests counts the requests since a time that may displace a peer.
func urgentRequests(t *testing.T, cfg runspec.Config, since time.Duration) (count int) {
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.Sent && r.At >= since && r.Packet.Kind == view.Neighbor &&
			r.Packet.Control.Members.Number > 0 {
			count++
		}
	})
	run(t, cfg)
	return count
}

// Neither probes, nor the election of another root, nor lost requests displace peers.
func TestAConnectedHyParViewKeepsItsLinks(t *testing.T) {
	cfg := withFaults(t, over(t, "hyparview", "dedup", ""), "random", 100, 1, "crash 1 at 20s")
	cfg.Until = 2 * time.Minute
	assert.Zero(t, urgentRequests(t, cfg, 25*time.Second))

	cfg = withFaults(t, over(t, "hyparview", "dedup", ""), "line", 11, 1) // one place stays empty
	cfg.Until, cfg.Network.Loss = 5*time.Minute, 0.02
	assert.Zero(t, urgentRequests(t, cfg, 0))
}

// Exchanges outside the views would widen the distribution of the in-degrees.
func TestReconnectionLeavesHealthySamplingAsItIs(t *testing.T) {
	measure := func(t *testing.T, params string) (deviation, clustering float64) {
		for seed := range uint64(4) { // two single runs can differ by a tenth
			cfg := withFaults(t, over(t, "sampling", "rumor", params+" quick_start=0"), "random", 400, seed+1)
			cfg.Settle, cfg.Until = new(40*time.Second), time.Second
			r := run(t, cfg)
			deviation += r.ValueOrNaN("in_degree_sd")
			clustering += r.ValueOrNaN("clustering")
		}
		return deviation, clustering
	}

	for _, params := range testenv.Sample(4, []string{"size=8", "size=30", "timeout=0", "heal=15 swap=0"}) {
		t.Run(params, func(t *testing.T) {
			wantDeviation, wantClustering := measure(t, params+" reconnect=0")
			deviation, clustering := measure(t, params)
			assert.InEpsilon(t, wantDeviation, deviation, 0.12)
			assert.InEpsilon(t, wantClustering, clustering, 0.1)
		})
	}
}

func TestFoundersWithFullViewsRunNoQuickCycles(t *testing.T) {
	for params, isSame := range map[string]bool{"size=8": true, "size=10": false} {
		usual := withFaults(t, over(t, "sampling", "", params), "full", 9, 1)
		slow := withFaults(t, over(t, "sampling", "", params+" quick_start=0"), "full", 9, 1)
		usual.Settle, slow.Settle = new(time.Duration), new(time.Duration)
		usual.Until, slow.Until = time.Second, time.Second

		usualLoad, _ := new(run(t, usual)).Value("member_load")
		slowLoad, _ := new(run(t, slow)).Value("member_load")
		assert.Equal(t, isSame, usualLoad == slowLoad, params)
	}
}

// Without timeouts no member is lost, so only the probes can find the other side, which healing has dropped.
func TestSamplingHealsWithoutLostMembers(t *testing.T) {
	for reconnect, components := range map[string]float64{"0": 2, "5s": 1} {
		protocol := over(t, "sampling", "", "size=16 heal=8 timeout=0 reconnect="+reconnect)
		cfg := withFaults(t, protocol, "random", 60, 1, "partition 1..30 for 1m")
		cfg.Until = 70 * time.Second
		requireFigures(t, figures{"components": components}, run(t, cfg))
	}
}

// Nodes 1 and 30 know each other only through their reserves: their contacts and views are dead.
func TestTheLastSurvivorsFindEachOther(t *testing.T) {
	for name, params := range map[string]string{"sampling": "size=4", "hyparview": "active=3 passive=4"} {
		for seed := range uint64(3) {
			cfg := withFaults(t, over(t, name, "", params), "line", 30, seed, "crash 2..29")
			cfg.Settle, cfg.Until = new(time.Minute), 3*time.Minute
			requireFigures(t, figures{"components": 1, "coverage": 1}, run(t, cfg))
		}
	}
}

// Node 3 has lost node 4, and only node 1 can reach that. Node 1 has never heard of it.
func TestAPeerIsToldOfLostMembers(t *testing.T) {
	for _, name := range []string{"sampling", "hyparview"} {
		x := newStage(t, over(t, name, "", ""), 3, 4)
		x.drops = func(from, to gossip.NodeID, p *gossip.Packet) bool {
			namesIt := p.Kind.OfMembership() &&
				slices.ContainsFunc(p.Control.Members.List, func(d gossip.Descriptor) bool { return d.ID == 4 })
			return min(from, to) < 3 && (max(from, to) == 4 || namesIt)
		}
		x.begin(4, &gossip.PeerList{3})
		x.wait(10 * time.Second)
		hide := x.drops
		x.drops = func(from, to gossip.NodeID, p *gossip.Packet) bool {
			return max(from, to) == 4 || hide(from, to, p)
		}
		x.wait(time.Minute)
		_, known := x.nodes[0].Member(4)
		require.False(t, known, name)
		x.drops = func(from, to gossip.NodeID, _ *gossip.Packet) bool {
			return max(from, to) == 4 && min(from, to) != 1
		}
		x.wait(time.Minute)
		assert.True(t, x.nodes[0].IsPeer(4), name)
	}
}

// opinionsOf counts the live nodes that list a member, by the state that they give it.
func (x *stage) opinionsOf(id gossip.NodeID) map[gossip.MemberState]int {
	opinions := map[gossip.MemberState]int{}
	for i := range x.nodes {
		if m, known := x.nodes[i].Member(id); known && !x.faults.dead[i] {
			opinions[m.State]++
		}
	}
	return opinions
}

func TestAMemberThatLeavesIsNotDeclaredDead(t *testing.T) {
	for name, params := range map[string]string{"sampling": "size=8", "hyparview": ""} {
		t.Run(name, func(t *testing.T) {
			x := newStage(t, over(t, name, "", params), 40, 40)
			for i := uint32(20); i < 40; i++ {
				x.step(i, gossip.Event{Kind: gossip.Quit})
				x.faults.dead[i] = true
				x.wait(50 * ms)
			}
			x.wait(20 * time.Second)
			assert.Zero(t, x.changesTo(gossip.Dead))
			for id := gossip.NodeID(21); id <= 40; id++ {
				assert.Zero(t, x.opinionsOf(id)[gossip.Alive], "member %d", id)
			}

			x.begin(40, &gossip.PeerList{1})
			x.wait(20 * time.Second)
			require.Greater(t, x.opinionsOf(40)[gossip.Alive], 1, "it is back")
			x.isolate(40)
			x.wait(30 * time.Second)
			assert.Positive(t, x.opinionsOf(40)[gossip.Dead])
			assert.Zero(t, x.opinionsOf(40)[gossip.Left])
		})
	}
}

func TestForgedDeparturesRemoveNobodyForGood(t *testing.T) {
	for _, name := range []string{"sampling", "hyparview"} {
		x := newStage(t, over(t, name, "", ""), 12, 12)
		x.wait(10 * time.Second)
		peers := gossip.PeerIDs(x.nodes[0].Peers())
		for id := range gossip.NodeID(12) {
			x.forge(3, view.News, left(id+1, 0))
			if id+1 == 3 { // news of the sender itself is as good as its Goodbye
				peers = slices.DeleteFunc(peers, func(peer int) bool { return peer == 3 })
			}
		}
		x.wait(30 * time.Second)
		assert.Subset(t, gossip.PeerIDs(x.nodes[0].Peers()), peers, name)
		assert.Zero(t, x.changesTo(gossip.Dead), name)
	}
}
