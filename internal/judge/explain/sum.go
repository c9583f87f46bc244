package explain

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// WrongSum explains the final read of a counter that is outside the possible sums, which range from low to high.
func WrongSum(h *history.History, final *history.Operation, low, high int64) Account {
	subject := h.Names.Name(final.Node) + " has"
	isAgreed := doAllAgree(h, final)
	if isAgreed {
		subject = "The nodes agree, but have"
	}

	var a Account
	if final.Count > high {
		a.Text = fmt.Sprintf("%s counted %d too much.", subject, final.Count-high)
	} else {
		a.Text = fmt.Sprintf("%s counted %d too little.", subject, low-final.Count)
	}

	bounds := newSumBounds(h)
	read := firstRead(h, func(op *history.Operation) bool { return !bounds.at(op.EndedAt).allows(op.Count) })
	if read == nil {
		if !isAgreed { // otherwise the nodes have passed on all that they have
			describeStandstill(h, final, &a)
		}
		describeLostUpdates(h, &a)
		return a
	}

	reach := bounds.at(read.EndedAt)
	relation, bound := "at most", reach.high
	if read.Count < reach.low {
		relation, bound = "at least", reach.low
	}
	a.Text += fmt.Sprintf(" The first impossible read was at %s: %s returned %d, when the deltas so far allowed %s %d.",
		history.Time(read.EndedAt), h.Names.Name(read.Node), read.Count, relation, bound)
	if h.IsRecorded(read.EndedAt) {
		a.AddDetail("%s", describeInputBefore(h, read))
	}
	return a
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

// describeLostUpdates adds how deltas can have been lost in a service: by a write that has replaced another, or else by
// requests that have failed.
func describeLostUpdates(h *history.History, a *Account) {
	if words := cmp.Or(describeOverwrite(h), ServiceErrors(h)); words != "" {
		a.AddDetail("%s", words)
	}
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

// describeStandstill adds since when a node has returned its final value, what faults kept from it, and what it has
// received since.
func describeStandstill(h *history.History, final *history.Operation, a *Account) {
	since := final
	for _, op := range slices.Backward(h.Operations) {
		if op.Node != final.Node || !op.IsSuccessfulRead() {
			continue
		}
		if op.Count != final.Count {
			break
		}
		since = op
	}
	if since != final {
		a.Text += fmt.Sprintf(" It has returned %d in every read since %s.", final.Count, history.Time(since.EndedAt))
	}

	if crash, ok := h.NextCrash(final.Node, 0); ok {
		a.AddDetail("it crashed at %s (%s)", history.Time(crash.At), crash.Fault)
	}
	if !h.IsRecorded(final.EndedAt) {
		return
	}

	drops := findPackets(h, func(p *history.Packet) bool { return int(p.To) == final.Node && p.IsDropped() })
	if len(drops) > 0 {
		last := drops[len(drops)-1]
		a.AddDetail("%s dropped on the way to it (%s), the last by %s, %s", text.CountWere(len(drops), "message"),
			describeTypes(h, drops), h.DroppedBy(last), quoteArrival(h, last))
	}

	arrivals := findArrivals(h, final.Node, func(p *history.Packet) bool { return p.EndedAt > since.EndedAt })
	if since != final && len(arrivals) > 0 {
		a.AddDetail("since %s it has received %s; the last came %s", history.Time(since.EndedAt),
			describeTypes(h, arrivals), quoteArrival(h, arrivals[len(arrivals)-1]))
	}
}
