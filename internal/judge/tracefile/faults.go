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
	end := max(run.End, last+1)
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

// crashEvents lists the crashes and restarts. A restart at or before the time first removes the earlier events of
// its node instead.
func crashEvents(faults fault.Timeline, first time.Duration) (events []event) {
	for _, c := range faults {
		for _, node := range c.Nodes {
			switch {
			case c.Kind == fault.Down:
				events = append(events, event{at: c.At, kind: trace.Crashed, node: node})
			case c.Kind == fault.Up && c.At > first:
				events = append(events, event{at: c.At, kind: trace.Restarted, node: node})
			case c.Kind == fault.Up:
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
	faultsOn := make(map[direction]int)
	return slices.DeleteFunc(events, func(e event) bool {
		l := direction{e.node, e.peer, e.oneWay}
		if e.kind == trace.LinkWentDown {
			faultsOn[l]++
			return faultsOn[l] > 1
		}
		faultsOn[l]--
		return faultsOn[l] > 0
	})
}

// direction is an edge of the graph. If oneWay is true, it is only the direction from node to peer.
type direction struct {
	node, peer int
	oneWay     bool
}

// brokenLinks returns the edges of the graph that a partition or a cut breaks.
func brokenLinks(graph *topology.Graph, c fault.Change) (links []direction) {
	if c.Kind != fault.Split && c.Kind != fault.Cut {
		return nil
	}

	broken := c.Links()
	isCut := func(from, to int) bool { return broken.Has(from-1, to-1) }
	for a, b := range graph.Pairs() {
		switch {
		case isCut(a, b) && isCut(b, a):
			links = append(links, direction{node: a, peer: b})
		case isCut(a, b):
			links = append(links, direction{node: a, peer: b, oneWay: true})
		case isCut(b, a):
			links = append(links, direction{node: b, peer: a, oneWay: true})
		}
	}
	return links
}
