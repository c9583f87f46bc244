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
// because nothing shows whether it had left that node. The final reads must then agree with each other, and
// show that the counter counts at all.
func Counter(h *history.History) Verdict {
	v := newVerdict(h)
	finals := v.checkFinalReads(h)
	var certain, acknowledged int64
	uncertain, atCrashedNodes := make(map[int]int), 0
	for _, op := range h.Operations {
		if op.Type != "add" {
			continue
		}
		switch _, hasCrashed := h.NextCrash(op.Node, op.BeganAt); {
		case op.Outcome != history.OK:
			uncertain[op.Argument]++
		case hasCrashed:
			uncertain[op.Argument]++
			acknowledged, atCrashedNodes = acknowledged+int64(op.Argument), atCrashedNodes+1
		default:
			acknowledged, certain = acknowledged+int64(op.Argument), certain+int64(op.Argument)
		}
	}
	v.Sum = newSum(certain, uncertain)
	var answered, wrong, differing violations
	for i, read := range finals {
		if !read.IsRead() {
			continue
		}
		v.FinalReads[i].Value = &read.Count
		if answered.add(read); !v.Sum.allows(read.Count) {
			wrong.add(read)
		} else if read.Count != answered.first.Count {
			differing.add(read)
		}
	}
	if read := wrong.first; read != nil {
		v.Reject(WrongSum, wrong.nodes, "the final read of %s is wrong: %s returned %d, but the sum is %s",
			v.names.List(wrong.nodes...), v.names.Name(read.Node), read.Count, v.Sum)
	} else if read := differing.first; read != nil && atCrashedNodes > 0 {
		v.Reject(WrongSum, differing.nodes, "the final reads differ: %s returned %d, and %s returned %d",
			v.names.List(answered.first.Node), answered.first.Count, v.names.List(read.Node), read.Count)
	}
	if len(v.Problems) == 0 && answered.first.Count != acknowledged {
		v.checkCounting(h, answered.first.Count)
	}
	if atCrashedNodes > 0 {
		v.Warn("%s acknowledged by a node that crashed later, and may or may not count in the sum",
			text.CountWere(atCrashedNodes, "delta"))
	}
	return v
}

// checkCounting rejects a final value that is possible only because deltas are uncertain, if a program that ignores
// all deltas would have returned it too.
func (v *Verdict) checkCounting(h *history.History, final int64) {
	differs := func(op *history.Operation) bool { return op.IsRead() && op.Count != final }
	const conclusion = "so the run shows nothing about the program"
	switch {
	case !slices.ContainsFunc(h.Operations, differs):
		v.Reject(NoSuccess, nil, "every read returned %d, %s", final, conclusion)
	case final == 0 && v.Sum.Certain == 0:
		v.Reject(NoSuccess, nil, "no delta is in the final reads, %s", conclusion)
	}
}

// newSum takes the number of uncertain deltas of each size.
func newSum(certain int64, uncertain map[int]int) *Sum {
	s := &Sum{Certain: certain, Min: certain, Max: certain, possible: big.NewInt(1)}
	for delta, count := range uncertain {
		s.Uncertain += count
		s.Min, s.Max = s.Min+int64(min(delta, 0)*count), s.Max+int64(max(delta, 0)*count)
		// Counting from Min, omitting a negative delta adds its magnitude. Groups of 1, 2, 4, ... deltas
		// can form every number of them.
		for group := 1; count > 0; count, group = count-group, group*2 {
			group = min(group, count)
			s.possible.Or(s.possible, new(big.Int).Lsh(s.possible, uint(max(delta, -delta)*group)))
		}
	}
	return s
}

func (s *Sum) allows(value int64) bool {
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
