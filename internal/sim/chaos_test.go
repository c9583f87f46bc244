package sim

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var seeds = flag.Int("seeds", 15, "how many random fault plans each protocol goes through")

// quickSeeds is how many of them make test runs.
const quickSeeds = 2

func TestLongStorms(t *testing.T) {
	testenv.Long(t)
	t.Run("coverage", TestReliableProtocolsReachAllNodesAfterStorms)
	t.Run("mass", TestMassIsConserved)
	t.Run("memberships", TestStormsOverMemberships)
	t.Run("state", TestStateAfterStorms)
	t.Run("swim without a roster", TestSwimDoesTheSameWithoutARoster)
	t.Run("any member", TestAnyMemberSkipsNoneThatIsAwayOrGone)
}

// randomFaults returns faults that are all over after two seconds. As in a timeline of a plan, only live
// nodes are paused.
func randomFaults(rng *rand.Rand, n int) fault.Timeline {
	moment := func() time.Duration { return time.Duration(rng.Int64N(int64(1900 * ms))) }
	some := func() []int {
		ids := rng.Perm(n)[:1+rng.IntN(n/2)]
		for i := range ids {
			ids[i]++
		}
		slices.Sort(ids)
		return ids
	}
	var plan fault.Timeline
	down := map[int]bool{}
	for number := range 1 + rng.IntN(5) {
		from, to := moment(), moment()
		from, to = min(from, to), max(from, to)+1
		begin := fault.Change{At: from, Number: number, Nodes: some()}
		end := fault.Change{At: to, Number: number, Nodes: begin.Nodes}
		switch rng.IntN(6) {
		case 0:
			begin.Kind, end.Kind = fault.Down, fault.Up
			begin.Nodes = slices.DeleteFunc(begin.Nodes, func(id int) bool { return down[id] })
			for _, id := range begin.Nodes {
				down[id] = true
			}
			end.Nodes = begin.Nodes
		case 1:
			begin.Kind, end.Kind, begin.Groups = fault.Split, fault.SplitEnd, [][]int{begin.Nodes}
		case 2:
			begin.Kind, end.Kind = fault.Cut, fault.CutEnd
			begin.Others, end.Others = some(), nil
			end.Others = begin.Others
		case 3:
			begin.Kind, end.Kind, begin.Factor = fault.Slow, fault.RuleEnd, float64(1+rng.IntN(20))
		case 4:
			begin.Kind, end.Kind = fault.Reset, fault.Reset
		case 5:
			begin.Kind, end.Kind = fault.Pause, fault.Resume
		}
		plan = append(plan, begin, end)
	}
	slices.SortStableFunc(plan, func(a, b fault.Change) int { return int(a.At - b.At) })
	clear(down)
	for i, c := range plan {
		for _, id := range c.Nodes {
			down[id] = c.Kind == fault.Down || c.Kind != fault.Up && down[id]
		}
		if c.Kind == fault.Pause {
			plan[i].Nodes = slices.DeleteFunc(slices.Clone(c.Nodes), func(id int) bool { return down[id] })
		}
	}
	return plan
}

