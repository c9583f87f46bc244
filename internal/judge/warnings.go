package judge

import (
	"slices"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/history"
	"gossip/internal/model/fault"
)

// The thresholds of the warnings.
const (
	lowRate      = 0.95 // of the target
	manyMessages = 1000 // per operation
)

// addWarnings says what distorts the figures, or what may explain the verdict.
func (h *host) addWarnings(r *Result) {
	if r.Rate.Reached < lowRate*r.Rate.Target {
		r.Warn("the rate fell short, because all clients were waiting for replies or their nodes were down; " +
			"a program that batches then needs more messages per operation")
	}
	if r.Messages.PerOperation > manyMessages {
		r.Warn("the nodes send very many messages; check that they forward only values that are new to them")
	}
	h.warnOfLateFaults(r)
	if !r.IsValid {
		h.warnOfStackTrace(r)
	}
	if i := h.clients.incomplete; i.count > 0 {
		r.Warn("%s had no result, and counted as failed; the first was %s", text.Count(i.count, "read"), i.first)
	}
	if i := h.clients.ignored; i.count > 0 {
		r.Warn("clients ignored %s that answered no open request; the first was %s",
			text.Count(i.count, "message"), i.first)
	}
	if i := h.network.unknownRequests; i.count > 0 {
		r.Warn("services did not answer %s that they do not know; the first was %s",
			text.Count(i.count, "request"), i.first)
	}
	if at := h.history.TruncatedAt; at > 0 {
		r.Warn("messages after %s were too many to record, so later arrivals and losses are not explained; "+
			"the verdict and the figures are complete", history.Time(at))
	}
}

// warnOfLateFaults keeps a shortened run from passing a program without testing it. A late crash still tests
// whether the node catches up, and so does a fault that follows an earlier one without a gap, or a reset
// at a restart.
func (h *host) warnOfLateFaults(r *Result) {
	var activeUntil time.Duration  // by the faults that were in time
	hasBegun := make(map[int]bool) // by the number of the fault; only its first occurrence can be late
	restartsAt := make(map[time.Duration]bool)
	for _, c := range h.timeline.Spans(h.healAt) {
		switch {
		case c.Kind == fault.Down:
			restartsAt[c.Until] = true
		case c.Kind == fault.Reset && restartsAt[c.At]:
		case c.At >= h.cfg.Duration && c.At > activeUntil && !hasBegun[c.Number]:
			r.Warn("fault %q began after the workload, which ended at %v; raise --duration to test it",
				h.network.faultTexts[c.Number], h.cfg.Duration)
		case c.Kind != fault.Reset:
			activeUntil = max(activeUntil, c.Until)
		}
		hasBegun[c.Number] = true
	}
}

// warnOfStackTrace points to a log that ends with a stack trace. If that of a background thread is not fatal, the
// node goes on answering.
func (h *host) warnOfStackTrace(r *Result) {
	beginsTrace := func(line string) bool {
		return strings.HasPrefix(line, "Traceback (most recent call last)") ||
			strings.HasPrefix(line, "Exception in thread") || strings.Contains(line, "' panicked at ")
	}
	for _, n := range h.nodes {
		if n.instance == nil {
			continue
		}
		if tail := n.instance.process.LogTail(); slices.ContainsFunc(tail, beginsTrace) {
			r.Warn("the log of %s has a stack trace, and ends with: %s", n.name,
				excerpt(tail[len(tail)-1], excerptLength))
			return
		}
	}
}
