package ui

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
	"gossip/internal/web/recording"
)

// addTraced adds how messages spread among real nodes. Time 0 is when the first of them was accepted, or
// since (Unix ns) if that is later: whoever had a message by then has it from the start.
func addTraced(r *recording.Recording, messages []observe.Traced, since int64, latency time.Duration) {
	slices.SortFunc(messages, func(a, b observe.Traced) int { return cmp.Compare(a.AcceptedNS, b.AcceptedNS) })
	since = max(since, messages[0].AcceptedNS)
	var copies []arrivedCopy
	for i, m := range messages {
		accepted := (m.AcceptedNS - since) / 1000
		r.Messages = append(r.Messages,
			recording.Message{Text: m.Text, Origin: slices.Index(r.IDs, m.Origin), At: accepted})
		addChangedTexts(r, m, i, accepted)
		for _, c := range copiesOf(m, latency) {
			c.message, c.start, c.end = i, max(c.start+accepted, 0), max(c.end+accepted, 0)
			copies = append(copies, c)
		}
	}
	// It is -1 for clients and removed nodes.
	index := func(id gossip.NodeID) int { return slices.Index(r.IDs, int(id)) }
	slices.SortStableFunc(copies, func(a, b arrivedCopy) int { return cmp.Compare(a.start, b.start) })
	for _, c := range copies {
		if from, to := index(c.path.Before()), index(c.path.Last()); from >= 0 && to >= 0 {
			r.Packets.Add(from, to, c.start, c.end, c.kind, c.message)
		}
	}
	slices.SortStableFunc(copies, byEnd)
	for _, c := range copies {
		if to := index(c.path.Last()); to >= 0 && c.kind == recording.FirstCopy {
			r.Deliveries.Add(to, index(c.path.Before()), c.end, c.path.Len()-1, c.message)
		}
		r.End = max(r.End, c.end)
	}
}

// arrivedCopy is a copy of a message that arrived where its path ends. Its times are in µs.
type arrivedCopy struct {
	path       *gossip.Path
	start, end int64 // of the last hop
	kind       recording.PacketKind
	message    int
}

func byEnd(a, b arrivedCopy) int { return cmp.Compare(a.end, b.end) }

// copiesOf lists all copies of a message. Nodes do not say when they send. So a copy leaves a node when that
// first has the message, or later if links with this latency are not so slow.
func copiesOf(m observe.Traced, latency time.Duration) (copies []arrivedCopy) {
	const busy = 10 * time.Millisecond // a node may need so long to pass it on
	longest := (latency + busy).Microseconds()
	first := make(map[gossip.NodeID]int64) // when a node got it
	for _, node := range m.Living {
		for i, a := range node.Arrivals {
			c := arrivedCopy{path: a.Path, end: max(a.At.Microseconds(), 0), kind: recording.Duplicate}
			if i == 0 {
				c.kind, first[a.Path.Last()] = recording.FirstCopy, c.end
			}
			copies = append(copies, c)
		}
	}
	slices.SortStableFunc(copies, byEnd)
	for i, c := range copies {
		path := c.path.AppendIDs(nil)
		for hop, node := range path[:len(path)-1] {
			at, known := first[node]
			if !known { // It has ended since, and nobody can tell: we take its part of the way.
				at = max(c.start, c.end*int64(hop)/int64(len(path)-1))
				first[node] = at
				copies = append(copies, arrivedCopy{gossip.NewPath(path[:hop+1]), c.start, at, recording.FirstCopy, 0})
			}
			c.start = min(at, c.end)
		}
		copies[i].start = max(c.start, c.end-longest)
	}
	return copies
}

// addChangedTexts adds which real nodes hold a changed text of a message that was accepted at a time. Nodes do
// not say when a text was replaced, so that is shown at the last arrival of the message.
func addChangedTexts(r *recording.Recording, m observe.Traced, message int, accepted int64) {
	var last time.Duration
	for _, node := range m.Living {
		for _, a := range node.Arrivals {
			last = max(last, a.At)
		}
	}
	for _, node := range m.Living {
		index, at := slices.Index(r.IDs, node.ID), last
		if node.GotChanged {
			at = node.Arrivals[0].At
		}
		if node.HoldsChanged && index >= 0 {
			r.Texts = append(r.Texts, recording.TextChange{Node: index, Message: message,
				At: max(accepted+max(at.Microseconds(), 0), 0), Changed: true})
		}
	}
}
