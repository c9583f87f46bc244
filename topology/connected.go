package topology

// connected reports whether a path joins every two nodes. It searches breadth first. It collects the neighbors
// of a large level in a bit set, which yields the next level in ascending order: in any other order, the search
// would wait for the memory of each row.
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
		isLarge := len(level) > len(candidates) // so a pass over the set takes less time than the level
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
