package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
)

// fullViewDetection returns the detection of a pool of n nodes, with the other settings of cfg.
func fullViewDetection(t *testing.T, cfg Config, n int) *Detection {
	cfg.Graph = graph(t, "full", n, 1)
	cfg.Protocol = over(t, "swim", "", "")
	return new(NewDetection(cfg))
}

// tell gives a member a state in the lists of some nodes. Each node has found that out by itself.
func tell(d *Detection, second int, member int, state gossip.MemberState, nodes ...int) {
	for _, node := range nodes {
		d.Noticed(Opinion{At: time.Duration(second) * time.Second, Node: node, Member: member, State: state})
	}
}

// deathsAt returns the result of a run that ends at the given second.
func deathsAt(d *Detection, second int, faults fault.Timeline) (r Result) {
	end := time.Duration(second) * time.Second
	d.SetDeaths(&r, faults, end, time.Second)
	d.SetListings(&r, end, time.Second)
	return r
}

func TestPoolDeathNeedsMoreThanHalfOfTheOthers(t *testing.T) {
	d := fullViewDetection(t, Config{}, 5)
	tell(d, 1, 4, gossip.Dead, 1, 2)
	tell(d, 1, 5, gossip.Dead, 1, 2, 3)
	tell(d, 2, 5, gossip.Alive, 2, 3)

	r := deathsAt(d, 3, nil)
	assert.Equal(t, Deaths{Counts{5: 1}, Counts{4: 1}, Counts{1: 1, 2: 1}, Counts{}}, r.Deaths)
	assert.Equal(t, Deaths{Counts{}, Counts{4: 1, 5: 1}, Counts{1: 2, 2: 1}, Counts{}}, r.StillDead)
	requireFigures(t, figures{"pool_deaths": 1, "private_deaths": 1, "still_dead": 2}, r)
}

func TestOnlyNodesThatKeepBelievingAreBelievers(t *testing.T) {
	d := fullViewDetection(t, Config{}, 9)
	tell(d, 10, 8, gossip.Dead, 1, 2)
	tell(d, 10, 9, gossip.Dead, 1, 2, 3)
	tell(d, 12, 8, gossip.Alive, 1, 2)
	tell(d, 12, 9, gossip.Alive, 1, 2)
	tell(d, 13, 9, gossip.Alive, 3)

	r := deathsAt(d, 20, nil)
	want := Deaths{Pool: Counts{}, Private: Counts{9: 1}, Believers: Counts{3: 1}, Brief: Counts{8: 1}}
	assert.Equal(t, want, r.Deaths)
	requireFigures(t, figures{"private_deaths": 2}, r)
}

func TestPoolDeathsCountWhileOneNodeNeverWithdraws(t *testing.T) {
	d := fullViewDetection(t, Config{}, 5)
	tell(d, 1, 5, gossip.Dead, 1)
	for _, second := range []int{10, 30, 35} { // the third death is too close to the second to count
		tell(d, second, 5, gossip.Dead, 2, 3, 4)
		tell(d, second+1, 5, gossip.Alive, 2, 3, 4)
	}
	requireFigures(t, figures{"pool_deaths": 2, "private_deaths": 0}, deathsAt(d, 40, nil))
}

// Each node believes the death for a second, one after the other. No 10 s have more than 3 of the 8 others.
func TestOldWithdrawalsDoNotAddUpToAPoolDeath(t *testing.T) {
	d := fullViewDetection(t, Config{}, 9)
	for node := 1; node <= 8; node++ {
		tell(d, 5*node, 9, gossip.Dead, node)
		tell(d, 5*node+1, 9, gossip.Alive, node)
	}
	requireFigures(t, figures{"pool_deaths": 0, "private_deaths": 1}, deathsAt(d, 50, nil))
}

func TestPoolDeathsCountWhileOneNodeFlaps(t *testing.T) {
	d := fullViewDetection(t, Config{}, 5)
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
	d := fullViewDetection(t, Config{Request: Request{Listings: true}}, 5)
	tell(d, 1, 5, gossip.Suspect, 1)
	tell(d, 2, 5, gossip.Dead, 1, 2)
	tell(d, 3, 5, gossip.Alive, 1)
	tell(d, 4, 5, gossip.Dead, 3)
	tell(d, 5, 5, gossip.Alive, 2)

	r := deathsAt(d, 6, nil)
	assert.Equal(t, Counts{5: 1}, r.Deaths.Pool)
	assert.Equal(t, []Period{
		{5, Suspected, 1, 2, false}, {5, DeadForFew, 2, 4, false},
		{5, DeadForPool, 4, 5, false}, {5, DeadForFew, 5, 6, true},
	}, r.Periods)
}

