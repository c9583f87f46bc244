package sim

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/fault"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// newMembership is the type of gossip.MembershipSetup.New.
type newMembership = func(contacts gossip.Peers) gossip.Membership

// wrappedSwim returns dedup over swim, with the constructor of memberships that wrap returns. Each call of prepare
// returns one of swim's own constructors, whose nodes share nothing with those of another one.
func wrappedSwim(t *testing.T, params map[string]string,
	wrap func(prepare func() newMembership) newMembership) *gossip.Protocol {
	row := swim.Membership
	row.Prepare = func(v param.Values) (gossip.MembershipSetup, error) {
		setup, err := swim.Membership.Prepare(v)
		setup.New = wrap(func() newMembership {
			own, _ := swim.Membership.Prepare(v) // the error is err
			return own.New
		})
		return setup, err
	}
	dedup, err := catalog.LookupProtocol("dedup")
	require.NoError(t, err)
	p, err := gossip.NewProtocol(gossip.Selection{Protocol: dedup, Membership: row, Params: params})
	require.NoError(t, err)
	return p
}

type countedContacts struct {
	gossip.Peers
	reads *int
}

func (c countedContacts) At(i int) gossip.NodeID {
	*c.reads++
	return c.Peers.At(i)
}

// If joining, replacing a ring neighbor or the check for the end of a run read whole member lists, a run would take
// time in the square of its nodes. Comparing lists does so by its nature, so it is off.
func TestSwimReadsNoWholeMemberList(t *testing.T) {
	const nodes = 400
	reads := 0
	protocol := wrappedSwim(t, map[string]string{"swim_sync": "0", "swim_suspicion": "1", "swim_retransmit": "1"},
		func(prepare func() newMembership) newMembership {
			create := prepare()
			return func(contacts gossip.Peers) gossip.Membership { return create(countedContacts{contacts, &reads}) }
		})
	cfg := withFaults(t, protocol, "random", nodes, 1, "crash 7")
	cfg.Settle = new(time.Second)
	r := run(t, cfg)
	requireFigures(t, figures{"coverage": 1, "components": 1, "dead_links": 0}, r)
	assert.Less(t, reads/nodes, nodes/4, "a node reads a contact for each packet that it sends to a random member")
}

// A real node has no roster to share, and reads its whole list instead.
func TestSwimDoesTheSameWithoutARoster(t *testing.T) {
	for _, i := range testenv.Cases(t, quickSeeds, *seeds) {
		seed := uint64(i)
		params := map[string]string{"swim_rules": []string{"lifeguard", "memberlist"}[i%2], "swim_sync": "2s"}
		shared := wrappedSwim(t, params, func(prepare func() newMembership) newMembership { return prepare() })
		apart := wrappedSwim(t, params, func(prepare func() newMembership) newMembership {
			return func(contacts gossip.Peers) gossip.Membership { return prepare()(contacts) }
		})
		cfg := stretchedStorm(t, shared, seed)
		want, wantResult := traced(t, NewWorker(), cfg)
		cfg.Protocol = apart
		got, gotResult := traced(t, NewWorker(), cfg)
		require.Equal(t, want, got, "seed %d", seed)
		require.Equal(t, wantResult.Time, gotResult.Time, "seed %d", seed)
	}
}

// stretchedStorm returns a run with random faults that last long enough for nodes to be declared dead.
func stretchedStorm(t *testing.T, protocol *gossip.Protocol, seed uint64) runspec.Config {
	const nodes = 12
	cfg := withFaults(t, protocol, "line", nodes, seed)
	cfg.Faults = randomFaults(rand.New(rand.NewPCG(seed, 0)), nodes)
	for i := range cfg.Faults {
		cfg.Faults[i].At *= 15
	}
	return cfg
}

func TestAnyMemberSkipsNoneThatIsAwayOrGone(t *testing.T) {
	for _, membership := range []string{"swim", "phi"} {
		found := 0
		for _, seed := range testenv.Cases(t, quickSeeds, *seeds) {
			w, timers := NewWorker(), 0
			cfg := stretchedStorm(t, over(t, membership, "", ""), uint64(seed))
			if seed%2 == 1 { // one more node joins during the storm
				cfg.Graph = graph(t, "line", 13, uint64(seed))
				middle := len(cfg.Faults) / 2
				join := fault.Change{At: cfg.Faults[middle].At, Kind: fault.Join, Number: 1000, Nodes: []int{13}}
				cfg.Faults = slices.Insert(cfg.Faults, middle, join)
			}
			cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
				if r.Kind != trace.TimerFired {
					return
				}
				if timers++; timers%50 == 0 {
					found += requireAwayOrGoneVisited(t, w.sim)
				}
			})
			_, err := w.Run(t.Context(), cfg)
			require.NoError(t, err)
		}
		assert.Positive(t, found, membership)
	}
}

// requireAwayOrGoneVisited compares anyMember with a scan of all lists, and returns how many members it has to visit.
func requireAwayOrGoneVisited(t *testing.T, s *simulation) (want int) {
	got := 0
	s.anyMember(func(i uint32, m gossip.Member) bool {
		if s.isAway(i, m.ID) || m.State.Gone() {
			got++
		}
		return false
	})
	for i := range uint32(s.n) {
		for m := range s.nodes[i].Members() {
			if !s.faults.silent(i) && (s.isAway(i, m.ID) || m.State.Gone()) {
				want++
			}
		}
	}
	require.Equal(t, want, got, "seed %d at %d ns", s.cfg.Seed, s.now)
	return want
}
