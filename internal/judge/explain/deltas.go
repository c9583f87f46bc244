package explain

import (
	"slices"
	"sort"
	"time"

	"gossip/internal/judge/history"
)

// deltas are the add requests that one node has got from its clients.
type deltas struct {
	adds      []*history.Operation // ascending by BeganAt
	longest   time.Duration        // the time that the slowest request took
	total     int64                // the sum of all deltas
	changedAt time.Duration        // when the last delta other than 0 was submitted
	low, high int64                // the range of the node's part in the sum, given the deltas that are uncertain
}

// deltasByNode returns the deltas of each node, indexed by node ID. The entry 0 is unused.
func deltasByNode(h *history.History) []deltas {
	all := make([]deltas, h.Nodes+1)
	for _, op := range h.Operations {
		if op.Type != "add" {
			continue
		}

		d := &all[op.Node]
		delta := int64(op.Argument)
		d.adds = append(d.adds, op)
		d.longest = max(d.longest, op.EndedAt-op.BeganAt)
		d.total += delta
		if delta != 0 {
			d.changedAt = op.BeganAt
		}

		if h.MustCount(op) {
			d.low += delta
			d.high += delta
		} else {
			d.low += min(delta, 0)
			d.high += max(delta, 0)
		}
	}
	return all
}

func (d *deltas) allows(amount int64) bool { return d.low <= amount && amount <= d.high }

// openAt returns the requests that were open at a time, the latest first.
func (d *deltas) openAt(at time.Duration) (open []*history.Operation) {
	begun := sort.Search(len(d.adds), func(i int) bool { return d.adds[i].BeganAt > at })
	for _, add := range slices.Backward(d.adds[:begun]) {
		if add.BeganAt < at-d.longest {
			break
		}
		if add.EndedAt >= at {
			open = append(open, add)
		}
	}
	return open
}

// hasAddBetween reports whether a request was open at some time in a period.
func (d *deltas) hasAddBetween(from, to time.Duration) bool {
	later := sort.Search(len(d.adds), func(i int) bool { return d.adds[i].BeganAt > from })
	hasBegun := later < len(d.adds) && d.adds[later].BeganAt <= to
	return hasBegun || len(d.openAt(from)) > 0
}

// use is a moment at which a node passes on an amount, to a service or to another node.
type use struct {
	at     time.Duration
	amount int64
}

// findSecondUse returns the index of the first use of an amount for which the node had no unused delta left, and the
// index of the previous use of that amount. The uses must be ascending by time. It returns false if there is no such
// use, or if some amount is no delta of the node, which shows that the node combines or forwards deltas.
func (d *deltas) findSecondUse(uses []use) (first, second int, ok bool) {
	unused := make(map[int64]int)   // how many requests with each delta have not been used yet
	previous := make(map[int64]int) // the index of the latest use of each amount
	adds := d.adds
	for i, u := range uses {
		for len(adds) > 0 && adds[0].BeganAt <= u.at {
			unused[int64(adds[0].Argument)]++
			adds = adds[1:]
		}

		left, isDelta := unused[u.amount]
		if !isDelta {
			return 0, 0, false
		}
		if left == 0 && u.amount != 0 && !ok {
			first, second = previous[u.amount], i
			ok = true
		}
		unused[u.amount]--
		previous[u.amount] = i
	}
	return first, second, ok
}

// findUnused returns the last acknowledged request whose delta the node has never used, or nil. The uses must be
// ascending by time. It also returns nil if the node has used an amount more often than it got that delta.
func (d *deltas) findUnused(h *history.History, uses []use) (unused *history.Operation) {
	spare := make(map[int64]int) // how many of the later uses of each amount belong to no later request
	for _, add := range slices.Backward(d.adds) {
		for len(uses) > 0 && uses[len(uses)-1].at >= add.BeganAt {
			spare[uses[len(uses)-1].amount]++
			uses = uses[:len(uses)-1]
		}

		delta := int64(add.Argument)
		if spare[delta] > 0 {
			spare[delta]--
		} else if unused == nil && delta != 0 && h.MustCount(add) {
			unused = add
		}
	}

	for amount, count := range spare {
		if amount != 0 && count > 0 {
			return nil
		}
	}
	return unused
}

// onlyGrows reports whether no delta of a run is negative.
func onlyGrows(h *history.History) bool {
	return !slices.ContainsFunc(h.Operations, func(op *history.Operation) bool {
		return op.Type == "add" && op.Argument < 0
	})
}
