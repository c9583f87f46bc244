package tracefile

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
	"gossip/topology"
)

// spansDuring returns the faults, other than crashes, that were in force at any time between first and last.
func spansDuring(run Run, first, last time.Duration) []fault.Span {
	// The spans are cut off at end, which must be after last. Otherwise the trace would show the end of a fault that
	// was in fact still in force.
	end := max(run.End, last+time.Nanosecond)
	spans := run.Faults.Spans(end)
	for i := range spans {
		spans[i].Until = min(spans[i].Until, end)
	}

	return slices.DeleteFunc(spans, func(s fault.Span) bool {
		return s.Kind == fault.Down || s.Until <= first || s.At > last
	})
}

func describeSpans(spans []fault.Span, names nodename.InProgram) (described []trace.FaultSpan) {
	for _, s := range spans {
		d := trace.FaultSpan{Text: text.Excerpt(s.StringInProgram(names), maxText), From: s.At, Until: s.Until}
		if s.Kind == fault.Pause {
			d.Paused = s.Nodes
		}
		described = append(described, d)
	}
	return described
}

// faultEvents lists the changes of nodes and links up to the time last. It omits outages that ended before first.
func faultEvents(run Run, spans []fault.Span, first, last time.Duration) []event {
	events := slices.Concat(crashEvents(run.Faults, first), linkEvents(run.Graph, spans))
	return slices.DeleteFunc(events, func(e event) bool { return e.at > last })
}

// crashEvents lists the crashes and restarts. It omits a crash and its restart if the node was back by the time first.
func crashEvents(faults fault.Timeline, first time.Duration) (events []event) {
	for _, c := range faults {
		for _, node := range c.Nodes {
			switch {
			case c.Kind == fault.Down:
				events = append(events, event{at: c.At, kind: trace.Crashed, node: node})
			case c.Kind == fault.Up && c.At > first:
				events = append(events, event{at: c.At, kind: trace.Restarted, node: node})
			case c.Kind == fault.Up: // the node was back by the time first, so remove its crash
				events = slices.DeleteFunc(events, func(e event) bool { return e.node == node })
			}
		}
	}
	return events
}

// linkEvents lists when links of the graph went down and came up. A link that several faults break stays down
// until the last of them ends.
func linkEvents(graph *topology.Graph, spans []fault.Span) []event {
	var events []event
	for _, s := range spans {
		for _, link := range brokenLinks(graph, s.Change) {
			down := event{at: s.At, kind: trace.LinkWentDown, node: link.node, peer: link.peer, oneWay: link.oneWay}
			up := down
			up.at = s.Until
			up.kind = trace.LinkWentUp
			events = append(events, down, up)
		}
	}
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.at, b.at) })

	// Keep only the events in which the first fault of a link begins, or its last fault ends.
	var kept []event
	activeFaults := make(map[brokenLink]int)
	for _, e := range events {
		l := brokenLink{e.node, e.peer, e.oneWay}
		wasDown := activeFaults[l] > 0
		if e.kind == trace.LinkWentDown {
			activeFaults[l]++
		} else {
			activeFaults[l]--
		}
		if isDown := activeFaults[l] > 0; isDown != wasDown {
			kept = append(kept, e)
		}
	}
	return kept
}

// brokenLink is an edge of the graph that a fault breaks. If oneWay is true, only the direction from node to peer is
// broken.
type brokenLink struct {
	node, peer int
	oneWay     bool
}

// brokenLinks returns the edges of the graph that a partition or a cut breaks.
func brokenLinks(graph *topology.Graph, c fault.Change) (links []brokenLink) {
	if !c.Kind.HasEffect(fault.BlocksLinks) {
		return nil
	}

	broken := c.Links()
	isCut := func(from, to int) bool { return broken.Has(from-1, to-1) }
	for a, b := range graph.Pairs() {
		switch {
		case isCut(a, b) && isCut(b, a):
			links = append(links, brokenLink{node: a, peer: b})
		case isCut(a, b):
			links = append(links, brokenLink{node: a, peer: b, oneWay: true})
		case isCut(b, a):
			links = append(links, brokenLink{node: b, peer: a, oneWay: true})
		}
	}
	return links
}
