package verdict

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// Values counts the values of a set. A value is known once it is acknowledged or a read has returned it.
type Values struct {
	Attempted    int `json:"attempted"`
	Acknowledged int `json:"acknowledged"`
	Known        int `json:"known"`
	Stable       int `json:"stable"`  // known, and in every final read that was answered
	Lost         int `json:"lost"`    // known, missing from a final read, and not excused
	Excused      int `json:"excused"` // known and missing, but never left its node before that node crashed
}

// SetRead counts the values of a final read.
type SetRead struct {
	Values     int `json:"values"`
	Missing    int `json:"missing"`
	Invented   int `json:"invented"`
	Duplicated int `json:"duplicated"`
}

// Latency has quantiles of the stable latency, in whole milliseconds. As in Maelstrom, the stable latency of a value
// lasts from when it is known to the start of the last read, at any node, that lacks it.
type Latency struct {
	Min    int64 `json:"min"`
	Median int64 `json:"median"`
	P95    int64 `json:"p95"`
	P99    int64 `json:"p99"`
	Max    int64 `json:"max"`
}

// Set judges a run of the broadcast or g-set workload.
func Set(h *history.History) Verdict {
	v := newVerdict(h)
	finals := v.checkFinalReads(h)
	reads := slices.DeleteFunc(slices.Clone(h.Operations), func(op *history.Operation) bool {
		return !op.IsSuccessfulRead() || op.Purpose == history.Probe
	})
	acknowledged, known, knownAt := findKnown(h, reads)

	var lacking history.Set // the known values that some final read lacks
	hasFinalRead := false
	for _, read := range finals {
		if read.IsSuccessfulRead() {
			lacking = lacking.Union(known.Without(read.Values))
			hasFinalRead = true
		}
	}
	var stable history.Set
	if hasFinalRead {
		stable = known.Without(lacking)
	}

	v.Excused = findExcused(h, reads, lacking)
	v.Lost = lacking.Without(v.Excused)
	v.Values = &Values{
		Attempted:    len(h.Adds),
		Acknowledged: acknowledged.Len(),
		Known:        known.Len(),
		Stable:       stable.Len(),
		Lost:         v.Lost.Len(),
		Excused:      v.Excused.Len(),
	}

	v.checkContents(reads) // comes first, because a value that is returned in a wrong form is also missing
	v.checkMissing(finals)
	v.checkRefusals(h, known)
	if len(v.Problems) == 0 && len(stable) == 0 && !h.IsIdle {
		v.Reject(NoSuccess, nil, "no value is in the final reads, so the run shows nothing about the program")
	}
	v.measureLatency(reads, stable, knownAt)
	return v
}

// findKnown returns the acknowledged values, the known values, and the time at which each value became known, by index.
func findKnown(h *history.History, reads []*history.Operation) (acknowledged, known history.Set,
	knownAt []time.Duration) {
	// A value becomes known when the first read returns it, or when its add is acknowledged if that is earlier.
	knownAt = make([]time.Duration, len(h.Adds))
	byEnd := slices.SortedFunc(slices.Values(reads), func(a, b *history.Operation) int {
		return cmp.Compare(a.EndedAt, b.EndedAt)
	})
	for _, read := range byEnd {
		for i := range read.Values.Without(known).All() {
			knownAt[i] = read.EndedAt
		}
		known = known.Union(read.Values)
	}

	var indexes []int32
	for i, add := range h.Adds {
		if add.Outcome != history.OK {
			continue
		}
		indexes = append(indexes, int32(i))
		if !known.Has(i) || add.EndedAt < knownAt[i] {
			knownAt[i] = add.EndedAt
		}
	}

	acknowledged = history.NewSet(indexes...)
	return acknowledged, known.Union(acknowledged), knownAt
}

// findExcused returns the values in lacking that a crash excuses. Such a value was added at a node that crashed
// afterward, and was seen neither at another node nor after the crash. A value is seen at a node when a read there
// returns it, or when a packet that names it arrives there from another sender.
func findExcused(h *history.History, reads []*history.Operation, lacking history.Set) history.Set {
	// The candidates are the values whose node crashed after the add began.
	crashedAt := make(map[int]time.Duration) // by the value's index
	var indexes []int32
	for i := range lacking.All() {
		if crash, ok := h.NextCrash(h.Adds[i].Node, h.Adds[i].BeganAt); ok {
			crashedAt[i] = crash.At
			indexes = append(indexes, int32(i))
		}
	}

	excused := history.NewSet(indexes...)
	// noteSeen removes the candidates that were seen at another node or after the crash.
	noteSeen := func(values history.Set, node int, at time.Duration) {
		for i := range values.Intersect(excused).All() {
			if node != h.Adds[i].Node || at > crashedAt[i] {
				excused = excused.Without(history.NewSet(int32(i)))
			}
		}
	}

	for _, read := range reads {
		noteSeen(read.Values, read.Node, read.BeganAt)
	}
	for i := 0; i < len(h.Packets) && len(excused) > 0; i++ {
		if p := &h.Packets[i]; p.HasArrived() && p.From != p.To {
			noteSeen(p.NamedValues, int(p.To), p.EndedAt)
		}
	}
	return excused
}

