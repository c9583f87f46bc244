package topology

import "slices"

// A fan is a largest set of paths from a source node to different targets that share no node but the source. It is a
// maximum flow in which one unit can pass through each node except the source, and it is found with shortest
// augmenting paths.
type fan struct {
	g *Graph

	rank    []int32 // the rank of each node, by node index
	limit   int32   // the targets are the nodes whose rank is below this limit
	blocked int32   // a node that no path may enter, or none

	source int32   // the node at which all paths start
	found  int     // the number of paths so far
	prev   []int32 // the predecessor of each node on its path, by node index; none for a node on no path
	onPath []int32 // all nodes that are or were on a path

	// The search for an augmenting path alternately enters a node and leaves a node. Usually it leaves the node that
	// it has just entered. But if that node is on a path, the search must go back along the path and leave the
	// predecessor instead.
	cameFrom []int32 // cameFrom[v] is the node that the search left to enter v; none if v was not entered
	leftBy   []int32 // leftBy[u] is the node that the search entered just before leaving u; none if u was not left
	arrived  []int32 // the nodes that the search has entered
	queue    []int32 // the nodes that the search has left or will leave

	steps int64 // the number of neighbors visited in all searches
}

// none stands for no node where a node index is expected.
const none = int32(-1)

func newFan(g *Graph) *fan {
	nowhere := slices.Repeat([]int32{none}, g.Len())
	return &fan{g: g, prev: nowhere, cameFrom: slices.Clone(nowhere), leftBy: slices.Clone(nowhere)}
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
		f.prev[v] = none
	}
	f.onPath = f.onPath[:0]
	return f.found
}

func (f *fan) isTarget(v int32) bool { return f.rank[v] < f.limit }
func (f *fan) isUsed(v int32) bool   { return f.prev[v] != none }

// extend puts v on a path, after u.
func (f *fan) extend(u, v int32) {
	f.prev[v] = u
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

// freeTarget returns an unused target among the neighbors of w, or none. It starts at a position that is a hash of w,
// because the targets at the front of the row are mostly taken.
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
	for v := end; v != none; { // from the end back to the source
		u := f.cameFrom[v]
		if u == v {
			f.prev[v] = none // the path that went through v is rerouted around it
		} else {
			f.extend(u, v)
		}
		v = f.leftBy[u]
	}

	for _, v := range f.arrived {
		f.cameFrom[v] = none
	}
	for _, v := range f.queue {
		f.leftBy[v] = none
	}
	f.arrived = f.arrived[:0]
	return end != none
}

// search returns an unused target that an augmenting path reaches, or none.
func (f *fan) search() int32 {
	f.queue = append(f.queue[:0], f.source)
	for head := 0; head < len(f.queue); head++ {
		u := f.queue[head]
		if f.isUsed(u) && f.cameFrom[u] == none {
			f.arrive(u, u) // the path through u may be rerouted
		}

		row := f.g.row(int(u))
		f.steps += int64(len(row))
		for _, w := range row {
			isAllowed := w != f.source && w != f.blocked
			// Skip w also if it was entered before, or if a path already uses the edge from u to w.
			if !isAllowed || f.cameFrom[w] != none || f.prev[w] == u {
				continue
			}
			f.arrive(w, u)
			if f.isTarget(w) && !f.isUsed(w) {
				return w
			}
		}
	}
	return none
}

// arrive enters the node w, and queues the node that the search leaves next: w itself, or its predecessor if w is on
// a path.
func (f *fan) arrive(w, from int32) {
	f.cameFrom[w] = from
	f.arrived = append(f.arrived, w)

	next := w
	if f.isUsed(w) {
		next = f.prev[w]
	}
	if next != f.source && f.leftBy[next] == none {
		f.leftBy[next] = w
		f.queue = append(f.queue, next)
	}
}
