package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/judge/history"
	"gossip/internal/judge/service"
)

// This file has the parts of the report that explain what happened to values.

// describeSpread describes a value: how far it got, and why not further. The argument choice says which value it is.
func (r *Result) describeSpread(s explain.Spread, choice string) explain.Account {
	origin := r.cfg.Names.List(s.Origin)
	sentences := []string{fmt.Sprintf("%s, %d, was given to %s at %s.", choice, s.Value, origin, history.Time(s.At))}
	if len(s.Arrivals) > 0 {
		sentences = append(sentences, r.describeReach(s))
		sentences = append(sentences, describeUnknownSenders(s.Arrivals)...)
	}
	if r.Excused.Has(int(s.Value - r.firstValue)) {
		sentences = append(sentences, "It never left that node before its crash, so its loss is excused.")
	}
	if len(s.Missing) > 0 {
		sentences = append(sentences, "It is missing at "+text.Count(len(s.Missing), "node")+":")
	}

	account := explain.Account{Text: strings.Join(sentences, " ")}
	r.addReasons(&account, s.Missing)
	return account
}

// addReasons adds why nodes lack a value. Nodes with the same reason share a detail. The nodes next to a holder come
// first, because the value stopped spreading there.
func (r *Result) addReasons(account *explain.Account, reasons []explain.Reason) {
	var near, far []explain.Reason
	for _, reason := range reasons {
		if reason.Holder != 0 {
			near = append(near, reason)
		} else {
			far = append(far, reason)
		}
	}

	var texts []string
	nodes := make(map[string][]int) // by the text of their reason
	for _, reason := range slices.Concat(near, far) {
		if nodes[reason.Text] == nil {
			texts = append(texts, reason.Text)
		}
		nodes[reason.Text] = append(nodes[reason.Text], reason.Node)
	}

	unlisted := len(reasons)
	for _, words := range texts[:min(len(texts), explain.MaxDetails)] {
		ids := slices.Sorted(slices.Values(nodes[words]))
		account.AddDetail("%s: %s", r.cfg.Names.List(ids...), words)
		unlisted -= len(ids)
	}
	if unlisted > 0 {
		account.AddDetail("-o json has the reasons for %s", text.Count(unlisted, "other node"))
	}

	if len(near) > 0 {
		if exchange := r.explainer.Exchange(near[0]); exchange != "" {
			account.AddDetail("%s", exchange)
		}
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
	source := "" // the first service that an arrival without a sender names
	for _, a := range arrivals {
		if a.From == 0 {
			unknown++
			source = cmp.Or(source, a.Service)
		}
	}

	if unknown > 0 {
		sentences = append(sentences, "The sender is unknown for "+text.Count(unknown, "arrival")+".")
	}
	if source != "" {
		sentences = append(sentences, "Values are not followed through a service such as "+source+".")
	}
	return sentences
}

// describeStaleReads explains wrong final reads by what a service returned.
func (r *Result) describeStaleReads() explain.Account {
	name := r.StaleReads[0].service
	account := explain.Account{Text: name + " gave stale values to " + text.Count(len(r.StaleReads), "node") + "."}
	if name == service.SeqKV {
		account.Text += " It may do so until the node changes something there, so write a new, unique value to any " +
			"key before you read."
	}

	for _, read := range r.StaleReads[:min(len(r.StaleReads), explain.MaxDetails)] {
		account.AddDetail("%s: %s", read.Name, read.Text)
	}
	return account
}
