package sim

import (
	"maps"
	"math"
	"slices"

	"gossip/internal/model/fault"
	"gossip/topology"
)

// Overlay has the peers of each live node, by id. Real networks are measured with it, too.
type Overlay map[int][]int

// SetMetrics sets the metrics of who has whom as a peer, after the given changes.
func (o Overlay) SetMetrics(r *Result, applied fault.Timeline) {
	links := o.links()
	var count, squares int
	for _, degree := range links.inDegree {
		count, squares = count+degree, squares+degree*degree
	}
	nodes, graph := float64(len(o)), links.graph()
	r.Set("in_degree", float64(count)/nodes)
	r.Set("in_degree_sd", math.Sqrt(float64(squares*len(o)-count*count))/nodes)
	r.Set("dead_links", float64(links.dead))
	r.Set("one_sided", float64(links.oneSided))
	r.Set("clustering", topology.Clustering(graph))
	if working, hasFault := o.working(applied); hasFault {
		graph = working.links().graph()
	}
	r.Set("components", float64(len(topology.Components(graph))))
}

func (o Overlay) components() int { return len(topology.Components(o.links().graph())) }

// working returns the overlay without the links on which a cut or a partition drops packets, in either
// direction, after the given changes. It reports whether there is such a fault.
func (o Overlay) working(applied fault.Timeline) (_ Overlay, hasFault bool) {
	var active fault.Timeline
	for _, c := range applied {
		switch c.Kind {
		case fault.Cut, fault.Split:
			active = append(active, c)
		case fault.CutEnd, fault.SplitEnd:
			active = slices.DeleteFunc(active, func(begin fault.Change) bool { return begin.Number == c.Number })
		}
	}
	if len(active) == 0 {
		return o, false
	}
	working := make(Overlay, len(o))
	for id, peers := range o {
		working[id] = slices.DeleteFunc(slices.Clone(peers), func(peer int) bool {
			return slices.ContainsFunc(active, func(c fault.Change) bool { return separates(c, id, peer) })
		})
	}
	return working, true
}

// separates reports whether a cut or a partition drops packets between two nodes, in either direction.
func separates(c fault.Change, a, b int) bool {
	in := func(ids []int, id int) bool {
		_, found := slices.BinarySearch(ids, id)
		return found
	}
	return in(c.Nodes, a) && in(c.Others, b) || in(c.Nodes, b) && in(c.Others, a) ||
		slices.ContainsFunc(c.Groups, func(group []int) bool { return in(group, a) != in(group, b) })
}

// overlayLinks describes the links of an Overlay.
type overlayLinks struct {
	ids            []int      // of the live nodes, ascending
	edges          [][2]int32 // where one live node has another as a peer
	inDegree       []int      // by id
	dead, oneSided int
}

func (o Overlay) links() *overlayLinks {
	l := &overlayLinks{ids: slices.Sorted(maps.Keys(o))}
	if len(o) == 0 {
		return l
	}
	end, count := l.ids[len(o)-1]+1, 0
	peersOf, lives := make([][]int, end), make([]bool, end)
	for id, peers := range o {
		peersOf[id], lives[id], count = peers, true, count+len(peers)
	}
	l.inDegree, l.edges = make([]int, end), make([][2]int32, 0, count)
	for id, peers := range peersOf {
		for _, peer := range peers {
			if peer >= end || !lives[peer] {
				l.dead++
				continue
			}
			l.inDegree[peer]++
			isMutual := slices.Contains(peersOf[peer], id)
			if !isMutual {
				l.oneSided++
			}
			if id < peer || !isMutual {
				l.edges = append(l.edges, [2]int32{int32(id), int32(peer)})
			}
		}
	}
	return l
}

func (l *overlayLinks) graph() *topology.Graph {
	graph, err := topology.NewGraphWithIDs(l.ids, l.edges)
	if err != nil {
		panic("sim: " + err.Error()) // no node has itself as a peer, or another one twice
	}
	return graph
}
