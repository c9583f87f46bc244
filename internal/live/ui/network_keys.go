package ui

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/web/recording"
)

// maxChanges bounds the changes that are kept of one key.
const maxChanges = 10_000

// liveKeys follows the shared state of real nodes: which values they hold, and how new ones spread.
type liveKeys struct {
	mu    sync.Mutex
	keys  []*liveKey // at most maxTraced; the one that changed last is at the end
	first time.Time  // when the first change that is not recorded yet was reported; zero if there is none
	last  time.Time  // when a change was last reported

	reports map[int]int          // by node: how many changes it has reported
	known   map[int]stateVersion // by node: what was read from it
}

// liveKey is a key of the shared state. Its maps have the value of each node that holds one, by ID.
type liveKey struct {
	name    string
	now     map[int]string
	before  map[int]string  // the changes
	changes []observe.Event // that are not recorded yet
	newest  string          // the value that was written last, if that was seen
}

// keyHolders says which nodes hold which value of a key.
type keyHolders struct {
	Key    string         `json:"key"`
	Values []valueHolders `json:"values"` // the one that was written last is at the end, if that is known
}

type valueHolders struct {
	Value string `json:"value"` // its beginning, if it is long
	Text  string `json:"text"`  // as that of a message in a recording
	IDs   []int  `json:"ids"`
}

// valueText names a value of a key in a recording. All kinds of key are written alike.
func valueText(key, value string) string { return text.KeyValue(key, "register", value) }

func (l *liveKeys) add(events []observe.Event) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.reports == nil {
		l.reports = make(map[int]int)
	}
	for _, e := range events {
		if e.Event.Event == wire.StateEvent {
			l.reports[e.Node]++
			l.addChange(e)
		}
	}
}

func (l *liveKeys) addChange(e observe.Event) {
	if l.last = time.Now(); l.first.IsZero() {
		l.first = l.last
	}
	k := l.moveToEnd(e.Key)
	if k == nil {
		return
	}
	if len(k.changes) == 0 {
		k.before = maps.Clone(k.now)
	}
	if k.now[e.Node] == e.Value && k.before[e.Node] == e.Value {
		delete(k.before, e.Node) // it was read from the node before this report came
	}
	k.changes = append(k.changes[max(len(k.changes)+1-maxChanges, 0):], e)
	if k.now[e.Node] = e.Value; e.Kind == "" {
		delete(k.now, e.Node)
	}
	if e.From == 0 {
		k.newest = e.Value
	}
}

// moveToEnd returns a key as the one that changed last. A new key replaces the one that has been unchanged for
// the longest time. The result is nil if all others are still spreading.
func (l *liveKeys) moveToEnd(name string) *liveKey {
	k := &liveKey{name: name, now: make(map[int]string)}
	switch i := l.index(name); {
	case i >= 0:
		k = l.keys[i]
		l.keys = slices.Delete(l.keys, i, i+1)
	case len(l.keys) < maxTraced:
	case len(l.keys[0].changes) > 0:
		return nil
	default:
		l.keys = slices.Delete(l.keys, 0, 1)
	}
	if len(k.now) == 0 {
		clear(l.known) // other nodes may hold an earlier value that was not read
	}
	l.keys = append(l.keys, k)
	return k
}

func (l *liveKeys) index(name string) int {
	return slices.IndexFunc(l.keys, func(k *liveKey) bool { return k.name == name })
}

// current returns the keys that nodes hold, the latest first. While a change spreads, ok is false, so that its
// recording comes before its result; but not for longer than 2 s.
func (l *liveKeys) current() (keys []keyHolders, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.first.IsZero() && time.Since(l.first) < 2*time.Second {
		return nil, false
	}
	for _, k := range slices.Backward(l.keys) {
		if len(k.now) > 0 {
			keys = append(keys, keyHolders{k.name, k.holders()})
		}
	}
	return text.OrEmpty(keys), true
}

func (k *liveKey) holders() (values []valueHolders) {
	ids := make(map[string][]int)
	for _, id := range slices.Sorted(maps.Keys(k.now)) {
		ids[k.now[id]] = append(ids[k.now[id]], id)
	}
	order := slices.Sorted(maps.Keys(ids))
	if i := slices.Index(order, k.newest); i >= 0 {
		order = append(slices.Delete(order, i, i+1), k.newest)
	}
	for _, value := range order {
		values = append(values, valueHolders{value, valueText(k.name, value), ids[value]})
	}
	return values
}

// record adds the keys that have changed to a recording, if no more changes come. It reports whether there is
// something to show. Only a value that was written meanwhile has an origin; others have the origin -1.
func (l *liveKeys) record(r *recording.Recording, latency time.Duration) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.first.IsZero() || time.Since(l.last) < time.Second/2+4*latency { // a hop takes three packets
		return false
	}
	l.first = time.Time{}
	held := make(recording.HeldValues)
	var events []observe.Event
	for _, k := range l.keys {
		if len(k.changes) > 0 {
			addEarlierValues(r, held, k)
			events, k.changes = append(events, k.changes...), nil
		}
	}
	if len(events) == 0 {
		return false
	}
	slices.SortStableFunc(events, func(a, b observe.Event) int { return cmp.Compare(a.TimeNS, b.TimeNS) })
	return addValueChanges(r, held, events, latency)
}

// addEarlierValues gives the nodes the values that they had before a key changed, from the start.
func addEarlierValues(r *recording.Recording, held recording.HeldValues, k *liveKey) {
	for node, id := range r.IDs {
		if value, has := k.before[id]; has {
			message := r.AddValue(held, node, -1, 0, k.name, valueText(k.name, value))
			r.Messages[message].Origin, r.Messages[message].At = -1, -1
		}
	}
}

// addValueChanges adds what nodes have reported, in the order of time, and reports whether a value has changed.
// Time 0 is the first write, or when the packet of the first change was sent.
func addValueChanges(r *recording.Recording, held recording.HeldValues, events []observe.Event,
	latency time.Duration) (changed bool) {
	start, flight := events[0].TimeNS, latency.Microseconds()+100
	if events[0].From != 0 {
		start -= 1000 * flight
	}
	for _, e := range events {
		node, from := slices.Index(r.IDs, e.Node), slices.Index(r.IDs, e.From)
		if node < 0 {
			continue
		}
		at, known := (e.TimeNS-start)/1000, len(r.Messages)
		message := r.AddValue(held, node, from, at, e.Key, text.KeyValue(e.Key, e.Kind, e.Value))
		if message < 0 {
			continue
		}
		changed, r.End = true, at
		switch m := &r.Messages[message]; {
		case e.From == 0 && m.Origin < 0:
			m.Origin, m.At = node, max(m.At, 0)
		case e.From != 0 && message == known:
			m.Origin = -1
		}
		if from >= 0 {
			r.Packets.Add(from, node, max(at-flight, 0), at, recording.FirstCopy, message)
		}
	}
	return changed
}
