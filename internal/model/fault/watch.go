package fault

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
)

// Watch finds the faults that meet no packet in a run. A driver tells it of each change that it makes, and of the
// packets. The zero value is ready for use.
type Watch struct {
	begun map[int]bool // whether each fault has begun, by its number
	unmet []unmetFault // the faults that have begun, and have not met a packet
}

type unmetFault struct {
	number   int
	kind     ChangeKind
	isActive bool
	isLate   bool      // the fault began after the messages had spread
	links    *link.Set // nil if the fault acts on nodes, or if nodes notice it; any packet then meets it
	isOnUDP  bool
}

// Apply records a change. isLate says that the run would be over without the faults that are still to come.
func (w *Watch) Apply(c *Change, isLate bool) {
	if w.begun[c.Number] {
		if c.Kind == Up { // the nodes return without their messages
			w.Meet(c.Number)
		}
		for i := range w.unmet {
			if w.unmet[i].number == c.Number {
				w.unmet[i].isActive = c.Kind.End() != 0 // the change begins a further occurrence
			}
		}
		return
	}

	if w.begun == nil {
		w.begun = make(map[int]bool)
	}
	w.begun[c.Number] = true
	if c.Kind == Join { // the absence of its nodes has had an effect
		return
	}

	f := unmetFault{number: c.Number, kind: c.Kind, isActive: true, isLate: isLate, isOnUDP: c.IsOnUDP}
	actsOnlyOnPackets := c.Kind.HasEffect(DegradesLinks)
	if actsOnlyOnPackets {
		f.links = new(c.Links())
	}
	if actsOnlyOnPackets || isLate {
		w.unmet = append(w.unmet, f)
	}
}

// IsWaiting reports whether a fault has yet to meet a packet. Only then do packets need to be reported.
func (w *Watch) IsWaiting() bool { return len(w.unmet) > 0 }

// Pass records that the rules in force are applied to a packet. from and to are node indexes.
func (w *Watch) Pass(from, to int, isDatagram bool) {
	w.unmet = slices.DeleteFunc(w.unmet, func(f unmetFault) bool {
		if f.links == nil {
			return true
		}
		return f.isActive && f.links.Has(from, to) && (isDatagram || !f.isOnUDP)
	})
}

// Delay records that only the delays in force are applied to a packet, as when it leaves an uplink.
func (w *Watch) Delay(from, to int) {
	w.unmet = slices.DeleteFunc(w.unmet, func(f unmetFault) bool {
		if f.links == nil {
			return true
		}
		return f.kind.HasEffect(DelaysPackets) && f.isActive && f.links.Has(from, to)
	})
}

// Meet records that the fault with a number has had an effect.
func (w *Watch) Meet(number int) {
	w.unmet = slices.DeleteFunc(w.unmet, func(f unmetFault) bool { return f.number == number })
}

// Notice records that nodes have learned of the fault with a number. Any later packet may be their reaction to it.
func (w *Watch) Notice(number int) {
	for i := range w.unmet {
		if w.unmet[i].number == number {
			w.unmet[i].links = nil
		}
	}
}

// Lose records that a packet was lost on its way. The cause may be a cut that has begun or ended since it was sent, and
// the end of a cut resets both directions.
func (w *Watch) Lose(from, to int) {
	w.unmet = slices.DeleteFunc(w.unmet, func(f unmetFault) bool {
		if f.links == nil {
			return true
		}
		return f.kind == Cut && (f.links.Has(from, to) || f.links.Has(to, from))
	})
}

// Idle returns the reason for each fault of a timeline that has met no packet, by the number of the fault. It returns
// nil if there is no such fault.
func (w *Watch) Idle(line Timeline) map[int]Idleness {
	reasons := make(map[int]Idleness)
	for _, c := range line {
		switch {
		case w.begun[c.Number]:
		case c.Kind == Join:
			reasons[c.Number] = NeverJoins
		default:
			reasons[c.Number] = AfterEnd
		}
	}
	for _, f := range w.unmet {
		// Metrics count only the nodes that are live and honest.
		changesCount := f.kind.HasEffect(ChangesLiveNodes) || f.kind.Conduct() != gossip.Honest
		switch {
		case f.isLate && changesCount:
			reasons[f.number] = OnlyCounts
		case f.isLate:
			reasons[f.number] = AfterLastPacket
		case f.isOnUDP:
			reasons[f.number] = NoDatagram
		default:
			reasons[f.number] = NoPacket
		}
	}

	if len(reasons) == 0 {
		return nil
	}
	return reasons
}
