package link

import (
	"time"

	"gossip/internal/base/minheap"
)

// FillGaps replaces the gaps in a row of latencies by the times of the shortest routes, using Dijkstra's algorithm.
// The row has the latencies from the place with index self, where all routes begin. row[self] and the entries that are
// not gaps stay as they are, even if a detour is shorter.
//
// links describes the graph. It must call visit for each link that begins at the place from and has a known latency. It
// may skip a link to a place whose entry in the row is not a gap.
func FillGaps(row []time.Duration, self int, links func(from int, visit func(to int, takes time.Duration))) {
	isGap := make([]bool, len(row))
	for i, latency := range row {
		isGap[i] = latency == Gap && i != self
	}

	var reached minheap.Heap[time.Duration, int]
	var soFar time.Duration // the latency from self to the place whose links are being visited
	visit := func(to int, takes time.Duration) {
		if isGap[to] && (row[to] == Gap || soFar+takes < row[to]) {
			row[to] = soFar + takes
			reached.Push(row[to], 0, to)
		}
	}

	// First follow the links from self, and from the places whose latencies are given. These latencies are final, so
	// the order does not matter.
	for i, latency := range row {
		if isGap[i] {
			continue
		}
		soFar = latency
		if i == self {
			soFar = 0 // row[self] may be a gap, or the latency within a region
		}
		links(i, visit)
	}

	// Then follow the links from the filled gaps, nearest first. The heap may have outdated entries for a place to
	// which a shorter route was found later.
	for len(reached) > 0 {
		next := reached.Pop()
		isCurrent := next.Key == row[next.Value]
		if isCurrent {
			soFar = next.Key
			links(next.Value, visit)
		}
	}
}
