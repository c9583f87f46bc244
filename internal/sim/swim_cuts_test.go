package sim

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/membership/view"
	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func (x *stage) peersOf(id gossip.NodeID) []int { return gossip.PeerIDs(x.nodes[id-1].Peers()) }

// overlay returns the peers of each node, by its index.
func (x *stage) overlay() (peers [][]int) {
	for i := range x.nodes {
		peers = append(peers, x.peersOf(gossip.NodeID(i+1)))
	}
	return peers
}

// cutPeers drops the packets from the peers of node 1 to it, or the other way, and returns these peers.
func (x *stage) cutPeers(inward, outward bool) []int {
	peers := x.peersOf(1)
	x.drops = func(from, to gossip.NodeID, _ *gossip.Packet) bool {
		return inward && to == 1 && slices.Contains(peers, int(from)) ||
			outward && from == 1 && slices.Contains(peers, int(to))
	}
	return peers
}

// With 200 nodes, the probes alone would take minutes to find the cut links.
func TestSwimReplacesSilentLinks(t *testing.T) {
	for _, row := range testenv.Sample(3, []struct {
		nodes           int
		inward, outward bool
	}{{8, true, false}, {8, false, true}, {8, true, true}, {200, true, false}, {200, false, true}}) {
		t.Run(fmt.Sprint(row), func(t *testing.T) {
			x := newStage(t, over(t, "swim", "dedup", ""), row.nodes, row.nodes)
			before, cut := x.overlay(), x.cutPeers(row.inward, row.outward)
			x.cfg.Messages = []runspec.Message{{Origin: 1}, {Origin: 2}}
			x.tally.prepare(&x.simulation)
			x.publish(0, 0)
			x.publish(1, 1)
			x.wait(20 * time.Second)
			for i := range x.nodes {
				require.Equal(t, 2, x.nodes[i].Store().Len(), "messages at node %d", i+1)
			}
			for _, id := range cut {
				assert.NotContains(t, x.peersOf(1), id)
				assert.NotContains(t, x.peersOf(gossip.NodeID(id)), 1)
			}
			assert.Zero(t, x.changesTo(gossip.Suspect))

			x.drops = nil
			x.wait(10 * time.Second)
			assert.Equal(t, before, x.overlay(), "the rings return, and no other link stays")
		})
	}
}

func TestSwimFindsSilentLinksWithoutMessages(t *testing.T) {
	x := newStage(t, over(t, "swim", "dedup", ""), 12, 12)
	cut := x.cutPeers(true, false)
	x.wait(30 * time.Second)
	assert.NotEmpty(t, x.peersOf(1))
	for _, id := range cut {
		assert.NotContains(t, x.peersOf(1), id)
	}
}

// The first three helpers of a probe can all be cut off from its target.
func TestSwimSuspectsNobodyWhomAHelperReaches(t *testing.T) {
	for _, params := range []string{"rings=2", "rings=0"} {
		x := newStage(t, over(t, "swim", "hybrid", params), 12, 12)
		before := x.overlay()
		x.drops = func(from, to gossip.NodeID, _ *gossip.Packet) bool { return to == 1 && from > 2 }
		x.wait(time.Minute)
		assert.Zero(t, x.changesTo(gossip.Suspect), params)
		assert.Equal(t, []int{2}, x.peersOf(1), params)
		x.drops = nil
		x.wait(10 * time.Second)
		assert.Equal(t, before, x.overlay(), params)
	}
}

// Node 1 hears only node 2, and so becomes silent for the others. They still ask only k helpers.
func TestSwimAsksTheGivenNumberOfHelpers(t *testing.T) {
	x := newStage(t, over(t, "swim", "hybrid", "indirect=2"), 12, 12)
	requests := make(map[[2]uint32]int) // by the prober and the number of its probe
	x.drops = func(from, to gossip.NodeID, p *gossip.Packet) bool {
		if p.Kind == view.PingFor && p.Control.Members.Number != 0 { // 0 reports a silent link, and is no probe
			requests[[2]uint32{uint32(from), p.Control.Members.Number}]++
		}
		return to == 1 && from > 2
	}

	x.wait(time.Minute)
	assert.Equal(t, 2, slices.Max(slices.Collect(maps.Values(requests))))
}

func TestSwimChecksCostLittle(t *testing.T) {
	load := func(messages int) float64 {
		cfg := withFaults(t, over(t, "swim", "dedup", "sync=0"), "full", 30, 1)
		cfg.Messages, cfg.Until, cfg.Settle = nil, time.Minute, new(30*time.Second)
		for i := range time.Duration(messages) {
			cfg.Messages = append(cfg.Messages, runspec.Message{At: i * time.Second, Origin: 1})
		}
		r := run(t, cfg)
		packets, _ := r.Value("member_load")
		return packets
	}
	assert.InDelta(t, 2, load(0), 0.01, "a Ping and an Ack in each period")
	assert.Less(t, load(60), 2.25)
}

// cutsAllBut returns the faults that cut one direction between all pairs of nodes but some.
func cutsAllBut(n int, works func(a, b int) bool) (faults []string) {
	for a := 1; a <= n; a++ {
		var others []string
		for b := a + 1; b <= n; b++ {
			if !works(a, b) {
				others = append(others, fmt.Sprint(b))
			}
		}
		if len(others) > 0 {
			faults = append(faults, fmt.Sprintf("cut %d -> %s", a, strings.Join(others, ",")))
		}
	}
	return faults
}

func TestLongSwimConnectsAnyConnectedGraph(t *testing.T) {
	testenv.Long(t)
	TestSwimConnectsAnyConnectedGraph(t)
}

// Few pairs work, and these are seldom neighbors on a ring. Nodes declare most others dead.
func TestSwimConnectsAnyConnectedGraph(t *testing.T) {
	for _, seed := range testenv.Cases(t, 2, 10) {
		rng := rand.New(rand.NewPCG(uint64(seed), 1))
		n := 10 + 2*seed
		parent := make([]int, n+1)
		for id := 2; id <= n; id++ {
			parent[id] = 1 + rng.IntN(id-1)
		}
		for name, works := range map[string]func(a, b int) bool{
			"tree":   func(a, b int) bool { return parent[b] == a },
			"groups": func(a, b int) bool { return (a <= n/2) == (b <= n/2) || a == 1 && b == n },
		} {
			protocol := over(t, "swim", "dedup", fmt.Sprint("rings=", 1+seed%2))
			cfg := withFaults(t, protocol, "full", n, uint64(seed), cutsAllBut(n, works)...)
			cfg.Messages, cfg.Until = []runspec.Message{{Origin: 1}, {At: 90 * time.Second, Origin: n}}, 2*time.Minute
			r := run(t, cfg)
			coverage, _ := r.Value("coverage")
			parts, _ := r.Value("components")
			assert.Equal(t, []float64{1, 1}, []float64{coverage, parts}, "%s, seed %d", name, seed)
		}
	}
}
