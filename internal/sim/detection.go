package sim

import (
	"maps"
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// Detection measures how soon nodes notice crashes, and how often they err. Tell it what happens in the order
// of time. The zero value is ready.
type Detection struct {
	skipsAlarms     bool      // SetAlarms will not be called
	among, affected []int     // see Config
	listings        *listings // nil without Config.Timeline

	crashedAt map[int]time.Duration // of the nodes that are down, by id
	noticed   map[int]*detectionTimes
	all       []*detectionTimes
	wrong     [gossip.Left + 1]int // by state

	alarms map[int]*alarm // the latest of each live node, by id
	flaps  map[int]int    // the number of alarms, by id
}

// NewDetection returns the detection for a run with a membership.
func NewDetection(cfg Config) Detection {
	d := Detection{skipsAlarms: !cfg.Protocol.Membership().FullView, among: cfg.Among, affected: cfg.Affected}
	if cfg.Timeline {
		d.listings = newListings(cfg.Affected)
	}
	return d
}

// Flap counts the false alarms about one member.
type Flap struct {
	Node       int  `json:"node"`
	IsAffected bool `json:"affected"` // see Config.Affected
	Count      int  `json:"count"`
}

// alarm is the time in which nodes list a live node as dead.
type alarm struct {
	accusers idSet         // the nodes that still do
	endedAt  time.Duration // when the last one stopped
}

// alarmGap is the time after the end of an alarm in which a false positive continues it. If each node judges
// by itself, some take a member back before others declare it dead for the same silence.
const alarmGap = 10 * time.Second

// detectionTimes are counted from a crash.
type detectionTimes struct {
	first, dead, last time.Duration
	sum               time.Duration // of the times at which the node was declared dead
	count             int           // of these times
}

// Crashed notes that a node has crashed.
func (d *Detection) Crashed(at time.Duration, id int) {
	if d.crashedAt == nil {
		d.crashedAt, d.noticed = make(map[int]time.Duration), make(map[int]*detectionTimes)
	}
	d.crashedAt[id], d.noticed[id] = at, nil
	d.listings.withdrawAll(at, id)
	delete(d.alarms, id)
	for _, a := range d.alarms {
		a.withdraw(id, at)
	}
}

// Restarted notes that a crashed node runs again. If it was declared dead, the nodes that do the same before they
// hear of the restart raise no false alarm.
func (d *Detection) Restarted(at time.Duration, id int) {
	if t := d.noticed[id]; t != nil && t.count > 0 {
		d.setAlarm(id, &alarm{endedAt: at})
	}
	delete(d.crashedAt, id)
}

// endWarmup forgets what has happened so far, except for the alarms that go on. Nodes that have declared each
// other dead in the warm-up must not count as a network without false alarms.
func (d *Detection) endWarmup() {
	maps.DeleteFunc(d.alarms, func(_ int, a *alarm) bool { return a.accusers.len == 0 })
	clear(d.wrong[:])
	clear(d.flaps)
	for id := range d.alarms {
		d.flaps[id] = 1
	}
	d.listings.endWarmup()
}

func (d *Detection) hasHealthyAlarm() bool {
	for id := range d.flaps {
		if !isListed(d.affected, id) {
			return true
		}
	}
	return false
}

func (d *Detection) setAlarm(id int, a *alarm) {
	if d.skipsAlarms {
		return
	}
	if d.alarms == nil {
		d.alarms, d.flaps = make(map[int]*alarm), make(map[int]int)
	}
	d.alarms[id] = a
}

// Opinion is a new state that a node has given a member.
type Opinion struct {
	At           time.Duration
	Node, Member int
	State        gossip.MemberState
	IsTold       bool // another node has reported the state
}

// Noticed notes an opinion.
func (d *Detection) Noticed(o Opinion) {
	if d.among != nil && !isListed(d.among, o.Member) {
		return
	}
	d.listings.note(o)
	if crashedAt, isDown := d.crashedAt[o.Member]; !isDown {
		d.noticedLive(o)
	} else if o.State != gossip.Alive {
		d.noticedCrash(o.Member, o.At-crashedAt, o.State)
	}
}

func (d *Detection) noticedLive(o Opinion) {
	if !o.IsTold {
		d.wrong[o.State]++
	}
	switch a := d.alarms[o.Member]; {
	case o.State != gossip.Dead:
		a.withdraw(o.Node, o.At)
	case a != nil && (a.accusers.len > 0 || o.At-a.endedAt < alarmGap):
		a.accusers.add(o.Node)
	case !o.IsTold && !d.skipsAlarms:
		a = new(alarm)
		a.accusers.add(o.Node)
		d.setAlarm(o.Member, a)
		d.flaps[o.Member]++
	}
}

// withdraw notes that a node does not list the member as dead. a may be nil.
func (a *alarm) withdraw(node int, now time.Duration) {
	if a != nil && a.accusers.remove(node) {
		a.endedAt = now
	}
}

func (d *Detection) noticedCrash(id int, after time.Duration, state gossip.MemberState) {
	t := d.noticed[id]
	if t == nil {
		t = &detectionTimes{first: after}
		d.noticed[id], d.all = t, append(d.all, t)
	}
	if state.Gone() {
		if t.last = after; t.count == 0 {
			t.dead = t.last
		}
		t.sum, t.count = t.sum+t.last, t.count+1
	}
}

// SetMetrics sets the metrics of detection. inUnits converts ns.
func (d *Detection) SetMetrics(r *Result, inUnits func(ns float64) float64) {
	var first, dead, mean, last, declared float64
	for _, t := range d.all {
		first, dead, last = first+float64(t.first), dead+float64(t.dead), last+float64(t.last)
		if t.count > 0 {
			mean, declared = mean+float64(t.sum)/float64(t.count), declared+1
		}
	}
	r.Set("detect_first", inUnits(first/float64(len(d.all))))
	r.Set("detect_dead", inUnits(dead/declared))
	r.Set("detect_mean", inUnits(mean/declared))
	r.Set("detect_last", inUnits(last/declared))
	r.Set("false_suspicions", float64(d.wrong[gossip.Suspect]))
	r.Set("false_positives", float64(d.wrong[gossip.Dead]))
}

// SetRate sets the rate of false positives. nodeTime is a result of Config.NodeTime.
func (d *Detection) SetRate(r *Result, nodeTime float64) {
	hours := nodeTime / float64(time.Hour)
	r.Set("false_positive_rate", float64(d.wrong[gossip.Dead])/hours)
	r.Set("node_hours", hours)
}

// SetAlarms sets the number and the rate of false alarms. It needs a membership with a full view, because a
// node with a partial one forgets a member instead of taking back that it is dead.
func (d *Detection) SetAlarms(r *Result, nodeTime float64) {
	count := 0
	for _, id := range slices.Sorted(maps.Keys(d.flaps)) {
		count += d.flaps[id]
		r.Flaps = append(r.Flaps, Flap{id, isListed(d.affected, id), d.flaps[id]})
	}
	r.Set("false_alarms", float64(count))
	r.Set("false_alarm_rate", float64(count)/(nodeTime/float64(time.Hour)))
}
