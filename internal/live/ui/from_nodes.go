package ui

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
	"gossip/internal/web/recording"
)

// addTraced adds to a recording how messages spread among real nodes. Time 0 of the recording is when the first
// message was accepted, but not earlier than notBeforeNS (a Unix time). A node that had a message before time 0 has it
// from the start.
func addTraced(r *recording.Recording, messages []observe.Traced, notBeforeNS int64, latency time.Duration) {
	slices.SortFunc(messages, func(a, b observe.Traced) int { return cmp.Compare(a.AcceptedNS, b.AcceptedNS) })
	startNS := max(notBeforeNS, messages[0].AcceptedNS)

	r.IsReal = true
	hasParts := slices.ContainsFunc(messages, func(m observe.Traced) bool { return m.HasParts })
	if hasParts {
		r.AddNotes("real nodes report only the part that completes a message, which is shown as its first copy")
	}

	var copies []arrivedCopy
	for i, m := range messages {
		accepted := (m.AcceptedNS - startNS) / 1000 // in µs; negative if the message is older than the recording
		origin := slices.Index(r.IDs, m.Origin)
		r.Messages = append(r.Messages, recording.Message{Text: m.Text, Origin: origin, At: accepted})
		addChangedTexts(r, m, i, accepted)
		for _, c := range copiesOf(m, latency) {
			c.message = i
			c.start = max(c.start+accepted, 0)
			c.end = max(c.end+accepted, 0)
			copies = append(copies, c)
		}
	}

	// index returns the position of a node in r.IDs, or -1 for a client or a removed node.
	index := func(id gossip.NodeID) int { return slices.Index(r.IDs, int(id)) }

	// Add the packets in the order in which they left.
	slices.SortStableFunc(copies, func(a, b arrivedCopy) int { return cmp.Compare(a.start, b.start) })
	for _, c := range copies {
		from, to := index(c.path.Before()), index(c.path.Last())
		if from >= 0 && to >= 0 {
			r.Packets.Add(from, to, c.start, c.end, c.kind, c.message)
		}
	}

	// Add the deliveries in the order in which they happened.
	slices.SortStableFunc(copies, byEnd)
	for _, c := range copies {
		from, to := index(c.path.Before()), index(c.path.Last())
		if to >= 0 && c.kind == recording.FirstCopy {
			if hasParts {
				r.Deliveries.SetRouteOfNext(routeOf(c.path, index))
			}
			hop := c.path.Len() - 1
			r.Deliveries.Add(to, from, c.end, hop, c.message)
		}
		r.End = max(r.End, c.end)
	}
}

// routeOf converts a path. It leaves out the nodes that have been removed, whose index is -1.
func routeOf(path *gossip.Path, index func(gossip.NodeID) int) (route recording.Route) {
	for _, id := range path.AppendIDs(nil) {
		if i := index(id); i >= 0 {
			route.Path = append(route.Path, i)
		}
	}
	return route
}

// arrivedCopy is a copy of a message that arrived at the last node of its path.
type arrivedCopy struct {
	path       *gossip.Path
	start, end int64 // when the last hop began and ended, in µs
	kind       recording.PacketKind
	message    int // the index in Recording.Messages
}

func byEnd(a, b arrivedCopy) int { return cmp.Compare(a.end, b.end) }

// copiesOf lists all copies of a message, with times that count from its acceptance. Nodes do not report when they
// send, so the start of each copy is an estimate: the copy leaves its sender when the message is delivered there. If
// the hop would then take longer than the latency of the links can explain, the copy leaves later.
//
// With parts, a node on a path may have forwarded a part before it had the message, or without ever getting it.
func copiesOf(m observe.Traced, latency time.Duration) (copies []arrivedCopy) {
	const forwardingTime = 10 * time.Millisecond // how long a node may need to forward a message
	longestHop := (latency + forwardingTime).Microseconds()

	deliveredAt := make(map[gossip.NodeID]int64)
	for _, node := range m.Live {
		for i, a := range node.Arrivals {
			c := arrivedCopy{path: a.Path, end: max(a.At.Microseconds(), 0), kind: recording.Duplicate}
			if i == 0 {
				c.kind = recording.FirstCopy
				deliveredAt[a.Path.Last()] = c.end
			}
			copies = append(copies, c)
		}
	}

	// Follow the path of each copy to find when the copy left its sender. If a node on the path has no known delivery,
	// estimate that delivery, and append it to copies. The loop does not visit the appended copies.
	slices.SortStableFunc(copies, byEnd)
	for i, c := range copies {
		path := c.path.AppendIDs(nil)
		hops := len(path) - 1
		var sentAt int64 // when the copy left the previous node of the path
		for hop, node := range path[:hops] {
			at, known := deliveredAt[node]
			estimate := max(sentAt, c.end*int64(hop)/int64(hops)) // as if all hops took equally long
			switch {
			case m.HasParts && (!known || at > c.end):
				at = estimate
			case !known: // the node has exited since
				at = estimate
				deliveredAt[node] = at
				copies = append(copies, arrivedCopy{
					path:  gossip.NewPath(path[:hop+1]),
					start: sentAt,
					end:   at,
					kind:  recording.FirstCopy,
				})
			}
			sentAt = min(at, c.end)
		}
		copies[i].start = max(sentAt, c.end-longestHop)
	}
	return copies
}

// addChangedTexts adds to a recording which real nodes hold a changed text of a message. accepted is the time of the
// message in the recording, in µs. Nodes do not report when they replaced a text, so a replacement is shown at the
// last arrival of the message at any node.
func addChangedTexts(r *recording.Recording, m observe.Traced, message int, accepted int64) {
	var last time.Duration
	for _, node := range m.Live {
		for _, a := range node.Arrivals {
			last = max(last, a.At)
		}
	}

	for _, node := range m.Live {
		index := slices.Index(r.IDs, node.ID)
		if !node.HoldsChanged || index < 0 {
			continue
		}

		changedAfter := last
		if node.GotChanged { // the node replaced nothing: its first copy already had the changed text
			changedAfter = node.Arrivals[0].At
		}
		at := accepted + max(changedAfter.Microseconds(), 0)
		r.Texts = append(r.Texts, recording.TextChange{Node: index, Message: message, At: max(at, 0), Changed: true})
	}
}
