package fault

import (
	"math"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

const (
	defaultIntervals = 10 // if neither the fault nor the run has an end

	// A timeline is made in advance, and each occurrence looks at all nodes.
	maxOccurrences           = 10_000
	maxOccurrencesTimesNodes = 100_000_000
)

// parseInterval reads the time between two occurrences if this kind repeats, and else refuses it.
func (k Kind) parseInterval(f *Fault, values map[string]string) (err error) {
	text, given := values[keyEvery]
	switch {
	case given && !k.repeats:
		return k.refuse("%s takes no interval after %q", k.Name, keyEvery)
	case !k.repeats:
		return nil
	case !given:
		return k.refuse("%s needs an interval after %q", k.Name, keyEvery)
	}
	if f.every, err = f.clock.Parse(text); err != nil {
		return problem.Wrap(err, keyEvery)
	}
	switch {
	case f.every == 0:
		return refuse(`write a time greater than 0 after "every"`, "the churn interval is 0")
	case f.every > (math.MaxInt64-f.from)/defaultIntervals:
		return refuse("write shorter times", "the end time is out of range")
	}
	return nil
}

func checkChurn(f Fault, n int) error {
	share, most := f.targets[0], min(maxOccurrences, maxOccurrencesTimesNodes/n)
	switch occurrences, _ := f.occurrences(); {
	case !share.isDrawn():
		return refuse(
			"write a percentage such as 5%, or a count such as 3 nodes; to crash specific nodes, use crash",
			"%q is not a percentage", share)
	case share.Count(n) == n:
		return refuse("write a smaller percentage",
			"it would crash every node in a network of %s", text.Amount(n, "node"))
	case occurrences > int64(most):
		return refuse(`write a longer interval after "every", or an earlier end time after "to"`,
			"it has %d churn intervals, but the maximum is %d for %s", occurrences, most, text.Amount(n, "node"))
	}
	return nil
}

// occurrences returns how often the fault happens, and when the last occurrence is over.
func (f Fault) occurrences() (count int64, end time.Duration) {
	before := func(end time.Duration) int64 { return int64(max(end-f.from-1, 0)/f.every) + 1 }
	switch {
	case f.isEmpty:
		return 0, f.to
	case f.every == 0:
		return 1, f.to
	case f.to != 0:
		return before(f.to), f.to
	case f.clock.End != 0:
		// It ends just after the run: nodes that come back at its last moment would count as not reached.
		return before(f.clock.End), max(f.clock.End, f.from) + max(f.clock.Round, 1)
	}
	return defaultIntervals, f.from + defaultIntervals*f.every
}

// occurrence returns one interval of a churn, counted from 0, as a fault that lasts until the next one.
func (f Fault) occurrence(i int64) Fault {
	count, end := f.occurrences()
	f.from, f.to = f.from+time.Duration(i)*f.every, end
	if i < count-1 {
		f.to = f.from + f.every
	}
	return f
}
