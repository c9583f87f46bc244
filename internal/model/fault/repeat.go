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

// parseRepetition is parseTimes for a fault with "every". In such a fault, "for" gives the length of each occurrence,
// and "to" ends the last occurrence. Without "for", the start and end times are those of the first occurrence.
func (k Kind) parseRepetition(f *Fault, values map[string]string) (err error) {
	interval, given := values[keyEvery]
	switch {
	case k.end == "":
		return k.refuse("%s has no duration, and so takes no interval after %q", k.Name, keyEvery)
	case !given:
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
	switch {
	case f.every == 0:
		return refuse(`write a time greater than 0 after "every"`, "the %s interval is 0", k.Name)
	case f.every > (math.MaxInt64-f.from)/defaultIntervals:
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

	f.length = max(first.to-first.from, 0)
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

// occurrences returns how often the fault happens, and when the last occurrence is over.
func (f Fault) occurrences() (count int64, end time.Duration) {
	switch {
	case f.isEmpty:
		return 0, f.to
	case f.every == 0:
		return 1, f.to
	case f.to != 0:
		return f.occurrencesBefore(f.to), f.to
	case f.clock.End != 0:
		// The fault ends just after the run. Nodes that came back at the last moment of the run would count as not
		// reached.
		tick := max(f.clock.Round, time.Nanosecond)
		return f.occurrencesBefore(f.clock.End), max(f.clock.End, f.from) + tick
	}
	return defaultIntervals, f.from + defaultIntervals*f.every
}

// occurrencesBefore returns how many occurrences of a repeating fault begin before a time, but at least 1.
func (f Fault) occurrencesBefore(end time.Duration) int64 {
	latestOffset := max(end-f.from-1, 0)
	return int64(latestOffset/f.every) + 1
}

// occurrence returns the fault with the times of one occurrence, counted from 0.
func (f Fault) occurrence(i int64) Fault {
	count, end := f.occurrences()
	f.from += time.Duration(i) * f.every
	f.to = end

	// The last occurrence of a fault without breaks, such as churn, lasts until the end.
	isLast := i >= count-1
	hasBreaks := f.length < f.every
	if !isLast || hasBreaks {
		f.to = f.from + min(f.length, end-f.from)
	}
	return f
}

// changesOf returns the changes of an occurrence. Later occurrences hit the nodes that the first occurrence drew,
// except in churn.
func (net *network) changesOf(f Fault, number int) ([]Change, error) {
	kind := f.kind()
	begin, hasOccurred := net.first[number]
	keepsDrawnNodes := !kind.redraws && slices.ContainsFunc(f.targets, Nodes.isDrawn)
	if hasOccurred && keepsDrawnNodes {
		if begin.Kind == Down || begin.Kind == Pause {
			begin.Nodes = slices.DeleteFunc(slices.Clone(begin.Nodes), net.isDown)
		}
		return f.beginAndEnd(begin), nil
	}

	changes, err := kind.changes(f, net)
	if err == nil {
		net.first[number] = changes[0]
	}
	return changes, err
}
