package fault

import (
	"cmp"
	"maps"
	"math"
	"slices"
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

// parseRepetition is parseTimes for a fault with "every". There, "for" is the length of an occurrence, and "to" ends the
// last one. Without "for", the times are those of the first occurrence.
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
		f.length, err = f.every, k.parseTimes(f, values)
	} else {
		err = k.parseLength(f, values)
	}
	hint := "give the length of each occurrence, as in: " + f.WithoutTimes() + " for TIME every " + interval
	switch {
	case err != nil:
		return err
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

// parseLength reads the times of the first occurrence, and the end of the last.
func (k Kind) parseLength(f *Fault, values map[string]string) error {
	first, ofFirst, ofAll := *f, maps.Clone(values), maps.Clone(values)
	if values[keyFor] == "" {
		delete(ofAll, keyTo)
	} else {
		delete(ofFirst, keyTo)
		delete(ofAll, keyFor)
	}
	err := cmp.Or(k.parseTimes(&first, ofFirst), k.parseTimes(f, ofAll))
	f.length, f.isEmpty = max(first.to-first.from, 0), f.isEmpty || first.isEmpty
	return err
}

func (f Fault) checkOccurrences(n int) error {
	most := min(maxOccurrences, maxOccurrencesTimesNodes/n)
	if occurrences, _ := f.occurrences(); f.every != 0 && occurrences > int64(most) {
		return refuse(`write a longer interval after "every", or an earlier end time after "to"`,
			"it has %d %s intervals, but the maximum is %d for %s", occurrences, f.Kind, most, text.Amount(n, "node"))
	}
	return nil
}

func checkChurn(f Fault, n int) error {
	switch share := f.targets[0]; {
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

// occurrence returns the fault with the times of one occurrence, counted from 0.
func (f Fault) occurrence(i int64) Fault {
	count, end := f.occurrences()
	f.from, f.to = f.from+time.Duration(i)*f.every, end
	if i < count-1 || f.length < f.every {
		f.to = f.from + min(f.length, end-f.from)
	}
	return f
}

// changesOf returns the changes of an occurrence. Except in a churn, the later ones hit the nodes that the first drew.
func (net *network) changesOf(f Fault, number int) ([]Change, error) {
	kind := f.kind()
	if begin, repeats := net.first[number]; repeats && !kind.redraws && slices.ContainsFunc(f.targets, Nodes.isDrawn) {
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
