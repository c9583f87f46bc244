package verdict

import (
	"strconv"

	"gossip/internal/judge/history"
)

// Echo judges a run of the echo workload. Every request must get its text back, unless a fault crashed or
// paused its node.
func Echo(h *history.History) Verdict {
	v := newVerdict(h)
	var wrong, unanswered violations
	for _, op := range h.Operations {
		switch {
		case op.Outcome == history.OK && op.Reply != "": // only an echo that differs is stored in Reply
			wrong.add(op)
		case op.Outcome != history.OK && !op.IsDisturbed:
			unanswered.add(op)
		}
	}

	if op := wrong.first; op != nil {
		v.Reject(WrongEcho, wrong.nodes, "%s got another text back; for example, %s returned %s for %q",
			v.amount(wrong, "request"), v.names.Name(op.Node), op.Reply, EchoText(op.Argument))
	}
	// If no request succeeded at all, newVerdict has already rejected the run for that.
	if op := unanswered.first; op != nil && v.Operations.OK > 0 {
		v.Reject(Silent, unanswered.nodes, "%s got no echo (%s: %s)",
			v.amount(unanswered, "request"), v.names.Name(op.Node), op.Failure)
	}
	return v
}

// UniqueIDs judges a run of the unique-ids workload. No ID may be returned twice, and every node must answer
// some request.
func UniqueIDs(h *history.History) Verdict {
	v := newVerdict(h)
	firsts := make(map[string]*history.Operation) // the first operation that returned each ID, by digest
	hasAnswered := make(map[int]bool)
	var repeated, silent violations

	for _, op := range h.Operations {
		if op.Outcome != history.OK {
			continue
		}
		hasAnswered[op.Node] = true
		if firsts[op.Digest] == nil {
			firsts[op.Digest] = op
		} else {
			repeated.add(op)
		}
	}

	if op := repeated.first; op != nil {
		first := firsts[op.Digest]
		v.Reject(Duplicated, repeated.nodes, "%s got an ID that was not new; for example, %s returned %s at %s, "+
			"as %s did at %s", v.amount(repeated, "request"), v.names.Name(op.Node), op.Reply,
			history.Time(op.EndedAt), v.names.Name(first.Node), history.Time(first.EndedAt))
	}

	for _, op := range h.Operations {
		if !hasAnswered[op.Node] && !op.IsDisturbed {
			silent.add(op)
		}
	}
	// If no request succeeded at all, newVerdict has already rejected the run for that.
	if op := silent.first; op != nil && v.Operations.OK > 0 {
		v.Reject(Silent, silent.nodes, "%s never returned an ID (%s: %s)",
			v.names.List(silent.nodes...), v.names.Name(op.Node), op.Failure)
	}
	return v
}

// EchoText returns the text of the echo request that has the given argument.
func EchoText(argument int) string { return "Please echo " + strconv.Itoa(argument) }
