package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// This file explains reads that have a value too often, or a value that no client sent.

// FirstDuplicate returns the index of the value that a read first had twice, among the values that a final read has
// twice. It returns false if there is none.
func FirstDuplicate(h *history.History) (index int, ok bool) {
	var atEnd history.Set
	for _, op := range h.Operations {
		if op.Purpose == history.FinalRead {
			atEnd = atEnd.Union(op.Repeated)
		}
	}

	read := firstRead(h, func(op *history.Operation) bool { return len(op.Repeated.Intersect(atEnd)) > 0 })
	if read == nil {
		return 0, false
	}
	return int(read.Repeated.Intersect(atEnd)[0].From), true
}

// Duplicate says how a value reached the nodes that returned it twice.
func Duplicate(h *history.History, index int) Account {
	add := h.Adds[index]
	a := Account{Text: fmt.Sprintf("The first duplicated value, %d, was given to %s at %s.", h.Value(index),
		h.Names.Name(add.Node), history.Time(add.BeganAt))}

	var reads []*history.Operation // for each node, its first read with the duplicate
	for node := 1; node <= h.Nodes; node++ {
		read := firstRead(h, func(op *history.Operation) bool { return op.Node == node && op.Repeated.Has(index) })
		if read != nil {
			reads = append(reads, read)
		}
	}
	slices.SortFunc(reads, func(a, b *history.Operation) int { return cmp.Compare(a.EndedAt, b.EndedAt) })

	for _, read := range reads[:min(len(reads), MaxDetails)] {
		a.AddDetail("%s: returned it twice at %s%s", h.Names.Name(read.Node), history.Time(read.EndedAt),
			describeCopies(h, read, index))
	}
	if len(reads) > MaxDetails {
		a.AddDetail("%s returned it twice later", text.Count(len(reads)-MaxDetails, "other node"))
	}
	return a
}

// describeCopies continues the text about a read that has a value twice. It lists how the value had reached the node
// by then, and returns "" if the record cannot show that.
func describeCopies(h *history.History, read *history.Operation, index int) string {
	if !h.CanFollow() || !h.IsRecorded(read.EndedAt) {
		return ""
	}

	var sources []string
	if h.Adds[index].Node == read.Node {
		sources = append(sources, "from its client")
	}
	copies := findArrivals(h, read.Node, func(p *history.Packet) bool {
		return p.EndedAt < read.EndedAt && p.NamedValues.Has(index)
	})
	sources = append(sources, describeSources(h, copies)...)

	if len(sources) == 0 {
		return "; no message to it had named the value"
	}
	return "; it had got it " + strings.Join(sources, ", and ")
}

// describeSources groups some arrivals by their type and sender, and returns a phrase for each group, such as
// "in gossip from n1 at 0.300s and 1.200s".
func describeSources(h *history.History, arrivals []*history.Packet) (phrases []string) {
	var sources []string
	times := make(map[string][]string) // by source
	for _, p := range arrivals {
		source := "in " + cmp.Or(h.TypeName(p), "a message") + " from " + h.SenderName(p)
		if times[source] == nil {
			sources = append(sources, source)
		}

		at := history.Time(p.EndedAt)
		if h.Copied[p.SentAt] {
			at += " (twice, by the network)"
		}
		times[source] = append(times[source], at)
	}

	for _, source := range sources[:min(len(sources), MaxDetails)] {
		at := times[source]
		if len(at) > MaxDetails {
			phrases = append(phrases, fmt.Sprintf("%s %s, from %s to %s", source, text.Count(len(at), "time"), at[0],
				at[len(at)-1]))
		} else {
			phrases = append(phrases, source+" at "+text.And(at))
		}
	}
	if len(sources) > MaxDetails {
		phrases = append(phrases, "in further messages")
	}
	return phrases
}

// Invention says where an invented value first appeared. Some read must have one.
func Invention(h *history.History) Account {
	read := firstRead(h, func(op *history.Operation) bool { return op.Invented.Count > 0 })
	name := h.Names.Name(read.Node)
	a := Account{Text: fmt.Sprintf("The first was %s, which %s returned at %s.", read.Invented.First[0], name,
		history.Time(read.EndedAt))}

	if h.IsRecorded(read.EndedAt) {
		a.AddDetail("%s", describeInputBefore(h, read))
	}
	return a
}

// describeInputBefore says which packets a node received between a read and its previous read, and quotes the last.
func describeInputBefore(h *history.History, read *history.Operation) string {
	since := "before that"
	previous := previousRead(h, read)
	if previous != nil {
		since = "since its read at " + history.Time(previous.EndedAt)
	}

	arrivals := findArrivals(h, read.Node, func(p *history.Packet) bool {
		isAfterPrevious := previous == nil || p.EndedAt > previous.BeganAt
		return isAfterPrevious && p.EndedAt < read.EndedAt
	})
	if len(arrivals) == 0 {
		return since + ", it had received nothing from nodes or services"
	}
	return fmt.Sprintf("%s, it had received %s; the last came %s", since, describeTypes(h, arrivals),
		quoteArrival(h, arrivals[len(arrivals)-1]))
}

// previousRead returns the last successful read of the same node that ended before a read began, or nil.
func previousRead(h *history.History, read *history.Operation) *history.Operation {
	for _, op := range slices.Backward(h.Operations) {
		if op.Node == read.Node && op.IsSuccessfulRead() && op.EndedAt < read.BeganAt {
			return op
		}
	}
	return nil
}
