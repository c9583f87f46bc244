package topology

// connected reports whether a path joins every two nodes.
//
// It searches breadth first, one level at a time. The neighbors of a large level are collected in a bit set, which
// yields the next level in ascending order. The rows of g.adj are then read in order; otherwise the search would wait
// for memory at each row.
func connected(g *Graph) bool {
	if g.first == nil || g.n == 0 {
		return true
	}

	reached, candidates := newBitSet(g.n), newBitSet(g.n)
	reached.add(0)
	queue := make([]int32, 1, g.n)
	for begin := 0; begin < len(queue) && len(queue) < g.n; {
		level := queue[begin:]
		begin = len(queue)

		// A level is large if it has more nodes than the bit set has words, so that a pass over the set is cheap.
		isLarge := len(level) > len(candidates)
		for _, i := range level {
			for _, neighbor := range g.row(int(i)) {
				if isLarge {
					candidates.add(neighbor)
				} else if !reached.has(neighbor) {
					reached.add(neighbor)
					queue = append(queue, neighbor)
				}
			}
		}
		if isLarge {
			queue = reached.merge(candidates, queue)
		}
	}
	return len(queue) == g.n
}
