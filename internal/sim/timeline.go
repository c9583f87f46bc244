package sim

import (
	"time"

	"gossip/internal/core/gossip"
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

// listings records the ListingCurves from the opinions of the nodes. The methods that record something do nothing if
// the receiver is nil.
type listings struct {
	curves   Series           // the times are in ns
	affected []int            // see Config.Affected
	byMember map[int]*listing // the listing of each member, by ID
}

// listing has the nodes that list one member as suspect, and the nodes that list it as dead.
type listing struct{ asSuspect, asDead idSet }

func newListings(affected []int) *listings {
	l := &listings{curves: make(Series), affected: affected, byMember: make(map[int]*listing)}
	for _, key := range ListingCurves {
		l.curves[key] = Curve{{}}
	}
	return l
}

func (l *listings) note(o Opinion) {
	if l == nil {
		return
	}

	listed := l.byMember[o.Member]
	if listed == nil {
		listed = new(listing)
		l.byMember[o.Member] = listed
	}

	suspected, dead := SuspectedHealthy, DeadHealthy
	if isListed(l.affected, o.Member) {
		suspected, dead = SuspectedAffected, DeadAffected
	}
	l.update(o, gossip.Suspect, &listed.asSuspect, suspected)
	l.update(o, gossip.Dead, &listed.asDead, dead)
}

// update applies an opinion to nodes, the set of the nodes that list o.Member in the given state. It adds a point to
// the curve with this key if the set gains its first node or loses its last one.
func (l *listings) update(o Opinion, state gossip.MemberState, nodes *idSet, key string) {
	wasEmpty := nodes.len == 0
	if o.State == state {
		nodes.add(o.Node)
	} else {
		nodes.remove(o.Node)
	}

	switch {
	case wasEmpty && nodes.len > 0:
		l.add(key, o.At, 1)
	case !wasEmpty && nodes.len == 0:
		l.add(key, o.At, -1)
	}
}

func (l *listings) add(key string, at time.Duration, change float64) {
	curve := l.curves[key]
	last := curve[len(curve)-1]
	l.curves[key] = append(curve, Point{Time: float64(at), Value: last.Value + change})
}

// withdrawAll forgets the opinions of a node that has crashed. The order of the map does not affect the curves.
func (l *listings) withdrawAll(at time.Duration, node int) {
	if l == nil {
		return
	}
	for member := range l.byMember {
		l.note(Opinion{At: at, Node: node, Member: member, State: gossip.Alive})
	}
}

// endSettling is called after the settle time. It restarts each curve at time 0 with its current value.
func (l *listings) endSettling() {
	if l == nil {
		return
	}
	for key, curve := range l.curves {
		last := curve[len(curve)-1]
		l.curves[key] = Curve{{Value: last.Value}}
	}
}

// SetListings adds the ListingCurves to the result, if the run has recorded them.
func (d *Detection) SetListings(r *Result, end, unit time.Duration) {
	if d.listings == nil {
		return
	}

	for key, recorded := range d.listings.curves {
		var curve Curve
		for _, p := range recorded {
			curve = append(curve, Point{Time: p.Time / float64(unit), Value: p.Value})
		}

		last := curve[len(curve)-1]
		r.SetCurve(key, append(curve, Point{Time: max(last.Time, float64(end)/float64(unit)), Value: last.Value}))
	}
}
