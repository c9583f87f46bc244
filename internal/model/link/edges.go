package link

import (
	"slices"
	"sync"
	"time"
)

// EdgeTimes has a latency for each direction of each edge of a graph. Nodes that are not neighbors, which only a
// membership or a later change connects, get the time of the shortest route along the edges.
type EdgeTimes struct {
	// The neighbors of index i are Neighbors[First[i]:First[i+1]], ascending. Times has the same order.
	First     []int           `json:"first"`
	Neighbors []int32         `json:"neighbors"`
	Times     []time.Duration `json:"times_ns"`

	routes sync.Map // the times from a node to all others, by its index; computed at their first use
}

func (e *EdgeTimes) between(a, b int) time.Duration {
	if k, found := slices.BinarySearch(e.Neighbors[e.First[a]:e.First[a+1]], int32(b)); found {
		return e.Times[e.First[a]+k]
	}
	if row, known := e.routes.Load(a); known {
		return row.([]time.Duration)[b]
	}
	row := slices.Repeat([]time.Duration{Gap}, len(e.First)-1)
	FillGaps(row, a, func(from int, visit func(int, time.Duration)) {
		for at := e.First[from]; at < e.First[from+1]; at++ {
			visit(int(e.Neighbors[at]), e.Times[at])
		}
	})
	e.routes.Store(a, row)
	return row[b]
}

// LongestRoute returns a time that no shortest route exceeds: the longest one to the first node plus the longest one
// from it.
func (e *EdgeTimes) LongestRoute() time.Duration {
	reversed := &EdgeTimes{First: e.First, Neighbors: e.Neighbors, Times: make([]time.Duration, len(e.Times))}
	for from := range len(e.First) - 1 {
		for at := e.First[from]; at < e.First[from+1]; at++ {
			reversed.Times[at] = e.between(int(e.Neighbors[at]), from)
		}
	}
	return reversed.longestFromFirst() + e.longestFromFirst()
}

func (e *EdgeTimes) longestFromFirst() (longest time.Duration) {
	for i := 1; i < len(e.First)-1; i++ {
		longest = max(longest, e.between(0, i))
	}
	return longest
}

func (e *EdgeTimes) isValid() bool {
	nodes := len(e.First) - 1
	return nodes >= 0 && e.First[0] == 0 && slices.IsSorted(e.First) && e.First[nodes] == len(e.Neighbors) &&
		allBelow(e.Neighbors, nodes) && len(e.Times) == len(e.Neighbors) &&
		!slices.ContainsFunc(e.Times, func(t time.Duration) bool { return t < 0 })
}
