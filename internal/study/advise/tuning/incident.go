package tuning

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
)

// rejoinInterval is the remedy for a pool that stays split. It is the value of Serf.
const rejoinInterval = 30 * time.Second

func (s Settings) reconnectsRarely() bool { return s.Reconnect == 0 || s.Reconnect > rejoinInterval }

// searchIncident replays the incident, and sets Recommended to the first remedy that leaves no pool death and meets the
// other goals. The search for the other goals must have run, because the remedies are based on its result.
func (a *Advice) searchIncident(ctx context.Context, r *replayer, assess assessor) (err error) {
	base := a.final().Settings
	if a.Start.Incident, err = r.replayStart(ctx); err != nil {
		return err
	}

	a.StaysSplit = base.reconnectsRarely() && r.faultsEnd && a.Start.Incident.Outcome.StillDead > 0
	if a.StaysSplit {
		base.Reconnect = rejoinInterval
	}
	if a.missesGoals() {
		return a.setClosest(ctx, r, base, assess)
	}

	remedies := r.net.remedies(base, a.Goals, r.silences)
	a.Recommended, err = a.firstRemedy(ctx, r, remedies, assess)
	if err != nil {
		return err
	}
	if a.Recommended != nil {
		a.Repair = r.culprits(a.Recommended.Incident.Outcome, believers)
		return nil
	}

	a.hasNoRemedy = true
	a.detectLimitMS = r.net.detectLimitMS(base, a.Goals)
	if err := a.setClosest(ctx, r, base, assess); err != nil {
		return err
	}

	outcome := a.final().Incident.Outcome
	a.Repair = r.culprits(outcome, deadForPool)
	a.isMutual = slices.Equal(a.Repair, r.culprits(outcome, believers))
	return a.findProtectable(ctx, *r, remedies)
}

// firstRemedy returns the first of the remedies that leaves no pool death and meets the goals, or nil.
func (a *Advice) firstRemedy(ctx context.Context, r *replayer, remedies []Settings, assess assessor) (*Result, error) {
	for _, s := range remedies {
		if s == a.Start.Settings {
			if a.Start.Incident.Outcome.PoolDeaths == 0 {
				return new(a.Start), nil
			}
			continue
		}

		check, err := r.try(ctx, s)
		if errors.Is(err, errPoolDeath) {
			a.Unhelpful = append(a.Unhelpful, s)
			continue
		}
		if err != nil {
			return nil, err
		}

		result, err := assess(s)
		result.Incident = check
		if err != nil || result.acceptable() || !a.hasGoals() {
			return &result, err
		}
		a.Rejected = append(a.Rejected, result)
	}
	return nil, nil
}

// setClosest sets Closest to settings that miss some goal, unless they are those of the starting point.
func (a *Advice) setClosest(ctx context.Context, r *replayer, s Settings, assess assessor) error {
	if s == a.Start.Settings {
		return a.endWithStart(ctx, r)
	}

	result, err := assess(s)
	if err != nil {
		return err
	}
	result.Incident, err = r.replay(ctx, s)
	a.Closest = &result
	return err
}

// endWithStart completes the replay of the starting point, since the advice now rests on it.
func (a *Advice) endWithStart(ctx context.Context, r *replayer) (err error) {
	if a.Start.Incident.Runs < r.runs {
		a.Start.Incident, err = r.replay(ctx, a.Start.Settings)
	}
	if a.Closest != nil {
		a.Closest = new(a.Start) // the earlier copy lacks the incident
	}
	return err
}

// findProtectable sets Protectable to the members other than Repair, if some remedy protects all of them. It changes
// only its own copy of the replayer.
func (a *Advice) findProtectable(ctx context.Context, r replayer, remedies []Settings) error {
	needsRepair := func(id int) bool { return slices.Contains(a.Repair, id) }
	others := slices.DeleteFunc(slices.Clone(r.members), needsRepair)
	if len(a.Repair) == 0 || len(others) == 0 {
		return nil
	}

	deaths := a.final().Incident.Outcome.summary.Deaths.Pool
	if !slices.ContainsFunc(others, func(id int) bool { return deaths[id] > 0 }) {
		a.Protectable = others
		return nil
	}

	r.question.Among = selection(others)
	for _, s := range remedies[1:] { // the deaths above are those with the first remedy
		_, err := r.try(ctx, s)
		if !errors.Is(err, errPoolDeath) {
			a.Protectable = others
			return err
		}
	}
	return nil
}

// selection writes ascending IDs as --among takes them.
func selection(ids []int) string { return strings.ReplaceAll(text.Ranges(ids), " ", "") }

func deadForPool(d measure.Deaths) measure.Counts { return d.Pool }
func believers(d measure.Deaths) measure.Counts   { return d.Believers }

// culprits returns the nodes that stand out in some counts of the runs, ascending: those that most runs count. If the
// deaths are too rare for that, it returns the nodes that several runs count, unless the faults draw their nodes.
func (r *replayer) culprits(o Outcome, countsOf func(measure.Deaths) measure.Counts) []int {
	runsWith := measure.Counts{}
	for _, run := range o.runs {
		for id := range countsOf(run.Deaths) {
			runsWith[id]++
		}
	}

	countedIn := func(runs int) []int {
		ids := slices.Sorted(maps.Keys(runsWith))
		return slices.DeleteFunc(ids, func(id int) bool { return runsWith[id] < runs })
	}
	nodes := countedIn(len(o.runs)/2 + 1)
	if len(nodes) == 0 && !r.wording.DrawsNodes {
		nodes = countedIn(2) // any node can miss a refutation once
	}

	if 2*len(nodes) > r.net.nodes {
		return nil // most nodes suffer, so they are not the cause
	}
	return nodes
}
