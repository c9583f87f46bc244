package sim

import (
	"testing"
	"time"

	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
)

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
func TestLongRunWaitsForOpenSuspicions(t *testing.T) {
	testenv.Long(t)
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
	runWith := func(reconnect string, seed uint64) measure.Result {
		protocol := over(t, "swim", "", likeMemberlist+" swim_reconnect="+reconnect)
		return run(t, withFaults(t, protocol, "full", 2, seed, "partition 1 for 2m"))
	}

	longest := 0.0
	for seed := range uint64(10) { // the timers of the reconnects have random phases
		slow := runWith("6m", seed)
		requireFigures(t, figures{"still_dead": 0}, slow)
		longest = max(longest, valueOf(slow, "t_recover"))
	}
	assert.Greater(t, longest, float64(runspec.ObservedPeriods))

	never := runWith("0", 1)
	requireFigures(t, figures{"still_dead": 2}, never)
	assert.InDelta(t, 120+maxRecoveryPeriods, never.Time, 2)
}
