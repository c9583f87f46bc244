package judge

import (
	"cmp"
	"fmt"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/judge/history"
)

// This file has the parts of the report that explain what happened to values.

// addExplanation adds two rows: how many arrivals have a known sender, and why nodes lack values.
func (r *Result) addExplanation(table *text.Table) {
	switch a := r.Arrivals; {
	case !r.isFollowed:
		table.Row("spread", "not explained: that needs a --first-value of at least "+
			fmt.Sprint(history.MinFollowedValue))
	case a.Total > 0:
		table.Row("spread", fmt.Sprintf("the sender is known for %s of %s (%s)", text.Thousands(a.Explained),
			text.Count(a.Total, "arrival"), text.Percent(a.Explained, a.Total)))
	}

	counts := make(map[explain.ReasonKind]int)
	for _, value := range r.LostValues {
		for _, lack := range value.Missing {
			counts[lack.Reason]++
		}
	}

	kinds := []explain.ReasonKind{
		explain.Crashed, explain.NotKept, explain.Late, explain.Dropped, explain.NeverSent, explain.Unknown,
	}
	var parts []string
	for _, kind := range kinds {
		if counts[kind] > 0 {
			parts = append(parts, text.Thousands(counts[kind])+" "+string(kind))
		}
	}

	if len(parts) > 0 {
		scope := "each node that lacks a value counts"
		if len(r.LostValues) < r.Values.Lost+r.Values.Excused {
			scope += ", for the first " + text.Thousands(len(r.LostValues))
		}
		table.Row("reasons", strings.Join(parts, ", ")+" ("+scope+")")
	}
}

// writeSpread describes the shown value: how far it got, and why not further.
func (r *Result) writeSpread(p text.Page) {
	s := r.spread
	origin := r.cfg.Names.List(s.Origin)
	sentences := []string{fmt.Sprintf("%s, %d, was given to %s at %s.", r.choice, s.Value, origin, history.Time(s.At))}
	if len(s.Arrivals) > 0 {
		sentences = append(sentences, r.describeReach(s))
		sentences = append(sentences, describeUnknownSenders(s.Arrivals)...)
	}
	if r.Shown.IsExcused {
		sentences = append(sentences, "It never left that node before its crash, so its loss is excused.")
	}
	if len(s.Missing) > 0 {
		sentences = append(sentences, "It is missing at "+text.Count(len(s.Missing), "node")+":")
	}
	lines := text.Wrap(strings.Join(sentences, " "), text.Width)
	p.Printf("\n%s\n", strings.Join(lines, "\n"))

	// Nodes with the same reason share an item.
	var texts []string
	nodes := make(map[string][]int)
	for _, reason := range s.Missing {
		if nodes[reason.Text] == nil {
			texts = append(texts, reason.Text)
		}
		nodes[reason.Text] = append(nodes[reason.Text], reason.Node)
	}
	for _, reason := range texts {
		writeItem(p, "  "+r.cfg.Names.List(nodes[reason]...)+": ", reason)
	}
}

// describeReach returns a sentence that says how many nodes a value reached, and when it reached the last of them.
// The spread must have an arrival.
func (r *Result) describeReach(s explain.Spread) string {
	last := s.Arrivals[len(s.Arrivals)-1]
	lastName := r.cfg.Names.List(last.Node)
	if len(s.Arrivals) == 1 {
		return fmt.Sprintf("It reached %s %s.", lastName, r.describeArrivalTime(last))
	}

	others := make(map[int]bool) // the nodes that the value reached, other than its origin
	for _, a := range s.Arrivals {
		if a.Node != s.Origin {
			others[a.Node] = true
		}
	}
	return fmt.Sprintf("It reached %s; the last was %s, %s.", text.Count(len(others), "other node"), lastName,
		r.describeArrivalTime(last))
}

// describeArrivalTime returns a phrase such as "at 1.200s after 3 hops".
func (r *Result) describeArrivalTime(a explain.Arrival) string {
	switch {
	case a.From == 0: // the sender is unknown
		return fmt.Sprintf("between %s and %s", history.Time(a.After), history.Time(a.At))
	case a.Hop == 0: // an earlier sender on the path is unknown
		return fmt.Sprintf("from %s at %s", r.cfg.Names.List(a.From), history.Time(a.At))
	}
	return fmt.Sprintf("at %s after %s", history.Time(a.At), text.Amount(a.Hop, "hop"))
}

// describeUnknownSenders returns sentences about the arrivals whose sender is unknown, if there are any.
func describeUnknownSenders(arrivals []explain.Arrival) (sentences []string) {
	unknown := 0
	service := "" // the first service that an arrival without a sender names
	for _, a := range arrivals {
		if a.From == 0 {
			unknown++
			service = cmp.Or(service, a.Service)
		}
	}

	if unknown > 0 {
		sentences = append(sentences, "The sender is unknown for "+text.Count(unknown, "arrival")+".")
	}
	if service != "" {
		sentences = append(sentences, "Values are not followed through a service such as "+service+".")
	}
	return sentences
}

// writeStaleReads explains wrong final reads by what seq-kv returned.
func (r *Result) writeStaleReads(p text.Page) {
	const maxShown = 5
	words := "seq-kv gave stale values to " + text.Count(len(r.StaleReads), "node") + ". It may do so until the " +
		"node changes something there, so write a new, unique value to any key before you read."
	p.Printf("\n%s\n", strings.Join(text.Wrap(words, text.Width), "\n"))

	for _, read := range r.StaleReads[:min(len(r.StaleReads), maxShown)] {
		writeItem(p, "  "+read.Name+": ", read.Text)
	}
}
