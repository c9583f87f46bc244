package sim

import (
	"time"

	"gossip/internal/core/gossip"
)

// Timeline shows, over time, how many members are listed as suspect and as dead by at least one live node.
type Timeline struct {
	Suspected MemberCounts `json:"suspected"`
	Dead      MemberCounts `json:"dead"`
	End       float64      `json:"end"` // the time at which the run ended
}

// MemberCounts has one curve for the affected members and one for the healthy members; see Config.Affected. Both are
// step curves that begin at time 0: each value holds until the next point.
type MemberCounts struct {
	Affected []Point `json:"affected"`
	Healthy  []Point `json:"healthy"`
}

func (t *Timeline) curves() []*[]Point {
	return []*[]Point{&t.Suspected.Affected, &t.Suspected.Healthy, &t.Dead.Affected, &t.Dead.Healthy}
}

// listings builds a Timeline from the opinions of the nodes. The times are in ns until SetTimeline converts them. The
// methods that record something do nothing if the receiver is nil.
type listings struct {
	Timeline
	affected []int            // see Config.Affected
	byMember map[int]*listing // the listing of each member, by ID
}

// listing has the nodes that list one member as suspect, and the nodes that list it as dead.
type listing struct{ asSuspect, asDead idSet }

func newListings(affected []int) *listings {
	l := &listings{affected: affected, byMember: make(map[int]*listing)}
	for _, curve := range l.curves() {
		*curve = []Point{{}}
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
	l.update(o, gossip.Suspect, &listed.asSuspect, &l.Suspected)
	l.update(o, gossip.Dead, &listed.asDead, &l.Dead)
}

// update applies an opinion to nodes, the set of the nodes that list o.Member in the given state. It adds a point to
// counts if the set gains its first node or loses its last one.
func (l *listings) update(o Opinion, state gossip.MemberState, nodes *idSet, counts *MemberCounts) {
	wasEmpty := nodes.len == 0
	if o.State == state {
		nodes.add(o.Node)
	} else {
		nodes.remove(o.Node)
	}

	switch {
	case wasEmpty && nodes.len > 0:
		counts.add(isListed(l.affected, o.Member), o.At, 1)
	case !wasEmpty && nodes.len == 0:
		counts.add(isListed(l.affected, o.Member), o.At, -1)
	}
}

func (c *MemberCounts) add(isAffected bool, at time.Duration, change int) {
	curve := &c.Healthy
	if isAffected {
		curve = &c.Affected
	}
	last := (*curve)[len(*curve)-1]
	*curve = append(*curve, Point{Time: float64(at), Value: last.Value + float64(change)})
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
	for _, curve := range l.curves() {
		last := (*curve)[len(*curve)-1]
		*curve = []Point{{Value: last.Value}}
	}
}

// SetTimeline sets Result.Timeline, if the run has recorded one. It may be called only once.
func (d *Detection) SetTimeline(r *Result, end, unit time.Duration) {
	if d.listings == nil {
		return
	}

	r.Timeline = new(d.listings.Timeline)
	r.Timeline.End = float64(end) / float64(unit)
	for _, curve := range r.Timeline.curves() {
		for i := range *curve {
			(*curve)[i].Time /= float64(unit)
		}
	}
}
