package explain

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"gossip/internal/judge/history"
	"gossip/internal/judge/verdict"
)

// WrongStore explains the wrong final read of a counter by the updates that have left a wrong sum in a service. It
// returns false if the service has a possible sum, or if the record shows no such update.
func WrongStore(h *history.History, final *history.Operation, sum *verdict.Sum) (Account, bool) {
	if sum.Allows(final.Count) || !h.IsRecorded(final.EndedAt) {
		return Account{}, false
	}

	s := newStore(h)
	if len(s.keys) == 0 || (s.hasAmounts && sum.Allows(s.total)) {
		return Account{}, false
	}

	details := s.describeOverwrites()
	if len(details) == 0 && s.hasAmounts {
		if words := cmp.Or(s.describeRefusals(sum), s.describeMiscount()); words != "" {
			details = []string{words}
		}
	}
	return Account{Text: describeDifference(h, final, sum), Details: details}, len(details) > 0
}

// store is the part of the services in which a program keeps its counter.
type store struct {
	h      *history.History
	deltas []deltas     // the result of deltasByNode
	keys   []keyHistory // the keys that hold the counter

	hasAmounts bool  // the counter is the sum of the amounts of the keys; see amountOf
	total      int64 // the sum of the amounts at the end of the run
}

// keyHistory has all calls for one key, ascending by At.
type keyHistory []*history.Call

// last returns the value of the key at the end of the run.
func (k keyHistory) last() string { return k[len(k)-1].After }

// newStore finds the keys that hold the counter. Programs also have other keys, such as locks, or keys that they write
// to catch up with seq-kv.
func newStore(h *history.History) *store {
	s := &store{h: h, deltas: deltasByNode(h), keys: findReadKeys(h), hasAmounts: true}
	isFinalCount := make(map[int64]bool)
	finalAt := time.Duration(math.MaxInt64) // when the first final read began
	for _, op := range h.Operations {
		if op.Purpose == history.FinalRead && op.IsSuccessfulRead() {
			isFinalCount[op.Count] = true
			finalAt = min(finalAt, op.BeganAt)
		}
	}

	// No delta comes during the final reads. So of several keys, one that changes then serves another purpose.
	if len(s.keys) > 1 {
		isLateUpdate := func(c *history.Call) bool { return c.At > finalAt && isUpdate(c) }
		s.keys = slices.DeleteFunc(s.keys, func(key keyHistory) bool { return slices.ContainsFunc(key, isLateUpdate) })
	}

	arePlain := true // no value is an object or a list
	for _, key := range s.keys {
		amount, isNumber := amountOf(key.last())
		s.total += amount
		s.hasAmounts = s.hasAmounts && isNumber
		arePlain = arePlain && !strings.ContainsAny(key.last(), "{[")
	}

	// The final reads show whether the counter is one of the keys or their sum. If they show neither, as when they are
	// stale, only plain numbers count as amounts: an object may also have a version.
	isSumOfKeys := s.hasAmounts && isFinalCount[s.total]
	for _, key := range s.keys {
		amount, isNumber := amountOf(key.last())
		if isNumber && amount != 0 && isFinalCount[amount] && (!isSumOfKeys || amount == s.total) {
			return &store{h: h, deltas: s.deltas, keys: []keyHistory{key}, hasAmounts: true, total: amount}
		}
	}

	s.hasAmounts = isSumOfKeys || (s.hasAmounts && arePlain)
	return s
}

// findReadKeys returns the keys that exist at the end of the run, and that some node has read.
func findReadKeys(h *history.History) (keys []keyHistory) {
	positions := make(map[storedKey]int) // the index of each key in keys
	for i := range h.Calls {
		c := &h.Calls[i]
		if _, isKnown := positions[keyOf(c)]; !isKnown {
			positions[keyOf(c)] = len(keys)
			keys = append(keys, nil)
		}
		keys[positions[keyOf(c)]] = append(keys[positions[keyOf(c)]], c)
	}

	return slices.DeleteFunc(keys, func(key keyHistory) bool {
		isRead := slices.ContainsFunc(key, func(c *history.Call) bool { return c.Type == "read" })
		return !isRead || key.last() == "" || !isWhole(key[0].Key)
	})
}

// isUpdate reports whether a call has changed the newest value of its key.
func isUpdate(c *history.Call) bool { return c.After != c.Before }

// bySending compares two calls by when they were sent.
func bySending(a, b *history.Call) int { return cmp.Compare(a.Request, b.Request) }

// difference returns by how much the amount of one stored value exceeds that of another.
func difference(value, other string) int64 {
	a, _ := amountOf(value)
	b, _ := amountOf(other)
	return a - b
}

// findCalls returns the calls for the keys of the counter that satisfy match, ascending by At.
func (s *store) findCalls(match func(*history.Call) bool) (found []*history.Call) {
	for _, key := range s.keys {
		for _, c := range key {
			if match(c) {
				found = append(found, c)
			}
		}
	}
	slices.SortFunc(found, func(a, b *history.Call) int { return cmp.Compare(a.At, b.At) })
	return found
}
