package judge

import (
	"cmp"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/judge/history"
	"gossip/internal/model/fault"
)

// The thresholds of the warnings.
const (
	lowRate      = 0.95 // a fraction of the target rate
	manyMessages = 1000 // messages per operation
)

// addWarnings warns of anything that distorts the figures or may explain the verdict.
func (h *host) addWarnings(r *Result) {
	if h.history.IsIdle {
		r.Warn("with --rate 0, the clients submit nothing, so the run tests only the setup and any final reads")
	}
	if r.Rate.Reached < lowRate*r.Rate.Target && !r.isWrong() { // a wrong run shows no figures
		r.Warn("the rate fell short, because all clients were waiting for replies or their nodes were down; " +
			"a program that batches then needs more messages per operation")
	}
	if storm := explain.ErrorStorm(&h.history); storm != "" {
		r.Warn("%s", storm)
	} else if r.Messages.PerOperation > manyMessages || r.misses(maxMessagesFlag) {
		r.Warn("the nodes send very many messages: %s", explain.Storm(&h.history))
	}

	isLate := h.warnOfLateFaults(r)
	h.warnOfIdleFaults(r, isLate)
	h.warnOfMissingHubs(r)
	if !r.IsValid {
		h.warnOfStackTrace(r)
	}

	if lines := h.clients.incomplete; lines.count > 0 {
		r.Warn("%s had no result, and counted as failed; the first was %s",
			text.Count(lines.count, "read"), lines.first)
	}
	if lines := h.clients.ignored; lines.count > 0 {
		r.Warn("clients ignored %s that answered no open request; the first was %s",
			text.Count(lines.count, "message"), lines.first)
	}
	if lines := h.network.unknownRequests; lines.count > 0 {
		r.Warn("services did not answer %s that they do not know; the first was %s",
			text.Count(lines.count, "request"), lines.first)
	}

	if at := h.history.TruncatedAt; at > 0 && h.workload.hasValues() {
		r.Warn("messages after %s were too many to record, so later arrivals and losses are not explained; "+
			"the verdict and the figures are complete", history.Time(at))
	}
}

// warnOfLateFaults warns of faults that begin after the workload. Without the warning, a program could pass a
// shortened run without being tested. Three kinds of late fault still test whether nodes catch up, and get no warning:
// a crash, a reset at the time of a restart, and a fault that follows an earlier one without a gap.
// It returns the numbers of the faults that it has warned of.
func (h *host) warnOfLateFaults(r *Result) map[int]bool {
	hasWarning := make(map[int]bool)

	// activeUntil is the latest end of the spans so far, except crashes, resets and spans that got a warning.
	var activeUntil time.Duration
	hasBegun := make(map[int]bool) // by fault number; only the first occurrence of a fault can be late
	isRestartTime := make(map[time.Duration]bool)

	for _, span := range h.timeline.Spans(h.healAt) {
		isRepetition := hasBegun[span.Number]
		hasBegun[span.Number] = true
		if span.Kind == fault.Down {
			isRestartTime[span.Until] = true
			continue
		}
		if span.Kind == fault.Reset && isRestartTime[span.At] {
			continue
		}

		isLate := span.At >= h.cfg.Duration && span.At > activeUntil && !isRepetition
		if isLate {
			hasWarning[span.Number] = true
			r.Warn("fault %q began after the workload, which ended at %v; raise --duration to test it",
				h.network.faultTexts[span.Number], h.cfg.Duration)
		} else if span.Kind != fault.Reset {
			activeUntil = max(activeUntil, span.Until)
		}
	}
	return hasWarning
}

// warnOfStackTrace warns of the nodes that have logged a stack trace. Such an error is easy to miss: if it ends only
// one thread, the node goes on running.
func (h *host) warnOfStackTrace(r *Result) {
	var ids []int
	var first string // the description for the first of these nodes
	for _, n := range h.nodes {
		if trace := n.firstStackTrace(); trace != "" {
			ids = append(ids, n.id)
			first = cmp.Or(first, excerpt(trace, excerptLength))
		}
	}

	switch {
	case len(ids) == 1:
		r.Warn("the log of %s has a stack trace: %s", h.cfg.Names.List(ids...), first)
	case len(ids) > 1:
		r.Warn("the logs of %s have a stack trace; the first has: %s", h.cfg.Names.List(ids...), first)
	}
}
