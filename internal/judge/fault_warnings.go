package judge

import (
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/model/fault"
)

// warnOfIneffectiveFaults names the faults that need latency, if there is none. They would pass a program without
// testing it.
func (h *host) warnOfIneffectiveFaults(r *Result) {
	if h.cfg.Network.LongestLatency() > 0 {
		return
	}
	isNamed := make(map[int]bool) // a fault may repeat
	for _, c := range h.timeline {
		if c.Kind == fault.Slow && !isNamed[c.Number] || c.Kind == fault.Reset && h.network.dropped == 0 {
			isNamed[c.Number] = true
			r.Warn("fault %q had no effect, because messages take no time; add --latency",
				h.network.faultTexts[c.Number])
		}
	}
}

// warnOfSplitTopology says if values are lost and the nodes that stay down disconnect the others. No retry to a
// neighbor helps then.
func (h *host) warnOfSplitTopology(r *Result) {
	first := slices.IndexFunc(h.nodes, func(n *node) bool { return n.instance != nil })
	if !h.workload.sendsTopology || len(r.Lost) == 0 || len(r.Down) == 0 || first < 0 {
		return
	}
	reached, isReached := []int{first + 1}, map[int]bool{first + 1: true}
	for i := 0; i < len(reached); i++ {
		for _, id := range h.cfg.Graph.NeighborIDs(reached[i]) {
			if !isReached[id] && h.nodes[id-1].instance != nil {
				reached, isReached[id] = append(reached, id), true
			}
		}
	}
	apart := slices.IndexFunc(h.nodes, func(n *node) bool { return n.instance != nil && !isReached[n.id] })
	if apart >= 0 {
		r.Warn("without the nodes that are down, the topology has no path from %s to %s; a program that sends "+
			"only to its neighbors cannot pass", h.nodes[first].name, h.nodes[apart].name)
	}
}

// warnOfCrashedCopies says if values are lost because all nodes that had them crashed. They had left their
// origin, so they are not excused, but no retry would have saved them.
func (h *host) warnOfCrashedCopies(r *Result) {
	mayHaveSurvived := func(l Lack) bool {
		return l.Reason == explain.NotKept || l.Reason == explain.Late || l.Reason == explain.Unknown
	}
	count := 0
	for _, v := range r.LostValues {
		add := h.history.Adds[v.Value-h.cfg.FirstValue]
		if _, hasCrashed := h.history.NextCrash(add.Node, add.BeganAt); hasCrashed && !v.IsExcused &&
			len(v.Missing) == len(r.FinalReads) && !slices.ContainsFunc(v.Missing, mayHaveSurvived) {
			count++
		}
	}
	if count > 0 {
		r.Warn("crashes destroyed every copy of %s; to survive that, a node must store a value in a service, or "+
			"at more nodes, before it acknowledges it", text.Count(count, "lost value"))
	}
}
