package node

import (
	"math"
	"slices"
	"time"

	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

// tagWatch turns the shared state into events about tags. It is empty while no watcher wants them.
type tagWatch struct {
	reported map[int][]tag.Tag // by node, as the watchers know them
	changed  []int             // the nodes whose tags may differ from these
	alarm    *time.Timer       // calls noteExpiredTags when the first reported tag expires
}

func wantsTags(q wire.WatchRequest) bool { return q.Tags }

// startTagWatch notes the current tags of all nodes, unless another watcher has started the watch.
func (n *Node) startTagWatch(d *driver) {
	w := &d.tagWatch
	if w.reported != nil {
		return
	}
	w.reported = make(map[int][]tag.Tag)
	for _, id := range append(tag.Nodes(d.core.State()), d.cfg.ID) {
		w.reported[id] = d.tagsOf(id)
	}
	w.alarm = time.AfterFunc(math.MaxInt64, func() { n.do((*driver).noteExpiredTags) })
	d.setTagAlarm()
}

func (d *driver) stopTagWatchIfUnused() {
	isUsed := slices.ContainsFunc(d.watchers, func(w *watcher) bool { return wantsTags(w.query) })
	if d.tagWatch.reported != nil && !isUsed {
		d.tagWatch.alarm.Stop()
		d.tagWatch = tagWatch{}
	}
}

// noteKeys notes keys of the shared state that have changed.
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
	if len(w.changed) == 0 {
		d.setTagAlarm()
	}
}

// reportTags tells the watchers of the changes since its last call. One change can take several writes, so it
// runs after all of them. A renewal is no event.
func (d *driver) reportTags() {
	w := &d.tagWatch
	if len(w.changed) == 0 {
		return
	}
	slices.Sort(w.changed)
	for _, id := range slices.Compact(w.changed) {
		before, after, now := w.reported[id], d.tagsOf(id), d.clock.now
		report := func(t tag.Tag, change string) {
			d.report(wire.Event{Event: wire.TagEvent, Peer: id, Tag: t.Text, Change: change}, wantsTags)
		}
		for _, old := range before {
			if old.HasExpired(now) {
				report(old, wire.TagExpired)
			} else if tag.Find(tag.Texts(after), tag.Name(old.Text)) == "" {
				report(old, wire.TagRemoved)
			}
		}
		for _, t := range after {
			continues := func(old tag.Tag) bool { return old.Text == t.Text && !old.HasExpired(now) }
			if !slices.ContainsFunc(before, continues) {
				report(t, wire.TagSet)
			}
		}
		w.reported[id] = after
	}
	w.changed = w.changed[:0]
	d.setTagAlarm()
}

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
