package explain

import (
	"maps"
	"slices"
	"time"

	"gossip/internal/judge/history"
)

// evidence is what is known about how one node got one value, between two of its crashes.
type evidence struct {
	node, index int
	lackedAt    time.Duration // the node did not have the value at this time
	hadAt       time.Duration // when a read first returned it; 0 if the node crashed before it was read again
	// packets named the value before hadAt. Of those with the same sender and type, only the first is listed,
	// and the first after lackedAt.
	packets      []int
	contradicted int   // how many of them arrived before a read that lacked the value
	refuted      []int // those that such a read followed by more than raceTime
	// isRelayed says that the node sent the value on in the only type of packet that had named it to the node.
	isRelayed bool
	sentAt    time.Duration // when the node last named the value in a packet of its own
}

// scan calls found for each arrival at a node of one of the values. It leaves out those that a client gave to
// the node, and those that the node ignored.
func (e *Explainer) scan(node int, values history.Set, found func(*evidence)) {
	open := make(map[int]*evidence) // by index: named, but not returned by a read yet
	untested := make(map[int]bool)  // the indexes in open with packets that no read has contradicted
	unseen := values
	var startedAt time.Duration
	var reads []*history.Operation // that have begun since then
	evidenceOf := func(index int) *evidence {
		if open[index] == nil {
			open[index] = &evidence{node: node, index: index}
		}
		return open[index]
	}
	report := func(ev *evidence) {
		ev.lackedAt = max(startedAt, e.h.Adds[ev.index].BeganAt, lastLacking(reads, ev.index))
		delete(open, ev.index)
		delete(untested, ev.index)
		found(ev)
	}
	for _, event := range e.nodes[node-1].events {
		switch event.kind {
		case clientAdds:
			unseen = unseen.Without(history.NewSet(int32(event.op.Argument)))
		case packetArrives:
			for index := range e.h.Packets[event.packet].Names.Within(unseen).All() {
				e.addPacket(evidenceOf(index), event.packet)
				untested[index] = true
			}
		case packetLeaves:
			for index := range e.h.Packets[event.packet].Names.Within(unseen).All() {
				if ev := open[index]; ev != nil {
					ev.isRelayed, ev.sentAt = ev.isRelayed || e.hasOnlyType(ev, event.packet), event.at
				}
			}
		case readBegins:
			reads = append(reads, event.op)
			for index := range untested {
				if !event.op.Values.Has(index) {
					e.contradict(open[index], event.at)
					delete(untested, index)
				}
			}
		case readEnds:
			for index := range event.op.Values.Within(unseen).All() {
				evidenceOf(index).hadAt = event.at
				report(open[index])
			}
			unseen = unseen.Without(event.op.Values)
		case nodeCrashes:
			for _, index := range slices.Sorted(maps.Keys(open)) {
				if e.isDelivered(open[index], event.at) {
					report(open[index])
				}
			}
			clear(open)
			clear(untested)
			unseen, startedAt, reads = values, event.at, nil
		}
	}
}

// lastLacking returns when the last of the reads began that lacks a value, or 0.
func lastLacking(reads []*history.Operation, index int) time.Duration {
	for _, read := range slices.Backward(reads) {
		if !read.Values.Has(index) {
			return read.BeganAt
		}
	}
	return 0
}

func (e *Explainer) addPacket(ev *evidence, packet int) {
	if !e.hasLike(ev.packets[ev.contradicted:], packet) {
		ev.packets = append(ev.packets, packet)
	}
}

// contradict notes that the node lacks the value at a time, despite all packets so far.
func (e *Explainer) contradict(ev *evidence, at time.Duration) {
	kept := ev.packets[:ev.contradicted]
	for _, packet := range ev.packets[ev.contradicted:] {
		if at-e.h.Packets[packet].EndedAt > raceTime && !e.hasLike(ev.refuted, packet) {
			ev.refuted = append(ev.refuted, packet)
		}
		if !e.hasLike(kept, packet) {
			kept = append(kept, packet)
		}
	}
	ev.packets, ev.contradicted, ev.isRelayed = kept, len(kept), false
}

// hasLike reports whether one of the packets has the sender and the type of another.
func (e *Explainer) hasLike(packets []int, other int) bool {
	o := &e.h.Packets[other]
	return slices.ContainsFunc(packets, func(i int) bool {
		return e.h.Packets[i].From == o.From && e.h.Packets[i].Type == o.Type
	})
}

// hasOnlyType reports whether some packets are not contradicted, and all of these have the type of another one.
func (e *Explainer) hasOnlyType(ev *evidence, other int) bool {
	rest := ev.packets[ev.contradicted:]
	return len(rest) > 0 && !slices.ContainsFunc(rest, func(i int) bool {
		return e.h.Packets[i].Type != e.h.Packets[other].Type
	})
}
