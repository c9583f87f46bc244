package tuning

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
)

// SilenceCheck holds the longest time for which one node can be silent without a pool death in pauseSurvival of the
// runs. That time is longer for a stall than for a network outage: a stalled node finds the suspicion among its waiting
// packets, whereas a node that was cut off must wait until it is probed again, and has suspected others.
type SilenceCheck struct {
	Simulation
	LongestMS float64 `json:"longest_ms"` // 0 if even the shortest time that was tried, that of Simulation, is too long
}

const minSilenceRuns, maxSilenceRuns = 10, 20

// measuresSilences reports whether the advice has the longest stall and outage. It has them unless the only goals are
// the detection time or the false alarms.
func (q Question) measuresSilences() bool {
	return len(q.Faults) > 0 || q.Goals.Pause > 0 || q.Goals == Goals{}
}

// measureSilences adds the longest stall and outage to the checks of the starting point and of the final settings.
func (a *Advice) measureSilences(ctx context.Context, o Options) (err error) {
	for _, r := range []Result{a.Start, a.final()} {
		if r.Check == nil || r.hasSilences() { // without changes, the two results share their check
			continue
		}

		c := a.net.newChecker(r.Settings, r.Check.Nodes, o)
		r.Check.Stall, err = c.longestSilence(ctx, "a stall", "pause 1 node", c.stalls())
		if err != nil {
			return err
		}
		r.Check.Outage, err = c.longestSilence(ctx, "a network outage", "cut 1 node <-> rest", c.outages())
		if err != nil {
			return err
		}
	}
	return nil
}

func (r Result) hasSilences() bool { return r.Check != nil && r.Check.Outage.Runs > 0 }

// longestSilence tries a fault with one length after the other until the pool survives it. A fault that is too long
// costs only a few runs, because its simulation ends as soon as it has failed.
func (c checker) longestSilence(ctx context.Context, what, fault string, lengths []float64) (
	check SilenceCheck, err error) {
	runs := c.runs(4*c.detectionTime(), minSilenceRuns, maxSilenceRuns) // the node's own suspicions add much work
	mustSurvive := int(math.Ceil(pauseSurvival * float64(runs)))
	c.fatalRuns = runs - mustSurvive + 1

	for _, length := range lengths {
		silence := twoDigits(seconds(length))
		timedFault := fault + " for " + param.FormatDuration(silence)
		until := wholeSeconds(silence.Seconds() + c.detectionTime())
		words := slices.Concat(noMessages, []string{"--fault", timedFault, "--until", until})
		check.Simulation = c.simulation(runs, words, "pool_deaths")

		_, err = c.run(ctx, what, check.Simulation)
		if !errors.Is(err, errPoolDeath) {
			check.LongestMS = text.Milliseconds(silence)
			return check, err
		}
	}
	return check, nil
}

// outages returns the lengths of the outages to try, in seconds and descending. An outage of the whole suspicion
// timeout is left out, because a few runs survive it only by chance.
func (c checker) outages() (lengths []float64) {
	for _, fraction := range []float64{0.85, 0.75, 0.65, 0.5, 0.35, 0.2, 0.1} {
		lengths = append(lengths, fraction*c.minSuspicion())
	}
	return lengths
}

// stalls is like outages, but begins with the time that a failed probe and a suspicion take together.
func (c checker) stalls() []float64 {
	return append([]float64{c.period + c.minSuspicion(), c.minSuspicion()}, c.outages()...)
}

// twoDigits rounds a duration down to two significant digits.
func twoDigits(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d/unit >= 100 {
		unit *= 10
	}
	return d.Truncate(unit)
}
