package judge

import (
	"cmp"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/model/fault"
)

// warnOfIdleFaults warns of the faults that have touched nothing, because the program passes them without being tested.
// It skips the faults in isLate, which have a warning already.
func (h *host) warnOfIdleFaults(r *Result, isLate map[int]bool) {
	// A program may send to any node, so the scene has no peers, and only the messages show whether a link is used.
	scene := fault.Scene{HasLatency: h.cfg.Network.LongestLatency() > 0, HasDatagrams: true}
	observed := h.network.watch.Idle(h.timeline)
	reasons := h.cfg.Faults.WhyIdle(h.timeline, scene, observed)

	// A reset drops only messages in flight. Without latency, these are at most the messages that wait in an uplink.
	areResetsIdle := !scene.HasLatency && h.network.dropped == 0
	for number, f := range h.cfg.Faults {
		reason := reasons[number]
		if f.Kind == fault.Reset.Fault() && areResetsIdle {
			reason = cmp.Or(reason, fault.NoLatency)
		}
		if reason != "" && !isLate[number] {
			r.Warn("%s", reason.Note(f.Typed()))
		}
	}
}

// warnOfMissingHubs warns if a fault selects hubs in a topology that has none.
func (h *host) warnOfMissingHubs(r *Result) {
	graph := h.cfg.Graph
	if h.cfg.Faults.HasHubs() && fault.DegreesIn(graph).LacksHubs(slices.Collect(graph.IDs())) {
		r.Warn("%s", fault.NoHubsNote)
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
