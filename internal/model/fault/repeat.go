package fault

import (
	"maps"
	"math"
	"slices"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

const (
	// defaultIntervals is how often a fault repeats if neither the fault nor the run has an end.
	defaultIntervals = 10

	// The occurrences are limited, because a timeline is made in advance, and each occurrence looks at all nodes.
	maxOccurrences           = 10_000
	maxOccurrencesTimesNodes = 100_000_000
)

// parseRepetition is parseTimes for a fault with "every". Such a fault has two forms:
//
//   - With "for", each occurrence has the length after "for", and the time after "to" ends the whole repetition.
//   - Without "for", the start and end times are those of the first occurrence, and the repetition has no end.
//
// Churn is different: each occurrence lasts until the next, so the times of churn always describe the whole repetition.
func (k Kind) parseRepetition(f *Fault, values map[string]string) (err error) {
	interval, given := values[keyEvery]
	switch {
	case k.end == "":
		return k.refuse("%s has no duration, and so takes no interval after %q", k.Name, keyEvery)
	case !given: // a kind that redraws, such as churn, comes here even without "every"
		return k.refuse("%s needs an interval after %q", k.Name, keyEvery)
	}
	if f.every, err = f.clock.Parse(interval); err != nil {
		return problem.Wrap(err, keyEvery)
	}

	if k.redraws {
		f.length = f.every
		err = k.parseTimes(f, values)
	} else {
		err = k.parseLength(f, values)
	}
	if err != nil {
		return err
	}

	hint := "give the length of each occurrence, as in: " + f.WithoutTimes() + " for TIME every " + interval
	longestInterval := (math.MaxInt64 - f.from) / defaultIntervals // with a longer one, the default end would overflow
	switch {
	case f.every == 0:
		return refuse(`write a time greater than 0 after "every"`, "the %s interval is 0", k.Name)
	case f.every > longestInterval:
		return refuse("write shorter times", "the end time is out of range")
	case f.length == 0 && !f.isEmpty:
		return refuse(hint, "only a fault with a duration can repeat")
	case f.length > f.every:
		return refuse(hint, "it lasts %s, and so cannot repeat every %s", f.clock.Format(f.length), interval)
	}
	return nil
}

// parseLength reads the times of the first occurrence, which give f.length, and the times of the whole repetition.
func (k Kind) parseLength(f *Fault, values map[string]string) error {
	// With "for", the keyword "to" belongs to the whole repetition. Without "for", it belongs to the first occurrence.
	firstValues, wholeValues := maps.Clone(values), maps.Clone(values)
	if values[keyFor] == "" {
		delete(wholeValues, keyTo)
	} else {
		delete(firstValues, keyTo)
		delete(wholeValues, keyFor)
	}

	first := *f
	if err := k.parseTimes(&first, firstValues); err != nil {
		return err
	}
	if err := k.parseTimes(f, wholeValues); err != nil {
		return err
	}

	f.length = max(first.to-first.from, 0) // first.to is 0 if the first occurrence has no end
	if first.isEmpty {
		f.isEmpty = true
	}
	return nil
}

func (f Fault) checkOccurrences(n int) error {
	most := min(maxOccurrences, maxOccurrencesTimesNodes/n)
	occurrences, _ := f.occurrences()
	if f.every != 0 && occurrences > int64(most) {
		return refuse(`write a longer interval after "every", or an earlier end time after "to"`,
			"it has %d %s intervals, but the maximum is %d for %s", occurrences, f.Kind, most, text.Amount(n, "node"))
	}
	return nil
}

func checkChurn(f Fault, n int) error {
	share := f.targets[0]
	switch {
	case !share.isDrawn():
		return refuse(
			"write a percentage such as 5%, or a count such as 3 nodes; to crash specific nodes, use crash",
			"%q is not a percentage", share)
	case share.Count(n) == n:
		return refuse("write a smaller percentage",
			"it would crash every node in a network of %s", text.Amount(n, "node"))
	}
	return nil
}

// occurrences returns how often the fault happens, and when the fault as a whole ends. The end is 0 if a fault that
// happens once has no end.
func (f Fault) occurrences() (count int64, end time.Duration) {
	switch {
	case f.isEmpty:
		return 0, f.to
	case f.every == 0:
		return 1, f.to
	case f.to != 0:
		return f.occurrencesBefore(f.to), f.to
	case f.clock.End != 0:
		// The fault ends one tick after the run. If it ended with the run, its nodes would come back at the last
		// moment, and count as live nodes that the messages did not reach.
		tick := max(f.clock.Round, time.Nanosecond)
		return f.occurrencesBefore(f.clock.End), max(f.clock.End, f.from) + tick
	}
	return defaultIntervals, f.from + defaultIntervals*f.every
}

// occurrencesBefore returns how many occurrences of a repeating fault begin before a time, but at least 1.
func (f Fault) occurrencesBefore(end time.Duration) int64 {
	// The first occurrence begins at f.from, and another begins after each full interval. Subtracting a nanosecond
	// excludes an occurrence that would begin exactly at end.
	latestOffset := max(end-f.from-time.Nanosecond, 0)
	return 1 + int64(latestOffset/f.every)
}

// occurrence returns the fault with the times of one occurrence, counted from 0.
func (f Fault) occurrence(i int64) Fault {
	count, end := f.occurrences()
	f.from += time.Duration(i) * f.every

	isLast := i >= count-1
	hasBreaks := f.length < f.every
	if isLast && !hasBreaks { // a fault that happens once, or the last occurrence of a fault such as churn
		f.to = end
	} else {
		f.to = f.from + min(f.length, end-f.from)
	}
	return f
}

// changesOf returns the changes of the occurrence f. number identifies the fault to which f belongs. Later occurrences
// hit the nodes that the first occurrence drew, except in churn. A join keeps the nodes that chooseNewcomers drew.
func (net *network) changesOf(f Fault, number int) ([]Change, error) {
	kind := f.kind()
	begin, hasOccurred := net.firstChange[number]
	keepsDrawnNodes := !kind.redraws && slices.ContainsFunc(f.targets, Nodes.isDrawn)
	if hasOccurred && keepsDrawnNodes {
		if begin.Kind.HasEffect(SilencesNodes) { // these changes must name only live nodes
			begin.Nodes = slices.DeleteFunc(slices.Clone(begin.Nodes), net.isDown)
		}
		return f.beginAndEnd(begin), nil
	}

	changes, err := kind.changes(f, net)
	if err != nil {
		return nil, err
	}
	net.firstChange[number] = changes[0]
	return changes, nil
}
