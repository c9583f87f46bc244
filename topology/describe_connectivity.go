package topology

import (
	"fmt"

	"gossip/internal/base/parallel"
)

// connectivity measures the vertex connectivity of a graph that is not complete.
//
// A connected graph without a cut node has a connectivity of at least 2. The minimum degree is an upper bound, because
// removing all neighbors of a node cuts the node off. So the expensive fanCount is needed only if the minimum degree
// is 3 or more. Most graphs whose nodes all have the degree 3 pass a test that takes almost linear time.
func connectivity(g *Graph, components int, e effort) Figure {
	if components > 1 {
		return Figure{Exact: true, How: "the graph is disconnected"}
	}
	if len(CutNodes(g)) > 0 {
		return Figure{Value: 1, Exact: true}
	}

	degree := degrees(g)
	switch {
	case degree.Min <= 2:
		return Figure{Value: 2, Exact: true}
	case isCubic(degree) && !mayHaveTwoEdgeCut(g):
		return Figure{Value: 3, Exact: true}
	}
	return newFanCount(g, degree.Min, e).run()
}

// fanCount finds the vertex connectivity by counting disjoint paths. For any order of the nodes, the graph
// is k-connected if and only if
//
//   - any two of the first k nodes that are not neighbors have k paths between them that share no
//     inner node, and
//   - each later node has k paths to earlier nodes that share nothing but their start. Such paths are called a fan.
//
// To see that the conditions are sufficient, suppose that removing a set C of fewer than k nodes disconnects the
// graph. One of the first k nodes, u, is not in C. Let v be the first node that is neither in C nor in the component
// of u. All nodes before v are in C or in that component, so each path from v to one of them uses up a node of C. So v
// has fewer than k such paths, and a condition fails.
//
// The conditions are also necessary: if a fan has only f < k paths, then some f nodes separate the start of the fan
// from an earlier node (Menger's theorem).
//
// See S. Even, An algorithm for determining whether the connectivity of a graph is at least k, SIAM J. Comput. 4
// (1975). The order here is random, so the earlier nodes are spread over the whole graph, and most fans have short
// paths. Flows between distant nodes would take far longer to compute.
type fanCount struct {
	g     *Graph
	e     effort
	k     int     // the upper bound on the connectivity: the minimum degree, or the fewest paths found so far
	order []int32 // the node indexes in random order
	rank  []int32 // the position of each node in order, by node index

	fans  []*fan  // the fan of each worker; nil until the worker needs it
	steps float64 // the number of steps that all fans have taken so far
}

func newFanCount(g *Graph, minDegree int, e effort) *fanCount {
	c := &fanCount{g: g, e: e, k: minDegree, rank: make([]int32, g.Len()), fans: make([]*fan, e.workers)}
	c.order = appendRange(nil, 0, g.Len())
	rng := sampler(connectivityStream)
	rng.Shuffle(len(c.order), func(i, j int) { c.order[i], c.order[j] = c.order[j], c.order[i] })
	for i, v := range c.order {
		c.rank[v] = int32(i)
	}
	return c
}

// fanBatch is the number of nodes that are checked in parallel between two updates of fanCount.k and fanCount.steps.
const fanBatch = 256

// run checks the two conditions of fanCount, and lowers c.k until they hold. If that takes too long, it stops and
// returns c.k as an upper bound.
func (c *fanCount) run() Figure {
	n := len(c.order)
	early := min(c.k, n) // the number of nodes to which the first condition applies
	checked := c.checkInBatches(early, c.countPairPaths)
	if checked == early {
		countLaterFan := func(f *fan, i int) int { return c.countFan(f, early+i) }
		checked += c.checkInBatches(n-early, countLaterFan)
	}

	if checked == n {
		return Figure{Value: float64(c.k), Exact: true}
	}
	how := fmt.Sprintf("at most this value, and at least 2: checking %d of %d nodes found no smaller cut", checked, n)
	return Figure{Value: float64(c.k), How: how}
}

// checkInBatches calls check for each i from 0 to count-1, and lowers c.k to the smallest result. It returns the
// number of calls, which is less than count if the step limit was reached.
func (c *fanCount) checkInBatches(count int, check func(f *fan, i int) int) int {
	for from := 0; from < count; from += fanBatch {
		if !c.e.affords(c.steps, 1*billion) {
			return from
		}

		paths := make([]int, min(fanBatch, count-from))
		parallel.Tasks(c.e.workers, len(paths), func(worker, task int) {
			if c.fans[worker] == nil {
				c.fans[worker] = newFan(c.g)
			}
			paths[task] = check(c.fans[worker], from+task)
		})

		for _, p := range paths {
			c.k = min(c.k, p)
		}

		c.steps = 0
		for _, f := range c.fans {
			if f != nil {
				c.steps += float64(f.steps)
			}
		}
	}
	return count
}

// countFan returns the number of paths, at most k, in a fan from the i-th node of c.order to the earlier nodes.
func (c *fanCount) countFan(f *fan, i int) int {
	f.rank = c.rank
	f.limit = int32(i)
	f.blocked = none
	return f.count(c.order[i], c.k)
}

// countPairPaths checks the first condition for v, the i-th node of c.order. For each earlier node u that is not a
// neighbor of v, it counts the disjoint paths between u and v. It returns the smallest count, or c.k if that is less.
//
// Each such path reaches v through a different neighbor of v. So the paths are counted as a fan from u to the
// neighbors of v, which must not pass through v itself.
func (c *fanCount) countPairPaths(f *fan, i int) int {
	v := c.order[i]

	// Make the neighbors of v the targets of the fan: only they get a rank below the limit.
	rank := make([]int32, len(c.order))
	for w := range rank {
		rank[w] = 1
	}
	for _, w := range c.g.row(int(v)) {
		rank[w] = 0
	}
	f.rank = rank
	f.limit = 1
	f.blocked = v

	least := c.k
	for _, u := range c.order[:i] {
		if !c.g.hasEdge(int(u), int(v)) {
			least = min(least, f.count(u, least))
		}
	}
	return least
}
