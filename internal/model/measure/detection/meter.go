package detection

import (
	"maps"
	"slices"
	"time"

	"gossip/internal/base/idset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
)

// Meter measures how soon nodes notice crashes, and how often they wrongly accuse live nodes. Report the events to
// it in chronological order. The zero value is ready to use.
//
// A false positive is one node's wrong verdict that a live member is dead. A false alarm spans all such verdicts about
// one member that overlap in time; see alarm.
type Meter struct {
	skipsAlarms     bool      // alarms are not tracked, because SetAlarms will not be called
	among, affected []int     // see Config.Among and Config.Affected
	listings        *listings // nil unless the membership has a full view

	crashedAt  map[int]time.Duration   // when each node that is down crashed, by ID
	latest     map[int]*detectionTimes // the times of each node's latest crash, by ID; nil for an unnoticed crash
	detections []*detectionTimes       // the detections of all crashes that were noticed

	// ownVerdicts counts, by state, how often a node gave a live member that state without being told by another node.
	ownVerdicts [gossip.Left + 1]int

	alarms      map[int]*alarm // the latest alarm about each live node, by ID
	alarmCounts map[int]int    // the number of alarms about each node, by ID
	endedAlarms measure.Deaths // the private deaths among the alarms that are not in alarms any more
}

// NewMeter returns the detection for a run with a membership.
func NewMeter(cfg runspec.Config) Meter {
	d := Meter{skipsAlarms: !cfg.Protocol.Membership().FullView, among: cfg.Among, affected: cfg.Affected}
	if !d.skipsAlarms {
		d.listings = newListings(cfg)
	}
	return d
}

// detectionTimes says how long after one crash the other nodes noticed it.
type detectionTimes struct {
	first time.Duration // the time until the first node suspected the crashed node or declared it dead
	dead  time.Duration // the time until the first node declared it dead
	last  time.Duration // the time until the last node declared it dead
	sum   time.Duration // the sum of the times until each declaration
	count int           // the number of declarations
}

// Apply notes a change that a fault makes. It ignores the changes that neither stop nor start nodes.
func (d *Meter) Apply(c *fault.Change) {
	for _, id := range c.Nodes {
		switch c.Kind {
		case fault.Down:
			d.Crashed(c.At, id)
		case fault.Up, fault.Join:
			d.Restarted(c.At, id)
		case fault.Pause:
			d.listings.addPauses(id, 1)
		case fault.Resume:
			d.listings.addPauses(id, -1)
		}
	}
}

// Crashed notes that a node has crashed.
func (d *Meter) Crashed(at time.Duration, id int) {
	if d.crashedAt == nil {
		d.crashedAt = make(map[int]time.Duration)
		d.latest = make(map[int]*detectionTimes)
	}
	d.crashedAt[id] = at
	d.latest[id] = nil

	// A crashed node accuses no other node, and an accusation against it is not false.
	d.listings.crashed(at, id)
	d.alarms[id].addIfPrivate(d.endedAlarms, id)
	delete(d.alarms, id)
	for _, a := range d.alarms {
		a.withdraw(id, at)
	}
}

// Restarted notes that a crashed node runs again. If it was declared dead, other nodes may still declare it dead
// before they hear of the restart. These declarations raise no false alarm.
func (d *Meter) Restarted(at time.Duration, id int) {
	if t := d.latest[id]; t != nil && t.count > 0 {
		// Pretend that an alarm has just ended, without counting it. Declarations within alarmGap then continue it.
		d.setAlarm(id, &alarm{endedAt: at})
	}
	delete(d.crashedAt, id)
	d.listings.started(at, id)
}

// EndSettling forgets what has happened in the settle time, but keeps the alarms that are still active, and counts each
// once. Otherwise a network whose nodes have already declared each other dead would seem to have no false alarms.
func (d *Meter) EndSettling() {
	maps.DeleteFunc(d.alarms, func(_ int, a *alarm) bool { return a.accusers.Len() == 0 })
	clear(d.ownVerdicts[:])
	clear(d.alarmCounts)
	d.endedAlarms = measure.NewDeaths()
	d.listings.endSettling()

	for id, a := range d.alarms {
		d.alarmCounts[id] = 1
		d.alarms[id] = &alarm{accusers: a.accusers, isPrivate: !d.listings.isPoolDeath(id)}
	}
}

// IsAnyLiveMemberAccused reports whether a live node lists a live member in a state other than Alive.
func (d *Meter) IsAnyLiveMemberAccused() bool {
	return d.listings != nil && d.listings.accusesLiveMember()
}

