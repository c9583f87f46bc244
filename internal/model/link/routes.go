package link

import (
	"time"

	"gossip/internal/base/minheap"
)

// FillGaps replaces the gaps in a row of latencies by the times of the shortest routes, using Dijkstra's algorithm.
// The row has the latencies from the place with index self, where all routes begin. row[self] and the entries that are
// not gaps stay as they are, even if a detour is shorter.
//
// links must call visit for each measured latency from the given place. It may skip the destinations whose entries in
// the row are not gaps.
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

	// The entries that are not gaps are final, so their order does not matter.
	for i, latency := range row {
		if isGap[i] {
			continue
		}
		soFar = latency
		if i == self {
			soFar = 0
		}
		links(i, visit)
	}

	for len(reached) > 0 {
		next := reached.Pop()
		isShortest := next.Key == row[next.Value]
		if isShortest {
			soFar = next.Key
			links(next.Value, visit)
		}
	}
}
