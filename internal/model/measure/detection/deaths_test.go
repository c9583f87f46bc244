package detection

import (
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/catalog"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// fullViewDetection returns the detection of a pool of n nodes, with the other settings of cfg.
func fullViewDetection(t *testing.T, cfg runspec.Config, n int) *Meter {
	var err error
	cfg.Graph, err = topology.Generate(topology.Spec{Kind: topology.Full, N: n})
	require.NoError(t, err)
	cfg.Protocol, err = catalog.NewProtocolOver("swim", "", nil)
	require.NoError(t, err)
	return new(NewMeter(cfg))
}

type figures = map[string]float64

func requireFigures(t *testing.T, want figures, r measure.Result) {
	t.Helper()
	for name, value := range want {
		require.InDelta(t, value, r.ValueOrNaN(name), 1e-9, name)
	}
}

// tell gives a member a state in the lists of some nodes. Each node has found that out by itself.
func tell(d *Meter, second int, member int, state gossip.MemberState, nodes ...int) {
	for _, node := range nodes {
		d.Noticed(Opinion{At: time.Duration(second) * time.Second, Node: node, Member: member, State: state})
	}
}

// deathsAt returns the result of a run that ends at the given second.
func deathsAt(d *Meter, second int, faults fault.Timeline) (r measure.Result) {
	end := time.Duration(second) * time.Second
	d.SetDeaths(&r, faults, end, time.Second)
	d.SetListings(&r, end, time.Second)
	return r
}

func TestPoolDeathNeedsMoreThanHalfOfTheOthers(t *testing.T) {
	d := fullViewDetection(t, runspec.Config{}, 5)
	tell(d, 1, 4, gossip.Dead, 1, 2)
	tell(d, 1, 5, gossip.Dead, 1, 2, 3)
	tell(d, 2, 5, gossip.Alive, 2, 3)

	r := deathsAt(d, 3, nil)
	assert.Equal(t, measure.Deaths{
		Pool: measure.Counts{5: 1}, Private: measure.Counts{4: 1}, Believers: measure.Counts{1: 1, 2: 1},
		Brief: measure.Counts{},
	}, r.Deaths)
	assert.Equal(t, measure.Deaths{
		Pool: measure.Counts{}, Private: measure.Counts{4: 1, 5: 1}, Believers: measure.Counts{1: 2, 2: 1},
		Brief: measure.Counts{},
	}, r.StillDead)
	requireFigures(t, figures{"pool_deaths": 1, "private_deaths": 1, "still_dead": 2}, r)
}

func TestOnlyNodesThatKeepBelievingAreBelievers(t *testing.T) {
	d := fullViewDetection(t, runspec.Config{}, 9)
	tell(d, 10, 8, gossip.Dead, 1, 2)
	tell(d, 10, 9, gossip.Dead, 1, 2, 3)
	tell(d, 12, 8, gossip.Alive, 1, 2)
	tell(d, 12, 9, gossip.Alive, 1, 2)
	tell(d, 13, 9, gossip.Alive, 3)

	r := deathsAt(d, 20, nil)
	want := measure.Deaths{
		Pool: measure.Counts{}, Private: measure.Counts{9: 1}, Believers: measure.Counts{3: 1},
		Brief: measure.Counts{8: 1},
	}
	assert.Equal(t, want, r.Deaths)
	requireFigures(t, figures{"private_deaths": 2}, r)
}

func TestPoolDeathsCountWhileOneNodeNeverWithdraws(t *testing.T) {
	d := fullViewDetection(t, runspec.Config{}, 5)
	tell(d, 1, 5, gossip.Dead, 1)
	for _, second := range []int{10, 30, 35} { // the third death is too close to the second to count
		tell(d, second, 5, gossip.Dead, 2, 3, 4)
		tell(d, second+1, 5, gossip.Alive, 2, 3, 4)
	}
	requireFigures(t, figures{"pool_deaths": 2, "private_deaths": 0}, deathsAt(d, 40, nil))
}

// Each node believes the death for a second, one after the other. No 10 s have more than 3 of the 8 others.
func TestOldWithdrawalsDoNotAddUpToAPoolDeath(t *testing.T) {
	d := fullViewDetection(t, runspec.Config{}, 9)
	for node := 1; node <= 8; node++ {
		tell(d, 5*node, 9, gossip.Dead, node)
		tell(d, 5*node+1, 9, gossip.Alive, node)
	}
	requireFigures(t, figures{"pool_deaths": 0, "private_deaths": 1}, deathsAt(d, 50, nil))
}

func TestPoolDeathsCountWhileOneNodeFlaps(t *testing.T) {
	d := fullViewDetection(t, runspec.Config{}, 5)
	for second := 0; second <= 60; second += 5 {
		believers := []int{1}
		if second%30 == 0 {
			believers = []int{1, 2, 3, 4}
		}
		tell(d, second, 5, gossip.Dead, believers...)
		tell(d, second+1, 5, gossip.Alive, believers...)
	}
	requireFigures(t, figures{"pool_deaths": 3}, deathsAt(d, 70, nil))
}

func TestPoolDeathThatIsRefutedWhileItSpreads(t *testing.T) {
	d := fullViewDetection(t, runspec.Config{Request: measure.Request{Listings: true}}, 5)
	tell(d, 1, 5, gossip.Suspect, 1)
	tell(d, 2, 5, gossip.Dead, 1, 2)
	tell(d, 3, 5, gossip.Alive, 1)
	tell(d, 4, 5, gossip.Dead, 3)
	tell(d, 5, 5, gossip.Alive, 2)

	r := deathsAt(d, 6, nil)
	assert.Equal(t, measure.Counts{5: 1}, r.Deaths.Pool)
	assert.Equal(t, []measure.Period{
		{Node: 5, Level: measure.Suspected, From: 1, Until: 2, IsOpen: false}, {
			Node: 5, Level: measure.DeadForFew, From: 2, Until: 4, IsOpen: false,
		},
		{
			Node: 5, Level: measure.DeadForPool, From: 4, Until: 5, IsOpen: false,
		}, {Node: 5, Level: measure.DeadForFew, From: 5, Until: 6, IsOpen: true},
	}, r.Periods)
}

func TestPausedAndCrashedNodesAreNotPartOfThePool(t *testing.T) {
	for _, kind := range []fault.ChangeKind{fault.Pause, fault.Down} {
		d := fullViewDetection(t, runspec.Config{}, 10)
		d.Apply(&fault.Change{Kind: kind, Nodes: []int{1, 2, 3, 4, 5, 6}})
		tell(d, 1, 10, gossip.Dead, 8, 9)
		assert.Equal(t, measure.Counts{10: 1}, deathsAt(d, 2, nil).Deaths.Pool)
	}
}

func TestPausedBelieversHaveNoVote(t *testing.T) {
	d := fullViewDetection(t, runspec.Config{}, 8)
	tell(d, 1, 8, gossip.Dead, 1, 2, 3)
	d.Apply(&fault.Change{Kind: fault.Pause, Nodes: []int{1, 2, 3}})
	tell(d, 2, 8, gossip.Dead, 4)

	r := deathsAt(d, 3, nil)
	assert.Empty(t, r.Deaths.Pool)
	assert.Equal(t, measure.Counts{8: 1}, r.StillDead.Private)
}

func TestRecoveryFromARestartIsNoFalseDeath(t *testing.T) {
	faults := fault.Timeline{
		{Kind: fault.Down, Nodes: []int{5}},
		{At: 20 * time.Second, Kind: fault.Up, Nodes: []int{5}},
	}
	d := fullViewDetection(t, runspec.Config{}, 5)
	d.Apply(&faults[0])
	tell(d, 19, 5, gossip.Dead, 1)
	d.Apply(&faults[1])
	tell(d, 21, 5, gossip.Dead, 2, 3, 4)

	during := deathsAt(d, 22, faults)
	_, hasRecovered := during.Value("t_recover")
	assert.False(t, hasRecovered)
	assert.Equal(t, measure.Counts{5: 1}, during.StillDead.Pool)

	tell(d, 23, 5, gossip.Alive, 1, 2, 3)
	tell(d, 27, 5, gossip.Alive, 4)
	want := figures{"pool_deaths": 0, "private_deaths": 0, "still_dead": 0, "t_recover": 7}
	requireFigures(t, want, deathsAt(d, 30, faults))
}
