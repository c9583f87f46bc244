package verdict

import (
	"fmt"
	"math/big"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// Sum says which values a counter may have at the end: the certain deltas plus any of the uncertain ones.
type Sum struct {
	Certain   int64 `json:"certain"`          // the sum of the deltas that must count
	Uncertain int   `json:"uncertain_deltas"` // how many deltas may or may not count
	Min       int64 `json:"min"`
	Max       int64 `json:"max"`

	possible *big.Int // bit i is set if Min + i is possible
}

// Counter judges a run of the g-counter or pn-counter workload.
//
// A delta is uncertain if its request got an error or no reply. It is also uncertain if its node crashed later,
// because nothing shows whether the delta had left that node. After such a crash, the final reads must agree with each
// other. If many deltas are uncertain, even a program that ignores all deltas may return a possible sum; checkCounting
// rejects such a run.
func Counter(h *history.History) Verdict {
	v := newVerdict(h)
	finals := v.checkFinalReads(h)
	deltas := tallyDeltas(h)
	v.Sum = newSum(deltas.certain, deltas.uncertain)

	// A read is wrong if it is not a possible sum, and out of reach if late deltas cannot explain that. It is differing
	// if it is a possible sum, but not the one that the first answered read returned.
	var answered, wrong, outOfReach, differing violations
	for i, read := range finals {
		if !read.IsSuccessfulRead() {
			continue
		}

		v.FinalReads[i].Value = &read.Count
		answered.add(read)
		if read.Count < deltas.negative || read.Count > deltas.positive {
			outOfReach.add(read)
		}
		if !v.Sum.Allows(read.Count) {
			wrong.add(read)
		} else if read.Count != answered.first.Count {
			differing.add(read)
		}
	}

	if outOfReach.first != nil {
		v.rejectSum(outOfReach)
		v.Problems[len(v.Problems)-1].isOutOfReach = true
	} else if wrong.first != nil {
		v.rejectSum(wrong)
	} else if read := differing.first; read != nil && deltas.atCrashedNodes > 0 {
		v.Reject(WrongSum, differing.nodes, "the final reads differ: %s returned %d, and %s returned %d",
			v.names.List(answered.first.Node), answered.first.Count, v.names.List(read.Node), read.Count)
	}

	// Without problems, all final reads were answered, so answered.first is not nil.
	if len(v.Problems) == 0 && answered.first.Count != deltas.acknowledged {
		v.checkCounting(h, answered.first.Count)
	}
	if deltas.atCrashedNodes > 0 {
		v.Warn("%s acknowledged by a node that crashed later, and may or may not count in the sum",
			text.CountWere(deltas.atCrashedNodes, "delta"))
	}
	return v
}

// rejectSum rejects the run for final reads that are no possible sum.
func (v *Verdict) rejectSum(wrong violations) {
	read := wrong.first
	v.Reject(WrongSum, wrong.nodes, "the final read of %s is wrong: %s returned %d, but the sum is %s",
		v.names.List(wrong.nodes...), v.names.Name(read.Node), read.Count, v.Sum)
}

// deltaTally sums up the add requests of a run.
type deltaTally struct {
	acknowledged   int64       // the sum of all acknowledged deltas
	certain        int64       // the sum of the acknowledged deltas whose node did not crash later
	atCrashedNodes int         // the number of acknowledged deltas whose node crashed later
	uncertain      map[int]int // how often each uncertain delta occurs

	// The sums of all negative and of all positive deltas. A correct counter is between them at every moment, whichever
	// deltas have reached it.
	negative, positive int64
}

func tallyDeltas(h *history.History) deltaTally {
	t := deltaTally{uncertain: make(map[int]int)}
	for _, op := range h.Operations {
		if op.Type != "add" {
			continue
		}

		delta := op.Argument
		t.negative += int64(min(delta, 0))
		t.positive += int64(max(delta, 0))
		if op.Outcome != history.OK {
			t.uncertain[delta]++
			continue
		}

		t.acknowledged += int64(delta)
		if h.MustCount(op) {
			t.certain += int64(delta)
		} else {
			t.uncertain[delta]++
			t.atCrashedNodes++
		}
	}
	return t
}

// checkCounting examines a final value that is possible only because some deltas are uncertain. It rejects the run
// if a program that ignores all deltas would have returned the same value.
func (v *Verdict) checkCounting(h *history.History, final int64) {
	readsOtherValue := func(op *history.Operation) bool { return op.IsSuccessfulRead() && op.Count != final }
	isConstant := !slices.ContainsFunc(h.Operations, readsOtherValue)
	const conclusion = "so the run shows nothing about the program"
	switch {
	case isConstant:
		v.Reject(NoSuccess, nil, "every read returned %d, %s", final, conclusion)
	case final == 0 && v.Sum.Certain == 0:
		v.Reject(NoSuccess, nil, "no delta is in the final reads, %s", conclusion)
	}
}

// newSum returns the possible sums. The map uncertain says how often each uncertain delta occurs.
func newSum(certain int64, uncertain map[int]int) *Sum {
	s := &Sum{Certain: certain, Min: certain, Max: certain, possible: big.NewInt(1)}
	for delta, count := range uncertain {
		s.Uncertain += count
		if delta < 0 {
			s.Min += int64(delta * count)
		} else {
			s.Max += int64(delta * count)
		}

		// Min includes every negative delta and no positive one. So each delta can raise the sum by its magnitude: a
		// positive delta by counting, and a negative one by not counting.
		//
		// Lsh raises every possible sum by an amount, and Or keeps the old sums possible too. To save steps, equal
		// deltas are added in groups of 1, 2, 4 and so on. Any number of them up to count is a sum of such groups.
		magnitude := max(delta, -delta)
		for group := 1; count > 0; group *= 2 {
			group = min(group, count)
			withGroup := new(big.Int).Lsh(s.possible, uint(magnitude*group))
			s.possible.Or(s.possible, withGroup)
			count -= group
		}
	}
	return s
}

// Allows reports whether a value is a possible sum.
func (s *Sum) Allows(value int64) bool {
	return s.Min <= value && value <= s.Max && s.possible.Bit(int(value-s.Min)) == 1
}

// String describes the possible values.
func (s *Sum) String() string {
	if s.Min == s.Max {
		return fmt.Sprint(s.Certain)
	}
	return fmt.Sprintf("%d plus any of %s (%d to %d)", s.Certain, text.Count(s.Uncertain, "uncertain delta"),
		s.Min, s.Max)
}