// Nodes crash and restart empty, the network splits and heals, packets get lost in
// one direction, links break. After that, every protocol that guarantees delivery brings all messages that
// any node still has to all nodes.
func TestReliableProtocolsReachAllNodesAfterStorms(t *testing.T) {
	for _, info := range catalog.Protocols() {
		if !info.SpreadsMessages() {
			continue
		}
		t.Run(info.Name, func(t *testing.T) {
			t.Parallel()
			w := NewWorker()
			for _, seed := range testenv.Cases(t, quickSeeds, *seeds) {
				rng := rand.New(rand.NewPCG(uint64(seed), 1))
				n := 4 + rng.IntN(30)
				cfg := runspec.Config{
					Graph: graph(t, "powerlaw", n, uint64(seed)), Seed: uint64(seed),
					Protocol: newProtocol(t, info.Name, "linger", lingerFor(uint64(seed))),
					Network:  link.Settings{Latency: link.Uniform(1*ms, 40*ms)}, Faults: randomFaults(rng, n),
					Until:       10 * time.Minute,
					ThroughWire: seed%2 == 0,
				}
				if seed%3 == 2 {
					cfg.Network.Uploads = &link.Uploads{Rest: 20_000}
					cfg.Network.Processing = link.Uniform(0, 30*ms)
				}
				for k := range 1 + rng.IntN(6) {
					cfg.Messages = append(cfg.Messages, runspec.Message{
						At:     time.Duration(k*rng.IntN(300)) * ms,
						Origin: 1 + rng.IntN(n), Relays: uint8(1 + rng.IntN(2)),
					})
				}
				slices.SortFunc(cfg.Messages, func(a, b runspec.Message) int { return int(a.At - b.At) })
				again := fmt.Sprintf("seed %d; once more: go test ./internal/sim -run '%s' -seeds %d",
					seed, t.Name(), seed+1)
				r, err := w.Run(t.Context(), cfg)
				require.NoError(t, err, again)
				require.Equal(t, n, r.Live, again)
				requireSafe(t, w.sim, again)
				if !info.Reliable {
					continue
				}
				require.NotEqual(t, trace.Expired, r.End, again)
				for i, x := range w.sim.tally.messages {
					if x.original != nil && x.holders > 0 {
						require.Equal(t, n, x.holders, "message %d of %s", i+1, again)
					}
				}
			}
		})
	}
}

// lingerFor lets packets linger in a quarter of the storms.
func lingerFor(seed uint64) string {
	return []string{"0", "0", "0", "30ms", "0", "0", "0", "1s"}[seed%8]
}

// requireSafe checks that nodes have only published messages, each of them once, with paths along links.
func requireSafe(t *testing.T, s *simulation, again string) {
	t.Helper()
	for i := range s.nodes {
		store := s.nodes[i].Store()
		seen := map[gossip.Key]bool{}
		for k := range store.Len() {
			r := store.At(k)
			require.False(t, seen[r.Message.Key], again)
			seen[r.Message.Key] = true
			index, published := s.tally.indexes[r.Message.Key]
			require.True(t, published, again)
			require.Equal(t, textOf(&s.cfg.Messages[index], int(index)), r.Message.Text, again)
			for _, a := range r.Arrivals {
				ids := a.Path.AppendIDs(nil)
				require.EqualValues(t, s.cfg.Messages[index].Origin, ids[0], again)
				require.EqualValues(t, i+1, ids[len(ids)-1], again)
				for h := 1; h < len(ids); h++ {
					require.True(t, s.cfg.Graph.HasEdgeBetween(int64(ids[h-1]), int64(ids[h])), again)
				}
			}
		}
	}
}

// TestMassIsConserved: the mass of nodes, packets in flight and lost packets together stays the same,
// whatever goes wrong.
func TestMassIsConserved(t *testing.T) {
	for _, protocol := range []string{"pushsum", "averaging"} {
		for _, seed := range testenv.Cases(t, quickSeeds, *seeds) {
			rng := rand.New(rand.NewPCG(uint64(seed), 2))
			cfg := runspec.Config{
				Graph: graph(t, topology.Full, 20, 0), Protocol: newProtocol(t, protocol), Seed: uint64(seed),
				Until:   5 * time.Second,
				Network: link.Settings{Latency: link.Uniform(1*ms, 300*ms), Loss: .1, Duplicate: .05, Datagrams: true},
				Faults: slices.DeleteFunc(randomFaults(rng, 20),
					func(c fault.Change) bool { return c.Kind == fault.Up }),
			}
			r := runAndBalanceMass(t, cfg)
			_, ok := r.Value("mass_error")
			require.True(t, ok)
		}
	}
}

func TestARunGoesOnAfterAllNodesWereDown(t *testing.T) {
	all := []int{1, 2, 3, 4}
	for _, info := range catalog.Protocols() {
		cfg := runspec.Config{
			Graph: graph(t, topology.Full, 4, 0), Protocol: newProtocol(t, info.Name), Until: time.Minute,
			Messages: []runspec.Message{{Origin: 1}, {At: 30 * ms, Origin: 1}, {At: time.Second, Origin: 2}},
			Faults: fault.Timeline{{At: 20 * ms, Kind: fault.Down, Nodes: all},
				{At: 50 * ms, Kind: fault.Up, Nodes: all}},
		}
		if !info.SpreadsMessages() {
			cfg.Messages = nil
		}
		r := run(t, cfg)
		assert.Equal(t, 4, r.Live)
		if info.Reliable {
			assert.Equal(t, trace.Quiet, r.End, "%s: the first message is lost", info.Name)
			requireFigures(t, figures{"accepted": 2, "coverage": 0.5}, r)
		}
		cfg.Faults = cfg.Faults[:1]
		assert.Zero(t, run(t, cfg).Live)
	}
}

