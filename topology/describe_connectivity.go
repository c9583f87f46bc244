package topology

import "fmt"

// connectivity measures the vertex connectivity of a graph that is not complete. The minimum degree is an
// upper bound, because removing all neighbors of a node cuts it off. So disjoint paths are counted only if
// it is 3 or more.
func connectivity(g *Graph, components int, e effort) Figure {
	if components > 1 {
		return Figure{Exact: true, How: "the graph is disconnected"}
	}
	if len(CutNodes(g)) > 0 {
		return Figure{Value: 1, Exact: true}
	}
	if least := degrees(g).Min; least > 2 {
		return newFanCount(g, least, e).run()
	}
	return Figure{Value: 2, Exact: true}
}

// fanCount finds the vertex connectivity by counting disjoint paths. For any order of the nodes, the graph
// is k-connected if and only if
//
//   - any two of the first k nodes that are not neighbors have k paths between them that share no
//     inner node, and
//   - each later node has k paths to earlier ones that share nothing but that node: a fan.
//
// Proof: suppose that removing a set C of fewer than k nodes disconnects the graph. One of the first k
// nodes, u, is not in C. Let v be the first node that is neither in C nor in the component of u. All nodes
// before v are in C or in that component, so each path from v to one of them uses up a node of C.
// Conversely, if a fan has only f < k paths, some f nodes separate v from an earlier node (Menger).
//
// S. Even, An algorithm for determining whether the connectivity of a graph is at least k, SIAM J. Comput.
// 4 (1975). The order here is random, so the earlier nodes are spread over the whole graph, and most fans
// are short. Flows between distant nodes would take far longer.
type fanCount struct {
	g     *Graph
	e     effort
	k     int     // the smallest number of paths so far; at first the minimum degree
	order []int32 // the nodes
	rank  []int32 // by node: its place in the order

	fans  []*fan // by worker
	steps float64
}

func newFanCount(g *Graph, minDegree int, e effort) *fanCount {
	c := &fanCount{g: g, e: e, k: minDegree, rank: make([]int32, g.Len()), fans: make([]*fan, e.workers)}
	c.order = sample(g.Len(), g.Len(), nil)
	sampler(3).Shuffle(len(c.order), func(i, j int) { c.order[i], c.order[j] = c.order[j], c.order[i] })
	for i, v := range c.order {
		c.rank[v] = int32(i)
	}
	return c
}

// fanBatch is the number of checks after which k and steps are updated.
const fanBatch = 256

func (c *fanCount) run() Figure {
	n := len(c.order)
	pairs := min(c.k, n)
	done := c.batches(pairs, c.countPairPaths)
	if done == pairs {
		done += c.batches(n-pairs, func(f *fan, i int) int { return c.countFan(f, pairs+i) })
	}
	if done == n {
		return Figure{Value: float64(c.k), Exact: true}
	}
	return Figure{Value: float64(c.k), How: fmt.Sprintf(
		"at most this value, and at least 2: checking %d of %d nodes found no smaller cut", done, n)}
}

// batches makes the checks 0 to count-1 and lowers k to the smallest result. It returns how many checks it
// made before they took too long.
func (c *fanCount) batches(count int, check func(f *fan, i int) int) int {
	for from := 0; from < count; from += fanBatch {
		if !c.e.affords(c.steps, 1) {
			return from
		}
		paths := make([]int, min(fanBatch, count-from))
		c.e.each(len(paths), func(worker, task int) {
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

// countFan returns the number of paths, at most k, of a fan from the i-th node to the earlier ones.
func (c *fanCount) countFan(f *fan, i int) int {
	f.rank, f.limit, f.blocked = c.rank, int32(i), -1
	return f.count(c.order[i], c.k)
}

// countPairPaths returns the smallest number of paths, at most k, between the i-th node and an earlier node
// that is not its neighbor. They are a fan from the earlier node to the neighbors of the i-th that avoids
// the i-th itself.
func (c *fanCount) countPairPaths(f *fan, i int) int {
	v := c.order[i]
	rank := make([]int32, len(c.order)) // 0 for the neighbors, else 1
	for w := range rank {
		rank[w] = 1
	}
	for _, w := range c.g.row(int(v)) {
		rank[w] = 0
	}
	f.rank, f.limit, f.blocked = rank, 1, v
	least := c.k
	for _, u := range c.order[:i] {
		if !c.g.hasEdge(int(u), int(v)) {
			least = min(least, f.count(u, least))
		}
	}
	return least
}
