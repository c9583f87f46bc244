package topology

import "slices"

// A fan is a largest set of paths that lead from a source node to different targets, and that have only the source in
// common. Finding it is a maximum flow problem in which each node other than the source can carry one unit. The
// methods solve it with shortest augmenting paths.
type fan struct {
	g *Graph

	rank    []int32 // the rank of each node, by node index
	limit   int32   // the targets are the nodes whose rank is below this limit
	blocked int32   // a node that no path may enter; none if all nodes are allowed

	source int32     // the node at which all paths start
	found  int       // the number of paths so far
	nodes  []fanNode // the state of each node, by node index
	onPath []int32   // all nodes that are or were on a path, so that count can reset their predecessors

	entered []int32 // the nodes that the search has entered
	queue   []int32 // the nodes that the search has left or will leave

	steps int64 // the number of neighbors visited in all searches
}

// fanNode is the state of a node in a fan. A search reads its fields together, and mostly waits for memory.
//
// The search for an augmenting path treats entering a node and leaving a node as separate steps, which alternate. If it
// enters a node that is on no path, it leaves that same node. If it enters a node that is already on a path, it cannot
// pass through. It then goes one edge back along that path, and leaves the predecessor instead.
type fanNode struct {
	prev     int32 // the predecessor of this node on its path; none if it is on no path
	cameFrom int32 // the node that the search left to enter this node; none if it was not entered
	leftBy   int32 // the node that the search entered just before leaving this node; none if it was not left
}

func newFan(g *Graph) *fan {
	unused := fanNode{prev: none, cameFrom: none, leftBy: none}
	return &fan{g: g, nodes: slices.Repeat([]fanNode{unused}, g.Len())}
}

// count returns how many paths a fan from the source has, up to atMost.
func (f *fan) count(source int32, atMost int) int {
	f.source = source
	f.found = 0
	f.takeShortPaths(atMost)
	for f.found < atMost && f.augment() {
		f.found++
	}

	for _, v := range f.onPath {
		f.nodes[v].prev = none
	}
	f.onPath = f.onPath[:0]
	return f.found
}

func (f *fan) isTarget(v int32) bool { return f.rank[v] < f.limit }
func (f *fan) isUsed(v int32) bool   { return f.nodes[v].prev != none }

// extend puts v on a path, after u.
func (f *fan) extend(u, v int32) {
	f.nodes[v].prev = u
	f.onPath = append(f.onPath, v)
}

// takeShortPaths greedily takes paths of one edge, and then paths of two edges. In a dense graph nearly all paths are
// this short, and a search for each of them would be far slower. Later searches correct bad choices.
func (f *fan) takeShortPaths(atMost int) {
	row := f.g.row(int(f.source))
	for _, w := range row {
		if f.found == atMost {
			return
		}
		f.steps++
		if f.isTarget(w) && w != f.blocked {
			f.extend(f.source, w)
			f.found++
		}
	}

	for _, w := range row {
		if f.found == atMost {
			return
		}
		if f.isUsed(w) || w == f.blocked {
			continue
		}
		if x := f.freeTarget(w); x != none {
			f.extend(f.source, w)
			f.extend(w, x)
			f.found++
		}
	}
}

// freeTarget returns an unused target among the neighbors of w, or none. The scan of the neighbors starts at a position
// that is a hash of w, and wraps around. Scans that all began at the front would mostly meet targets that are taken.
func (f *fan) freeTarget(w int32) int32 {
	row := f.g.row(int(w))
	hash := uint32(w) * 0x9e3779b1
	at := int(hash % uint32(len(row)))
	for range row {
		f.steps++
		x := row[at]
		isAllowed := x != f.source && x != f.blocked
		if f.isTarget(x) && !f.isUsed(x) && isAllowed {
			return x
		}

		at++
		if at == len(row) {
			at = 0
		}
	}
	return none
}

// augment looks for one more path, and reports whether it found one. The new path may reroute the existing paths.
func (f *fan) augment() bool {
	end := f.search()

	// Follow the augmenting path from its end back to the source, and update the predecessors.
	for v := end; v != none; {
		u := f.nodes[v].cameFrom
		if u == v {
			f.nodes[v].prev = none // the search went backward through v (see search), so v drops out of its path
		} else {
			f.extend(u, v)
		}
		v = f.nodes[u].leftBy
	}

	// Reset the state of the search.
	for _, v := range f.entered {
		f.nodes[v].cameFrom = none
	}
	for _, v := range f.queue {
		f.nodes[v].leftBy = none
	}
	f.entered = f.entered[:0]
	return end != none
}

// search returns an unused target that an augmenting path reaches, or none.
func (f *fan) search() int32 {
	f.queue = append(f.queue[:0], f.source)
	for head := 0; head < len(f.queue); head++ {
		u := f.queue[head]
		if f.isUsed(u) && f.nodes[u].cameFrom == none {
			// The search has come to u backward along a path, and may go further back to the predecessor of u. This
			// step is recorded as entering u from u itself.
			f.enter(u, u)
		}

		row := f.g.row(int(u))
		f.steps += int64(len(row))
		for _, w := range row {
			isAllowed := w != f.source && w != f.blocked
			wasEntered := f.nodes[w].cameFrom != none
			if !isAllowed || wasEntered {
				continue
			}
			if f.nodes[w].prev == u {
				continue // a path already uses the edge from u to w
			}

			f.enter(w, u)
			if f.isTarget(w) && !f.isUsed(w) {
				return w
			}
		}
	}
	return none
}

// enter records that the search enters the node w. It queues the node that the search leaves next: w itself, or the
// predecessor of w if w is on a path.
func (f *fan) enter(w, from int32) {
	f.nodes[w].cameFrom = from
	f.entered = append(f.entered, w)

	next := w
	if f.isUsed(w) {
		next = f.nodes[w].prev
	}
	if next != f.source && f.nodes[next].leftBy == none {
		f.nodes[next].leftBy = w
		f.queue = append(f.queue, next)
	}
}
