package explain

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"

	"gossip/internal/judge/history"
	"gossip/internal/judge/verdict"
)

// WrongSum explains the final read of a counter by the earlier reads of its node, and by the messages to that node. It
// returns false if the read is a possible sum.
func WrongSum(h *history.History, final *history.Operation, sum *verdict.Sum) (Account, bool) {
	if sum.Allows(final.Count) {
		return Account{}, false
	}
	a := Account{Text: describeDifference(h, final, sum)}

	cause := describeCause(h, final)
	bounds := newSumBounds(h)
	impossible := firstRead(h, bounds.rulesOut)
	fall := describeFall(h, final)
	switch {
	case impossible != nil:
		a.Text += " " + bounds.describe(h, impossible)
		cause = cmp.Or(cause, describeOnlyInput(h, impossible))
	case fall != "":
		a.Text += " " + fall
	case !doAllAgree(h, final): // nodes that agree have passed on all that they have
		since := firstOfStandstill(h, final)
		if since != final {
			a.Text += fmt.Sprintf(" It has returned %d in every read since %s.", final.Count,
				history.Time(since.EndedAt))
		}
		if cause == "" {
			a.Details = describeStandstill(h, since, final)
		}
	}

	if cause != "" {
		a.AddDetail("%s", cause)
	}
	return a, true
}

// describeCause quotes the messages that account for a wrong final read, or returns "".
func describeCause(h *history.History, final *history.Operation) string {
	if !h.IsRecorded(final.EndedAt) {
		return ""
	}

	explanations := []func(*history.History, *history.Operation) string{
		describeInbox, describeUnanswered, describeAdoptedSum, describeCountedRepeat,
	}
	for _, describe := range explanations {
		if words := describe(h, final); words != "" {
			return words
		}
	}
	return ""
}

// describeDifference says by how much a final read is wrong.
func describeDifference(h *history.History, final *history.Operation, sum *verdict.Sum) string {
	subject := h.Names.Name(final.Node) + " has"
	if doAllAgree(h, final) {
		subject = "The nodes agree, but have"
	}

	switch {
	case final.Count > sum.Max:
		return fmt.Sprintf("%s counted %d too much.", subject, final.Count-sum.Max)
	case final.Count < sum.Min:
		return fmt.Sprintf("%s counted %d too little.", subject, sum.Min-final.Count)
	}
	return fmt.Sprintf("%s counted %d, which no choice of the uncertain deltas gives.", subject, final.Count)
}

// doAllAgree reports whether there are several final reads, and all have returned the same sum as final.
func doAllAgree(h *history.History, final *history.Operation) bool {
	count := 0
	for _, op := range h.Operations {
		if op.Purpose != history.FinalRead {
			continue
		}
		if !op.IsSuccessfulRead() || op.Count != final.Count {
			return false
		}
		count++
	}
	return count > 1
}

// sumBound is the range of values that a counter can have once some deltas have been submitted.
type sumBound struct {
	from      time.Duration // when the last of these deltas was submitted
	low, high int64         // the sums of the negative and of the positive deltas
}

func (b sumBound) allows(value int64) bool { return b.low <= value && value <= b.high }

// sumBounds has a bound for the start of the run, and one for each delta, ascending by time.
type sumBounds []sumBound

func newSumBounds(h *history.History) sumBounds {
	var b sumBound
	bounds := sumBounds{b}
	for _, op := range h.Operations {
		if op.Type == "add" {
			b.from = op.BeganAt
			b.low += int64(min(op.Argument, 0))
			b.high += int64(max(op.Argument, 0))
			bounds = append(bounds, b)
		}
	}
	return bounds
}

func (bounds sumBounds) at(at time.Duration) sumBound {
	later := sort.Search(len(bounds), func(i int) bool { return bounds[i].from > at })
	return bounds[later-1]
}

// rulesOut reports whether the deltas up to the end of a read cannot add up to its result.
func (bounds sumBounds) rulesOut(read *history.Operation) bool {
	return !bounds.at(read.EndedAt).allows(read.Count)
}

// describe returns a sentence about the first read that the bounds rule out.
func (bounds sumBounds) describe(h *history.History, read *history.Operation) string {
	reach := bounds.at(read.EndedAt)
	relation, bound := "at most", reach.high
	if read.Count < reach.low {
		relation, bound = "at least", reach.low
	}
	return fmt.Sprintf("The first impossible read was at %s: %s returned %d, when the deltas so far allowed %s %d.",
		history.Time(read.EndedAt), h.Names.Name(read.Node), read.Count, relation, bound)
}

// readsOf returns the successful reads of a node, ascending by BeganAt.
func readsOf(h *history.History, node int) []*history.Operation {
	return slices.DeleteFunc(slices.Clone(h.Operations), func(op *history.Operation) bool {
		return op.Node != node || !op.IsSuccessfulRead()
	})
}

// describeFall returns a sentence about the last time that a node returned more than in its final read, although the
// counter only grows. It returns "" if that never happened, or if a crash explains it.
func describeFall(h *history.History, final *history.Operation) string {
	if !onlyGrows(h) {
		return ""
	}

	lower := final
	for _, read := range slices.Backward(readsOf(h, final.Node)) {
		if read.Count <= final.Count {
			lower = read
			continue
		}

		if _, hasCrashed := h.NextCrash(final.Node, read.BeganAt); hasCrashed || read.EndedAt > lower.BeganAt {
			return ""
		}
		return fmt.Sprintf("No delta is negative, but %s returned %d at %s and then %d at %s.",
			h.Names.Name(final.Node), read.Count, history.Time(read.EndedAt), lower.Count, history.Time(lower.EndedAt))
	}
	return ""
}

// firstOfStandstill returns the read since which a node has always returned the result of its final read.
func firstOfStandstill(h *history.History, final *history.Operation) *history.Operation {
	since := final
	for _, read := range slices.Backward(readsOf(h, final.Node)) {
		if read.Count != final.Count {
			break
		}
		since = read
	}
	return since
}

// describeStandstill says what faults have kept from a node, and what it has received since a read. It quotes no
// message, because nothing shows which of them matter.
func describeStandstill(h *history.History, since, final *history.Operation) (details []string) {
	if crash, ok := h.NextCrash(final.Node, 0); ok {
		details = append(details, fmt.Sprintf("it crashed at %s (%s)", history.Time(crash.At), crash.Fault))
	}
	if !h.IsRecorded(final.EndedAt) {
		return details
	}

	drops := findPackets(h, func(p *history.Packet) bool { return int(p.To) == final.Node && p.IsDropped() })
	if len(drops) > 0 {
		details = append(details, describeDropped(h, drops))
	}

	arrivals := findArrivals(h, final.Node, func(p *history.Packet) bool { return p.EndedAt > since.EndedAt })
	if since != final && len(arrivals) > 0 {
		received := fmt.Sprintf("since %s it has received %s", history.Time(since.EndedAt), describeTypes(h, arrivals))
		details = append(details, received)
	}
	return details
}