// Rumor mongers that stop after hearing a message often enough may miss a node, and
// a split network cannot be covered. Both runs end, and say so.
func TestARunThatMissesNodesEndsAsStuck(t *testing.T) {
	stuck := 0
	for seed := range uint64(40) {
		r := run(t, runspec.Config{
			Graph:    graph(t, "imp2d", 64, seed),
			Protocol: newProtocol(t, "rumor", "stop", "heard", "k", "3", "jitter", "0", "max_interval", "0"),
			Seed:     seed,
			Rounds:   settings.Rounds{Synchronous: true}, Messages: []runspec.Message{{Origin: 1}},
		})
		covered, _ := r.Value("coverage")
		assert.Equal(t, covered == 1, r.End == trace.Covered)
		assert.Equal(t, covered < 1, r.End == trace.Stuck)
		if r.End == trace.Stuck {
			stuck++
		}
	}
	assert.Positive(t, stuck, "of 40")
	for _, protocol := range []string{"antientropy", "hybrid"} {
		r := run(t, runspec.Config{
			Graph: graph(t, topology.Circular, 8, 1), Protocol: newProtocol(t, protocol),
			Messages: []runspec.Message{{Origin: 1}},
			Faults:   fault.Timeline{{Kind: fault.Split, Groups: [][]int{{1, 2, 3}}}},
		})
		assert.Equal(t, trace.Stuck, r.End, protocol)
		requireFigures(t, figures{"coverage": 3.0 / 8}, r)
	}
}

// stillness fails if a node does anything between two moments.
type stillness struct {
	t        *testing.T
	nodes    []int
	from, to time.Duration
	seen     int // records of these nodes
}

func (s *stillness) Observe(r trace.Record) {
	if !slices.Contains(s.nodes, int(r.Node)) {
		return
	}
	s.seen++
	if r.Kind != trace.Lost && r.At >= s.from && r.At < s.to {
		assert.Fail(s.t, "a paused node acts", "node %d, %s at %s", r.Node, r.Kind, r.At)
	}
}

// After its pause, a node learns what it missed: links that went down and up, nodes
// that began again, and messages from clients.
func TestAPausedNodeDoesNothingAndCatchesUpLater(t *testing.T) {
	for _, info := range catalog.Protocols() {
		for _, synchronous := range []bool{false, true} {
			cfg := runspec.Config{
				Graph: graph(t, topology.Random, 20, 4), Protocol: newProtocol(t, info.Name), Seed: 4,
				Rounds: settings.Rounds{Synchronous: synchronous},
			}
			if !synchronous {
				cfg.Network.Latency = link.Uniform(5*ms, 20*ms)
			}
			length := cfg.Protocol.RoundLength()
			still := &stillness{t: t, nodes: []int{2, 3, 7}, from: length, to: 9 * length}
			cfg.Observer = still
			cfg.Faults = fault.Timeline{
				{At: still.from, Kind: fault.Pause, Nodes: still.nodes},
				{At: 2 * length, Kind: fault.Pause, Number: 3, Nodes: still.nodes[:1]},
				{At: 3 * length, Kind: fault.Resume, Number: 3, Nodes: still.nodes[:1]}, // the first one goes on
				{At: 3 * length, Kind: fault.Down, Number: 1, Nodes: []int{5, 11}},
				{At: 4 * length, Kind: fault.Split, Number: 2, Groups: [][]int{{2, 4, 6, 8, 10}}},
				{At: 5 * length, Kind: fault.Up, Number: 1, Nodes: []int{5, 11}},
				{At: 6 * length, Kind: fault.SplitEnd, Number: 2, Groups: [][]int{{2, 4, 6, 8, 10}}},
				{At: still.to, Kind: fault.Resume, Nodes: still.nodes},
			}
			if info.SpreadsMessages() {
				cfg.Messages = []runspec.Message{{Origin: 1}, {At: 2 * length, Origin: 2},
					{At: 2 * length, Origin: 12}}
			}
			r := runAndBalanceMass(t, cfg)
			assert.Positive(t, still.seen)
			assert.Equal(t, info.Learns(), r.End == trace.Expired, "%s, synchronous %v", info.Name, synchronous)
			if info.Reliable {
				assert.Equal(t, trace.Covered, r.End, "%s, synchronous %v", info.Name, synchronous)
				requireFigures(t, figures{"accepted": 3, "coverage": 1}, r)
			}
		}
	}
}

