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

// maxChanges limits the number of changes that are kept for one key.
const maxChanges = 10_000

// liveKeys follows the shared state of real nodes: which values they hold, and how new values spread. It collects the
// changes that the nodes report. They are unrecorded until takeChanges moves them to a recording for the page.
type liveKeys struct {
	mu   sync.Mutex
	keys []*liveKey // at most maxTraced keys; the key that changed last is at the end

	firstChange time.Time // when the first unrecorded change was reported; zero if there is none
	lastChange  time.Time // when a change was last reported

	reports      map[int]int          // the number of changes that each node has reported, by node ID
	readVersions map[int]stateVersion // the version of the state that was last read from each node, by node ID
}

// liveKey is a key of the shared state.
type liveKey struct {
	name    string
	now     map[int]string  // the current value at each node that holds the key, by node ID
	before  map[int]string  // the values before the unrecorded changes, by node ID
	changes []observe.Event // the changes that are not recorded yet
	newest  string          // the value that was written last, if the write was observed
}

// keyHolders says which nodes hold which value of a key.
type keyHolders struct {
	Key    string         `json:"key"`
	Values []valueHolders `json:"values"` // the value that was written last is at the end, if it is known
}

type valueHolders struct {
	Value string `json:"value"` // the value, or its beginning if it is long
	Text  string `json:"text"`  // the text of the message that stands for this value in a recording
	IDs   []int  `json:"ids"`
}

// valueText returns the text that names a value of a key in a recording. All kinds of keys have the same format.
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
	l.lastChange = time.Now()
	if l.firstChange.IsZero() {
		l.firstChange = l.lastChange
	}

	k := l.moveToEnd(e.Key)
	if k == nil {
		return // there is no room to follow this key
	}

	if len(k.changes) == 0 {
		k.before = maps.Clone(k.now)
	}
	if k.now[e.Node] == e.Value && k.before[e.Node] == e.Value {
		// The new value was read from the node before this report arrived. It must not count as the earlier value,
		// or the recording would show no change.
		delete(k.before, e.Node)
	}
	if len(k.changes) >= maxChanges {
		k.changes = k.changes[1:]
	}
	k.changes = append(k.changes, e)

	if e.Kind == "" { // the node does not hold the key
		delete(k.now, e.Node)
	} else {
		k.now[e.Node] = e.Value
	}
	if e.From == 0 { // the value was written at this node
		k.newest = e.Value
	}
}

// moveToEnd makes a key the one that changed last, and returns it. If l.keys is full, a new key replaces the key that
// has been unchanged for the longest time. If even that key has unrecorded changes, moveToEnd returns nil.
func (l *liveKeys) moveToEnd(name string) *liveKey {
	k := &liveKey{name: name, now: make(map[int]string)}
	if i := l.index(name); i >= 0 {
		k = l.keys[i]
		l.keys = slices.Delete(l.keys, i, i+1)
	} else if len(l.keys) >= maxTraced {
		if len(l.keys[0].changes) > 0 {
			return nil
		}
		l.keys = slices.Delete(l.keys, 0, 1)
	}

	if len(k.now) == 0 {
		// The key is new, or has no known holder. Nodes may still hold it: its values were never read, or were
		// forgotten when it left l.keys. So all nodes must be read again.
		clear(l.readVersions)
	}
	l.keys = append(l.keys, k)
	return k
}

func (l *liveKeys) index(name string) int {
	return slices.IndexFunc(l.keys, func(k *liveKey) bool { return k.name == name })
}

// current returns the keys that nodes hold, the most recently changed key first. While a change spreads, ok is false
// for up to 2 s, so that the page gets the recording of the change before its result.
func (l *liveKeys) current() (keys []keyHolders, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.firstChange.IsZero() && time.Since(l.firstChange) < 2*time.Second {
		return nil, false
	}

	for _, k := range slices.Backward(l.keys) {
		if len(k.now) > 0 {
			keys = append(keys, keyHolders{Key: k.name, Values: k.holders()})
		}
	}
	return text.OrEmpty(keys), true
}

func (k *liveKey) holders() (values []valueHolders) {
	ids := make(map[string][]int)
	for _, id := range slices.Sorted(maps.Keys(k.now)) {
		value := k.now[id]
		ids[value] = append(ids[value], id)
	}

	order := slices.Sorted(maps.Keys(ids))
	if i := slices.Index(order, k.newest); i >= 0 {
		order = slices.Delete(order, i, i+1)
		order = append(order, k.newest)
	}

	for _, value := range order {
		values = append(values, valueHolders{Value: value, Text: valueText(k.name, value), IDs: ids[value]})
	}
	return values
}

