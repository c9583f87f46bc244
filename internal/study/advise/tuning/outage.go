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

// OutageCheck holds the longest time for which one node can be cut off from all others without a pool death in
// pauseSurvival of the runs. That time is shorter than the longest pause: a paused node finds the suspicion among its
// waiting packets, whereas a node that was cut off must wait until it is probed again, and has suspected others.
type OutageCheck struct {
	Simulation
	OutageMS float64 `json:"outage_ms"` // 0 if even the shortest outage that was tried, that of Simulation, is too long
}

const minOutageRuns, maxOutageRuns = 10, 20

// measureOutages adds the longest outage to the checks of the starting point and of the final settings. It does nothing
// if the only goals are the detection time or the false alarms.
func (a *Advice) measureOutages(ctx context.Context, o Options) (err error) {
	isAskedFor := len(a.Faults) > 0 || a.Goals.PauseMS > 0 || !a.hasGoals()
	for _, r := range []Result{a.Start, a.final()} {
		if !isAskedFor || r.Check == nil || r.hasOutage() { // without changes, the two results share their check
			continue
		}
		r.Check.Outage, err = a.net.newChecker(r.Settings, r.Check.Nodes, o).longestOutage(ctx)
		if err != nil {
			return err
		}
	}
	return nil
}

// longestOutage tries shorter and shorter outages until the pool survives one. An outage that is too long costs only a
// few runs, because its simulation ends as soon as it has failed.
func (c checker) longestOutage(ctx context.Context) (check OutageCheck, err error) {
	runs := c.runs(4*c.detectionTime(), minOutageRuns, maxOutageRuns) // the node's own suspicions add much work
	mustSurvive := int(math.Ceil(pauseSurvival * float64(runs)))
	c.fatalRuns = runs - mustSurvive + 1

	for _, fraction := range []float64{0.85, 0.75, 0.65, 0.5, 0.35, 0.2, 0.1} { // of the suspicion timeout
		outage := twoDigits(seconds(fraction * c.minSuspicion()))
		fault := "cut 1 node <-> rest for " + param.FormatDuration(outage)
		length := outage.Seconds() + c.detectionTime()
		words := slices.Concat(noMessages, []string{"--fault", fault, "--until", wholeSeconds(length)})
		check.Simulation = c.simulation(runs, words, "pool_deaths")

		_, err = c.run(ctx, "a network outage", check.Simulation)
		if !errors.Is(err, errPoolDeath) {
			check.OutageMS = text.Milliseconds(outage)
			return check, err
		}
	}
	return check, nil
}

// twoDigits rounds a duration down to two significant digits.
func twoDigits(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d/unit >= 100 {
		unit *= 10
	}
	return d.Truncate(unit)
}
