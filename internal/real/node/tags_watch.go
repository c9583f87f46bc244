package node

import (
	"slices"
	"time"

	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

// tagWatch turns changes of the shared state into tag events. It is the zero value while no watcher wants tag events.
type tagWatch struct {
	reported map[int][]tag.Tag // the tags of each node as last reported to the watchers, by node ID
	changed  []int             // the nodes whose tags may have changed since the last report
	alarm    *time.Timer       // calls noteExpiredTags when the next of the reported tags expires
}

func wantsTags(q wire.WatchRequest) bool { return q.Tags }

// startTagWatch records the current tags of all nodes, unless another watcher has already started the watch.
func (n *Node) startTagWatch(d *driver) {
	w := &d.tagWatch
	if w.reported != nil {
		return
	}

	w.reported = make(map[int][]tag.Tag)
	for _, id := range append(tag.Nodes(d.core.State()), d.cfg.ID) {
		w.reported[id] = d.tagsOf(id)
	}
	w.alarm = n.newAlarm((*driver).noteExpiredTags)
	d.setTagAlarm()
}

func (d *driver) stopTagWatchIfUnused() {
	isUsed := slices.ContainsFunc(d.watchers, func(w *watcher) bool { return wantsTags(w.query) })
	if d.tagWatch.reported != nil && !isUsed {
		d.tagWatch.alarm.Stop()
		d.tagWatch = tagWatch{}
	}
}

// noteKeys takes keys of the shared state that have changed. For each key that stores tags, it adds the node of these
// tags to w.changed.
func (w *tagWatch) noteKeys(keys []string) {
	if w.reported == nil {
		return
	}
	for _, key := range keys {
		if id, _ := tag.NodeOf(key); id != 0 {
			w.changed = append(w.changed, id)
		}
	}
}

func (d *driver) noteExpiredTags() {
	w := &d.tagWatch
	for id, tags := range w.reported {
		if slices.ContainsFunc(tags, func(t tag.Tag) bool { return t.HasExpired(d.clock.now) }) {
			w.changed = append(w.changed, id)
		}
	}
	if len(w.changed) == 0 { // with changes, reportTags sets the alarm
		d.setTagAlarm()
	}
}

// reportTags tells the watchers which tags have changed since the last call. One change of tags can take several
// writes, so reportTags runs at the end of Node.do, and not after each write.
func (d *driver) reportTags() {
	w := &d.tagWatch
	if len(w.changed) == 0 {
		return
	}

	slices.Sort(w.changed)
	for _, id := range slices.Compact(w.changed) {
		after := d.tagsOf(id)
		d.reportTagChanges(id, w.reported[id], after)
		w.reported[id] = after
	}

	w.changed = w.changed[:0]
	d.setTagAlarm()
}

// reportTagChanges reports the differences between the old and the new tags of a node. A renewal causes no event.
func (d *driver) reportTagChanges(id int, before, after []tag.Tag) {
	now := d.clock.now
	report := func(t tag.Tag, change string) {
		d.report(wire.Event{Event: wire.TagEvent, Peer: id, Tag: t.Text, Change: change}, wantsTags)
	}

	for _, old := range before {
		isStillSet := tag.Find(tag.Texts(after), tag.Name(old.Text)) != "" // possibly with another value
		if old.HasExpired(now) {
			report(old, wire.TagExpired)
		} else if !isStillSet {
			report(old, wire.TagRemoved)
		}
	}

	for _, t := range after {
		isSameAndLive := func(old tag.Tag) bool { return old.Text == t.Text && !old.HasExpired(now) }
		if !slices.ContainsFunc(before, isSameAndLive) {
			report(t, wire.TagSet)
		}
	}
}

// setTagAlarm sets the alarm to the earliest time at which a reported tag expires.
func (d *driver) setTagAlarm() {
	var first time.Duration
	for _, tags := range d.tagWatch.reported {
		for _, t := range tags {
			if t.Expires != 0 && (first == 0 || t.Expires < first) {
				first = t.Expires
			}
		}
	}
	if first != 0 {
		d.tagWatch.alarm.Reset(first - d.clock.now)
	}
}
