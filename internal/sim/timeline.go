package sim

import (
	"time"

	"gossip/internal/core/gossip"
)

// Timeline says over time how many members at least one live node lists as suspect, and as dead.
type Timeline struct {
	Suspected MemberCounts `json:"suspected"`
	Dead      MemberCounts `json:"dead"`
	End       float64      `json:"end"` // of the run
}

// MemberCounts are step curves that begin at 0: each value holds until the next. See Config.Affected.
type MemberCounts struct {
	Affected []Point `json:"affected"`
	Healthy  []Point `json:"healthy"`
}

func (t *Timeline) curves() []*[]Point {
	return []*[]Point{&t.Suspected.Affected, &t.Suspected.Healthy, &t.Dead.Affected, &t.Dead.Healthy}
}

// listings follows the opinions for a Timeline, whose times are in ns meanwhile. Its methods accept nil.
type listings struct {
	Timeline
	affected []int
	byMember map[int]*listing
}

// listing has the nodes that list one member in each state.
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
	of := l.byMember[o.Member]
	if of == nil {
		of = new(listing)
		l.byMember[o.Member] = of
	}
	follow := func(nodes *idSet, state gossip.MemberState, counts *MemberCounts) {
		before := min(nodes.len, 1)
		if o.State == state {
			nodes.add(o.Node)
		} else {
			nodes.remove(o.Node)
		}
		if change := min(nodes.len, 1) - before; change != 0 {
			counts.add(isListed(l.affected, o.Member), o.At, change)
		}
	}
	follow(&of.asSuspect, gossip.Suspect, &l.Suspected)
	follow(&of.asDead, gossip.Dead, &l.Dead)
}

func (c *MemberCounts) add(isAffected bool, at time.Duration, change int) {
	curve := &c.Healthy
	if isAffected {
		curve = &c.Affected
	}
	*curve = append(*curve, Point{float64(at), (*curve)[len(*curve)-1].Value + float64(change)})
}

// withdrawAll forgets the opinions of a node that has ended. Their order does not change the curves.
func (l *listings) withdrawAll(at time.Duration, node int) {
	if l == nil {
		return
	}
	for member := range l.byMember {
		l.note(Opinion{At: at, Node: node, Member: member, State: gossip.Alive})
	}
}

// endWarmup lets the curves begin with their current values.
func (l *listings) endWarmup() {
	if l == nil {
		return
	}
	for _, curve := range l.curves() {
		*curve = []Point{{Value: (*curve)[len(*curve)-1].Value}}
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
