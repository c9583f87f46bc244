package explain

import (
	"cmp"
	"slices"
	"time"
)

// A read contradicts a packet if it lacks a value that the packet had named to the node. This can happen in a correct
// program that handles messages concurrently: it may answer a read just before it stores a packet that arrived a
// moment earlier. So a packet type still counts as delivering values if its contradictions are within these limits.
const (
	// raceTime is the longest time after the arrival of a packet in which a read may contradict it.
	raceTime = 50 * time.Millisecond
	// keptPerContradiction is the lowest ratio of a type's kept values to its contradictions; see typeRecord.
	keptPerContradiction = 10
)

// learn updates what is known about the program and its packet types from the evidence of one arrival.
func (e *Explainer) learn(ev *evidence) {
	if ev.hadAt == 0 { // no read has confirmed the arrival
		return
	}

	if len(ev.packets) == 0 && e.h.IsRecorded(ev.hadAt) {
		e.hidesValues = true
	}

	for _, packet := range ev.contradicted() {
		e.typeOf(packet).notKept++
	}
	for _, packet := range ev.refuted {
		e.typeOf(packet).isRefuted = true
	}

	// Credit the delivery to the type of the first uncontradicted packet. If packets of several types named the value,
	// the read does not show which type delivered it. The first type then gets the credit only if the node relayed the
	// value before a packet of another type arrived.
	packets := ev.uncontradicted()
	if len(packets) > 0 && (ev.isRelayed || e.hasOnlyType(ev, packets[0])) {
		e.typeOf(packets[0]).kept++
	}
}

// typeOf returns the record for the type of the packet with the given index. It creates the record if necessary.
func (e *Explainer) typeOf(packet int) *typeRecord {
	t := e.h.Packets[packet].Type
	if e.types[t] == nil {
		e.types[t] = &typeRecord{}
	}
	return e.types[t]
}

// delivers reports whether the type of a packet is known to deliver values: the reads show that nodes keep the values
// that packets of this type name.
func (e *Explainer) delivers(packet int) bool {
	t := e.typeOf(packet)
	return t.kept > 0 && !t.isRefuted && t.notKept*keptPerContradiction <= t.kept
}

// onlyOffers reports whether the type of a packet names values without delivering them: reads have contradicted
// packets of this type, and have never shown a delivery.
func (e *Explainer) onlyOffers(packet int) bool {
	t := e.typeOf(packet)
	return t.notKept > 0 && t.kept == 0
}

// hadValueAtCrash reports whether a node had a value when it crashed, although no read has confirmed this. The node
// may not have handled a packet that arrived at the last moment. So a packet counts only if it arrived more than
// raceTime before the crash, or if the node afterwards named the value in a packet of its own.
func (e *Explainer) hadValueAtCrash(ev *evidence, crashAt time.Duration) bool {
	handledUntil := max(ev.lastSentAt, crashAt-raceTime)
	return slices.ContainsFunc(ev.uncontradicted(), func(packet int) bool {
		return e.delivers(packet) && e.h.Packets[packet].EndedAt < handledUntil
	})
}

// maxSizeSpread is the largest difference in size, in bytes, among bodies without real content, such as
// acknowledgements and heartbeats. Their sizes vary because of their sequence numbers.
const maxSizeSpread = 32

// isOpaque reports whether a packet may carry values without naming them, even if no read has shown this. Such a packet
// comes from a node, and the packets of its type vary in size although they never name a value. A type that mixes
// plain numbers with encoded values is not opaque, so only reads, such as those of --probe, reveal the encoded values.
func (e *Explainer) isOpaque(packet int) bool {
	p := &e.h.Packets[packet]
	t := e.h.Types[p.Type]
	if !p.IsFromNode() || t == nil {
		return false
	}
	return !t.NamesValues && t.MaxSize-t.MinSize > maxSizeSpread
}

// cause returns the index of the packet that brought a value to a node. It returns -1 if the sender is not certain,
// or is a service.
func (e *Explainer) cause(ev *evidence) int {
	candidates := slices.DeleteFunc(slices.Clone(ev.uncontradicted()), e.onlyOffers)
	if len(candidates) == 0 {
		return -1
	}
	first := &e.h.Packets[candidates[0]]
	if first.IsFromService() {
		return -1
	}

	// The first candidate is the cause, unless a packet from another sender could have brought the value too. Collect
	// the packets that could have. A contradicted packet is among them if its type delivers, because the node may have
	// stored it late.
	var alternatives []int
	for _, packet := range ev.contradicted() {
		if e.delivers(packet) {
			alternatives = append(alternatives, packet)
		}
	}

	// The node had the value by the time hadBy. If the first candidate is not known to deliver, any candidate may have
	// brought the value, at any time until a read returned it.
	hadBy := first.EndedAt
	if !e.delivers(candidates[0]) {
		alternatives = append(alternatives, candidates...)
		hadBy = ev.hadAt // 0 if no read returned the value
	}
	if hadBy == 0 || !e.h.IsRecorded(hadBy) { // the packets up to that time cannot all be listed
		return -1
	}

	// The value may also have come in a packet that does not name it.
	if e.hidesValues || e.hasOpaqueType {
		for _, packet := range e.arrivedBetween(ev.node, ev.lackedAt, hadBy) {
			if e.hidesValues || e.isOpaque(packet) {
				alternatives = append(alternatives, packet)
			}
		}
	}

	hasOtherSender := func(packet int) bool { return e.h.Packets[packet].From != first.From }
	if slices.ContainsFunc(alternatives, hasOtherSender) {
		return -1
	}
	return candidates[0]
}

// arrivedBetween returns the indexes of the packets that arrived at a node between two times. The result is empty if
// the second time is before the first.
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