// takeChanges returns a recording of the unrecorded changes, once the changes have stopped. It reports whether there is
// something to show. Only a value whose write is among these changes has an origin. networkDuring returns the recording
// to which the changes are added.
func (l *liveKeys) takeChanges(networkDuring func([]observe.Event) recording.Recording, latency time.Duration) (
	r recording.Recording, hasChanges bool) {
	l.mu.Lock()
	defer l.mu.Unlock()

	// A value needs three packets to get to the next node, so wait for more than three latencies.
	quietTime := time.Second/2 + 4*latency
	if l.firstChange.IsZero() || time.Since(l.lastChange) < quietTime {
		return r, false
	}

	l.firstChange = time.Time{}
	var events []observe.Event
	for _, k := range l.keys {
		events = append(events, k.changes...)
	}
	if len(events) == 0 {
		return r, false
	}
	slices.SortStableFunc(events, func(a, b observe.Event) int { return cmp.Compare(a.TimeNS, b.TimeNS) })

	r = networkDuring(events)
	held := make(recording.HeldValues)
	for _, k := range l.keys {
		if len(k.changes) > 0 {
			addEarlierValues(&r, held, k)
			k.changes = nil
		}
	}

	hasChanges = addValueChanges(&r, held, events, latency)
	return r, hasChanges
}

// These stand for something that is missing in a recording.
const (
	noNode      = -1 // in place of the index of an origin, a sender or a peer
	beforeStart = -1 // in place of the time of a write that precedes the recording
)

// addEarlierValues adds the values that the nodes had before a key changed, as held from the start of the recording.
func addEarlierValues(r *recording.Recording, held recording.HeldValues, k *liveKey) {
	for node, id := range r.IDs {
		if value, has := k.before[id]; has {
			message := r.AddValue(held, node, noNode, 0, k.name, valueText(k.name, value))
			r.Messages[message].Origin = noNode
			r.Messages[message].At = beforeStart
		}
	}
}

// addValueChanges adds the changes that nodes have reported, and reports whether any value has changed. The events
// must be ordered by time. If the first event is a write, it is time 0. Otherwise its value came from a peer, and
// time 0 is when the peer's packet was sent.
func addValueChanges(r *recording.Recording, held recording.HeldValues, events []observe.Event,
	latency time.Duration) (changed bool) {
	const minFlightMicros = 100 // how long a packet is shown in flight if the links have no latency
	flightMicros := latency.Microseconds() + minFlightMicros
	startNS := events[0].TimeNS
	if events[0].From != 0 {
		startNS -= 1000 * flightMicros
	}

	type holder struct{ node, message int }
	heldSince := make(map[holder]int64) // in µs; 0 for a value that the node had before
	var packets []valuePacket
	for _, e := range events {
		node, from := slices.Index(r.IDs, e.Node), slices.Index(r.IDs, e.From)
		if node < 0 {
			continue
		}

		at := (e.TimeNS - startNS) / 1000 // in µs
		messagesBefore := len(r.Messages)
		message := r.AddValue(held, node, from, at, e.Key, text.KeyValue(e.Key, e.Kind, e.Value))
		if message < 0 {
			continue // the node had the value already
		}
		changed = true
		r.End = at

		// AddValue assumes that the first node to have a value is its origin. Correct that: the origin is the node that
		// wrote the value.
		m := &r.Messages[message]
		isWrite := e.From == 0
		isNewValue := message == messagesBefore // AddValue has appended a message
		switch {
		case isWrite && m.Origin == noNode:
			m.Origin = node
			m.At = max(m.At, 0) // replaces beforeStart
		case !isWrite && isNewValue:
			m.Origin = noNode // the write has not been observed
		}

		heldSince[holder{node, message}] = at
		if from >= 0 { // a link may be faster than the longest latency, so the sender's own time counts too
			start := max(at-flightMicros, heldSince[holder{from, message}])
			packets = append(packets, valuePacket{from: from, to: node, start: start, end: at, message: message})
		}
	}

	slices.SortStableFunc(packets, func(a, b valuePacket) int { return cmp.Compare(a.start, b.start) })
	for _, p := range packets {
		r.Packets.Add(p.from, p.to, p.start, p.end, recording.FirstCopy, p.message)
	}
	return changed
}

// A valuePacket has brought a value to a node. Its fields are as in recording.Packets.
type valuePacket struct {
	from, to   int
	start, end int64
	message    int
}
