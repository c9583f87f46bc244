package tracefile

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/sim"
	"gossip/topology"
)

// span is the beginning of a fault other than a crash, with the time at which the fault ended.
type span struct {
	fault.Change
	until time.Duration
}

// spansDuring returns the faults that were in force at some time from first to last.
func spansDuring(run Run, first, last time.Duration) []span {
	var spans []span
	for _, c := range run.Faults {
		switch c.Kind {
		case fault.Split, fault.Cut, fault.Slow, fault.Pause:
			spans = append(spans, span{c, max(run.End, last+1)})
		case fault.Reset:
			spans = append(spans, span{c, c.At})
		case fault.SplitEnd, fault.CutEnd, fault.SlowEnd, fault.Resume:
			if i := slices.IndexFunc(spans, func(s span) bool { return s.Number == c.Number }); i >= 0 {
				spans[i].until = min(spans[i].until, c.At)
			}
		}
	}
	return slices.DeleteFunc(spans, func(s span) bool { return s.until <= first || s.At > last })
}

func describeSpans(spans []span) (described []sim.FaultSpan) {
	for _, s := range spans {
		d := sim.FaultSpan{Text: text.Excerpt(s.String(), maxText), From: s.At, Until: s.until}
		if s.Kind == fault.Pause {
			d.Paused = s.Nodes
		}
		described = append(described, d)
	}
	return described
}

// faultEvents lists the changes of nodes and links until last, without the outages that ended before first.
func faultEvents(run Run, spans []span, first, last time.Duration) []event {
	events := slices.Concat(crashEvents(run.Faults, first), linkEvents(run.Graph, spans))
	return slices.DeleteFunc(events, func(e event) bool { return e.at > last })
}

func crashEvents(faults fault.Timeline, first time.Duration) (events []event) {
	for _, c := range faults {
		for _, node := range c.Nodes {
			switch {
			case c.Kind == fault.Down:
				events = append(events, event{at: c.At, kind: sim.Crashed, node: node})
			case c.Kind == fault.Up && c.At > first:
				events = append(events, event{at: c.At, kind: sim.Restarted, node: node})
			case c.Kind == fault.Up:
				events = slices.DeleteFunc(events, func(e event) bool { return e.node == node })
			}
		}
	}
	return events
}

// linkEvents lists when links of the graph went down and came up. A link that several faults break stays down
// until the last of them ends.
func linkEvents(graph *topology.Graph, spans []span) []event {
	var events []event
	for _, s := range spans {
		for _, link := range brokenLinks(graph, s.Change) {
			down := event{at: s.At, kind: sim.LinkWentDown, node: link.node, peer: link.peer, oneWay: link.oneWay}
			up := down
			up.at, up.kind = s.until, sim.LinkWentUp
			events = append(events, down, up)
		}
	}
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.at, b.at) })
	faultsOn := make(map[direction]int)
	return slices.DeleteFunc(events, func(e event) bool {
		l := direction{e.node, e.peer, e.oneWay}
		if e.kind == sim.LinkWentDown {
			faultsOn[l]++
			return faultsOn[l] > 1
		}
		faultsOn[l]--
		return faultsOn[l] > 0
	})
}

// direction is an edge of the graph, or its direction from node to peer.
type direction struct {
	node, peer int
	oneWay     bool
}

func brokenLinks(graph *topology.Graph, c fault.Change) (links []direction) {
	if c.Kind != fault.Split && c.Kind != fault.Cut {
		return nil
	}
	groupOf := make(map[int]int) // 0 for the nodes in no group
	for i, group := range c.Groups {
		for _, node := range group {
			groupOf[node] = i + 1
		}
	}
	isCut := func(from, to int) bool {
		_, isSender := slices.BinarySearch(c.Nodes, from)
		_, isReceiver := slices.BinarySearch(c.Others, to)
		return c.Kind == fault.Cut && isSender && isReceiver
	}
	for a, b := range graph.Pairs() {
		switch {
		case groupOf[a] != groupOf[b], isCut(a, b) && isCut(b, a):
			links = append(links, direction{a, b, false})
		case isCut(a, b):
			links = append(links, direction{a, b, true})
		case isCut(b, a):
			links = append(links, direction{b, a, true})
		}
	}
	return links
}
