package detection

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"gossip/internal/base/idset"
	"gossip/internal/model/measure"
)

// timeline records the ListingCurves and the periods of a run. All its times are in ns. The methods that record
// something do nothing if the receiver is nil.
type timeline struct {
	affected []int // see Config.Affected

	curves          measure.Series
	suspected, dead idset.Set // the members that the curves currently count

	current map[int]measure.Period // the period in which each accused member is, by ID
	ended   []measure.Period

	poolDeaths []measure.PoolDeath
}

func newTimeline(affected []int) *timeline {
	t := &timeline{affected: affected, curves: make(measure.Series), current: make(map[int]measure.Period)}
	for _, key := range measure.ListingCurves {
		t.curves[key] = measure.Curve{{}}
	}
	return t
}

// update records the listing of a member after a change.
func (t *timeline) update(at time.Duration, member int, listed *listing, isDeadForPool bool) {
	if t == nil {
		return
	}

	suspectedKey, deadKey := measure.SuspectedHealthy, measure.DeadHealthy
	if idset.InList(t.affected, member) {
		suspectedKey, deadKey = measure.SuspectedAffected, measure.DeadAffected
	}
	t.updateCurve(at, suspectedKey, &t.suspected, member, listed.asSuspect.Len() > 0)
	t.updateCurve(at, deadKey, &t.dead, member, listed.asDead.Len() > 0)

	var level measure.Level
	switch {
	case listed.asDead.Len() > 0 && isDeadForPool:
		level = measure.DeadForPool
	case listed.asDead.Len() > 0:
		level = measure.DeadForFew
	case listed.asSuspect.Len() > 0:
		level = measure.Suspected
	}
	t.updatePeriod(at, member, level)
}

// updateCurve adds a point to a curve if a member enters or leaves the set of the members that the curve counts.
func (t *timeline) updateCurve(at time.Duration, key string, counted *idset.Set, member int, counts bool) {
	before := counted.Len()
	counted.Put(member, counts)
	change := counted.Len() - before
	if change == 0 {
		return
	}

	curve := t.curves[key]
	last := curve[len(curve)-1]
	t.curves[key] = append(curve, measure.Point{Time: float64(at), Value: last.Value + float64(change)})
}

// updatePeriod begins a new period if the level of a member has changed. The level 0 means that no node accuses it.
func (t *timeline) updatePeriod(at time.Duration, member int, level measure.Level) {
	period, isAccused := t.current[member]
	if period.Level == level {
		return
	}

	if isAccused {
		period.Until = float64(at)
		t.ended = append(t.ended, period)
		delete(t.current, member)
	}
	if level != 0 {
		t.current[member] = measure.Period{Node: member, Level: level, From: float64(at)}
	}
}

func (t *timeline) addPoolDeath(at time.Duration, member int) {
	if t != nil {
		t.poolDeaths = append(t.poolDeaths, measure.PoolDeath{Node: member, At: float64(at)})
	}
}

// endSettling is called after the settle time. It restarts each curve, each current period and the pool deaths that
// still last at time 0.
func (t *timeline) endSettling(lastingDeaths measure.Counts) {
	if t == nil {
		return
	}

	for key, curve := range t.curves {
		last := curve[len(curve)-1]
		t.curves[key] = measure.Curve{{Value: last.Value}}
	}

	t.ended = nil
	for member, period := range t.current {
		period.From = 0
		t.current[member] = period
	}

	t.poolDeaths = nil
	for _, member := range slices.Sorted(maps.Keys(lastingDeaths)) {
		t.addPoolDeath(0, member)
	}
}

// SetListings adds the ListingCurves, the periods and the pool deaths to the result, if the run has recorded them.
func (d *Meter) SetListings(r *measure.Result, end, unit time.Duration) {
	if d.listings == nil || d.listings.timeline == nil {
		return
	}
	t := d.listings.timeline

	for key, recorded := range t.curves {
		var curve measure.Curve
		for _, p := range recorded {
			curve = append(curve, measure.Point{Time: p.Time / float64(unit), Value: p.Value})
		}

		last := curve[len(curve)-1]
		r.SetCurve(key, append(curve, measure.Point{
			Time: max(last.Time, float64(end)/float64(unit)), Value: last.Value,
		}))
	}
	r.Periods = t.periods(end, unit)

	r.PoolDeaths = slices.Clone(t.poolDeaths)
	for i := range r.PoolDeaths {
		r.PoolDeaths[i].At /= float64(unit)
	}
}

// periods returns all periods as Result.Periods has them. The current periods last until end.
func (t *timeline) periods(end, unit time.Duration) []measure.Period {
	all := append([]measure.Period{}, t.ended...)
	for _, period := range t.current {
		period.Until = max(period.From, float64(end))
		period.IsOpen = true
		all = append(all, period)
	}
	slices.SortStableFunc(all, func(a, b measure.Period) int { return cmp.Compare(a.Node, b.Node) })

	for i := range all {
		all[i].From /= float64(unit)
		all[i].Until /= float64(unit)
	}
	return all
}