// HasPoolDeath reports whether the pool has declared a live member dead.
func (d *Meter) HasPoolDeath() bool { return d.listings != nil && len(d.listings.poolDeaths) > 0 }

func (d *Meter) setAlarm(id int, a *alarm) {
	if d.skipsAlarms {
		return
	}
	if d.alarms == nil {
		d.alarms = make(map[int]*alarm)
		d.alarmCounts = make(map[int]int)
		d.endedAlarms = measure.NewDeaths()
	}

	d.alarms[id].addIfPrivate(d.endedAlarms, id)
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
func (d *Meter) Noticed(o Opinion) {
	if d.among != nil && !idset.InList(d.among, o.Member) {
		return
	}
	d.listings.note(o)

	crashedAt, isDown := d.crashedAt[o.Member]
	if !isDown {
		d.noticedLive(o)
	} else if o.State != gossip.Alive {
		d.noticedCrash(o.Member, o.At-crashedAt, o.State)
	}
}

// noticedLive notes an opinion about a member that is in fact alive.
func (d *Meter) noticedLive(o Opinion) {
	if !o.IsTold {
		d.ownVerdicts[o.State]++
	}

	a := d.alarms[o.Member]
	switch {
	case o.State != gossip.Dead:
		a.withdraw(o.Node, o.At)
	case a != nil && (a.accusers.Len() > 0 || o.At-a.endedAt < alarmGap): // the latest alarm continues
		a.accuse(o.Node, d.listings.isPoolDeath(o.Member))
	case !o.IsTold && !d.skipsAlarms: // a new alarm begins
		a = &alarm{beganAt: o.At, isPrivate: true}
		a.accuse(o.Node, d.listings.isPoolDeath(o.Member))
		d.setAlarm(o.Member, a)
		d.alarmCounts[o.Member]++
	}
}

// noticedCrash notes that a node has given a crashed member a state other than Alive, some time after the crash.
func (d *Meter) noticedCrash(id int, after time.Duration, state gossip.MemberState) {
	t := d.latest[id]
	if t == nil {
		t = &detectionTimes{first: after}
		d.latest[id] = t
		d.detections = append(d.detections, t)
	}
	if !state.Gone() {
		return
	}

	if t.count == 0 {
		t.dead = after
	}
	t.last = after
	t.sum += after
	t.count++
}

// SetMetrics sets the metrics of detection. inUnits converts nanoseconds to the time unit of the result. A mean over no
// crashes is NaN, which Result.Set ignores.
func (d *Meter) SetMetrics(r *measure.Result, inUnits func(ns float64) float64) {
	var first, dead, mean, last float64 // sums over the crashes; see detectionTimes
	var declared float64                // the number of crashes after which the node was declared dead
	for _, t := range d.detections {
		first += float64(t.first)
		dead += float64(t.dead)
		last += float64(t.last)
		if t.count > 0 {
			mean += float64(t.sum) / float64(t.count)
			declared++
		}
	}

	r.Set("detect_first", inUnits(first/float64(len(d.detections))))
	r.Set("detect_dead", inUnits(dead/declared))
	r.Set("detect_mean", inUnits(mean/declared))
	r.Set("detect_last", inUnits(last/declared))
	r.Set("false_suspicions", float64(d.ownVerdicts[gossip.Suspect]))
	r.Set("false_positives", float64(d.ownVerdicts[gossip.Dead]))
}

// SetRate sets the rate of false positives. nodeTime is a result of Config.NodeTime.
func (d *Meter) SetRate(r *measure.Result, nodeTime float64) {
	hours := nodeTime / float64(time.Hour)
	r.Set("false_positive_rate", float64(d.ownVerdicts[gossip.Dead])/hours)
	r.Set("node_hours", hours)
}

// SetAlarms sets the number and the rate of false alarms. It needs a membership with a full view, because a node with
// a partial view forgets a dead member, and so never withdraws its accusation.
func (d *Meter) SetAlarms(r *measure.Result, nodeTime float64) {
	count := 0
	for _, id := range slices.Sorted(maps.Keys(d.alarmCounts)) {
		count += d.alarmCounts[id]
		r.Flaps = append(r.Flaps, measure.Flap{
			Node: id, IsAffected: idset.InList(d.affected, id), Count: d.alarmCounts[id],
		})
	}

	hours := nodeTime / float64(time.Hour)
	r.Set("false_alarms", float64(count))
	r.Set("false_alarm_rate", float64(count)/hours)
}