// TestNobodyIsPairedWhileItIsPaused, though others may be paired with it: they get no answer, and no mass is
// lost.
func TestNobodyIsPairedWhileItIsPaused(t *testing.T) {
	for _, pairing := range []string{"random", "matching"} {
		protocol := newProtocol(t, "averaging", "pairing", pairing)
		length := protocol.RoundLength()
		still := &stillness{t: t, nodes: []int{2, 3}, from: length, to: 9 * length}
		r := run(t, runspec.Config{
			Graph: graph(t, topology.Full, 10, 0), Protocol: protocol, Rounds: settings.Rounds{Synchronous: true},
			Faults: pause(still.from, still.to, still.nodes...), Observer: still,
		})
		assert.Equal(t, trace.Converged, r.End)
		requireFigures(t, figures{"mass_error": 0}, r)
	}
}

// The paused node lives, so not all are covered.
func TestARunEndsAlthoughANodeStaysPaused(t *testing.T) {
	for _, info := range testenv.Sample(4, catalog.Protocols()) {
		for _, kind := range []string{topology.Full, topology.Random} {
			for _, synchronous := range []bool{false, true} {
				cfg := runspec.Config{
					Graph: graph(t, kind, 20, 4), Protocol: newProtocol(t, info.Name), Seed: 4,
					Rounds: settings.Rounds{Synchronous: synchronous}, Faults: pause(0, 0, 2, 3),
				}
				if info.SpreadsMessages() {
					cfg.Messages = []runspec.Message{{Origin: 1}, {At: ms, Origin: 2}}
				}
				r := run(t, cfg)
				name := fmt.Sprintf("%s, %s, synchronous %v", info.Name, kind, synchronous)
				assert.Equal(t, 20, r.Live, name)
				assert.NotEqual(t, trace.Covered, r.End, name)
				assert.Equal(t, info.Learns(), r.End == trace.Expired, name) // learning has a fixed length
				if info.Reliable {
					requireFigures(t, figures{"accepted": 1, "coverage": 18.0 / 20}, r)
				}
			}
		}
	}
	cfg := runspec.Config{
		Graph: graph(t, topology.Full, onDemandFrom, 0), Protocol: newProtocol(t, "antientropy"),
		Messages: []runspec.Message{{Origin: 1}}, Faults: pause(0, 0, 2),
	}
	assert.Equal(t, trace.Stuck, run(t, cfg).End)
	cfg.Graph = graph(t, topology.Full, 20, 0)
	cfg.Protocol = newProtocol(t, "rumor", "mode", "push", "stop", "never")
	assert.Equal(t, trace.Stuck, run(t, cfg).End)
	// A node that began again asks the paused one for ever.
	cfg.Protocol, cfg.Faults = newProtocol(t, "dedup"), append(pause(time.Second, 0, 2),
		fault.Change{At: 2 * time.Second, Kind: fault.Down, Nodes: []int{3}},
		fault.Change{At: 3 * time.Second, Kind: fault.Up, Nodes: []int{3}})
	assert.Equal(t, trace.Covered, run(t, cfg).End)
}

// Mass that a crash took cannot come back, so the estimates settle at another value.
func TestEstimatesSettleAfterACrashHasTakenMass(t *testing.T) {
	r := run(t, runspec.Config{
		Graph: graph(t, topology.Full, 16, 1), Protocol: newProtocol(t, "averaging"), Error: 1e-6,
		Faults: fault.Timeline{{At: 50 * ms, Kind: fault.Down, Nodes: []int{16}}},
	})
	assert.Equal(t, trace.Settled, r.End)
}
