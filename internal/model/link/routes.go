package link

import (
	"time"

	"gossip/internal/base/minheap"
)

// FillGaps replaces the gaps in a row of latencies by the times of the shortest routes, by Dijkstra's
// algorithm. The other entries stay, even if a detour is shorter. row[self] is where routes begin, and is not
// changed. links calls visit for the measured times from one place; it may leave out those to places whose
// entries are no gaps.
func FillGaps(row []time.Duration, self int, links func(from int, visit func(to int, takes time.Duration))) {
	isGap := make([]bool, len(row))
	for i, latency := range row {
		isGap[i] = latency == Gap && i != self
	}
	var reached minheap.Heap[time.Duration, int]
	var soFar time.Duration // to the place whose links are visited
	visit := func(to int, takes time.Duration) {
		if isGap[to] && (row[to] == Gap || soFar+takes < row[to]) {
			row[to] = soFar + takes
			reached.Push(row[to], 0, to)
		}
	}
	for i, latency := range row { // these times are final, so their order does not matter
		if soFar = latency; i == self {
			soFar = 0
		}
		if !isGap[i] {
			links(i, visit)
		}
	}
	for len(reached) > 0 {
		if next := reached.Pop(); next.Key == row[next.Value] {
			soFar = next.Key
			links(next.Value, visit)
		}
	}
}
