package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/judge/history"
)

// This file has the parts of the report that explain what happened to values.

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
	words := fmt.Sprintf("%s, %d, was given to %s at %s.%s", r.choice, s.Value, r.cfg.Names.List(s.Origin),
		history.Time(s.At), r.reach(s))
	if r.Shown.IsExcused {
		words += " It never left that node before its crash, so its loss is excused."
	}
	if len(s.Missing) > 0 {
		words += " It is missing at " + text.Count(len(s.Missing), "node") + ":"
	}
	p.Printf("\n%s\n", strings.Join(text.Wrap(words, text.Width), "\n"))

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

// reach returns sentences about the arrivals of a value. Each sentence begins with a space.
func (r *Result) reach(s explain.Spread) string {
	if len(s.Arrivals) == 0 {
		return ""
	}

	others := make(map[int]bool) // the nodes that the value reached, other than its origin
	unknown := 0                 // the number of arrivals without a known sender
	service := ""                // the first service that is named in such an arrival
	for _, a := range s.Arrivals {
		others[a.Node] = true
		if a.From == 0 {
			unknown++
			service = cmp.Or(service, a.Service)
		}
	}
	delete(others, s.Origin)

	last := s.Arrivals[len(s.Arrivals)-1]
	words := fmt.Sprintf(" It reached %s; the last was %s, ", text.Count(len(others), "other node"),
		r.cfg.Names.List(last.Node))
	if len(s.Arrivals) == 1 {
		words = " It reached " + r.cfg.Names.List(last.Node) + " "
	}
	switch {
	case last.From == 0:
		words += fmt.Sprintf("between %s and %s.", history.Time(last.After), history.Time(last.At))
	case last.Hop == 0:
		words += fmt.Sprintf("from %s at %s.", r.cfg.Names.List(last.From), history.Time(last.At))
	default:
		words += fmt.Sprintf("at %s after %s.", history.Time(last.At), text.Amount(last.Hop, "hop"))
	}

	if unknown > 0 {
		words += " The sender is unknown for " + text.Count(unknown, "arrival") + "."
	}
	if slices.ContainsFunc(s.Arrivals, func(a explain.Arrival) bool { return a.Service != "" }) {
		words += " Values are not followed through a service such as " + service + "."
	}
	return words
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
