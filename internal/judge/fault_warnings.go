package judge

import (
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/model/fault"
)

// warnOfIneffectiveFaults warns of slow and reset faults in a network without latency. These faults only affect
// packets in flight, so the program would pass without being tested.
func (h *host) warnOfIneffectiveFaults(r *Result) {
	if h.cfg.Network.LongestLatency() > 0 {
		return
	}

	warn := func(number int) {
		r.Warn("fault %q had no effect, because messages take no time; add --latency", h.network.faultTexts[number])
	}

	// A fault may repeat. A slow fault gets one warning in all, and a reset gets one for each entry in the timeline.
	hasWarned := make(map[int]bool) // by fault number
	for _, c := range h.timeline {
		switch c.Kind {
		case fault.Slow:
			if !hasWarned[c.Number] {
				hasWarned[c.Number] = true
				warn(c.Number)
			}
		case fault.Reset:
			// Even without latency, a reset can drop packets, such as those that wait in an uplink.
			if h.network.dropped == 0 {
				warn(c.Number)
			}
		}
	}
}

// warnOfSplitTopology warns if values are lost, and the nodes that stay down leave the live nodes disconnected in the
// topology. In that case, retrying to neighbors cannot help.
func (h *host) warnOfSplitTopology(r *Result) {
	if !h.workload.sendsTopology || len(r.Lost) == 0 || len(r.Down) == 0 {
		return
	}
	first := slices.IndexFunc(h.nodes, func(n *node) bool { return n.instance != nil })
	if first < 0 {
		return
	}

	// Search breadth-first from the first live node.
	firstID := h.nodes[first].id
	reached := []int{firstID}
	isReached := map[int]bool{firstID: true}
	for i := 0; i < len(reached); i++ {
		for _, id := range h.cfg.Graph.NeighborIDs(reached[i]) {
			if !isReached[id] && h.nodes[id-1].instance != nil {
				reached = append(reached, id)
				isReached[id] = true
			}
		}
	}

	unreached := slices.IndexFunc(h.nodes, func(n *node) bool { return n.instance != nil && !isReached[n.id] })
	if unreached >= 0 {
		r.Warn("without the nodes that are down, the topology has no path from %s to %s; a program that sends "+
			"only to its neighbors cannot pass", h.nodes[first].name, h.nodes[unreached].name)
	}
}

// warnOfCrashedCopies warns if values are lost because all nodes that had them crashed. No retry would have saved such
// a value. Its loss is still not excused, because the value had left its origin.
func (h *host) warnOfCrashedCopies(r *Result) {
	// With these reasons, a copy of the value may have outlived the crashes.
	mayHaveSurvived := func(l Lack) bool {
		return l.Reason == explain.NotKept || l.Reason == explain.Late || l.Reason == explain.Unknown
	}

	count := 0
	for _, v := range r.LostValues {
		add := h.history.Adds[v.Value-h.cfg.FirstValue]
		_, hasOriginCrashed := h.history.NextCrash(add.Node, add.BeganAt)
		isGoneEverywhere := len(v.Missing) == len(r.FinalReads) && !slices.ContainsFunc(v.Missing, mayHaveSurvived)
		if hasOriginCrashed && !v.IsExcused && isGoneEverywhere {
			count++
		}
	}

	if count > 0 {
		r.Warn("crashes destroyed every copy of %s; to survive that, a node must store a value in a service, or "+
			"at more nodes, before it acknowledges it", text.Count(count, "lost value"))
	}
}
