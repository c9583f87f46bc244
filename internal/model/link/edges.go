package link

import (
	"slices"
	"sync"
	"time"
)

// EdgeTimes has a latency for each direction of each edge of a graph. The latency between nodes that are not neighbors
// is that of the shortest route along the edges. Only a membership or a later change connects such nodes.
type EdgeTimes struct {
	// The neighbors of index i are Neighbors[First[i]:First[i+1]], ascending. Times has the same order.
	First     []int           `json:"first"`
	Neighbors []int32         `json:"neighbors"`
	Times     []time.Duration `json:"times_ns"`

	// routes caches the latencies of the shortest routes. It maps a node index to a []time.Duration with the latency
	// from that node to each node. A row is computed when it is first needed.
	routes sync.Map
}

// nodes returns the number of nodes. First has one more entry, for the end of the last node's neighbors.
func (e *EdgeTimes) nodes() int { return len(e.First) - 1 }

// between returns the latency from node index a to node index b: that of their edge, or else of the shortest route.
func (e *EdgeTimes) between(a, b int) time.Duration {
	neighbors := e.Neighbors[e.First[a]:e.First[a+1]]
	if k, found := slices.BinarySearch(neighbors, int32(b)); found {
		return e.Times[e.First[a]+k]
	}
	if row, known := e.routes.Load(a); known {
		return row.([]time.Duration)[b]
	}

	row := slices.Repeat([]time.Duration{Gap}, e.nodes())
	FillGaps(row, a, func(from int, visit func(int, time.Duration)) {
		for at := e.First[from]; at < e.First[from+1]; at++ {
			visit(int(e.Neighbors[at]), e.Times[at])
		}
	})
	e.routes.Store(a, row)
	return row[b]
}

// LongestRoute returns an upper bound for the latency of all shortest routes: the highest latency to the first node
// plus the highest latency from the first node.
func (e *EdgeTimes) LongestRoute() time.Duration {
	// reversed swaps the two latencies of each edge. Its routes from the first node are e's routes to the first node.
	reversed := &EdgeTimes{First: e.First, Neighbors: e.Neighbors, Times: make([]time.Duration, len(e.Times))}
	for from := range e.nodes() {
		for at := e.First[from]; at < e.First[from+1]; at++ {
			reversed.Times[at] = e.between(int(e.Neighbors[at]), from)
		}
	}

	return reversed.longestFromFirst() + e.longestFromFirst()
}

// longestFromFirst returns the highest latency from the first node to any other node.
func (e *EdgeTimes) longestFromFirst() (longest time.Duration) {
	for i := 1; i < e.nodes(); i++ {
		longest = max(longest, e.between(0, i))
	}
	return longest
}

func (e *EdgeTimes) isValid() bool {
	nodes := e.nodes()
	hasValidOffsets := nodes >= 0 && e.First[0] == 0 && slices.IsSorted(e.First) && e.First[nodes] == len(e.Neighbors)
	if !hasValidOffsets || !allBelow(e.Neighbors, nodes) {
		return false
	}

	isNegative := func(t time.Duration) bool { return t < 0 }
	return len(e.Times) == len(e.Neighbors) && !slices.ContainsFunc(e.Times, isNegative)
}
