package explain

import (
	"cmp"
	"slices"
	"time"
)

// A program that handles messages concurrently can answer a read just before it stores a packet that arrived a
// moment earlier. So a type of packet still counts as a delivery if reads overruled it only within raceTime, and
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
	for _, packet := range ev.packets[:ev.overruled] {
		e.typeOf(packet).notKept++
	}
	for _, packet := range ev.refuted {
		e.typeOf(packet).isRefuted = true
	}
	// If several types named the value before the read, it does not show which of them delivered it.
	if rest := ev.packets[ev.overruled:]; len(rest) > 0 && (ev.isRelayed || e.hasOnlyType(ev, rest[0])) {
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
	return slices.ContainsFunc(ev.packets[ev.overruled:], func(packet int) bool {
		return e.delivers(packet) && e.h.Packets[packet].EndedAt < max(ev.sentAt, crashAt-raceTime)
	})
}

// isRecorded reports whether the history has all packets up to a time.
func (e *Explainer) isRecorded(at time.Duration) bool {
	return e.h.TruncatedAt == 0 || at < e.h.TruncatedAt
}

// cause returns the packet with which a node got a value, or -1 if that is not certain or a service sent it.
func (e *Explainer) cause(ev *evidence) int {
	candidates := slices.DeleteFunc(slices.Clone(ev.packets[ev.overruled:]), e.onlyOffers)
	if len(candidates) == 0 {
		return -1
	}
	first := &e.h.Packets[candidates[0]]
	// The rivals could also have brought the value. A delivery that a read overruled may have been stored late.
	rivals := slices.DeleteFunc(slices.Clone(ev.packets[:ev.overruled]), func(i int) bool { return !e.delivers(i) })
	until := first.EndedAt
	if !e.delivers(candidates[0]) {
		rivals, until = append(rivals, candidates...), ev.hadAt
	}
	if e.hidesValues {
		rivals = append(rivals, e.arrivedBetween(ev.node, ev.lackedAt, until)...)
	}
	isFromOther := func(i int) bool { return e.h.Packets[i].From != first.From }
	if first.From < 0 || until == 0 || !e.isRecorded(until) || slices.ContainsFunc(rivals, isFromOther) {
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
