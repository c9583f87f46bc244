package link

import (
	"container/heap"
	"time"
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
	var reached routeHeap
	var r route
	visit := func(to int, takes time.Duration) {
		if isGap[to] && (row[to] == Gap || r.takes+takes < row[to]) {
			row[to] = r.takes + takes
			heap.Push(&reached, route{to, row[to]})
		}
	}
	for i, latency := range row { // these times are final, so their order does not matter
		if r = (route{i, latency}); i == self {
			r.takes = 0
		}
		if !isGap[i] {
			links(i, visit)
		}
	}
	for len(reached) > 0 {
		if r = heap.Pop(&reached).(route); r.takes == row[r.to] {
			links(r.to, visit)
		}
	}
}

type route struct {
	to    int
	takes time.Duration
}

// routeHeap implements heap.Interface. The shortest route is the first.
type routeHeap []route

func (h routeHeap) Len() int           { return len(h) }
func (h routeHeap) Less(i, j int) bool { return h[i].takes < h[j].takes }
func (h routeHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *routeHeap) Push(r any)        { *h = append(*h, r.(route)) }

func (h *routeHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
