package explain

import (
	"cmp"
	"slices"
	"time"
)

// A program that handles messages concurrently can answer a read just before it stores a packet that arrived a
// moment earlier. So a type of packet still counts as a delivery if reads contradicted it only within raceTime, and
// at most once for each tolerance packets that were kept.
const (
	raceTime  = 50 * time.Millisecond
	tolerance = 10
)

// learn draws conclusions about the program from one arrival.
func (e *Explainer) learn(ev *evidence) {
	if ev.hadAt == 0 {
		return
	}
	if len(ev.packets) == 0 && e.isRecorded(ev.hadAt) {
		e.hidesValues = true
	}
	for _, packet := range ev.packets[:ev.contradicted] {
		e.typeOf(packet).notKept++
	}
	for _, packet := range ev.refuted {
		e.typeOf(packet).isRefuted = true
	}
	// If several types named the value before the read, it does not show which of them delivered it.
	if rest := ev.packets[ev.contradicted:]; len(rest) > 0 && (ev.isRelayed || e.hasOnlyType(ev, rest[0])) {
		e.typeOf(rest[0]).kept++
	}
}

func (e *Explainer) typeOf(packet int) *typeRecord {
	t := e.h.Packets[packet].Type
	if e.types[t] == nil {
		e.types[t] = &typeRecord{}
	}
	return e.types[t]
}

// delivers reports whether nodes were seen to keep the values that packets of this type name.
func (e *Explainer) delivers(packet int) bool {
	t := e.typeOf(packet)
	return t.kept > 0 && !t.isRefuted && t.notKept*tolerance <= t.kept
}

// onlyOffers reports whether packets of this type name values, but were never seen to deliver one.
func (e *Explainer) onlyOffers(packet int) bool {
	t := e.typeOf(packet)
	return t.notKept > 0 && t.kept == 0
}

// isDelivered reports whether a node had a value at its crash, although no read has confirmed that. It may not
// have handled a packet that arrived at the last moment.
func (e *Explainer) isDelivered(ev *evidence, crashAt time.Duration) bool {
	return slices.ContainsFunc(ev.packets[ev.contradicted:], func(packet int) bool {
		return e.delivers(packet) && e.h.Packets[packet].EndedAt < max(ev.sentAt, crashAt-raceTime)
	})
}

// maxSizeSpread is by how many bytes the bodies of acknowledgements and heartbeats differ at most, because of
// their sequence numbers.
const maxSizeSpread = 32

// isOpaque reports whether packets of this type never name a value, but have content of varying size. They may
// carry values in another form, even if no read has happened to show that.
func (e *Explainer) isOpaque(packet int) bool {
	p := &e.h.Packets[packet]
	t := e.h.Types[p.Type]
	return p.From > 0 && t != nil && !t.NamesValues && t.MaxSize-t.MinSize > maxSizeSpread
}

// isRecorded reports whether the history has all packets up to a time.
func (e *Explainer) isRecorded(at time.Duration) bool {
	return e.h.TruncatedAt == 0 || at < e.h.TruncatedAt
}

// cause returns the packet with which a node got a value, or -1 if that is not certain or a service sent it.
func (e *Explainer) cause(ev *evidence) int {
	candidates := slices.DeleteFunc(slices.Clone(ev.packets[ev.contradicted:]), e.onlyOffers)
	if len(candidates) == 0 {
		return -1
	}
	first := &e.h.Packets[candidates[0]]
	// The alternatives could also have brought the value.
	// A delivery that a read contradicted may have been stored late.
	alternatives := slices.DeleteFunc(slices.Clone(ev.packets[:ev.contradicted]),
		func(i int) bool { return !e.delivers(i) })
	until := first.EndedAt
	if !e.delivers(candidates[0]) {
		alternatives, until = append(alternatives, candidates...), ev.hadAt
	}
	if e.hidesValues || e.hasOpaqueType {
		for _, packet := range e.arrivedBetween(ev.node, ev.lackedAt, until) {
			if e.hidesValues || e.isOpaque(packet) {
				alternatives = append(alternatives, packet)
			}
		}
	}
	isFromOther := func(i int) bool { return e.h.Packets[i].From != first.From }
	if first.From < 0 || until == 0 || !e.isRecorded(until) || slices.ContainsFunc(alternatives, isFromOther) {
		return -1
	}
	return candidates[0]
}

// arrivedBetween returns the packets that arrived at a node from one time to another.
func (e *Explainer) arrivedBetween(node int, from, to time.Duration) []int {
	arrived := e.nodes[node-1].arrived
	firstAt := func(at time.Duration) int {
		i, _ := slices.BinarySearchFunc(arrived, at, func(packet int, at time.Duration) int {
			return cmp.Compare(e.h.Packets[packet].EndedAt, at)
		})
		return i
	}
	return arrived[firstAt(from):firstAt(max(from, to))]
}
