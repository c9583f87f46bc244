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
// from the start, without a sender. The recording must have every node that is on a path. See copiesOf for latency.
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
			c.isEarlier = c.end+accepted < 0
			c.start = max(c.start+accepted, 0)
			c.end = max(c.end+accepted, 0)
			copies = append(copies, c)
		}
	}

	// index returns the position of a node in r.IDs, or -1 for a client.
	index := func(id gossip.NodeID) int { return slices.Index(r.IDs, int(id)) }

	// Add the packets in the order in which they left.
	slices.SortStableFunc(copies, func(a, b arrivedCopy) int { return cmp.Compare(a.start, b.start) })
	for _, c := range copies {
		if from := index(c.path.Before()); from >= 0 && !c.isEarlier {
			r.Packets.Add(from, index(c.path.Last()), c.start, c.end, c.kind, c.message)
		}
	}

	// Add the deliveries in the order in which they happened.
	type holder struct{ node, message int }
	delivered := make(map[holder][]int) // the path of each delivery so far
	slices.SortStableFunc(copies, byEnd)
	for _, c := range copies {
		r.End = max(r.End, c.end)
		isDelivery := c.kind == recording.FirstCopy && !c.isSuperseded
		if !isDelivery && !c.isRefetch {
			continue
		}

		var path []int
		for _, id := range c.path.AppendIDs(nil) {
			path = append(path, index(id))
		}
		hop := len(path) - 1
		from, to := index(c.path.Before()), path[hop]
		if c.isEarlier {
			from = noNode // the network may have changed since the copy took its last hop
		}
		if c.isRefetch {
			from = noNode // the node's first copy may have come from another peer
		}

		continuesSendersPath := slices.Equal(delivered[holder{from, c.message}], path[:hop])
		if hasParts || !continuesSendersPath {
			r.Deliveries.SetRouteOfNext(recording.Route{Path: path})
		}
		r.Deliveries.Add(to, from, c.end, hop, c.message)
		delivered[holder{to, c.message}] = path
	}
}

// arrivedCopy is a copy of a message that arrived at the last node of its path.
type arrivedCopy struct {
	path       *gossip.Path
	start, end int64 // when the last hop began and ended, in µs
	kind       recording.PacketKind
	message    int  // the index in Recording.Messages
	isEarlier  bool // the copy arrived before time 0 of the recording
	isRefetch  bool // see observe.Transit.IsRefetch

	// isSuperseded marks an inferred first copy at a node that reports a later delivery, as after a restart. The
	// recording has only the reported delivery, so that the node counts once.
	isSuperseded bool
}

// byEnd orders copies by their arrival. Of two copies of a message that arrive together, one may have caused the
// other, so the shorter path comes first.
func byEnd(a, b arrivedCopy) int {
	return cmp.Or(cmp.Compare(a.end, b.end), cmp.Compare(a.message, b.message), cmp.Compare(a.path.Len(), b.path.Len()))
}

// forwardsAtOnce stands for the latency if the nodes forward every copy as soon as it arrives. The reported times then
// say when each copy left, whatever the latency was.
const forwardsAtOnce = time.Duration(-1)

// copiesOf lists all copies of a message, with times that count from its acceptance. Nodes do not report when they
// send, so a copy leaves its sender when it has arrived there. If its hop would then take longer than the latency of
// the links can explain, the copy has waited for a cycle or a catch-up, and leaves later.
func copiesOf(m observe.Traced, latency time.Duration) (copies []arrivedCopy) {
	const forwardingTime = 10 * time.Millisecond // how long a node may need to forward a message

	reportsDelivery := make(map[gossip.NodeID]bool)
	for _, node := range m.Live {
		reportsDelivery[gossip.NodeID(node.ID)] = len(node.Arrivals) > 0
	}

	for _, transit := range m.Transits() {
		if transit.IsInferred && m.HasParts { // the copy is one of many parts, and the picture has no others
			continue
		}

		leftAt := transit.ReadyAt
		if latency != forwardsAtOnce {
			leftAt = max(leftAt, transit.At-latency-forwardingTime)
		}
		c := arrivedCopy{
			path:      transit.Path,
			start:     leftAt.Microseconds(),
			end:       transit.At.Microseconds(),
			kind:      recording.Duplicate,
			isRefetch: transit.IsRefetch,
		}

		if transit.IsDelivery {
			c.kind = recording.FirstCopy
			c.isSuperseded = transit.IsInferred && reportsDelivery[transit.Path.Last()]
		}
		copies = append(copies, c)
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