// checkMissing counts the values of each final read, and rejects the run if any values are lost.
func (v *Verdict) checkMissing(finals []*history.Operation) {
	var nodes []int  // the nodes that lack lost values
	var counts []int // how many values each of these nodes lacks
	for i, read := range finals {
		if !read.IsSuccessfulRead() {
			continue
		}

		missing := v.Lost.Without(read.Values).Len()
		v.FinalReads[i].SetRead = &SetRead{
			Values:     read.Values.Len(),
			Missing:    missing,
			Invented:   read.Invented.Count,
			Duplicated: read.Duplicated.Count,
		}
		if missing > 0 {
			nodes = append(nodes, read.Node)
			counts = append(counts, missing)
		}
	}

	if len(nodes) == 0 {
		return
	}

	least, most := text.Thousands(slices.Min(counts)), text.Thousands(slices.Max(counts))
	var where string
	switch {
	case len(nodes) == 1:
		where = v.names.List(nodes[0]) + " lacks " + most
	case least == most:
		where = text.Count(len(nodes), "node") + " lack " + most + " each"
	default:
		where = text.Count(len(nodes), "node") + " lack " + least + " to " + most
	}
	v.Reject(Missing, nodes, "lost %s of %s; in the final reads, %s", text.Thousands(v.Values.Lost),
		text.Count(v.Values.Known, "value"), where)
}

// checkContents rejects invented values in any read, and duplicates in a final read.
func (v *Verdict) checkContents(reads []*history.Operation) {
	var invented, duplicated, duplicatedEarlier violations
	for _, read := range reads {
		if read.Invented.Count > 0 {
			invented.add(read)
		}
		if read.Duplicated.Count == 0 {
			continue
		}
		if read.Purpose == history.FinalRead {
			duplicated.add(read)
		} else {
			duplicatedEarlier.add(read)
		}
	}

	if read := invented.first; read != nil {
		hint := ""
		isNotInteger := strings.ContainsAny(read.Invented.First[0], `".[{`) // a string, a fraction, a list or an object
		if isNotInteger {
			hint = "; a read must return each value as the integer that the client sent"
		}
		v.Reject(Invented, invented.nodes, "%s returned values that no client had sent, such as %s%s",
			v.amount(invented, "read"), text.And(read.Invented.First), hint)
	}

	if read := duplicated.first; read != nil {
		v.Reject(Duplicated, duplicated.nodes, "the final read of %s has values more than once, such as %s; "+
			"Maelstrom accepts duplicates, but a node should store each value once",
			v.names.List(duplicated.nodes...), text.And(read.Duplicated.First))
	} else if read := duplicatedEarlier.first; read != nil {
		v.Warn("%s had values more than once, such as %s, but no final read has",
			v.amount(duplicatedEarlier, "read"), text.And(read.Duplicated.First))
	}
}

// checkRefusals warns of values that a node refused and then stored.
func (v *Verdict) checkRefusals(h *history.History, known history.Set) {
	var stored violations
	for i, add := range h.Adds {
		if add.Outcome == history.Refused && known.Has(i) {
			stored.add(add)
		}
	}
	if add := stored.first; add != nil {
		v.Warn("%s took effect despite an error code that rules this out; for example, value %d got %s",
			v.amount(stored, "request"), h.Value(add.Argument), add.Failure)
	}
}

// measureLatency sets v.Latency and v.Slowest from the stable values.
func (v *Verdict) measureLatency(reads []*history.Operation, stable history.Set, knownAt []time.Duration) {
	if len(stable) == 0 {
		return
	}

	// The latency of a value ends with the last read that lacks the value. So go through the reads backward, and
	// measure each value as soon as a read lacks it. A value that no read lacks keeps the latency 0.
	byIndex := make([]int64, len(knownAt)) // the latency of each value, in ms
	unmeasured := stable
	for _, read := range slices.Backward(reads) {
		lacked := unmeasured.Without(read.Values)
		for i := range lacked.All() {
			byIndex[i] = max(0, read.BeganAt-knownAt[i]).Milliseconds()
		}
		unmeasured = unmeasured.Without(lacked)
	}

	var latencies []int64
	v.Slowest = int(stable[0].From) // the first stable value, until a slower one is found
	for i := range stable.All() {
		latencies = append(latencies, byIndex[i])
		if byIndex[i] > byIndex[v.Slowest] {
			v.Slowest = i
		}
	}

	slices.Sort(latencies)
	percentile := func(percent int) int64 {
		rank := len(latencies) * percent / 100
		return latencies[min(rank, len(latencies)-1)]
	}
	v.Latency = &Latency{
		Min:    percentile(0),
		Median: percentile(50),
		P95:    percentile(95),
		P99:    percentile(99),
		Max:    percentile(100),
	}
}
