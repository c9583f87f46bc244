package sim

import (
	"cmp"
	"slices"
	"time"
)

// The keys of four curves in Result.Series. Each counts the members that at least one live node lists as suspect or as
// dead, among the affected or among the healthy members; see Config.Affected. The curves have every change, because
// samples would miss a member that is dead for only a moment.
const (
	SuspectedAffected = "suspected affected members"
	SuspectedHealthy  = "suspected healthy members"
	DeadAffected      = "dead affected members"
	DeadHealthy       = "dead healthy members"
)

// ListingCurves has the keys of the curves that Request.Listings asks for.
var ListingCurves = []string{SuspectedAffected, SuspectedHealthy, DeadAffected, DeadHealthy}

// Level says how seriously the other nodes accuse a member.
type Level uint8

// The levels. Sweep parts store these numbers.
const (
	Suspected   Level = iota + 1 // some node lists the member as suspect, and none as dead
	DeadForFew                   // at most half of the other running nodes list the member as dead
	DeadForPool                  // more than half of them do
)

// Period is a time during which a member was accused at one level. It has no length if the pool believed a death
// that was refuted while it spread.
type Period struct {
	Node  int     `json:"node"`
	Level Level   `json:"level"`
	From  float64 `json:"from"`
	Until float64 `json:"until"`

	// IsOpen says that the run ended before the period. Until cannot tell that, because a run may end at a recovery.
	IsOpen bool `json:"open,omitzero"`
}

// timeline records the ListingCurves and the periods of a run. All its times are in ns. The methods that record
// something do nothing if the receiver is nil.
type timeline struct {
	affected []int // see Config.Affected

	curves          Series
	suspected, dead idSet // the members that the curves currently count

	current map[int]Period // the period in which each accused member is, by ID
	ended   []Period
}

func newTimeline(affected []int) *timeline {
	t := &timeline{affected: affected, curves: make(Series), current: make(map[int]Period)}
	for _, key := range ListingCurves {
		t.curves[key] = Curve{{}}
	}
	return t
}

// update records the listing of a member after a change.
func (t *timeline) update(at time.Duration, member int, listed *listing, isDeadForPool bool) {
	if t == nil {
		return
	}

	suspectedKey, deadKey := SuspectedHealthy, DeadHealthy
	if isListed(t.affected, member) {
		suspectedKey, deadKey = SuspectedAffected, DeadAffected
	}
	t.updateCurve(at, suspectedKey, &t.suspected, member, listed.asSuspect.len > 0)
	t.updateCurve(at, deadKey, &t.dead, member, listed.asDead.len > 0)

	var level Level
	switch {
	case listed.asDead.len > 0 && isDeadForPool:
		level = DeadForPool
	case listed.asDead.len > 0:
		level = DeadForFew
	case listed.asSuspect.len > 0:
		level = Suspected
	}
	t.updatePeriod(at, member, level)
}

// updateCurve adds a point to a curve if a member enters or leaves the set of the members that the curve counts.
func (t *timeline) updateCurve(at time.Duration, key string, counted *idSet, member int, counts bool) {
	before := counted.len
	counted.set(member, counts)
	change := counted.len - before
	if change == 0 {
		return
	}

	curve := t.curves[key]
	last := curve[len(curve)-1]
	t.curves[key] = append(curve, Point{Time: float64(at), Value: last.Value + float64(change)})
}

// updatePeriod begins a new period if the level of a member has changed. The level 0 means that no node accuses it.
func (t *timeline) updatePeriod(at time.Duration, member int, level Level) {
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
		t.current[member] = Period{Node: member, Level: level, From: float64(at)}
	}
}

// endSettling is called after the settle time. It restarts each curve and each current period at time 0.
func (t *timeline) endSettling() {
	if t == nil {
		return
	}

	for key, curve := range t.curves {
		last := curve[len(curve)-1]
		t.curves[key] = Curve{{Value: last.Value}}
	}

	t.ended = nil
	for member, period := range t.current {
		period.From = 0
		t.current[member] = period
	}
}

// SetListings adds the ListingCurves and the periods to the result, if the run has recorded them.
func (d *Detection) SetListings(r *Result, end, unit time.Duration) {
	if d.listings == nil || d.listings.timeline == nil {
		return
	}
	t := d.listings.timeline

	for key, recorded := range t.curves {
		var curve Curve
		for _, p := range recorded {
			curve = append(curve, Point{Time: p.Time / float64(unit), Value: p.Value})
		}

		last := curve[len(curve)-1]
		r.SetCurve(key, append(curve, Point{Time: max(last.Time, float64(end)/float64(unit)), Value: last.Value}))
	}
	r.Periods = t.periods(end, unit)
}

// periods returns all periods as Result.Periods has them. The current periods last until end.
func (t *timeline) periods(end, unit time.Duration) []Period {
	all := append([]Period{}, t.ended...)
	for _, period := range t.current {
		period.Until = max(period.From, float64(end))
		period.IsOpen = true
		all = append(all, period)
	}
	slices.SortStableFunc(all, func(a, b Period) int { return cmp.Compare(a.Node, b.Node) })

	for i := range all {
		all[i].From /= float64(unit)
		all[i].Until /= float64(unit)
	}
	return all
}
