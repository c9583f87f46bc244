package ui

import (
	"cmp"
	"slices"
	"sync"

	"gossip/internal/cluster/record"
)

// maxSeenFaults is the number of faults that a faultHistory remembers.
const maxSeenFaults = 200

// faultHistory remembers the faults that the surveys have seen, because the record of a network forgets a fault when it
// ends. All tabs share it.
type faultHistory struct {
	mu   sync.Mutex
	seen []seenFault // the fault that was seen last is at the end
}

type seenFault struct {
	record.Fault
	lastSeenNS int64 // the latest time at which the fault is known to have been active, in Unix ns
}

// period is the time that a replay covers, in Unix ns.
type period struct {
	startNS, endNS int64
}

// add notes the faults that are active at a time, in Unix ns.
func (h *faultHistory) add(active []record.Fault, atNS int64) {
	h.mu.Lock()
	defer h.mu.Unlock()

	for _, f := range active {
		h.seen = slices.DeleteFunc(h.seen, func(old seenFault) bool { return isSameFault(old.Fault, f) })
		h.seen = append(h.seen, seenFault{f, atNS})
	}
	h.seen = slices.Delete(h.seen, 0, max(0, len(h.seen)-maxSeenFaults))
}

// activeDuring returns the faults that are known to have been active for a whole period. present has those that are
// active now. The oldest fault comes first, so of two link settings with the same name, the later one counts.
func (h *faultHistory) activeDuring(p period, present []record.Fault) []record.Fault {
	h.mu.Lock()
	defer h.mu.Unlock()

	faults := slices.Clone(present)
	for _, f := range h.seen {
		isListed := slices.ContainsFunc(present, func(other record.Fault) bool { return isSameFault(f.Fault, other) })
		if f.lastSeenNS >= p.endNS && !isListed {
			faults = append(faults, f.Fault)
		}
	}

	slices.SortStableFunc(faults, func(a, b record.Fault) int { return cmp.Compare(a.SinceNS, b.SinceNS) })
	return slices.DeleteFunc(faults, func(f record.Fault) bool { return f.SinceNS > p.startNS })
}

// isSameFault compares the texts too, because a crash or a pause loses each node that is restarted.
func isSameFault(a, b record.Fault) bool { return a.SinceNS == b.SinceNS && a.Text == b.Text }
