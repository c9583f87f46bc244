package topology

// connected reports whether a path joins every two nodes.
//
// It searches breadth first, one level at a time. To be fast on large graphs, it collects the neighbors of a large
// level in a bit set, which yields the next level in ascending order. The search then reads the rows of g.adj in the
// order in which they are stored, instead of waiting for memory at each row.
func connected(g *Graph) bool {
	if g.isImplicitComplete() || g.n == 0 {
		return true
	}

	reached := newBitSet(g.n)
	reached.add(0)
	queue := make([]int32, 0, g.n) // all nodes reached so far, level by level
	queue = append(queue, 0)
	candidates := newBitSet(g.n) // the neighbors of the large levels

	levelStart := 0
	for levelStart < len(queue) && len(queue) < g.n {
		level := queue[levelStart:]
		levelStart = len(queue)

		// len(candidates) is the number of words in the bit set, and merge reads all of these words. So the bit set
		// pays off only for a level that has more nodes than that.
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