func TestPausedAndCrashedNodesAreNotPartOfThePool(t *testing.T) {
	for _, kind := range []fault.ChangeKind{fault.Pause, fault.Down} {
		d := fullViewDetection(t, Config{}, 10)
		d.Apply(&fault.Change{Kind: kind, Nodes: []int{1, 2, 3, 4, 5, 6}})
		tell(d, 1, 10, gossip.Dead, 8, 9)
		assert.Equal(t, Counts{10: 1}, deathsAt(d, 2, nil).Deaths.Pool)
	}
}

func TestPausedBelieversHaveNoVote(t *testing.T) {
	d := fullViewDetection(t, Config{}, 8)
	tell(d, 1, 8, gossip.Dead, 1, 2, 3)
	d.Apply(&fault.Change{Kind: fault.Pause, Nodes: []int{1, 2, 3}})
	tell(d, 2, 8, gossip.Dead, 4)

	r := deathsAt(d, 3, nil)
	assert.Empty(t, r.Deaths.Pool)
	assert.Equal(t, Counts{8: 1}, r.StillDead.Private)
}

func TestRecoveryFromARestartIsNoFalseDeath(t *testing.T) {
	faults := fault.Timeline{
		{Kind: fault.Down, Nodes: []int{5}},
		{At: 20 * time.Second, Kind: fault.Up, Nodes: []int{5}},
	}
	d := fullViewDetection(t, Config{}, 5)
	d.Apply(&faults[0])
	tell(d, 19, 5, gossip.Dead, 1)
	d.Apply(&faults[1])
	tell(d, 21, 5, gossip.Dead, 2, 3, 4)

	during := deathsAt(d, 22, faults)
	_, hasRecovered := during.Value("t_recover")
	assert.False(t, hasRecovered)
	assert.Equal(t, Counts{5: 1}, during.StillDead.Pool)

	tell(d, 23, 5, gossip.Alive, 1, 2, 3)
	tell(d, 27, 5, gossip.Alive, 4)
	want := figures{"pool_deaths": 0, "private_deaths": 0, "still_dead": 0, "t_recover": 7}
	requireFigures(t, want, deathsAt(d, 30, faults))
}

// In a pool of two, each probe of the paused node fails, but only the first raises a suspicion.
func TestFailedProbesIncludeProbesOfSuspects(t *testing.T) {
	for _, rules := range []string{"lifeguard", "memberlist"} {
		protocol := over(t, "swim", "", "swim_health=false swim_suspicion=100 swim_rules="+rules)
		cfg := withFaults(t, protocol, "full", 2, 1, "pause 2 from 0s")
		cfg.Until = 11 * time.Second
		requireFigures(t, figures{"failed_probes": 10, "false_suspicions": 1}, run(t, cfg))

		cfg.Among = []int{1}
		requireFigures(t, figures{"failed_probes": 0}, run(t, cfg))
	}
}

// A suspicion that a fault has raised can become a death long after the fault. A run must not end before that.
func TestRunWaitsForOpenSuspicions(t *testing.T) {
	protocol := over(t, "swim", "", likeMemberlist)
	lateDeaths := 0
	for seed := range uint64(5) {
		cfg := withFaults(t, protocol, "full", 50, seed, "cut rest -> 2..11 by 70% from 0s to 20s")
		byItself := run(t, cfg)
		cfg.Until = 3 * time.Minute
		long := run(t, cfg)

		assert.Equal(t, long.Deaths, byItself.Deaths, "seed %d", seed)
		if valueOf(long, "t_recover") > 0 {
			lateDeaths++
		}
	}
	assert.Positive(t, lateDeaths)
}

// A slow recovery must not look like a split that lasts.
func TestRunWaitsForASlowRecovery(t *testing.T) {
	runWith := func(reconnect string, seed uint64) Result {
		protocol := over(t, "swim", "", likeMemberlist+" swim_reconnect="+reconnect)
		return run(t, withFaults(t, protocol, "full", 2, seed, "partition 1 for 2m"))
	}

	longest := 0.0
	for seed := range uint64(10) { // the timers of the reconnects have random phases
		slow := runWith("6m", seed)
		requireFigures(t, figures{"still_dead": 0}, slow)
		longest = max(longest, valueOf(slow, "t_recover"))
	}
	assert.Greater(t, longest, float64(maxIdlePeriods))

	never := runWith("0", 1)
	requireFigures(t, figures{"still_dead": 2}, never)
	assert.InDelta(t, 120+maxRecoveryPeriods, never.Time, 2)
}
